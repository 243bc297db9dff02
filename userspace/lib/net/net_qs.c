// SPDX-License-Identifier: GPL-2.0-or-later
#include "net_qs.h"

#include "net_arena.h"

#include <member/member_message.h>
#include "net_member.h"
#include <base/version.h>

#include "tocsin.pb-c.h"

#include <stdlib.h>

#define QS_VERSION		1
#define POLL_NS_DEFAULT		(2 * BASE_NS_PER_S)
#define TIMEOUT_NS_DEFAULT	(4 * BASE_NS_PER_S)
#define BACKOFF_NS_MIN		(100 * BASE_NS_PER_MS)
#define BACKOFF_NS_MAX		(5 * BASE_NS_PER_S)
#define HEADER_ROOM		256

/* The connection to one address. The server answers pings in order, so they are counted. */
struct link {
	struct net_qs *qs;
	struct net_address to;		/* size 0: not in use */
	struct net_qs_status status;
	struct net_channel *channel;
	sd_event_source *timer;		/* the next attempt, or the next poll */
	u64 backoff_ns;
	bool use_other;
	u64 pings, pongs;
	u64 probe_ping, probe_ns;
};

struct net_qs {
	struct net_qs_config config;
	struct net_qs_status status;
	struct link link[NET_QS_ADDRESSES_MAX];
	u8 other_key[BASE_KEY_SIZE];
	struct member_message message;	/* the one just received */
	u8 frame[NET_MEMBER_SIZE_MAX + HEADER_ROOM];
	u8 member[NET_MEMBER_SIZE_MAX];
};

const char *net_qs_state_name(enum net_qs_state state)
{
	static const char *const name[] = {
		[NET_QS_DOWN] = "down",
		[NET_QS_CONNECTING] = "connecting",
		[NET_QS_UP] = "up",
		[NET_QS_DENIED] = "denied",
		[NET_QS_DAMAGED] = "damaged",
		[NET_QS_UNWRITABLE] = "down",
		[NET_QS_TOO_OLD] = "refused",
	};

	return state <= NET_QS_TOO_OLD ? name[state] : "unknown";
}

#define for_each_link(link, qs) \
	for (struct link *link = (qs)->link; link < (qs)->link + NET_QS_ADDRESSES_MAX; link++)

/* Only one server is used, even if the addresses lead to several. */
static bool is_usable(const struct link *link)
{
	return link->status.state == NET_QS_UP && link->status.arbiter == link->qs->status.arbiter;
}

/* What the server has said is worth more than a failed connection. */
static int rank_of(const struct link *link)
{
	static const int rank[] = {
		[NET_QS_DOWN] = 1, [NET_QS_CONNECTING] = 2, [NET_QS_DENIED] = 3,
		[NET_QS_DAMAGED] = 4, [NET_QS_UNWRITABLE] = 4, [NET_QS_TOO_OLD] = 4,
		[NET_QS_UP] = 5,
	};

	return link->to.size ? rank[link->status.state] : 0;
}

static void status_merge(struct net_qs_status *status, const struct link *link)
{
	const struct net_qs_status *own = &link->status;

	if (is_usable(link)) {
		if (own->probed_ns > status->probed_ns)
			status->probed_ns = own->probed_ns;
	} else if (own->state == NET_QS_DOWN) {
		memcpy(status->address_down, own->why, sizeof(own->why));
	} else if (own->state != NET_QS_CONNECTING) {
		base_str_print(status->address_down, sizeof(status->address_down), "%s: %s",
			       own->address,
			       own->arbiter ? "another quorum server answers there" : own->why);
	}
}

static void status_update(struct net_qs *qs)
{
	struct net_qs_status *status = &qs->status, old = *status;
	const struct link *best = qs->link;

	for_each_link(link, qs)
		if (rank_of(link) > rank_of(best))
			best = link;
	*status = best->status;
	if (!best->to.size)
		*status = (struct net_qs_status){
			.why = "its address is not known: no name server answers",
		};
	for_each_link(link, qs)
		if (link->to.size && status->state == NET_QS_UP)
			status_merge(status, link);
	if (qs->config.status &&
	    (status->state != old.state || status->arbiter != old.arbiter ||
	     status->probed_ns != old.probed_ns || strcmp(status->why, old.why) ||
	     (status->arbiter && strcmp(status->address, old.address)) ||
	     strcmp(status->address_down, old.address_down) || strcmp(status->space, old.space)))
		qs->config.status(qs->config.arg, status);
}

static void set_timer(struct link *link, u64 delay_ns)
{
	sd_event_source_set_time_relative(link->timer, delay_ns / BASE_NS_PER_US);
	sd_event_source_set_enabled(link->timer, SD_EVENT_ONESHOT);
}

/* Close, say why, try again. */
static void give_up(struct link *link, enum net_qs_state state, const char *why)
{
	struct net_qs_status *status = &link->status;

	if (state == NET_QS_DOWN)
		base_str_print(status->why, sizeof(status->why), "%s: %s", status->address, why);
	else
		base_str_print(status->why, sizeof(status->why), "%s", why);
	status->state = state;
	status->arbiter = 0;
	status->probed_ns = 0;
	status->space[0] = '\0';
	net_channel_close(link->channel);
	link->channel = NULL;
	set_timer(link, link->backoff_ns + base_random_u64() % (link->backoff_ns / 4));
	link->backoff_ns *= 2;
	if (link->backoff_ns > BACKOFF_NS_MAX)
		link->backoff_ns = BACKOFF_NS_MAX;
	status_update(link->qs);
}

static int send_frame(struct link *link, const Tocsin__QsFrame *frame)
{
	size_t size = tocsin__qs_frame__get_packed_size(frame);

	if (size > sizeof(link->qs->frame))
		return -EMSGSIZE;
	tocsin__qs_frame__pack(frame, link->qs->frame);
	return net_channel_send(link->channel, link->qs->frame, size);
}

static void send_ping(struct link *link, bool probe)
{
	Tocsin__QsFrame frame = TOCSIN__QS_FRAME__INIT;
	u64 now_ns = base_clock_ns();

	frame.ping = true;
	frame.probe = probe;
	/* A full queue is noticed by the silence that follows. */
	if (send_frame(link, &frame))
		return;
	link->pings++;
	if (probe) {
		link->probe_ping = link->pings;
		link->probe_ns = now_ns;
	}
}

static void on_up(void *arg, struct net_channel *channel)
{
	struct link *link = arg;
	const struct net_qs_config *config = &link->qs->config;
	Tocsin__QsFrame frame = TOCSIN__QS_FRAME__INIT;
	Tocsin__QsHello hello = TOCSIN__QS_HELLO__INIT;

	hello.version = QS_VERSION;
	hello.node_id = config->node_id;
	hello.cluster = config->identity.cluster_id;
	hello.software = (char *)TOCSIN_VERSION;
	hello.poll_ms = (u32)(config->poll_ns / BASE_NS_PER_MS);
	frame.hello = &hello;
	link->pings = link->pongs = link->probe_ping = 0;
	/* Silence from here on means that it hangs, or that the hello could not be sent. */
	net_channel_set_idle(channel, config->timeout_ns);
	(void)send_frame(link, &frame);
}

static void take_welcome(struct link *link, const Tocsin__QsWelcome *welcome)
{
	const struct net_qs_config *config = &link->qs->config;
	struct net_qs_status *status = &link->status;
	char refusal[BASE_VERSION_REFUSAL_MAX];

	if (welcome->version != QS_VERSION) {
		give_up(link, NET_QS_DOWN, "the quorum server speaks another protocol version; "
			"upgrade it");
		return;
	}
	base_str_print(status->version, sizeof(status->version), "%s", welcome->software);
	if (base_version_refusal("the quorum server", welcome->software, refusal)) {
		give_up(link, NET_QS_TOO_OLD, refusal);
		return;
	}
	if (!welcome->identity) {
		give_up(link, welcome->unwritable ? NET_QS_UNWRITABLE : NET_QS_DAMAGED,
			welcome->problem);
		return;
	}
	link->backoff_ns = BACKOFF_NS_MIN;
	status->state = NET_QS_UP;
	status->arbiter = welcome->identity;
	status->why[0] = '\0';
	memset(status->heard, 0, sizeof(status->heard));
	if (welcome->heard.len == sizeof(status->heard))
		memcpy(status->heard, welcome->heard.data, sizeof(status->heard));
	net_channel_set_idle(link->channel, config->poll_ns + config->timeout_ns);
	set_timer(link, config->poll_ns);
	status_update(link->qs);
}

static void take_member(struct link *link, const ProtobufCBinaryData *bytes)
{
	struct net_qs *qs = link->qs;

	if (link->status.state != NET_QS_UP ||
	    net_member_decode(bytes->data, bytes->len, &qs->message) ||
	    member_message_check(&qs->message, qs->config.identity.cluster_id))
		give_up(link, NET_QS_DOWN, "the quorum server sent a malformed message");
	else if (qs->config.message && is_usable(link))
		qs->config.message(qs->config.arg, &qs->message);
}

static void take_pong(struct link *link, const char *space)
{
	if (++link->pongs == link->probe_ping)
		link->status.probed_ns = link->probe_ns;
	base_str_print(link->status.space, sizeof(link->status.space), "%s", space);
	status_update(link->qs);
}

static void on_frame(void *arg, struct net_channel *channel, const u8 *data, size_t size)
{
	struct link *link = arg;
	struct net_arena arena;
	Tocsin__QsFrame *frame;

	if (net_arena_init(&arena)) {
		give_up(link, NET_QS_DOWN, "out of memory");
		return;
	}
	frame = tocsin__qs_frame__unpack(&arena.allocator, size, data);
	if (!frame)
		give_up(link, NET_QS_DOWN, "the quorum server sent a malformed frame");
	else if (frame->welcome)
		take_welcome(link, frame->welcome);
	else if (frame->member.len)
		take_member(link, &frame->member);
	else if (frame->pong)
		take_pong(link, frame->space);
	net_arena_free(&arena);
}

static void on_down(void *arg, struct net_channel *channel, int error, const char *why)
{
	struct link *link = arg;

	link->channel = NULL;
	if (error != -EACCES) {
		give_up(link, NET_QS_DOWN, why);
		return;
	}
	link->use_other = !link->use_other &&
			  memcmp(link->qs->config.key, link->qs->other_key, BASE_KEY_SIZE);
	give_up(link, NET_QS_DENIED, "the quorum server does not know this cluster or its key; see "
		"its authorisation file");
}

static const struct net_channel_ops channel_ops = {
	.up = on_up,
	.frame = on_frame,
	.down = on_down,
};

static void link_connect(struct link *link)
{
	struct net_qs *qs = link->qs;
	struct net_connect_config config = {
		.event = qs->config.event,
		.priority = qs->config.priority,
		.to = &link->to,
		.identity = &qs->config.identity,
		.key = link->use_other ? qs->other_key : qs->config.key,
		.limits.handshake_ns = qs->config.timeout_ns,
		.limits.frame_max = sizeof(qs->frame),
		.ops = &channel_ops,
		.arg = link,
	};
	int err = net_channel_connect(&config, &link->channel);

	if (err)
		give_up(link, NET_QS_DOWN, strerror(-err));
}

static int on_timer(sd_event_source *source, u64 usec, void *arg)
{
	struct link *link = arg;

	status_update(link->qs);
	if (link->to.size && !link->channel) {
		link_connect(link);
	} else if (link->status.state == NET_QS_UP) {
		send_ping(link, false);
		set_timer(link, link->qs->config.poll_ns);
	}
	return 0;
}

/* @to: NULL takes it out of use. */
static void link_assign(struct link *link, const struct net_address *to)
{
	net_channel_close(link->channel);
	*link = (struct link){
		.qs = link->qs, .timer = link->timer, .backoff_ns = BACKOFF_NS_MIN,
		.status.state = NET_QS_CONNECTING,
	};
	set_timer(link, 0);
	if (!to)
		return;
	link->to = *to;
	if (!net_address_port(to))
		net_address_set_port(&link->to, NET_PORT_QS);
	net_address_print(&link->to, link->status.address);
}

static void address_add(struct net_qs *qs, const struct net_address *address)
{
	struct link *unused = NULL;

	for_each_link(link, qs) {
		if (!link->to.size)
			unused = unused ?: link;
		else if (net_address_same_host(&link->to, address))
			return;
	}
	if (unused)
		link_assign(unused, address);
}

void net_qs_readdress(struct net_qs *qs, const struct net_address *addresses,
		      unsigned int count)
{
	core_assert(count <= NET_QS_ADDRESSES_MAX);
	for_each_link(link, qs) {
		bool stays = false;

		for (unsigned int i = 0; i < count && link->to.size; i++)
			stays |= net_address_same_host(&link->to, &addresses[i]);
		if (!stays)
			link_assign(link, NULL);
	}
	for (unsigned int i = 0; i < count; i++)
		address_add(qs, &addresses[i]);
}

void net_qs_rekey(struct net_qs *qs, const u8 key[BASE_KEY_SIZE], const u8 other[BASE_KEY_SIZE])
{
	memcpy(qs->config.key, key, BASE_KEY_SIZE);
	memcpy(qs->other_key, other, BASE_KEY_SIZE);
	for_each_link(link, qs)
		link->use_other = false;
}

int net_qs_create(const struct net_qs_config *config, struct net_qs **out)
{
	struct net_qs *qs;

	*out = NULL;
	if (config->count > NET_QS_ADDRESSES_MAX || !config->identity.cluster_id ||
	    !config->node_id)
		return -EINVAL;
	qs = calloc(1, sizeof(*qs));
	if (!qs)
		return -ENOMEM;
	qs->config = *config;
	memcpy(qs->other_key, config->key, BASE_KEY_SIZE);
	if (!qs->config.poll_ns)
		qs->config.poll_ns = POLL_NS_DEFAULT;
	if (!qs->config.timeout_ns)
		qs->config.timeout_ns = TIMEOUT_NS_DEFAULT;
	qs->status.state = NET_QS_CONNECTING;
	for_each_link(link, qs) {
		link->qs = qs;
		if (sd_event_add_time_relative(config->event, &link->timer, CLOCK_BOOTTIME, 0, 1000,
					       on_timer, link) < 0) {
			net_qs_destroy(qs);
			return -ENOMEM;
		}
		sd_event_source_set_priority(link->timer, config->priority);
	}
	net_qs_readdress(qs, config->addresses, config->count);
	*out = qs;
	return 0;
}

void net_qs_destroy(struct net_qs *qs)
{
	if (!qs)
		return;
	for_each_link(link, qs) {
		net_channel_close(link->channel);
		sd_event_source_disable_unref(link->timer);
	}
	base_key_wipe(qs->config.key, sizeof(qs->config.key));
	base_key_wipe(qs->other_key, sizeof(qs->other_key));
	free(qs);
}

int net_qs_send(struct net_qs *qs, const struct member_message *message)
{
	ssize_t size = net_member_encode(message, qs->member, sizeof(qs->member));
	Tocsin__QsFrame frame = TOCSIN__QS_FRAME__INIT;
	bool sent = false;

	if (size < 0)
		return -EINVAL;
	frame.member.data = qs->member;
	frame.member.len = (size_t)size;
	for_each_link(link, qs) {
		if (is_usable(link)) {
			sent |= !send_frame(link, &frame);
		} else if (!link->channel && link->backoff_ns > 2 * BACKOFF_NS_MIN) {
			/* It is needed now: do not sit out a long back-off. */
			link->backoff_ns = BACKOFF_NS_MIN;
			set_timer(link, 0);
		}
	}
	if (sent)
		return 0;
	return qs->status.state == NET_QS_UP ? -ENOBUFS : -ENOTCONN;
}

void net_qs_retry(struct net_qs *qs)
{
	for_each_link(link, qs) {
		if (link->status.state == NET_QS_UP)
			continue;
		net_channel_close(link->channel);
		link->channel = NULL;
		link->backoff_ns = BACKOFF_NS_MIN;
		set_timer(link, 0);
	}
}

void net_qs_probe(struct net_qs *qs)
{
	for_each_link(link, qs)
		if (is_usable(link))
			send_ping(link, true);
}
