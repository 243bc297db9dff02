// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A node has the data if the mark names no other node and its disk is UpToDate.  A disk that is
 * only Consistent needs the mark: it may have been detached while its peer went on, and DRBD calls
 * no handler for that.
 */
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>

#include <attr/attr.h>

void pkg_data_configure(struct pkg_settings *settings, const struct conf *conf,
			const struct conf_package *package)
{
	const char *resource = conf_drbd_resource(conf, package);
	struct pkg_data *data = &settings->data;

	if (!resource)
		return;
	memcpy(data->scope, CONF_DRBD_SCOPE, sizeof(CONF_DRBD_SCOPE));
	for (size_t i = 0; i < CONF_DRBD_NAME_MAX && resource[i]; i++)
		data->scope[sizeof(CONF_DRBD_SCOPE) - 1 + i] = resource[i];
	for (u16 i = 0; i < package->node_count && i < PKG_DATA_NODES; i++)
		memcpy(data->node[i], package->node[i].name, sizeof(data->node[i]));
}

static u16 code_of(const struct pkg_settings *settings, const struct attr *attr, u16 at)
{
	const struct pkg_data *data = &settings->data;
	const char *mark = attr_get(attr, data->scope, 0, CONF_DRBD_MARK);
	const char *disk = attr_get(attr, data->scope, settings->node[at], CONF_DRBD_DISK);
	bool current = pkg_name_equal(disk, "UpToDate");
	bool consistent = pkg_name_equal(disk, "Consistent");
	bool whole = current || consistent || pkg_name_equal(disk, "Outdated");
	u16 peer = settings->node_count > 1 ? settings->node[!at] : 0;

	if (*mark && !conf_drbd_mark_names(mark, data->node[at]))
		return PKG_DATA_CODE(whole ? PKG_DATA_STALE : PKG_DATA_ONLY_THERE,
				     conf_drbd_mark_names(mark, data->node[!at]) ? peer : 0);
	if (current || (consistent && *mark))
		return 0;
	return PKG_DATA_CODE(whole ? PKG_DATA_DOUBT : PKG_DATA_NO_COPY, peer);
}

static void package_take(struct pkg_settings *settings, const struct attr *attr)
{
	struct pkg_data *data = &settings->data;
	bool lacked = data->code[1];
	u16 first;

	for (u16 i = 0; i < settings->node_count && i < PKG_DATA_NODES; i++)
		data->code[i] = attr_is_open(attr) ? code_of(settings, attr, i) : 0;
	first = PKG_DATA_LACK(data->code[0]);
	if (first == PKG_DATA_NO_COPY || first == PKG_DATA_DOUBT) {
		data->second_due |= lacked && !data->code[1];
	} else {
		data->second_due = false;
		data->second_ns = 0;
	}
}

void pkg_data_take(struct pkg *pkg, const struct attr *attr)
{
	for (u16 i = 0; i < pkg->settings_count; i++)
		if (pkg->settings[i].data.scope[0])
			package_take(&pkg->settings[i], attr);
}

void pkg_data_settle(struct pkg *pkg)
{
	for (u16 i = 0; i < pkg->settings_count; i++) {
		struct pkg_data *data = &pkg->settings[i].data;

		if (data->second_due)
			data->second_ns = pkg->now_ns + PKG_DATA_WAIT_NS;
		data->second_due = false;
	}
}

u16 pkg_data_code(const struct pkg_settings *settings, u16 node)
{
	for (u16 i = 0; i < settings->node_count && i < PKG_DATA_NODES; i++)
		if (settings->node[i] == node)
			return settings->data.code[i];
	return 0;
}

struct pkg_obstacle pkg_data_obstacle(const struct pkg_settings *settings, u16 node)
{
	return (struct pkg_obstacle){ PKG_E_DATA, node, pkg_data_code(settings, node) };
}

bool pkg_data_waits(const struct pkg *pkg, const struct pkg_settings *settings, u16 node)
{
	return pkg->now_ns < settings->data.second_ns && node != settings->node[0] &&
	       pkg_node_member(pkg, settings->node[0]);
}
