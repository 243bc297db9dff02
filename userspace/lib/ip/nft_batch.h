/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Builds and sends one transaction of nf_tables, for one table. */
#ifndef TOCSIN_NFT_BATCH_H
#define TOCSIN_NFT_BATCH_H

#include <netinet/in.h>

#include <libmnl/libmnl.h>
#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>

#include <conf/conf.h>

/* The caller sets @family (NFPROTO_...) and @table, and keeps its messages within @buffer. */
struct nft_batch {
	u8 family;
	char table[64];
	struct nlmsghdr *message;
	struct nlattr *list;
	u32 buffer[8 * 1024];
};

/* Return: 0 if the table exists; -ENOENT; another -errno. Call it outside of a transaction. */
int nft_table_find(struct nft_batch *batch, int fd);

void nft_batch_begin(struct nft_batch *batch);
/* The kernel makes all changes or none. 0 or -errno. */
int nft_batch_commit(struct nft_batch *batch, int fd);

/* The socket owns the table: no other socket can change or flush it, and both end together. */
void nft_table_add(struct nft_batch *batch);
void nft_table_remove(struct nft_batch *batch);
void nft_chain_add(struct nft_batch *batch, const char *chain, u32 hook, int priority);
/* @type tells nft(8) how to print a key. */
void nft_set_add(struct nft_batch *batch, const char *set, u32 type, u32 key_size, u32 flags);
void nft_elements_begin(struct nft_batch *batch, const char *set);
void nft_element_add(struct nft_batch *batch, const void *key, u32 size);

/* The functions after this one append to the rule. A load fills registers from the @word-th. */
void nft_rule_begin(struct nft_batch *batch, const char *chain);
void nft_load_meta(struct nft_batch *batch, u32 key);
void nft_load_payload(struct nft_batch *batch, u32 word, u32 base, u32 offset, u32 size);
/* The id of the ancestor at @level of the sender's cgroup. Needs the module nft_socket. */
void nft_load_cgroup(struct nft_batch *batch, u32 level);
void nft_mask(struct nft_batch *batch, u8 mask);
void nft_compare(struct nft_batch *batch, u32 op, const void *value, u32 size);
void nft_lookup(struct nft_batch *batch, const char *set);
void nft_remember(struct nft_batch *batch, const char *set);
void nft_verdict(struct nft_batch *batch, u32 verdict);

#endif
