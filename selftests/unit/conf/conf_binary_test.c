// SPDX-License-Identifier: GPL-2.0-or-later
/* The binary configuration under damage, and at its limits. */
#include "conf_case.h"

#include <base/base.h>
#include <installed/installed_conf.h>

static u8 bytes[CONF_BINARY_MAX];
static struct conf *decoded;

static struct conf_case *good_case(const char *name)
{
	struct conf_case *run;
	char path[400];
	char *text;

	case_path(path, sizeof(path), name);
	text = case_read(path);
	run = case_run(text);
	free(text);
	assert_int_equal(run->report->errors, 0);
	return run;
}

static int encode(struct conf_case *run)
{
	int length = conf_encode(run->conf, bytes, sizeof(bytes));

	assert_true(length > 0);
	return length;
}

/* The library's checksum, computed anew over changed bytes. */
static void seal(u8 *buf, size_t length)
{
	u64 sum = 0xcbf29ce484222325ULL;

	for (int i = 0; i < 4; i++)
		buf[12 + i] = (u8)(length >> (24 - 8 * i));
	for (size_t i = 0; i < length; i++) {
		sum ^= i >= 32 && i < 40 ? 0 : buf[i];
		sum *= 0x100000001b3ULL;
	}
	for (int i = 7; i >= 0; i--, sum >>= 8)
		buf[32 + i] = (u8)sum;
}

static void test_every_bit_counts(void **state)
{
	struct conf_case *run = good_case("good-small.case");
	int length = encode(run);
	const char *reason;

	for (int i = 0; i < length; i++) {
		bytes[i] ^= 0x10;
		reason = NULL;
		assert_int_not_equal(conf_decode(decoded, bytes, (size_t)length, &reason), 0);
		assert_non_null(reason);
		bytes[i] ^= 0x10;
	}
	assert_int_equal(conf_decode(decoded, bytes, (size_t)length, &reason), 0);
	case_free(run);
}

static void test_every_length(void **state)
{
	struct conf_case *run = good_case("good-small.case");
	int length = encode(run);
	u8 *copy;

	/* Of exactly the size, so that the sanitizer sees a read beyond. */
	for (int i = 0; i < length; i++) {
		copy = malloc(i ? (size_t)i : 1);
		assert_non_null(copy);
		memcpy(copy, bytes, (size_t)i);
		assert_int_equal(conf_decode(decoded, copy, (size_t)i, NULL), -EINVAL);
		free(copy);
	}
	bytes[length] = 0;
	assert_int_equal(conf_decode(decoded, bytes, (size_t)length + 1, NULL), -EINVAL);
	case_free(run);
}

/* Damage behind a good checksum: refused or a configuration that passes. */
static void test_damage_inside(void **state)
{
	struct conf_case *run = good_case("good-package-everything.case");
	int length = encode(run);
	static u8 copy[CONF_BINARY_MAX];
	unsigned int refused = 0, taken = 0;

	for (int i = 48; i < length; i++) {
		for (int bit = 0; bit < 8; bit += 3) {
			memcpy(copy, bytes, (size_t)length);
			copy[i] ^= (u8)(1 << bit);
			seal(copy, (size_t)length);
			if (conf_decode(decoded, copy, (size_t)length, NULL)) {
				refused++;
				assert_int_equal(decoded->cluster.node_count, 0);
			} else {
				taken++;
				assert_true(decoded->cluster.node_count > 0);
			}
		}
	}
	assert_true(refused > 100);
	assert_true(taken > 100);
	case_free(run);
}

static void test_versions(void **state)
{
	struct conf_case *run = good_case("good-small.case");
	int length = encode(run);
	struct conf_binary_head head;
	const char *reason = NULL;

	bytes[11] = CONF_BINARY_VERSION + 1;
	seal(bytes, (size_t)length);
	assert_int_equal(conf_decode(decoded, bytes, (size_t)length, &reason), -ENOTSUP);
	assert_non_null(strstr(reason, "release"));
	bytes[11] = 0;
	seal(bytes, (size_t)length);
	assert_int_equal(conf_decode(decoded, bytes, (size_t)length, NULL), -ENOTSUP);
	bytes[11] = CONF_BINARY_VERSION;
	seal(bytes, (size_t)length);
	assert_int_equal(conf_binary_head(&head, bytes, (size_t)length, NULL), 0);
	assert_int_equal(head.generation, 1);
	assert_int_equal(head.cluster_id, 7);
	assert_int_equal(head.length, length);
	case_free(run);
}

/* A record that an older writer did not know is simply not there. */
static void test_missing_record_is_default(void **state)
{
	struct conf_case *run = good_case("good-times.case");
	int length = encode(run);
	const u8 tag_and_length[4] = { 0, 18, 0, 8 };	/* SAFETY_TIMEOUT */
	u8 *at = memmem(bytes + 48, (size_t)length - 48, tag_and_length, 4);

	assert_non_null(at);
	memmove(at, at + 12, (size_t)(bytes + length - at - 12));
	length -= 12;
	seal(bytes, (size_t)length);
	assert_int_equal(conf_decode(decoded, bytes, (size_t)length, NULL), 0);
	assert_int_equal(decoded->cluster.safety_timeout_ns, CORE_SAFETY_TIMEOUT_NS_DEFAULT);
	assert_int_equal(decoded->cluster.member_timeout_ns, 400 * CORE_NS_PER_MS);
	case_free(run);
}

static void change_ignore(void *arg, const struct conf_change *change)
{
}

/* The comparison of two decoded configurations skips the packages whose sums are equal. */
static void test_stored_sums(void **state)
{
	struct conf_case *run = good_case("good-migration.case");
	struct conf *before = malloc(sizeof(*before));

	assert_int_equal(conf_decode(before, bytes, (size_t)encode(run), NULL), 0);
	run->conf->package[1].log_level++;
	run->conf->cluster.generation++;
	assert_int_equal(conf_decode(decoded, bytes, (size_t)encode(run), NULL), 0);
	for (u16 i = 0; i < decoded->package_count; i++)
		assert_int_equal(decoded->package[i].stored_sum != before->package[i].stored_sum,
				 i == 1);
	assert_int_equal(conf_diff(before, decoded, change_ignore, NULL), 1);

	/* A copy has its own lists, and may be changed. */
	conf_copy(decoded, before);
	decoded->package[0].service[0].restart++;
	assert_int_equal(conf_diff(before, decoded, change_ignore, NULL), 1);
	free(before);
	case_free(run);
}

/* Each file takes room in the lists, also one that replaces a package. */
static void test_lists_full(void **state)
{
	struct conf_case *run = good_case("good-placement.case");

	run->conf->lists_used.service = (CONF_LISTS_PACKAGES - 1) * CONF_SERVICES_MAX + 1;
	conf_parse_package(run->conf, "package_name last\n", strlen("package_name last\n"), 0,
			   run->report);
	assert_true(run->conf->item_full);
	assert_int_equal(conf_check(run->conf, run->report), -EINVAL);
	case_free(run);
}

/* The dependency of primary_of is added only by the check, too. */
static void test_implied_dependencies_between_lists(void **state)
{
	static const char *const files[] = {
		"package_name db\npackage_type multi_node\nservice_name db\n"
		"ocf_agent ocf:heartbeat:Stateful\nocf_promotable yes\n",
		"package_name lead\nprimary_of db\n",
		"package_name app\ndependency_name lead\ndependency_condition lead = UP\n",
		"package_name kv\npackage_type multi_node\nservice_name kv\n"
		"ocf_agent ocf:heartbeat:Stateful\nocf_promotable yes\n",
		"package_name last\nprimary_of kv\n",
	};
	static const char *const conditions[] = { NULL, "db = UP", "lead = UP", NULL, "kv = UP" };
	struct conf_case *run = good_case("good-small.case");
	const struct conf_package *added = &decoded->package[run->conf->package_count];

	for (u16 i = 0; i < 5; i++)
		conf_parse_package(run->conf, files[i], strlen(files[i]), 1, run->report);
	assert_int_equal(conf_check(run->conf, run->report), 0);
	conf_copy(decoded, run->conf);
	case_free(run);
	for (u16 i = 0; i < 5; i++) {
		const struct conf_package_placement *own = &added[i].placement;

		assert_int_equal(own->dependency_count, conditions[i] != NULL);
		if (conditions[i])
			assert_string_equal(conf_text(decoded, own->dependency->condition),
					    conditions[i]);
	}
}

/* The list of node_name * is filled only by the check, when later packages have their lists. */
static void test_all_nodes_between_lists(void **state)
{
	static const char *const files[] = {
		"package_name every\nnode_name *\n", "package_name implied\n",
		"package_name one\nnode_name %s\nstart_after every\n",
	};
	struct conf_case *run = good_case("good-small.case");
	const struct conf_node *last = &run->conf->cluster.node[run->conf->cluster.node_count - 1];
	const struct conf_package *added = &decoded->package[run->conf->package_count];
	char text[200];

	for (u16 i = 0; i < 3; i++)
		conf_parse_package(run->conf, text,
				   (size_t)snprintf(text, sizeof(text), files[i], last->name), 1,
				   run->report);
	assert_int_equal(conf_check(run->conf, run->report), 0);
	conf_copy(decoded, run->conf);
	for (u16 i = 0; i < 2; i++) {
		assert_int_equal(added[i].node_count, decoded->cluster.node_count);
		for (u16 k = 0; k < added[i].node_count; k++)
			assert_int_equal(added[i].node[k].id, decoded->cluster.node[k].id);
	}
	assert_int_equal(added[2].node[0].id, last->id);
	case_free(run);
	assert_string_equal(added[2].placement.after[0].name, "every");
}

static void test_file_is_decoded_once(void **state)
{
	struct conf_case *run = good_case("good-small.case");
	char path[] = "/tmp/cmclconfig.XXXXXX";
	size_t length = (size_t)encode(run);
	struct conf *conf = NULL;

	close(mkstemp(path));
	base_file_write(path, bytes, length, 0600);
	assert_int_equal(installed_conf_renew(path, &conf, NULL), 0);
	conf->cluster.generation = 99;
	assert_int_equal(installed_conf_renew(path, &conf, NULL), 0);
	assert_int_equal(conf->cluster.generation, 99);

	run->conf->cluster.generation = 2;
	base_file_write(path, bytes, (size_t)encode(run), 0600);
	assert_int_equal(installed_conf_renew(path, &conf, NULL), 0);
	assert_int_equal(conf->cluster.generation, 2);

	bytes[length - 1] ^= 1;
	base_file_write(path, bytes, length, 0600);
	assert_int_equal(installed_conf_renew(path, &conf, NULL), -EINVAL);
	assert_null(conf);
	unlink(path);
	assert_int_equal(installed_conf_renew(path, &conf, NULL), -ENOENT);
	case_free(run);
}

static void test_no_room(void **state)
{
	struct conf_case *run = good_case("good-small.case");
	int length = encode(run);

	for (int i = 0; i < length; i++)
		assert_int_equal(conf_encode(run->conf, bytes, (size_t)i), -ENOSPC);
	assert_int_equal(conf_encode(run->conf, bytes, (size_t)length), length);
	case_free(run);
}

static void add_package(struct conf_case *run, int number)
{
	char text[4096];
	int used = snprintf(text, sizeof(text), "package_name p%d\npev_text %0*d\n", number,
			    400, number);

	for (int i = 0; i < 3; i++)
		used += snprintf(text + used, sizeof(text) - (size_t)used,
				 "service_name s%d-%d\nservice_cmd /bin/s\n", number, i);
	assert_int_equal(conf_parse_package(run->conf, text, (size_t)used, 1, run->report), 0);
}

static void test_largest(void **state)
{
	struct conf_case *run = good_case("good-three-nodes.case");
	int length;

	run->conf->cluster.max_packages = CONF_PACKAGES_MAX;
	for (int i = 0; i < CONF_PACKAGES_MAX; i++)
		add_package(run, i);
	assert_int_equal(conf_check(run->conf, run->report), 0);
	length = encode(run);
	assert_true(length > 200000);
	assert_int_equal(conf_decode(decoded, bytes, (size_t)length, NULL), 0);
	assert_int_equal(decoded->package_count, CONF_PACKAGES_MAX);
	assert_string_equal(decoded->package[299].service[2].name, "s299-2");
	assert_int_equal(decoded->package[299].node_count, 3);
	case_free(run);
}

/* Earlier releases refuse a record they do not know: it comes only when it is needed. */
static void test_sparse_numbers(void **state)
{
	struct conf_case *run = good_case("good-package-everything.case");
	u16 *limit = &run->conf->package[0].fail_fast_limit;
	int length = encode(run);

	assert_int_equal(*limit, 5);
	assert_int_equal(conf_decode(decoded, bytes, (size_t)length, NULL), 0);
	assert_int_equal(decoded->package[0].fail_fast_limit, 5);
	*limit = CONF_FAIL_FAST_LIMIT;
	assert_int_equal(encode(run), length - 12);
	assert_int_equal(conf_decode(decoded, bytes, (size_t)length - 12, NULL), 0);
	assert_int_equal(decoded->package[0].fail_fast_limit, CONF_FAIL_FAST_LIMIT);
	assert_int_equal(decoded->package[0].fail_fast_period_ns, 7200 * CORE_NS_PER_S);
	run->conf->package[0].fail_fast_period_ns = CONF_FAIL_FAST_PERIOD_NS;
	assert_int_equal(encode(run), length - 24);
	assert_int_equal(conf_decode(decoded, bytes, (size_t)length - 24, NULL), 0);
	assert_int_equal(decoded->package[0].fail_fast_period_ns, CONF_FAIL_FAST_PERIOD_NS);
	case_free(run);
}

static void test_sparse_switch(void **state)
{
	struct conf_case *run = good_case("good-policies.case");
	int length = encode(run);

	assert_int_equal(conf_decode(decoded, bytes, (size_t)length, NULL), 0);
	assert_true(decoded->cluster.forced_pr_disable);
	run->conf->cluster.forced_pr_disable = false;
	assert_int_equal(encode(run), length - 12);
	assert_int_equal(conf_decode(decoded, bytes, (size_t)length - 12, NULL), 0);
	assert_false(decoded->cluster.forced_pr_disable);
	case_free(run);
}

static void test_one_package_too_many(void **state)
{
	static const char text[] = "package_name one_more\n";
	struct conf_case *run = good_case("good-three-nodes.case");

	for (int i = 0; i < CONF_PACKAGES_MAX; i++)
		add_package(run, i);
	assert_int_equal(conf_parse_package(run->conf, text, strlen(text), 2, run->report),
			 -EINVAL);
	assert_int_equal(run->conf->package_count, CONF_PACKAGES_MAX);
	case_free(run);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_every_bit_counts),
		cmocka_unit_test(test_every_length),
		cmocka_unit_test(test_damage_inside),
		cmocka_unit_test(test_versions),
		cmocka_unit_test(test_missing_record_is_default),
		cmocka_unit_test(test_stored_sums),
		cmocka_unit_test(test_lists_full),
		cmocka_unit_test(test_all_nodes_between_lists),
		cmocka_unit_test(test_implied_dependencies_between_lists),
		cmocka_unit_test(test_file_is_decoded_once),
		cmocka_unit_test(test_no_room),
		cmocka_unit_test(test_largest),
		cmocka_unit_test(test_sparse_numbers),
		cmocka_unit_test(test_sparse_switch),
		cmocka_unit_test(test_one_package_too_many),
	};
	int failed;

	decoded = malloc(sizeof(*decoded));
	failed = cmocka_run_group_tests_name("binary configuration", tests, NULL, NULL);
	free(decoded);
	return failed;
}
