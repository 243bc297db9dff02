/* SPDX-License-Identifier: GPL-2.0-or-later */
/* "cmom admin" and the option --admin: the role with which a user of the page may act. */
#ifndef TOCSIN_CMD_ADMIN_ROLE_H
#define TOCSIN_CMD_ADMIN_ROLE_H

/* Can @user be given the role? Return: exit code. */
int admin_role_check(const char *user);

/* Gives @user the role FULL_ADMIN from any host, unless that is so. Return: exit code. */
int admin_role_give(const char *user);

/* @argv: what follows "admin". Return: exit code. */
int admin_role_command(int argc, char **argv);

#endif
