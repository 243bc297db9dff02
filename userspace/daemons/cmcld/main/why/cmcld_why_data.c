// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_why_data.h"

#include <base/base.h>
#include <conf/conf_drbd.h>

const char *cmcld_why_data(const struct conf *conf, const struct conf_package *package,
			   const char *node, u16 code, bool advise, char text[CMCLD_WHY_MAX])
{
	const struct conf_node *found = conf_node_by_id(conf, PKG_DATA_NODE(code));
	const char *other = found ? found->name : "another node";
	const char *resource = conf_drbd_resource(conf, package) ?: "";
	enum pkg_data_lack lack = PKG_DATA_LACK(code);
	size_t used;

	if (lack == PKG_DATA_NO_COPY)
		base_str_print(text, CMCLD_WHY_MAX, "DRBD resource %s is not up on %s, or its disk "
			       "there is not whole: see drbdadm status %s", resource, node,
			       resource);
	else if (lack == PKG_DATA_STALE || lack == PKG_DATA_ONLY_THERE)
		base_str_print(text, CMCLD_WHY_MAX, "only %s has the newest data of DRBD resource "
			       "%s", other, resource);
	else
		base_str_print(text, CMCLD_WHY_MAX, "%s may have newer data of DRBD resource %s",
			       other, resource);
	used = strlen(text);
	if (advise && lack >= PKG_DATA_DOUBT)
		base_str_print(text + used, CMCLD_WHY_MAX - used, "; to give them up, run cmdrbd "
			       "--go-on %s on %s", resource, node);
	return text;
}
