// SPDX-License-Identifier: GPL-2.0-or-later
/* What cmom asks of cmomd, and how it shows the answers. */
#include "cmd.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include <base/base.h>

#include <signal.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

static char directory[64], path[100], out[4000], err[2000];
static pid_t server_pid;

/* The answer to a request line; the first line of a list says what was asked. */
static void answer(int client, const char *asked)
{
	char text[2000], body[1500];
	int status = 200;

	if (strstr(asked, "/v1/bad")) {
		status = 404;
		snprintf(body, sizeof(body), "{\"error\": \"there is no class 'bad'\", "
			 "\"code\": 2}");
	} else if (strstr(asked, "/v1/package/web")) {
		snprintf(body, sizeof(body), "{\"name\": \"web\", \"why\": \"a\\u001b[2Jb\","
			 " \"nodes\": [{\"name\": \"n1\", \"order\": 0},"
			 " {\"name\": \"n2\", \"order\": 1}]}");
	} else {
		const char *missing = strstr(asked, "/v1/event") ?
				      "{\"node\": \"n2\", \"why\": \"it hangs\"}" : "";

		snprintf(body, sizeof(body), "{\"total\": 3, \"items\": [{\"name\": \"%.900s\", "
			 "\"node\": \"n1\"}, {\"name\": \"ö\", \"node\": null}], "
			 "\"missing\": [%s]}", asked, missing);
	}
	snprintf(text, sizeof(text), "HTTP/1.1 %d X\r\nContent-Length: %zu\r\n\r\n%s", status,
		 strlen(body), body);
	assert_true(write(client, text, strlen(text)) > 0);
}

static void serve_all(int fd)
{
	for (;;) {
		int client = accept(fd, NULL, NULL);
		char request[2000] = "", *end;
		size_t size = 0;

		while (!strstr(request, "\r\n\r\n")) {
			ssize_t got = read(client, request + size, sizeof(request) - size - 1);

			if (got <= 0)
				_exit(1);
			size += (size_t)got;
			request[size] = '\0';
		}
		end = strstr(request, " HTTP/1.0");
		*end = '\0';
		answer(client, request + strlen("GET "));
		close(client);
	}
}

static int serve(void **state)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);

	snprintf(directory, sizeof(directory), "/tmp/tocsin-om-%d", (int)getpid());
	snprintf(path, sizeof(path), "%s/cmomd.sock", directory);
	mkdir(directory, 0755);
	setenv("TOCSIN_RUN", directory, 1);
	setenv("TOCSIN_ETC", directory, 1);
	base_str_copy(address.sun_path, sizeof(address.sun_path), path);
	assert_int_equal(bind(fd, (struct sockaddr *)&address, sizeof(address)), 0);
	assert_int_equal(listen(fd, 8), 0);
	server_pid = fork();
	if (!server_pid) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		serve_all(fd);
	}
	close(fd);
	return 0;
}

static int stop(void **state)
{
	static const char *const ends[] = { "", ".shared", ".lock" };
	char tokens[100];

	kill(server_pid, SIGKILL);
	waitpid(server_pid, NULL, 0);
	for (int i = 0; i < 3; i++) {
		snprintf(tokens, sizeof(tokens), "%s/tokens%s", directory, ends[i]);
		unlink(tokens);
	}
	unlink(path);
	return rmdir(directory);
}

static void file_take(FILE *file, char *text, size_t size)
{
	rewind(file);
	text[fread(text, 1, size - 1, file)] = '\0';
	fclose(file);
}

/* Run the command; what it said is in out and err. Return: exit code. */
static int om(const char *const *words)
{
	FILE *said = tmpfile(), *complained = tmpfile();
	char *argv[12] = { (char *)"cmom" };
	int argc = 1, code;
	pid_t pid;

	while (*words)
		argv[argc++] = (char *)*words++;
	fflush(NULL);
	pid = fork();
	if (!pid) {
		dup2(fileno(said), STDOUT_FILENO);
		dup2(fileno(complained), STDERR_FILENO);
		cmd_name = "cmom";
		code = cmom_main(argc, argv);
		fflush(stdout);
		_exit(code);
	}
	waitpid(pid, &code, 0);
	file_take(said, out, sizeof(out));
	file_take(complained, err, sizeof(err));
	return WEXITSTATUS(code);
}

#define OM(...) om((const char *const[]){ __VA_ARGS__, NULL })

static void questions(void **state)
{
	assert_int_equal(OM("package", "status=down", "name~a&b"), 0);
	assert_non_null(strstr(out, "/v1/package?where=status%3Ddown&where=name~a%26b&"
			       "fields=name%2Cstatus%2Cstate%2Cnode%2Cauto_run"));
	assert_int_equal(OM("-f", "json", "-s", "-name", "-l", "5", "-p", "2", "node"), 0);
	assert_non_null(strstr(out, "/v1/node?order=-name&limit=5&page=2\""));
	assert_int_equal(OM("-v", "node"), 0);
	assert_non_null(strstr(out, "/v1/node "));
}

static void tables(void **state)
{
	assert_int_equal(OM("-c", "x", "node"), 0);
	assert_string_equal(out, "NAME               NODE\n/v1/node?fields=x  n1\n"
			    "\xc3\xb6                  -\n");
	assert_string_equal(err, "cmom: 2 of 3 are shown: -l N, -p N\n");
	assert_int_equal(OM("-f", "line", "-c", "x", "node"), 0);
	assert_non_null(strstr(out, "node:\xc3\xb6|node=-\n"));
}

/* Texts of others do not reach the terminal as commands. */
static void one_object(void **state)
{
	assert_int_equal(OM("package", "web"), 0);
	assert_string_equal(out, "name   web\nwhy    a [2Jb\nnodes  name=n1 order=0\n"
			    "       name=n2 order=1\n");
	assert_int_equal(OM("-f", "line", "package", "web"), 0);
	assert_non_null(strstr(out, "package:web|name=web\npackage:web|why=a [2Jb\n"));
	assert_int_equal(OM("-c", "why,name", "package", "web"), 0);
	assert_string_equal(out, "WHY     NAME\na [2Jb  web\n");
}

static void failures(void **state)
{
	assert_int_equal(OM("event"), 1);
	assert_non_null(strstr(err, "cmom: the answer lacks what n2 knows: it hangs\n"));
	assert_int_equal(OM("bad"), 1);
	assert_string_equal(err, "cmom: there is no class 'bad'\n");
	assert_int_equal(OM("package", "a", "b"), 2);
	assert_int_equal(OM("-f", "xml", "package"), 2);
	assert_int_equal(OM("-v"), 2);
}

static void tokens(void **state)
{
	assert_int_equal(OM("token", "add", "ann"), 0);
	assert_int_equal(strlen(out), 65);
	assert_int_equal(OM("token", "list"), 0);
	assert_non_null(strstr(out, "\nann  "));
	assert_int_equal(OM("token", "remove", "ann"), 0);
	assert_int_equal(OM("token", "remove", "ann"), 1);
	assert_int_equal(OM("token", "add"), 2);
	assert_int_equal(OM("setup", "n1"), 2);
	assert_int_equal(OM("setup", "--renew", "--certificates", "here"), 2);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(questions), cmocka_unit_test(tables),
		cmocka_unit_test(one_object), cmocka_unit_test(failures), cmocka_unit_test(tokens),
	};

	return cmocka_run_group_tests(tests, serve, stop);
}
