/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A picture that is renewed in place. On a terminal it has a screen of its own, which the
 * terminal drops at the end, however that comes (Ctrl-C, Ctrl-Z, kill): what was there before
 * is there again. Elsewhere a new picture follows the last one, if it says anything new.
 */
#ifndef TOCSIN_CMD_SCREEN_H
#define TOCSIN_CMD_SCREEN_H

/* Return: whether it is a terminal that can be drawn on. */
bool screen_open(void);
void screen_close(void);

/**
 * screen_show - renew the picture
 * @head: a line above it, on a terminal only
 * @text: lines; those that are too long or too many for the terminal are cut
 * Return: false when nobody takes the output any more.
 */
bool screen_show(const char *head, const char *text);

#endif
