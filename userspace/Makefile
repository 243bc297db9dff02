# SPDX-License-Identifier: GPL-2.0-or-later
# Rooms are found by wildcard: a new file in a room or its subfolders needs no change here.
#   pure/<room>/*.c, lib/<room>/*.c      -> build/<flavour>/lib/lib<room>.a  (../kmod/core too)
#   daemons/<d>/*.c, helpers/<d>/*.c     -> build/<flavour>/sbin/<d>
#   cmd/<task>/*.c                       -> build/<flavour>/sbin/tocsin  (commands are links to it)
#   cmd/import/*.c                       -> build/<flavour>/sbin/cmimport
#   ../selftests/unit/<room>/*_test.c    -> build/<flavour>/test/<room>_<name>_test
#   ../selftests/sim/*.c                 -> build/<flavour>/test/tocsin-sim
# FLAVOUR: release (default), asan (address + undefined behaviour), tsan, coverage.
# WERROR=1 makes warnings errors.  config.mk has the other settings.

# Trying the built-in rules on every header and .d file takes most of the time of a small build.
MAKEFLAGS += --no-builtin-rules

TOP     := $(abspath ..)
FLAVOUR ?= release
B       := $(TOP)/build/$(FLAVOUR)
DEFS    ?=
include config.mk

MODULES := libmnl liburcu-memb gnutls jansson libprotobuf-c libsystemd libkdumpfile libmicrohttpd
# Ubuntu 22.04 has no libkdumpfile.  The function came with 0.5.
ifeq ($(findstring kdump_open_fd,$(shell $(CC) $(CPPFLAGS) $(CFLAGS) $(EXTRA_CFLAGS) -w -E \
	$(call libraries,--cflags,libkdumpfile) -include libkdumpfile/kdumpfile.h \
	-x c /dev/null 2>/dev/null)),)
MODULES := $(filter-out libkdumpfile,$(MODULES))
CMD_LEFT_OUT := $(patsubst %,cmd/crash/cmd_crash_%.c,dump log search)
$(info cmcrash will read no dumps: the headers of libkdumpfile 0.5 or newer are not installed)
else
CMD_LEFT_OUT := cmd/crash/cmd_crash_without.c
endif
DIRS := -DCONF_DIR_SBIN=\"$(sbindir)\" -DCONF_DIR_LIBEXEC=\"$(pkglibexecdir)\" \
	-DCONF_DIR_LIB=\"$(pkglibdir)\" -DCONF_DIR_DATA=\"$(pkgdatadir)\" -DCONF_DIR_DOC=\"$(docdir)\"
# An initializer must clear all of a union and all padding, because structures are compared and sent.
LANGUAGE_FLAGS := -std=gnu23 -fzero-init-padding-bits=all
# BASE_CFLAGS may be extended by a caller with EXTRA_CFLAGS.
BASE_CFLAGS := $(LANGUAGE_FLAGS) -Wall -Wextra -Wmissing-prototypes -Wstrict-prototypes \
	-Wshadow -Wno-unused-parameter -fno-strict-aliasing -D_GNU_SOURCE -D_LGPL_SOURCE \
	-I$(TOP)/userspace/pure -I$(TOP)/userspace/lib -I$(TOP)/include/uapi \
	-iquote $(TOP)/kmod/core -I$(B)/gen $(DIRS) -MMD -MP \
	$(call libraries,--cflags,$(MODULES))
CFLAGS_release := -fPIE
CFLAGS_asan    := -O1 -g -fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer
CFLAGS_tsan    := -O1 -g -fsanitize=thread -Wno-tsan
CFLAGS_coverage := -O0 --coverage -fprofile-update=atomic -fprofile-abs-path -Wno-format-truncation
# Optimizing a test's own code takes longer than it saves. Unoptimized, gcc does not know the
# range of a number, and would warn of truncations that cannot happen.
UNIT_CFLAGS_asan := -O0 -Wno-format-truncation
LDFLAGS_release := -pie -Wl,--build-id
LDFLAGS_asan    := -fsanitize=address,undefined $(if $(shell command -v ld.gold),-fuse-ld=gold)
LDFLAGS_tsan    := -fsanitize=thread
LDFLAGS_coverage := --coverage -Wl,--wrap=_exit,--wrap=kill

CODE_CFLAGS := $(BASE_CFLAGS) $(CFLAGS_$(FLAVOUR)) $(CPPFLAGS) $(CFLAGS) $(DEFS) $(EXTRA_CFLAGS)
ALL_CFLAGS  := $(CODE_CFLAGS) $(if $(filter 1,$(WERROR)),-Werror)
# --as-needed gives each program only the libraries that it calls.
ALL_LDFLAGS := $(LDFLAGS_$(FLAVOUR)) -Wl,--as-needed $(CFLAGS) $(LDFLAGS)
EXT_LIBS := $(call libraries,--libs,$(MODULES)) -lunistring -lpthread -lm $(LDLIBS)
# Of one daemon, and of its unit tests.
EXT_LIBS_cmsnmpd := -lnetsnmpagent -lnetsnmp

# $(call below,FOLDER,PATTERN)
below = $(wildcard $(1)/$(2) $(1)/*/$(2) $(1)/*/*/$(2))
ROOM_DIRS := $(foreach r,$(wildcard lib/* pure/*),$(if $(call below,$(r),*.c),$(r)))
ROOMS   := $(notdir $(ROOM_DIRS))
IMPORT_SRC := $(call below,cmd/import,*.c)
IMPORT_INC := $(addprefix -iquote $(TOP)/userspace/,$(sort $(dir $(IMPORT_SRC))))
CMD_SRC := $(filter-out $(IMPORT_SRC) $(CMD_LEFT_OUT),$(wildcard cmd/*/*.c))
CMD_INC := $(addprefix -iquote $(TOP)/userspace/,$(sort $(dir $(CMD_SRC))))
DAEMONS := $(notdir $(patsubst %/README,%,$(wildcard daemons/*/README helpers/*/README)))
# A host that is not to run it needs no net-snmp.
ifeq ($(shell $(CC) $(CPPFLAGS) $(CFLAGS) $(EXTRA_CFLAGS) -w -E -include net-snmp/version.h \
	-x c /dev/null >/dev/null 2>&1 && echo found),)
DAEMONS := $(filter-out cmsnmpd,$(DAEMONS))
$(info cmsnmpd is left out: the headers of net-snmp are not installed)
endif
# The sources of a daemon or helper, and where their headers lie: it may have folders.
daemon_files = $(call below,$(or $(wildcard helpers/$(1)),daemons/$(1)),$(2))
daemon_src = $(call daemon_files,$(1),*.c)
daemon_inc = $(addprefix -I$(TOP)/userspace/,$(sort $(dir $(call daemon_files,$(1),*.h))))
PROTOS  := $(wildcard proto/*.proto)
GEN_H   := $(PROTOS:proto/%.proto=$(B)/gen/%.pb-c.h)

core_src := $(wildcard $(TOP)/kmod/core/*.c)
core_obj := $(core_src:$(TOP)/kmod/core/%.c=$(B)/obj/core/%.o)
proto_obj := $(PROTOS:proto/%.proto=$(B)/obj/proto/%.o)
LIBS := $(ROOMS:%=$(B)/lib/lib%.a) $(if $(core_obj),$(B)/lib/libcore.a) $(if $(proto_obj),$(B)/lib/libproto.a)
LIBS += $(if $(filter coverage,$(FLAVOUR)),$(B)/lib/libcoverage.a)
PROGS := $(DAEMONS:%=$(B)/sbin/%) $(B)/sbin/tocsin $(B)/sbin/cmimport

UNIT_SRC := $(wildcard $(TOP)/selftests/unit/*/*_test.c)
UNIT := $(foreach s,$(UNIT_SRC),$(B)/test/$(notdir $(patsubst %/,%,$(dir $s)))_$(notdir $(s:.c=)))
SIM_SRC := $(wildcard $(TOP)/selftests/sim/*.c)

# Commands: each cm<name>.c or st<name>.c in cmd/ is a command, installed as a link to tocsin.
COMMANDS := $(filter-out cmd_%,$(sort $(notdir $(basename $(wildcard cmd/*/cm*.c cmd/*/st*.c)))))

.PHONY: all tests unit sim man install
# Of all else a missing file is made again, also where what is made of it is newer.
.SECONDARY: $(GEN_H:.h=.c)
all: $(GEN_H) $(LIBS) $(PROGS) $(B)/sbin/crm
tests: unit sim
unit: $(UNIT)
sim: $(if $(SIM_SRC),$(B)/test/tocsin-sim)

# Everything is built again when the compiler, a flag or a directory changes.
SETTINGS := $(strip $(CC) $(CODE_CFLAGS) $(UNIT_CFLAGS_$(FLAVOUR)) $(ALL_LDFLAGS) $(EXT_LIBS))
ifneq ($(SETTINGS),$(shell cat $(B)/settings 2>/dev/null))
.PHONY: $(B)/settings
endif
$(B)/settings:
	@[ "$$(echo __GNUC__ | $(CC) -E -P -x c -)" -ge 16 ] || \
		{ echo "$(firstword $(CC)) is not GCC 16 or newer; give make CC=..." >&2; exit 1; }
	@mkdir -p $(@D)
	@printf '%s\n' '$(subst ','\'',$(SETTINGS))' >$@

# Agents find cmservice under the names of Pacemaker's tools.
CRM_TOOLS := attrd_updater cibadmin crm_attribute crm_failcount crm_master crm_mon crm_node \
	crm_resource crm_simulate crm_standby crm_ticket crmadmin stonith_admin
$(B)/sbin/crm: helpers/cmservice/crm/cmservice_crm.c
	mkdir -p $@.new
	for t in $(CRM_TOOLS); do ln -sf ../cmservice $@.new/$$t; done
	rm -rf $@
	mv $@.new $@

$(B)/gen/%.pb-c.h $(B)/gen/%.pb-c.c: proto/%.proto
	@mkdir -p $(B)/gen
	@command -v $(PROTOC) >/dev/null || \
		{ echo "protoc is missing: \"tools/setup build\", as root, installs what is needed"; exit 1; }
	$(PROTOC) --c_out=$(B)/gen --proto_path=proto $<

$(B)/obj/proto/%.o: $(B)/gen/%.pb-c.c $(B)/settings
	@mkdir -p $(@D)
	$(CC) $(filter-out -Wshadow -Wmissing-prototypes,$(ALL_CFLAGS)) -MT $@ -c $< -o $@

$(B)/obj/core/%.o: $(TOP)/kmod/core/%.c $(B)/settings
	@mkdir -p $(@D)
	$(CC) $(ALL_CFLAGS) -MT $@ -c $< -o $@

# -MT: a compiler cache may shorten the path of -o; the headers must still belong to this target.
$(B)/obj/%.o: %.c $(B)/settings | $(GEN_H)
	@mkdir -p $(@D)
	$(CC) $(ALL_CFLAGS) $(if $(filter cmd/%,$<),$(CMD_INC)) \
		$(if $(filter cmd/import/%,$<),$(IMPORT_INC)) \
		$(if $(filter daemons/% helpers/%,$<),$(call daemon_inc,$(word 2,$(subst /, ,$<)))) \
		-MT $@ -c $< -o $@

$(B)/lib/libcore.a: $(core_obj)
	@mkdir -p $(@D)
	@rm -f $@
	$(AR) rcs $@ $^

$(B)/lib/libproto.a: $(proto_obj)
	@mkdir -p $(@D)
	@rm -f $@
	$(AR) rcs $@ $^

$(B)/lib/libcoverage.a: $(TOP)/tools/coverage_ends.c $(B)/settings
	@mkdir -p $(@D)
	$(CC) $(filter-out --coverage,$(ALL_CFLAGS)) -c $< -o $(@:.a=.o)
	$(AR) rcs $@ $(@:.a=.o)

define room_rule
$(B)/lib/lib$(notdir $(1)).a: $$(patsubst %.c,$(B)/obj/%.o,$$(call below,$(1),*.c))
	@mkdir -p $$(@D)
	@rm -f $$@
	$$(AR) rcs $$@ $$^
endef
$(foreach r,$(ROOM_DIRS),$(eval $(call room_rule,$(r))))

LINK = $(CC) $(ALL_LDFLAGS) -o $@ $(filter %.o,$^) -Wl,--start-group $(LIBS) -Wl,--end-group $(EXT_LIBS)

define daemon_rule
$(B)/sbin/$(1): $$(patsubst %.c,$(B)/obj/%.o,$$(call daemon_src,$(1))) $(LIBS)
	@mkdir -p $$(@D)
	$$(LINK) $(EXT_LIBS_$(1))
endef
$(foreach d,$(DAEMONS),$(eval $(call daemon_rule,$(d))))

$(B)/sbin/tocsin: $(patsubst %.c,$(B)/obj/%.o,$(CMD_SRC)) $(LIBS)
	@mkdir -p $(@D)
	$(LINK)

# No other program is to need libxml2, and the ICU libraries that it brings along.
$(B)/obj/cmd/import/base/import_xml.o: private ALL_CFLAGS += \
	$(patsubst -I%,-isystem %,$(call libraries,--cflags,libxml-2.0))
IMPORT_FRAME := cmd/frame/cmd_front.c cmd/frame/cmd_foreign.c
$(B)/sbin/cmimport: $(patsubst %.c,$(B)/obj/%.o,$(IMPORT_SRC) $(IMPORT_FRAME)) $(LIBS)
	@mkdir -p $(@D)
	$(LINK) $(or $(shell $(PKG_CONFIG) --libs libxml-2.0 2>/dev/null),-lxml2)

include unit.mk

# It includes cmcld_pet.c.
$(B)/test/large-cmcld: $(TOP)/selftests/load/large_cmcld.c $(LIBS) \
		$(patsubst %.c,$(B)/obj/%.o,$(filter-out %_main.c %/cmcld_pet.c,$(call daemon_src,cmcld)))
	@mkdir -p $(@D)
	$(CC) $(ALL_CFLAGS) -Wno-unused-function $(call daemon_inc,cmcld) $(ALL_LDFLAGS) -MT $@ -o $@ $< \
		$(filter %.o,$^) -Wl,--start-group $(LIBS) -Wl,--end-group -lcmocka $(EXT_LIBS)

$(B)/test/tocsin-sim: $(SIM_SRC:$(TOP)/selftests/sim/%.c=$(B)/obj/sim/%.o) $(LIBS)
	@mkdir -p $(@D)
	$(CC) $(ALL_LDFLAGS) -o $@ $(filter %.o,$^) -Wl,--start-group $(LIBS) -Wl,--end-group -lm

# A cmcld that needs no module, for selftests/conf.
$(B)/test/cmcld-udp: $(TOP)/selftests/conf/udp_module.c $(LIBS) \
		$(patsubst %.c,$(B)/obj/%.o,$(call daemon_src,cmcld))
	@mkdir -p $(@D)
	$(CC) $(ALL_CFLAGS) $(ALL_LDFLAGS) -MT $@ -o $@ $< $(filter %.o,$^) \
		-Wl,--start-group $(LIBS) -Wl,--end-group $(EXT_LIBS)

# For selftests/stored: it calls the readers of these programs.
STORED_PROGRAMS := cmclconfd cmcld cmexecd cmlvmd cmservice cmsrvassistd cmtaped qs
$(B)/obj/stored/%.o: $(TOP)/selftests/stored/%.c $(B)/settings | $(GEN_H)
	@mkdir -p $(@D)
	$(CC) $(ALL_CFLAGS) $(foreach p,$(STORED_PROGRAMS),$(call daemon_inc,$(p))) -MT $@ -c $< -o $@

$(B)/test/stored-print: $(patsubst $(TOP)/selftests/%.c,$(B)/obj/%.o,$(wildcard $(TOP)/selftests/stored/*.c)) \
		$(patsubst %.c,$(B)/obj/%.o,$(call daemon_files,cmservice,cmservice_bus.c)) \
		$(STORED_PROGRAMS:%=$(B)/lib/program-%.a) $(LIBS)
	@mkdir -p $(@D)
	$(CC) $(ALL_LDFLAGS) -Wl,--wrap=assistd_service_adopt,--wrap=assistd_barrier_review -o $@ \
		$(filter %.o,$^) -Wl,--start-group $(filter %.a,$^) -Wl,--end-group $(EXT_LIBS) \
		$(foreach p,$(STORED_PROGRAMS),$(EXT_LIBS_$(p)))

$(B)/obj/sim/%.o: $(TOP)/selftests/sim/%.c $(B)/settings
	@mkdir -p $(@D)
	$(CC) $(ALL_CFLAGS) -I$(TOP)/selftests/sim -MT $@ -c $< -o $@

include install.mk

-include $(shell find $(B)/obj $(B)/test -name '*.d' 2>/dev/null)
