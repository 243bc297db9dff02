/* SPDX-License-Identifier: GPL-2.0-or-later */
/* "cmom token": who may ask cmomd from other hosts. */
#ifndef TOCSIN_CMD_TOKEN_H
#define TOCSIN_CMD_TOKEN_H

/* @argv: what follows "token". Return: exit code. */
int token_command(int argc, char **argv);

/**
 * token_first - make and print a token, unless a node has one already
 * @user: only this user's tokens count; NULL: those of all, and the new one is for "admin"
 * Return: exit code.
 */
int token_first(const char *user);

#endif
