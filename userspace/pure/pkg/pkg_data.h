/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who has the data of a package on DRBD: package-manager.rst, Which DRBD disk is current. */
#ifndef TOCSIN_PKG_DATA_H
#define TOCSIN_PKG_DATA_H

#include <conf/conf_drbd.h>
#include "pkg_types.h"

#define PKG_DATA_NODES	2
/* The second node waits so long for news of the first one's disk. */
#define PKG_DATA_WAIT_NS	(5 * CORE_NS_PER_S)

/* What a node lacks. Each names another node, or 0 if that is not known. */
enum pkg_data_lack {
	PKG_DATA_HERE,
	PKG_DATA_NO_COPY,	/* its disk is not whole, or not attached */
	PKG_DATA_ONLY_THERE,	/* the same, and the mark names that node */
	PKG_DATA_DOUBT,		/* its disk is whole, but that node's may be newer */
	PKG_DATA_STALE,		/* its disk is whole, but the mark names that node */
};

/* Both in one number, as pkg_obstacle.other of PKG_E_DATA has them; 0: it lacks nothing. */
#define PKG_DATA_CODE(lack, node)	((u16)((lack) << 12 | (node)))
#define PKG_DATA_LACK(code)		((code) >> 12)
#define PKG_DATA_NODE(code)		((u16)((code) & 0xfff))

/**
 * struct pkg_data - arrays are by position in the package's list
 * @scope: "": the package is not on DRBD
 * @code: 0 while the attributes are closed, which is an obstacle of its own
 * @second_ns: the second node waits until then; @second_due: that wait begins now
 */
struct pkg_data {
	char scope[sizeof(CONF_DRBD_SCOPE) + CONF_DRBD_NAME_MAX];
	char node[PKG_DATA_NODES][CONF_NAME_MAX + 1];
	bool second_due;
	u16 code[PKG_DATA_NODES];
	u64 second_ns;
};

struct attr;
struct pkg;
struct pkg_settings;

void pkg_data_configure(struct pkg_settings *settings, const struct conf *conf,
			const struct conf_package *package);
void pkg_data_take(struct pkg *pkg, const struct attr *attr);
void pkg_data_settle(struct pkg *pkg);

/* The code of @node. */
u16 pkg_data_code(const struct pkg_settings *settings, u16 node);
/* PKG_E_DATA with that code. */
struct pkg_obstacle pkg_data_obstacle(const struct pkg_settings *settings, u16 node);
/* Is @node passed over for now, because the first node may be about to have the data, too? */
bool pkg_data_waits(const struct pkg *pkg, const struct pkg_settings *settings, u16 node);

#endif
