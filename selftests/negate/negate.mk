# SPDX-License-Identifier: GPL-2.0-or-later
# The flavour in which tree.py builds its copy, where negate.c is a library like any other.

FLAVOUR := negate
WERROR  := 0
CFLAGS_negate   = -O1 -w -include $(TOP)/userspace/lib/negate/negate.h
LDFLAGS_negate := -Wl,--wrap=_cmocka_run_group_tests,--undefined=negate_chosen \
	$(if $(shell command -v ld.gold),-fuse-ld=gold)
include Makefile

NAIVE_SRC := $(wildcard $(TOP)/selftests/sim/naive/*.c)
$(B)/test/tocsin-naive: $(NAIVE_SRC:$(TOP)/selftests/%.c=$(B)/obj/%.o) $(LIBS)
	@mkdir -p $(@D)
	$(LINK)
