// SPDX-License-Identifier: GPL-2.0-or-later
/* cmkeygen: make the cluster's key. */
#include "cmd.h"
#include "cmd_conf.h"

#include <base/base_key.h>

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const struct cmd_help help = {
	.usage = "[-f] [-o FILE]\n-r [-v]",
	.text =
	"Makes a random key for a cluster and writes it to /etc/tocsin/key (mode 0600).\n"
	"Whoever has the key can act as a node: copy it to the other nodes only, over a\n"
	"secure channel. The quorum server gets a key of its own: qs -key prints it.\n\n"
	"  -f        replace a key that is there; it gets the next key number\n"
	"  -o FILE   write to FILE\n"
	"  -r        replace the key on all nodes, also while the cluster runs; or finish a\n"
	"            change that was interrupted or that waits for the quorum server\n"
	"  -v        say what is done\n",
	.examples =
	"  cmkeygen\n"
	"  scp -p /etc/tocsin/key n2:/etc/tocsin/key      to each other node\n"
	"  cmkeygen -r                                    a new key for a running cluster\n",
};

/* The number of the key that is replaced, 0 when there is none to be read. */
static unsigned int old_number(const char *path)
{
	struct base_key key;
	char error[256];
	unsigned int number;

	if (base_key_read(path, &key, error, sizeof(error)))
		return 0;
	number = key.id;
	base_key_wipe(&key, sizeof(key));
	return number;
}

static int make_directory(const char *path)
{
	char dir[512];
	char *slash;

	if (base_str_copy(dir, sizeof(dir), path))
		return -ENAMETOOLONG;
	slash = strrchr(dir, '/');
	if (!slash || slash == dir)
		return 0;
	*slash = '\0';
	return mkdir(dir, 0755) && errno != EEXIST ? -errno : 0;
}

/* The second key of an unfinished change would still be accepted. */
static int remove_beside(const char *path, const char *suffix)
{
	char name[BASE_PATH_MAX];

	base_str_print(name, sizeof(name), "%s%s", path, suffix);
	return unlink(name) && errno != ENOENT ? -errno : 0;
}

static int write_key(const char *path, unsigned int number)
{
	char text[BASE_KEY_TEXT_MAX];
	struct base_key key;
	int err;

	base_key_generate(number, &key);
	base_key_print(&key, text);
	base_key_wipe(&key, sizeof(key));
	err = make_directory(path);
	if (!err)
		err = base_file_write(path, text, strlen(text), 0600);
	base_key_wipe(text, sizeof(text));
	return err;
}

static int replace_everywhere(void)
{
	json_t *result;

	if (cmd_conf_call("change-key", json_object(), &result))
		return CMD_FAILED;
	printf("key %lld is in use on all nodes; the old key is no longer accepted\n",
	       json_integer_value(json_object_get(result, "id")));
	json_decref(result);
	return CMD_OK;
}

int cmkeygen_main(int argc, char **argv)
{
	const char *usual = cmd_path(CMD_ETC, "key"), *path = usual;
	bool force = false, everywhere = false;
	unsigned int number;
	int option, err;

	while ((option = cmd_option(argc, argv, "fo:rv", NULL, &help)) != -1) {
		if (option == 'f')
			force = true;
		else if (option == 'r')
			everywhere = true;
		else if (option == 'v')
			cmd_verbose();
		else
			path = optarg;
	}
	if (optind < argc)
		return cmd_usage_error("'%s' is not expected", argv[optind]);
	if (everywhere && (force || path != usual))
		return cmd_usage_error("-r takes neither -f nor -o");
	if (everywhere)
		return replace_everywhere();
	if (!force && !access(path, F_OK))
		return cmd_error("%s exists: nothing was changed. A node with another key is "
				 "shut out; -f replaces it", path);
	number = old_number(path) % 255 + 1;
	err = write_key(path, number);
	if (!err && path == usual)
		err = remove_beside(path, BASE_KEY_NEXT);
	if (!err && path == usual)
		err = remove_beside(path, BASE_KEY_FORMER);
	if (err)
		return cmd_error("%s: %s", path, strerror(-err));
	printf("key %u is in %s; copy it to the other nodes (for the quorum server: qs -key)\n",
	       number, path);
	return CMD_OK;
}
