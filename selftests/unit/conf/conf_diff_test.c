// SPDX-License-Identifier: GPL-2.0-or-later
/* An edit is reported exactly if it changes the encoding, and without passwords. */
#include "conf_case.h"
#include <conf/conf_redact.h>

#define LINES_MAX	200
#define EDITS		250	/* of each file */

#define CLUSTER "== cluster\nCLUSTER_NAME c\nNODE_NAME n1\nNETWORK_INTERFACE eth0\n" \
		"HEARTBEAT_IP 10.1.0.1/24\nSTATIONARY_IP 10.2.0.1/24\n"
#define AGENT	CLUSTER "== package\npackage_name p\nservice_name a\nocf_agent ocf:x:y\n"

/* Lists whose lines or blocks have the same name. */
static const char repeats[] = CLUSTER
	"USER_NAME ann\nUSER_HOST h1\nUSER_ROLE MONITOR\n"
	"USER_NAME ann\nUSER_HOST h2\nUSER_ROLE FULL_ADMIN\n"
	"== package\npackage_name p\nexternal_script /a\nexternal_script /b\n"
	"monitored_subnet 10.1.0.0\nmonitored_subnet_access PARTIAL\nmonitored_subnet 10.2.0.0\n"
	"ip_subnet 10.1.0.0\nip_address 10.1.0.8\nip_subnet 10.2.0.0\nip_address 10.2.0.8\n"
	"ip_subnet 10.1.0.0\nip_address 10.1.0.9\n"
	"fs_name /dev/a\nfs_directory /x\nfs_type btrfs\nfs_mount_opt subvol=1\n"
	"fs_name /dev/a\nfs_directory /y\nfs_type btrfs\nfs_mount_opt subvol=2\n"
	"module_name tkit/apache/apache\nMONITOR_INTERVAL 5\n"
	"service_name a\nocf_agent ocf:x:y\nocf_param a=1\nocf_param b=1\nocf_param c=2\n"
	"service_name b\nocf_agent ocf:x:y\nocf_param a=1\npev_a 1\npev_b 2\n";

static struct conf_case *old, *new;
static char seen[8192];
static u64 state;

static unsigned int below(size_t limit)
{
	state = state * 6364136223846793005ULL + 1442695040888963407ULL;
	return (unsigned int)((state >> 33) % limit);
}

static void note(void *arg, const struct conf_change *change)
{
	size_t used = strlen(seen);

	snprintf(seen + used, sizeof(seen) - used, "%s|%s|%s|%s\n", change->where, change->keyword,
		 change->old ? change->old : "-", change->new ? change->new : "-");
}

static u32 differences(void)
{
	seen[0] = '\0';
	return conf_diff(old->conf, new->conf, note, NULL);
}

static bool load(struct conf_case *run, const char *text)
{
	static char copy[CASE_TEXT_MAX];

	snprintf(copy, sizeof(copy), "%s", text);
	conf_init(run->conf);
	memset(run->report, 0, sizeof(*run->report));
	run->report->file = case_files;
	case_load(run, copy);
	return !run->report->errors;
}

static bool encodings_differ(void)
{
	static char a[CASE_TEXT_MAX], b[CASE_TEXT_MAX];
	int length = conf_encode(old->conf, a, sizeof(a));

	assert_true(length > 0);
	return conf_encode(new->conf, b, sizeof(b)) != length || memcmp(a, b, (size_t)length);
}

/* ---- random edits ---- */

static struct {
	char text[LINES_MAX][300];
	size_t count;
} lines;

static void lines_read(const char *text)
{
	for (lines.count = 0; *text && strncmp(text, "== expect", 9); lines.count++) {
		int length = (int)strcspn(text, "\n");

		assert_true(lines.count < LINES_MAX - 4);
		snprintf(lines.text[lines.count], sizeof(lines.text[0]), "%.*s", length, text);
		text += length + !!text[length];
	}
}

static void lines_swap(size_t a, size_t b)
{
	char kept[sizeof(lines.text[0])];

	if (a == b || lines.text[a][0] == '=' || lines.text[b][0] == '=')
		return;
	memcpy(kept, lines.text[a], sizeof(kept));
	memcpy(lines.text[a], lines.text[b], sizeof(kept));
	memcpy(lines.text[b], kept, sizeof(kept));
}

static void edit(void)
{
	size_t at = below(lines.count - 1), span = 1 + below(4);
	char *line = lines.text[at], *last = line + strlen(line) - !!*line;

	if (*line == '=' || !*line)
		return;
	switch (below(6)) {
	case 0:
		*line = '\0';
		break;
	case 1:		/* a second line of the kind, with another value */
		memmove(lines.text[at + 1], line, (lines.count++ - at) * sizeof(lines.text[0]));
		/* fallthrough */
	case 2:
		*last = (char)('1' + below(9));
		break;
	case 3:
		lines_swap(at, below(lines.count));
		break;
	default:	/* neighbouring lines or blocks change places */
		for (size_t i = 0; i < span && at + 2 * span <= lines.count; i++)
			lines_swap(at + i, at + span + i);
	}
}

static void edit_often(const char *text)
{
	static char edited[CASE_TEXT_MAX];
	unsigned int outcomes[2] = { 0 };

	assert_true(load(old, text));
	for (u64 seed = 1; seed <= EDITS; seed++) {
		char *out = edited;

		state = seed * 0x9e3779b97f4a7c15ULL;
		lines_read(text);
		for (unsigned int n = 1 + below(2); n; n--)
			edit();
		for (size_t i = 0; i < lines.count; i++)
			out += snprintf(out, sizeof(lines.text[i]) + 1, "%s\n", lines.text[i]);
		if (!load(new, edited))
			continue;
		outcomes[encodings_differ()]++;
		if (!!differences() != encodings_differ())
			fail_msg("seed %llu: reported:\n%s\nfor:\n%s", (unsigned long long)seed,
				 seen, edited);
	}
	assert_true(outcomes[false] && outcomes[true]);
}

static void test_edits_of_repeated_lines(void **unused)
{
	edit_often(repeats);
}

static void test_edits_of_samples(void **unused)
{
	static const char *const names[] = {
		"good-access.case", "good-generic-resources.case", "good-modules.case",
		"good-package-everything.case", "good-package-storage.case", "good-placement.case",
		"good-services.case", "good-tapes.case", "good-ipv6.case",
	};

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		char path[400], *text;

		case_path(path, sizeof(path), names[i]);
		text = case_read(path);
		edit_often(text);
		free(text);
	}
}

/* ---- what is shown ---- */

static void shows(const char *before, const char *after, const char *expected)
{
	assert_true(load(old, before) && load(new, after));
	differences();
	assert_string_equal(seen, expected);
}

static void test_only_the_edit_is_shown(void **unused)
{
	shows(AGENT "ocf_param a=1\n", AGENT "ocf_param a=1\nocf_param b=2\n",
	      "package p, service_name a|ocf_param|-|b=2\n");
	shows(AGENT "ocf_param a=1\nocf_param b=2\nocf_param c=3\n",
	      AGENT "ocf_param b=4\nocf_param c=3\n",
	      "package p, service_name a|ocf_param|a=1|-\n"
	      "package p, service_name a|ocf_param|b=2|b=4\n");
	shows(AGENT "module_name tkit/apache/apache\nMONITOR_INTERVAL 5\n",
	      AGENT "module_name tkit/apache/apache\nMONITOR_INTERVAL 30\n",
	      "package p|tkit/apache/apache/MONITOR_INTERVAL|5|30\n");
	shows(AGENT "external_script /a\nexternal_script /b\n",
	      AGENT "external_script /b\nexternal_script /a\n",
	      "package p|external_script|/b|/b\n");
}

static void shown_note(void *arg, const struct conf_change *change)
{
	char *text = arg;

	snprintf(text + strlen(text), 200, "%s: new %s|", change->keyword, change->new_shown);
}

/* Each row: lines of a package, and what everybody sees of them in a difference and in the file. */
static void test_values_are_hidden(void **unused)
{
	static const char *const rows[][3] = {
		{ "ocf_param port=sesame", "new port=(hidden)|", "port=(hidden)\n" },
		{ "pev_pin sesame", "new (hidden)|", " (hidden)\n" },
		{ "pev_directory /sesame", "new (hidden)|", " (hidden)\n" },
		{ "service_probe http://h/sesame", "new (hidden)|", " (hidden)\n" },
		{ "service_probe /bin/ask sesame", "new (hidden)|", "/bin/ask (hidden)\n" },
		{ "service_probe /bin/ask", "new /bin/ask|", "/bin/ask\n" },
		{ "service_name b\nservice_cmd /bin/a;sesame",
		  "new (hidden)|", "/bin/a(hidden)\n" },
		{ "fs_name /dev/a\nfs_directory /x\nfs_type xfs\nfs_mount_opt sesame",
		  "fs_mount_opt: new (hidden)|", " (hidden)\n" },
	};
	char text[4000];

	assert_true(load(old, AGENT));
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		snprintf(text, sizeof(text), "%s%s\n", AGENT, rows[i][0]);
		assert_true(load(new, text));
		*text = '\0';
		conf_diff(old->conf, new->conf, shown_note, text);
		assert_non_null(strstr(text, rows[i][1]));
		assert_null(strstr(text, "sesame"));
		conf_print_package_hidden(new->conf, new->conf->package, text, sizeof(text));
		assert_non_null(strstr(text, rows[i][2]));
		assert_null(strstr(text, "sesame"));
	}
}

/* Earlier releases have stored such lines. Each row: the line, and what is shown of it. */
static void test_stored_lines_are_cut(void **unused)
{
	static const char *const rows[][2] = {
		{ "package p, service_name s: service_cmd: new \"/bin/cli -a sesame\"",
		  "package p, service_name s: service_cmd: new " },
		{ "package p: service_cmd: /a -> \"/a sesame\"", "package p: service_cmd: /a -> " },
		{ "package p: service_cmd: /a -> /b" },
		{ "package p: pev_x: 1 -> sesame", "package p: pev_x: " },
		{ "package p: pev_x: (hidden) -> sesame", "package p: pev_x: (hidden) -> " },
		{ "package p: ocf_param: new u=sesame", "package p: ocf_param: new u=" },
		{ "package p: m/X: removed -w sesame", "package p: m/X: removed " },
		{ "package p: ocf_param: pw=(hidden) -> pw=(hidden)" },
		{ "NODE_NAME n1, FENCE_AGENT a: FENCE_PARAM: new ip=sesame",
		  "NODE_NAME n1, FENCE_AGENT a: FENCE_PARAM: new ip=" },
		{ "package keys: node_name: new auth1" },
		{ "MEMBER_TIMEOUT: 1s -> 2s" },
		{ "new cluster c: nodes: 2, packages: 0" },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		assert_int_equal(conf_redact_change(rows[i][0]), strlen(rows[i][1] ?: rows[i][0]));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_edits_of_repeated_lines),
		cmocka_unit_test(test_edits_of_samples),
		cmocka_unit_test(test_only_the_edit_is_shown),
		cmocka_unit_test(test_stored_lines_are_cut),
		cmocka_unit_test(test_values_are_hidden),
	};
	int failed;

	old = case_new();
	new = case_new();
	failed = cmocka_run_group_tests_name("differences", tests, NULL, NULL);
	case_free(old);
	case_free(new);
	return failed;
}
