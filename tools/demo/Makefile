# SPDX-License-Identifier: GPL-2.0-or-later
# The demo's own program, static so that any root file system can run it.
BUILD ?= ../../build/demo
OWN_CFLAGS := -std=gnu23 -D_GNU_SOURCE -O2 -Wall -Wextra $(if $(filter 1,$(WERROR)),-Werror)

$(BUILD)/lockhttpd: lockhttpd.c
	@mkdir -p $(@D)
	$(CC) $(OWN_CFLAGS) -static -o $@ $<

.PHONY: install
install: $(BUILD)/lockhttpd
	install -D -m 755 $< $(DESTDIR)/usr/lib/tocsin/demo/lockhttpd
