// SPDX-License-Identifier: GPL-2.0-or-later
/* cmcld's real-time thread asks, so a filter spares it the comparison of all with all. */
#include <conf/conf_claim.h>
#include <conf/conf_storage_kind.h>

#define BITS_EACH	3

static const char *const keywords[UINT8_MAX + 1] = {
	[CONF_PART_SERVICE] = "service_name", [CONF_PART_ADDRESS] = "ip_address",
	[CONF_PART_UNIT] = "service_unit", [CONF_PART_AGENT] = "ocf_agent",
	[CONF_PART_DIRECTORY] = "fs_directory",
};

/* Return: NULL if such a part is no claim. */
static const char *keyword_of(u8 part)
{
	const struct conf_storage_kind *kind = conf_storage_find(k, k->part == part);

	return kind ? kind->keyword : keywords[part];
}

/* An agent's instance is known by its parameters; other numbers do not identify a claim. */
static bool claim_next(struct conf_outline outline, u32 *at, struct conf_part *claim)
{
	while (conf_outline_next(outline, at, claim)) {
		if (claim->kind != CONF_PART_AGENT)
			claim->number = 0;
		if (keyword_of(claim->kind))
			return true;
	}
	return false;
}

static bool has(struct conf_outline outline, const struct conf_part *claim)
{
	struct conf_part each;

	for (u32 at = 0; claim_next(outline, &at, &each); )
		if (each.kind == claim->kind && each.number == claim->number &&
		    !strcmp(each.text, claim->text))
			return true;
	return false;
}

/* Return: were its bits set before? */
static bool filter(struct conf_claims *claims, const struct conf_part *claim, bool add)
{
	u64 hash = (u64)claim->number << 8 | claim->kind;
	bool all = true;

	for (const char *c = claim->text; *c; c++) {
		hash = (hash ^ (u8)*c) * 0x9e3779b97f4a7c15ULL;
		hash ^= hash >> 32;
	}
	for (int i = 0; i < BITS_EACH; i++, hash /= CONF_CLAIM_BITS) {
		u32 bit = hash % CONF_CLAIM_BITS;

		all &= claims->gained[bit / 8] >> bit % 8 & 1;
		claims->gained[bit / 8] |= (u8)(add << bit % 8);
	}
	return all;
}

static struct conf_outline outline_of(struct conf_claims *claims, const struct conf *conf,
				      const char *name, int room)
{
	return conf_outline_make(conf, conf_package_by_name(conf, name), claims->node,
				 claims->room[room]);
}

bool conf_claims_begin(struct conf_claims *claims, const struct conf *old, const struct conf *next,
		       const char *node)
{
	struct conf_part claim;
	bool any = false;

	claims->old = old;
	claims->next = next;
	claims->node = node;
	memset(claims->gained, 0, sizeof(claims->gained));
	for (u16 i = 0; i < next->package_count; i++) {
		const struct conf_package *package = &next->package[i];
		struct conf_outline before = outline_of(claims, old, package->name, 0);
		struct conf_outline after = conf_outline_make(next, package, node, claims->room[1]);

		if (conf_outline_same(before, after))
			continue;
		for (u32 at = 0; claim_next(after, &at, &claim); ) {
			if (has(before, &claim))
				continue;
			filter(claims, &claim, true);
			any = true;
		}
	}
	return any;
}

static const struct conf_package *gainer(struct conf_claims *claims, const struct conf_part *claim)
{
	for (u16 i = 0; i < claims->next->package_count; i++) {
		const struct conf_package *package = &claims->next->package[i];

		if (has(conf_outline_make(claims->next, package, claims->node, claims->room[1]),
			claim) && !has(outline_of(claims, claims->old, package->name, 2), claim))
			return package;
	}
	return NULL;
}

bool conf_claims_moved(struct conf_claims *claims, struct conf_outline outline,
		       struct conf_move *move)
{
	struct conf_outline own = { 0 };
	struct conf_part claim;

	for (u32 at = 0; claim_next(outline, &at, &claim); ) {
		if (!filter(claims, &claim, false))
			continue;
		if (!own.size)
			own = outline_of(claims, claims->next, conf_outline_name(outline), 0);
		/* What both packages have in the new configuration is shared on purpose. */
		if (has(own, &claim))
			continue;
		if (!move)
			return true;
		move->keyword = keyword_of(claim.kind);
		move->value = conf_part_name(&claim);
		move->to = gainer(claims, &claim);
		if (move->to)
			return true;
	}
	return false;
}
