// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_secret.h"

#include <role/role.h>

static void known_update(struct cmcld_secrets *known, const struct conf *conf)
{
	if (known->conf == conf && known->generation == conf->cluster.generation &&
	    !known->secrets.failed)
		return;
	secrets_free(&known->secrets);
	secrets_add_conf(&known->secrets, conf);
	known->conf = conf;
	known->generation = conf->cluster.generation;
}

json_t *cmcld_secrets_outgoing(struct cmcld_secrets *known, const struct conf *conf, const char *op,
			       json_t *reply)
{
	json_t *shown;

	/* What only root may ask for, such as attributes, is data that must arrive unchanged. */
	if (role_needed(op) == ROLE_ROOT && strcmp(op, "preview") &&
	    json_object_get(reply, "result"))
		return reply;
	known_update(known, conf);
	shown = secrets_hide_json(&known->secrets, reply);
	json_decref(reply);
	return shown;
}
