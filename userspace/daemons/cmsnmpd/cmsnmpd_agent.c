// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Everything that needs net-snmp's agent library.  It connects to snmpd, registers again
 * after a restart of it and asks now and then whether it is there; any of its calls may wait
 * for snmpd.
 */
#include "cmsnmpd.h"

#include <base/base_log.h>

#include <net-snmp/net-snmp-config.h>
#include <net-snmp/net-snmp-includes.h>
#include <net-snmp/agent/net-snmp-agent-includes.h>
#include <net-snmp/agent/agent_callbacks.h>

#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#define MESSAGE_NOTIFY	12			/* RFC 2741, 6.2.10 */
/* An answer that never comes is noticed by the library's pings, which end the session. */
#define ANSWER_S	86400
/* Between two traps: who receives them keeps some hundred that he has not read, and a node with
 * many packages has more to tell. */
#define PAUSE_US	2000
/* A walk through a large tree while much happens must not make it anew for each step. */
#define IMAGE_NS	(200 * BASE_NS_PER_MS)

/**
 * struct agent - of the main thread
 * @session: with snmpd; NULL: there is none
 * @sending: number of the trap that waits for snmpd's answer; 0: none does
 * @pausing: after one
 */
static struct {
	const struct snmpd_options *options;
	netsnmp_session *session;
	u32 sending;
	bool pausing;
	struct snmpd_image *image;
	u64 image_version;
	u64 image_ns;
} agent;

/* ---- values ---- */

static void image_refresh(void)
{
	u64 version, now = base_clock_ns();
	struct snmpd_image *image;
	json_t *state;

	if (agent.image && now - agent.image_ns < IMAGE_NS)
		return;
	state = snmpd_board_state(&version);
	image = version == agent.image_version ? NULL :
		snmpd_image_new(state, &agent.options->root);
	json_decref(state);
	if (!image)
		return;
	snmpd_image_free(agent.image);
	agent.image = image;
	agent.image_version = version;
	agent.image_ns = now;
}

static void answer(netsnmp_variable_list *variable, const struct snmpd_value *value)
{
	u64 now = base_clock_ns();
	u64 since = (u64)value->number;
	struct snmpd_oid numbers;
	oid id[SNMPD_OID_MAX];
	long number = (long)value->number;

	switch (value->type) {
	case SNMPD_INTEGER:
		snmp_set_var_typed_integer(variable, ASN_INTEGER, number);
		break;
	case SNMPD_GAUGE:
		snmp_set_var_typed_integer(variable, ASN_GAUGE,
					   number > (long)UINT32_MAX ? (long)UINT32_MAX : number);
		break;
	case SNMPD_TEXT:
		snmp_set_var_typed_value(variable, ASN_OCTET_STR, value->text,
					 strnlen(value->text, SNMPD_WHY_MAX - 1));
		break;
	case SNMPD_SINCE:
		number = since && now > since ? (long)((now - since) / (10 * BASE_NS_PER_MS)) : 0;
		snmp_set_var_typed_integer(variable, ASN_TIMETICKS, number & UINT32_MAX);
		break;
	case SNMPD_OID:
		snmpd_oid_parse(value->text, &numbers);
		for (unsigned int i = 0; i < numbers.length; i++)
			id[i] = numbers.id[i];
		snmp_set_var_typed_value(variable, ASN_OBJECT_ID, id,
					 numbers.length * sizeof(id[0]));
		break;
	}
}

static unsigned int numbers_of(const netsnmp_variable_list *variable, u32 id[SNMPD_OID_MAX])
{
	unsigned int length = 0;

	for (; length < variable->name_length && length < SNMPD_OID_MAX; length++)
		id[length] = (u32)variable->name[length];
	return length;
}

static void answer_next(netsnmp_request_info *request, const netsnmp_handler_registration *tree)
{
	u32 from[SNMPD_OID_MAX];
	unsigned int length = numbers_of(request->requestvb, from);
	const struct snmpd_value *value = snmpd_image_next(agent.image, from, length,
							   request->inclusive);
	oid id[SNMPD_OID_MAX];

	if (!value)
		return;
	for (unsigned int i = 0; i < value->length; i++)
		id[i] = value->id[i];
	/* The other tree is asked for by itself. */
	if (value->length < tree->rootoid_len ||
	    snmp_oid_compare(id, tree->rootoid_len, tree->rootoid, tree->rootoid_len))
		return;
	snmp_set_var_objid(request->requestvb, id, value->length);
	answer(request->requestvb, value);
}

static int on_request(netsnmp_mib_handler *handler, netsnmp_handler_registration *tree,
		      netsnmp_agent_request_info *info, netsnmp_request_info *request)
{
	const struct snmpd_value *value;
	u32 id[SNMPD_OID_MAX];

	image_refresh();
	if (!agent.image)
		return SNMP_ERR_GENERR;
	for (; request; request = request->next) {
		if (request->processed)
			continue;
		if (info->mode == MODE_GETNEXT) {
			answer_next(request, tree);
			continue;
		}
		value = snmpd_image_get(agent.image, id, numbers_of(request->requestvb, id));
		if (value)
			answer(request->requestvb, value);
		else
			netsnmp_set_request_error(info, request, SNMP_NOSUCHINSTANCE);
	}
	return SNMP_ERR_NOERROR;
}

static int tree_register(const char *name, const struct snmpd_oid *root, u32 below)
{
	netsnmp_handler_registration *tree;
	oid id[SNMPD_OID_MAX];

	for (unsigned int i = 0; i < root->length; i++)
		id[i] = root->id[i];
	id[root->length] = below;
	tree = netsnmp_create_handler_registration(name, on_request, id, root->length + 1,
						   HANDLER_CAN_RONLY);
	return tree && netsnmp_register_handler(tree) == MIB_REGISTERED_OK ? 0 : -EINVAL;
}

/* ---- traps: one at a time, so that they stay in order, and none is lost ---- */

static void add_text(netsnmp_pdu *pdu, u32 object, const char *text)
{
	const struct snmpd_oid *root = &agent.options->root;
	oid id[SNMPD_OID_MAX];
	unsigned int length;

	for (length = 0; length < root->length; length++)
		id[length] = root->id[length];
	id[length++] = 1;
	id[length++] = 10;
	id[length++] = object;
	id[length++] = 0;
	snmp_pdu_add_variable(pdu, id, length, ASN_OCTET_STR, text, strlen(text));
}

static void add_kind(netsnmp_pdu *pdu, enum snmpd_event event)
{
	static const oid trap_oid[] = { 1, 3, 6, 1, 6, 3, 1, 1, 4, 1, 0 };
	bool hp = event <= SNMPD_HP_TRAPS;
	struct snmpd_oid kind = hp ? snmpd_hp : agent.options->root;
	oid id[SNMPD_OID_MAX];

	if (hp) {
		snmpd_oid_add(&kind, 3);
		snmpd_oid_add(&kind, 1);
	}
	snmpd_oid_add(&kind, 0);
	snmpd_oid_add(&kind, hp ? event : event - SNMPD_HP_TRAPS);
	for (unsigned int i = 0; i < kind.length; i++)
		id[i] = kind.id[i];
	snmp_pdu_add_variable(pdu, trap_oid, OID_LENGTH(trap_oid), ASN_OBJECT_ID, id,
			      kind.length * sizeof(id[0]));
}

static netsnmp_pdu *pdu_of(const struct snmpd_trap *trap)
{
	netsnmp_pdu *pdu = snmp_pdu_create(MESSAGE_NOTIFY);
	char when[64], number[16];
	time_t second = (time_t)(trap->real_ms / 1000);
	struct tm utc;

	if (!pdu)
		return NULL;
	gmtime_r(&second, &utc);
	strftime(when, sizeof(when), "%Y-%m-%dT%H:%M:%S", &utc);
	base_str_print(when + strlen(when), sizeof(when) - strlen(when), ".%03uZ",
		       (unsigned int)(trap->real_ms % 1000));
	base_str_print(number, sizeof(number), "%u", trap->number);
	add_kind(pdu, trap->event);
	add_text(pdu, 1, trap->cluster);
	add_text(pdu, 2, trap->node);
	add_text(pdu, 3, trap->package);
	add_text(pdu, 4, trap->object);
	add_text(pdu, 5, trap->from);
	add_text(pdu, 6, trap->to);
	add_text(pdu, 7, trap->why);
	add_text(pdu, 8, when);
	add_text(pdu, 9, number);
	add_text(pdu, 10, trap->reporter);
	return pdu;
}

static void on_pause_end(unsigned int alarm, void *arg)
{
	agent.pausing = false;
}

static int on_answer(int operation, netsnmp_session *session, int id, netsnmp_pdu *pdu, void *arg)
{
	const struct timeval pause = { .tv_usec = PAUSE_US };
	u32 number = (u32)(uintptr_t)arg;

	if (number != agent.sending)
		return 1;
	agent.sending = 0;
	if (operation != NETSNMP_CALLBACK_OP_RECEIVED_MESSAGE)
		return 1;
	if (pdu->errstat)
		base_log(BASE_LOG_WARNING, "snmpd refuses a trap, error %ld", pdu->errstat);
	snmpd_board_sent(number);
	agent.pausing = snmp_alarm_register_hr(pause, 0, on_pause_end, NULL);
	return 1;
}

static void traps_send(void)
{
	struct snmpd_trap trap;
	netsnmp_pdu *pdu;

	if (!agent.session || agent.sending || agent.pausing || !snmpd_board_first(&trap))
		return;
	pdu = pdu_of(&trap);
	if (!pdu)
		return;
	pdu->version = agent.session->version;
	pdu->sessid = agent.session->sessid;
	pdu->flags |= UCD_MSG_FLAG_PDU_TIMEOUT;
	pdu->time = ANSWER_S;
	agent.sending = trap.number;
	if (snmp_async_send(agent.session, pdu, on_answer, (void *)(uintptr_t)trap.number))
		return;
	agent.sending = 0;
	snmp_free_pdu(pdu);
}

/* ---- snmpd comes and goes ---- */

static int on_session(int major, int minor, void *session, void *arg)
{
	bool start = minor == SNMPD_CALLBACK_INDEX_START;
	bool known = !start && !agent.session;

	agent.session = start ? session : NULL;
	agent.sending = 0;
	if (!known)
		base_log(BASE_LOG_INFO, start ? "connected to snmpd" :
			 "snmpd has disconnected; traps are queued until it is back");
	return 0;
}

static int on_log(int major, int minor, void *message, void *arg)
{
	const struct snmp_log_message *line = message;

	base_log(line->priority <= LOG_ERR ? BASE_LOG_ERROR : line->priority == LOG_WARNING ?
		 BASE_LOG_WARNING : BASE_LOG_DEBUG, "%.*s", (int)strcspn(line->msg, "\n"),
		 line->msg);
	return 0;
}

static void on_traps(int fd, void *arg)
{
	u64 count;

	if (read(fd, &count, sizeof(count)) < 0)
		return;		/* traps_send() looks anyway */
}

static void library_set(const struct snmpd_options *options)
{
	const int application = NETSNMP_DS_APPLICATION_ID, library = NETSNMP_DS_LIBRARY_ID;

	/* Numbers are all it needs; files of names take long to read, and are seldom complete. */
	setenv("MIBS", "", 1);
	snmp_disable_log();
	snmp_enable_calllog();
	snmp_register_callback(SNMP_CALLBACK_LIBRARY, SNMP_CALLBACK_LOGGING, on_log, NULL);
	/* All there is to set is in this daemon's own file. */
	netsnmp_ds_set_boolean(library, NETSNMP_DS_LIB_DONT_READ_CONFIGS, 1);
	netsnmp_ds_set_boolean(library, NETSNMP_DS_LIB_DONT_PERSIST_STATE, 1);
	netsnmp_ds_set_boolean(application, NETSNMP_DS_AGENT_ROLE, 1);
	netsnmp_ds_set_boolean(application, NETSNMP_DS_AGENT_NO_CONNECTION_WARNINGS, 1);
	if (options->agentx[0])
		netsnmp_ds_set_string(application, NETSNMP_DS_AGENT_X_SOCKET, options->agentx);
}

void snmpd_agent_run(const struct snmpd_options *options, int traps_fd)
{
	agent.options = options;
	library_set(options);
	if (init_agent("cmsnmpd") || tree_register("hpmcClusterObjects", &snmpd_hp, 1) ||
	    tree_register("tocsinObjects", &options->root, 1)) {
		base_log(BASE_LOG_CRITICAL, "net-snmp's agent library does not start");
		return;
	}
	snmp_register_callback(SNMP_CALLBACK_APPLICATION, SNMPD_CALLBACK_INDEX_START, on_session,
			       NULL);
	snmp_register_callback(SNMP_CALLBACK_APPLICATION, SNMPD_CALLBACK_INDEX_STOP, on_session,
			       NULL);
	/* Not sooner: init_agent() sets its own. */
	netsnmp_ds_set_int(NETSNMP_DS_APPLICATION_ID, NETSNMP_DS_AGENT_AGENTX_PING_INTERVAL,
			   (int)options->retry_s);
	register_readfd(traps_fd, on_traps, NULL);
	init_snmp("cmsnmpd");
	if (!agent.session)
		base_log(BASE_LOG_NOTICE, "snmpd does not answer%s%s; is \"master agentx\" in its "
			 "configuration? Traps wait", *options->agentx ? " at " : "",
			 options->agentx);
	for (;;) {
		traps_send();
		agent_check_and_process(1);
	}
}
