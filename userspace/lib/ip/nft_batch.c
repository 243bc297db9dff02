// SPDX-License-Identifier: GPL-2.0-or-later
#include "nft_batch.h"

#include <linux/netfilter/nfnetlink.h>

struct expression {
	struct nlattr *outer, *data;
};

static void put_number(struct nft_batch *batch, u16 type, u32 value)
{
	mnl_attr_put_u32(batch->message, type, htonl(value));
}

static void put_value(struct nft_batch *batch, u16 type, const void *value, u32 size)
{
	struct nlattr *nest = mnl_attr_nest_start(batch->message, type);

	mnl_attr_put(batch->message, NFTA_DATA_VALUE, size, value);
	mnl_attr_nest_end(batch->message, nest);
}

static void clear(struct nft_batch *batch)
{
	batch->message = NULL;
	batch->list = NULL;
	memset(batch->buffer, 0, sizeof(batch->buffer));
}

static void header_add(struct nft_batch *batch, u16 type, u16 flags)
{
	struct nfgenmsg *head;

	if (batch->list)
		mnl_attr_nest_end(batch->message, batch->list);
	batch->list = NULL;
	batch->message = mnl_nlmsg_put_header(batch->message ?
		mnl_nlmsg_get_payload_tail(batch->message) : batch->buffer);
	batch->message->nlmsg_type = type;
	batch->message->nlmsg_flags = NLM_F_REQUEST | flags;
	head = mnl_nlmsg_put_extra_header(batch->message, sizeof(*head));
	head->nfgen_family = batch->family;
	head->res_id = htons(NFNL_SUBSYS_NFTABLES);
}

/* The table's name has the same attribute in all messages. */
static void message_add(struct nft_batch *batch, u8 type, u16 flags)
{
	header_add(batch, NFNL_SUBSYS_NFTABLES << 8 | type, flags);
	mnl_attr_put_strz(batch->message, NFTA_TABLE_NAME, batch->table);
}

/* Reads all answers, and returns the first error among them. */
static int answers_read(int fd)
{
	struct {
		struct nlmsghdr head;
		int error;
	} answer;
	int err = 0;

	while (recv(fd, &answer, sizeof(answer), MSG_DONTWAIT) == sizeof(answer))
		if (!err && answer.head.nlmsg_type == NLMSG_ERROR)
			err = answer.error;
	return err ?: errno == EAGAIN ? 0 : -errno;
}

/* The kernel has answered when send() returns. */
static int exchange(struct nft_batch *batch, int fd)
{
	const char *end = mnl_nlmsg_get_payload_tail(batch->message);

	answers_read(fd);	/* those to a process that has died */
	if (send(fd, batch->buffer, (size_t)(end - (const char *)batch->buffer), 0) < 0)
		return -errno;
	return answers_read(fd);
}

int nft_table_find(struct nft_batch *batch, int fd)
{
	clear(batch);
	message_add(batch, NFT_MSG_GETTABLE, 0);
	return exchange(batch, fd);
}

void nft_batch_begin(struct nft_batch *batch)
{
	clear(batch);
	header_add(batch, NFNL_MSG_BATCH_BEGIN, 0);
}

int nft_batch_commit(struct nft_batch *batch, int fd)
{
	header_add(batch, NFNL_MSG_BATCH_END, 0);
	return exchange(batch, fd);
}

void nft_table_add(struct nft_batch *batch)
{
	message_add(batch, NFT_MSG_NEWTABLE, NLM_F_CREATE | NLM_F_EXCL);
	put_number(batch, NFTA_TABLE_FLAGS, NFT_TABLE_F_OWNER);
}

void nft_table_remove(struct nft_batch *batch)
{
	message_add(batch, NFT_MSG_DELTABLE, 0);
}

void nft_chain_add(struct nft_batch *batch, const char *chain, u32 hook, int priority)
{
	message_add(batch, NFT_MSG_NEWCHAIN, NLM_F_CREATE);
	mnl_attr_put_strz(batch->message, NFTA_CHAIN_NAME, chain);
	batch->list = mnl_attr_nest_start(batch->message, NFTA_CHAIN_HOOK);
	put_number(batch, NFTA_HOOK_HOOKNUM, hook);
	put_number(batch, NFTA_HOOK_PRIORITY, (u32)priority);
}

void nft_set_add(struct nft_batch *batch, const char *set, u32 type, u32 key_size, u32 flags)
{
	message_add(batch, NFT_MSG_NEWSET, NLM_F_CREATE);
	mnl_attr_put_strz(batch->message, NFTA_SET_NAME, set);
	put_number(batch, NFTA_SET_ID, 0);	/* required, but rules use the name */
	put_number(batch, NFTA_SET_FLAGS, flags);
	put_number(batch, NFTA_SET_KEY_TYPE, type);
	put_number(batch, NFTA_SET_KEY_LEN, key_size);
}

void nft_elements_begin(struct nft_batch *batch, const char *set)
{
	message_add(batch, NFT_MSG_NEWSETELEM, NLM_F_CREATE);
	mnl_attr_put_strz(batch->message, NFTA_SET_ELEM_LIST_SET, set);
	batch->list = mnl_attr_nest_start(batch->message, NFTA_SET_ELEM_LIST_ELEMENTS);
}

void nft_element_add(struct nft_batch *batch, const void *key, u32 size)
{
	struct nlattr *nest = mnl_attr_nest_start(batch->message, NFTA_LIST_ELEM);

	put_value(batch, NFTA_SET_ELEM_KEY, key, size);
	mnl_attr_nest_end(batch->message, nest);
}

void nft_rule_begin(struct nft_batch *batch, const char *chain)
{
	message_add(batch, NFT_MSG_NEWRULE, NLM_F_CREATE | NLM_F_APPEND);
	mnl_attr_put_strz(batch->message, NFTA_RULE_CHAIN, chain);
	batch->list = mnl_attr_nest_start(batch->message, NFTA_RULE_EXPRESSIONS);
}

static struct expression expression_begin(struct nft_batch *batch, const char *name)
{
	struct nlattr *outer = mnl_attr_nest_start(batch->message, NFTA_LIST_ELEM);

	mnl_attr_put_strz(batch->message, NFTA_EXPR_NAME, name);
	return (struct expression){ outer, mnl_attr_nest_start(batch->message, NFTA_EXPR_DATA) };
}

static void expression_end(struct nft_batch *batch, struct expression expression)
{
	mnl_attr_nest_end(batch->message, expression.data);
	mnl_attr_nest_end(batch->message, expression.outer);
}

void nft_load_meta(struct nft_batch *batch, u32 key)
{
	struct expression expression = expression_begin(batch, "meta");

	put_number(batch, NFTA_META_DREG, NFT_REG32_00);
	put_number(batch, NFTA_META_KEY, key);
	expression_end(batch, expression);
}

void nft_load_payload(struct nft_batch *batch, u32 word, u32 base, u32 offset, u32 size)
{
	struct expression expression = expression_begin(batch, "payload");

	put_number(batch, NFTA_PAYLOAD_DREG, NFT_REG32_00 + word);
	put_number(batch, NFTA_PAYLOAD_BASE, base);
	put_number(batch, NFTA_PAYLOAD_OFFSET, offset);
	put_number(batch, NFTA_PAYLOAD_LEN, size);
	expression_end(batch, expression);
}

void nft_load_cgroup(struct nft_batch *batch, u32 level)
{
	struct expression expression = expression_begin(batch, "socket");

	put_number(batch, NFTA_SOCKET_DREG, NFT_REG32_00);
	put_number(batch, NFTA_SOCKET_KEY, NFT_SOCKET_CGROUPV2);
	put_number(batch, NFTA_SOCKET_LEVEL, level);
	expression_end(batch, expression);
}

void nft_mask(struct nft_batch *batch, u8 mask)
{
	struct expression expression = expression_begin(batch, "bitwise");

	put_number(batch, NFTA_BITWISE_SREG, NFT_REG32_00);
	put_number(batch, NFTA_BITWISE_DREG, NFT_REG32_00);
	put_number(batch, NFTA_BITWISE_LEN, 1);
	put_value(batch, NFTA_BITWISE_MASK, &mask, 1);
	put_value(batch, NFTA_BITWISE_XOR, &(u8){ 0 }, 1);
	expression_end(batch, expression);
}

void nft_compare(struct nft_batch *batch, u32 op, const void *value, u32 size)
{
	struct expression expression = expression_begin(batch, "cmp");

	put_number(batch, NFTA_CMP_SREG, NFT_REG32_00);
	put_number(batch, NFTA_CMP_OP, op);
	put_value(batch, NFTA_CMP_DATA, value, size);
	expression_end(batch, expression);
}

void nft_lookup(struct nft_batch *batch, const char *set)
{
	struct expression expression = expression_begin(batch, "lookup");

	mnl_attr_put_strz(batch->message, NFTA_LOOKUP_SET, set);
	put_number(batch, NFTA_LOOKUP_SREG, NFT_REG32_00);
	expression_end(batch, expression);
}

void nft_remember(struct nft_batch *batch, const char *set)
{
	struct expression expression = expression_begin(batch, "dynset");

	mnl_attr_put_strz(batch->message, NFTA_DYNSET_SET_NAME, set);
	put_number(batch, NFTA_DYNSET_OP, NFT_DYNSET_OP_ADD);
	put_number(batch, NFTA_DYNSET_SREG_KEY, NFT_REG32_00);
	expression_end(batch, expression);
}

void nft_verdict(struct nft_batch *batch, u32 verdict)
{
	struct expression expression = expression_begin(batch, "immediate");
	struct nlattr *data, *inner;

	put_number(batch, NFTA_IMMEDIATE_DREG, NFT_REG_VERDICT);
	data = mnl_attr_nest_start(batch->message, NFTA_IMMEDIATE_DATA);
	inner = mnl_attr_nest_start(batch->message, NFTA_DATA_VERDICT);
	put_number(batch, NFTA_VERDICT_CODE, verdict);
	mnl_attr_nest_end(batch->message, inner);
	mnl_attr_nest_end(batch->message, data);
	expression_end(batch, expression);
}
