// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A VirtualDomain with allow-migrate becomes ocf:tocsin:guest. It stays with its agent if it would
 * lose more than a tuning. The URIs are those of VirtualDomain in resource-agents 4.12.
 */
#include "import_guest.h"
#include "import_fail.h"
#include "import_report.h"
#include "import_resource.h"
#include "import_setting.h"

#include <conf/conf_agent.h>

#define DIGITS		"0123456789"
#define NAME_LETTERS	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_.+:@-" DIGITS
#define URI_MAX		400
#define URI_OPTION	"--migrateuri="

#define TRANSLATED	"config hypervisor migration_transport migration_user remoteuri " \
	"migration_network_suffix migrateuri migrateport migrate_options"
#define TUNING		"migration_speed migration_downtime"
#define SAVING		"save_config_on_stop sync_config_on_stop"
#define IDLE_OPTIONS	"--live --verbose --persistent --undefinesource --p2p --abort-on-error"
#define TUNING_OPTIONS	"--auto-converge --compressed --parallel"

static const char *parameter(const struct resource *member, const char *name)
{
	return import_setting(member->parameter, name) ?: "";
}

static bool is_off(const struct setting *setting)
{
	return !*setting->value || value_false(setting->value);
}

static bool is_utilization(const struct setting *setting)
{
	return strstr(setting->name, "set_utilization_");
}

/* Each of the next functions returns why the guest cannot migrate, or NULL. */

static const char *parameters_check(struct import *im, const struct resource *member)
{
	const char *hypervisor = parameter(member, "hypervisor");

	if (*hypervisor && strcmp(hypervisor, "qemu:///system"))
		return "its hypervisor is not qemu:///system";
	each_setting(member->parameter, at) {
		if (at->ruled || !strcmp(at->value, IMPORT_SECRET))
			return arena_print(im->arena, "the value of %s is not known", at->name);
		if (!is_off(at) && !is_utilization(at) &&
		    !value_among(at->name, TRANSLATED " " TUNING " " SAVING))
			return arena_print(im->arena, CONF_GUEST_AGENT " has nothing like %s",
					   at->name);
	}
	/* cmcheckconf would not see that a file and a domain are the same guest. */
	import_spend(im, im->resource_count / 64);
	each_resource(im, at)
		if (at != member && import_is_member(at) && import_is_agent(at, "VirtualDomain") &&
		    !strcmp(parameter(at, "config"), parameter(member, "config")))
			return arena_print(im->arena, "%s has the same config", at->id);
	return NULL;
}

/* Without --tls, --unsafe or --copy-storage-all a migration would be exposed, or fail. */
static const char *options_read(struct import *im, const struct resource *member,
				struct guest *guest)
{
	char *rest = arena_print(im->arena, "%s", parameter(member, "migrate_options"));

	for (const char *word; (word = strsep(&rest, " \t")); )
		if (!strncmp(word, URI_OPTION, strlen(URI_OPTION)))
			guest->migrate_uri = word + strlen(URI_OPTION);
		else if (*word && value_among(word, TUNING_OPTIONS))
			guest->tuned = true;
		else if (*word && !value_among(word, IDLE_OPTIONS))
			return CONF_GUEST_AGENT " lacks one of its migrate_options";
	return NULL;
}

static const char *definition_read(struct import *im, const struct resource *member,
				   struct guest *guest)
{
	const char *text = im->input->file_read(im->arena, parameter(member, "config")), *name;
	struct tree tree = { .arena = im->arena };

	if (!text)
		return "its config cannot be read here; run cmimport as root on a node that has it";
	if (!import_spend(im, (unsigned int)(strlen(text) / 256)) ||
	    !tree_read_xml(&tree, text, strlen(text)) || !element_is(tree.root, "domain") ||
	    !value_among(element_get(tree.root, "type"), "kvm qemu"))
		return "its config is not the definition of a QEMU domain";
	name = tree.name;
	if (*name == '-' || name[strspn(name, NAME_LETTERS)] || !name[strspn(name, DIGITS)])
		return "the name of its domain is a number, or has more than letters, digits and "
		       "_.+:@-";
	guest->domain = arena_copy(im->arena, name, strlen(name));
	guest->definition = text;
	return NULL;
}

/* Return: what follows Tocsin's name of each node in Pacemaker's; NULL if that varies. */
static const char *common_domain(const struct import *im, const struct package *package)
{
	const char *common = NULL;

	for (unsigned int i = 0; i < package->node_count; i++) {
		const struct node *node = &im->node[package->node[i]];
		size_t length = strlen(node->name);

		if (strncasecmp(node->uname, node->name, length) ||
		    (common && strcmp(common, node->uname + length)))
			return NULL;
		common = node->uname + length;
	}
	return common;
}

/* Appends @tail to each %n. Return: NULL if that is no URI. */
static const char *uri_make(struct import *im, const char *pattern, const char *tail)
{
	char *uri = arena_take(im->arena, URI_MAX + 1), *end = uri;

	for (const char *at = pattern; *at; at++) {
		if ((size_t)(end - uri) + strlen(tail) >= URI_MAX)
			return NULL;
		*end++ = *at;
		if (*at == 'n' && at > pattern && at[-1] == '%')
			end = stpcpy(end, tail);
	}
	return uri[strspn(uri, NAME_LETTERS "%/?&=,~[]")] ? NULL : uri;
}

static const char *uris_make(struct import *im, const struct resource *member, struct guest *guest)
{
	const char *transport = parameter(member, "migration_transport");
	const char *suffix = parameter(member, "migration_network_suffix");
	const char *user = parameter(member, "migration_user");
	const char *port = *suffix ? parameter(member, "migrateport") : "";
	const char *uri = parameter(member, "remoteuri"), *memory = parameter(member, "migrateuri");
	const char *tail = common_domain(im, member->package), *dedicated;

	if (!tail)
		return "the names of its nodes have different domains";
	dedicated = arena_print(im->arena, "%s%s", suffix, tail);
	if (!*uri) {
		tail = dedicated;
		uri = arena_print(im->arena, "qemu%s%s://%s%s%%n/system%s", *transport ? "+" : "",
				  transport, user, *user ? "@" : "",
				  strcmp(transport, "ssh") ? "" : "?no_tty=1");
	}
	guest->uri = uri_make(im, uri, tail);
	memory = *memory ? memory : guest->migrate_uri;
	if (!memory) {
		tail = dedicated;
		memory = arena_print(im->arena, "tcp://%%n%s%s", *port ? ":" : "", port);
	}
	guest->migrate_uri = uri_make(im, memory, tail);
	return guest->uri && guest->migrate_uri ? NULL : "its parameters make no valid URI";
}

static const char *guest_make(struct import *im, const struct resource *member, struct guest *guest)
{
	if (!import_is_agent(member, "VirtualDomain"))
		return "its agent is not VirtualDomain";
	if (member->package->member_count > 1)
		return "its package has other resources";
	return member->element->cold ?: parameters_check(im, member) ?:
	       options_read(im, member, guest) ?: uris_make(im, member, guest) ?:
	       definition_read(im, member, guest);
}

static void parameter_judge(struct import *im, const struct resource *member,
			    const struct setting *setting)
{
	struct entry *entry = import_entry(im, member->element, "resource %s, parameter %s",
					   member->id, setting->name);

	if (is_off(setting))
		import_say(im, entry, NOT_NEEDED, "it is off");
	else if (is_utilization(setting))
		import_say(im, entry, NOT_NEEDED, "the weights of a package are fixed");
	else if (value_among(setting->name, SAVING))
		import_say(im, entry, NOT_NEEDED, "virsh edit reaches all nodes");
	else if (value_among(setting->name, TUNING) ||
		 (value_is(setting->name, "migrate_options") && member->package->guest->tuned))
		import_say(im, entry, NOT_POSSIBLE, "the guest migrates without this tuning");
	else if (value_is(setting->name, "config"))
		import_say(im, entry, CARRIED, "libvirt gets its copy %s.xml; later changes need "
			   "virsh edit", member->package->name);
	else
		import_say(im, entry, CARRIED, "the parameters uri and migrate_uri");
}

bool import_guest_judges(const struct resource *resource, const struct setting *option)
{
	return resource->kind == PRIMITIVE && !option->ruled &&
	       !strcmp(option->name, "allow-migrate") && value_true(option->value);
}

void import_guest_read(struct import *im, struct resource *member)
{
	struct guest *guest;
	struct entry *entry;
	const char *cold;

	/* A default also reaches resources that have never migrated. */
	if (!value_true(import_is_agent(member, "VirtualDomain Xen") ?
			import_meta(im, member, "allow-migrate") :
			import_setting(member->meta, "allow-migrate")))
		return;
	entry = import_entry(im, member->element, "resource %s, option allow-migrate", member->id);
	guest = arena_take(im->arena, sizeof(*guest));
	cold = guest_make(im, member, guest);
	if (cold) {
		import_say(im, entry, NOT_POSSIBLE,
			   "a move is a stop and a start, and no live migration, because %s", cold);
		return;
	}
	member->package->guest = guest;
	import_say(im, entry, CARRIED, "live_migration, with the agent " CONF_GUEST_AGENT
		   "; after a failed migration the guest stays where it is");
	each_setting(member->parameter, at)
		parameter_judge(im, member, at);
}
