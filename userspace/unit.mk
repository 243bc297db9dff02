# SPDX-License-Identifier: GPL-2.0-or-later
# The unit programs.  Each is linked from archives, so it contains only the objects that it uses.
# The linker names those objects, and only a change of one of them links the program again.

# A program's files other than its main can be unit-tested: selftests/unit/<daemon>/ and cmd/.
# The tests of cmservice have a stand-in for its connection to systemd.
UNIT_LEFT_OUT := %_main.c %/cmservice_bus.c
TESTED_PROGRAMS := $(DAEMONS) cmd
tested_objects = $(patsubst %.c,$(B)/obj/%.o,$(filter-out $(UNIT_LEFT_OUT), \
	$(if $(filter cmd,$(1)),$(CMD_SRC),$(call daemon_src,$(1)))))

define tested_program_rule
$(B)/lib/program-$(1).a: $(call tested_objects,$(1))
	@mkdir -p $$(@D)
	@rm -f $$@
	$$(AR) rcs $$@ $$^
endef
$(foreach p,$(TESTED_PROGRAMS),$(eval $(call tested_program_rule,$(p))))

# $(call archive_members,NAME.o...): the paths of these objects.  An object whose source is gone
# makes the program out of date.
$(foreach o,$(core_obj) $(proto_obj) $(foreach p,$(TESTED_PROGRAMS),$(call tested_objects,$(p))) \
	$(patsubst %.c,$(B)/obj/%.o,$(foreach r,$(ROOM_DIRS),$(call below,$(r),*.c))), \
	$(eval path_of_$(notdir $(o)) += $(o)))
archive_members = $(foreach name,$(1),$(or $(path_of_$(name)),unknown-objects))
.PHONY: unknown-objects

# GNU ld traces a member as "(ARCHIVE)NAME.o", other linkers as "ARCHIVE(NAME.o)".
TRACED_MEMBERS := sed -En 's,.*/$(notdir $(B))/lib/[^/]+\.a[()]([^()]+\.o).*,\1,p'

# $(call unit_folder_rule,FOLDER OF selftests/unit)
define unit_folder_rule
$(B)/obj/unit/$(1)/%.o: $(TOP)/selftests/unit/$(1)/%.c $(B)/settings | $(GEN_H)
	@mkdir -p $$(@D)
	$$(CC) $$(ALL_CFLAGS) $(UNIT_CFLAGS_$(FLAVOUR)) $(call daemon_inc,$(1)) $$(CMD_INC) \
		$(addprefix -iquote $(TOP)/userspace/,$(filter %/$(1),$(ROOM_DIRS))) -MT $$@ -c $$< -o $$@

$(filter $(B)/test/$(1)_%,$(UNIT)): $(B)/test/$(1)_%: $(B)/obj/unit/$(1)/%.o \
		$(TOP)/userspace/unit.mk | \
		$(patsubst %,$(B)/lib/program-%.a,$(filter $(1),$(TESTED_PROGRAMS))) $(LIBS)
	@mkdir -p $$(@D)
	$$(CC) $$(ALL_LDFLAGS) -o $$@ $$< -Wl,--trace,--trace \
		-Wl,--start-group $$| -Wl,--end-group $$(EXT_LIBS) -lcmocka $(EXT_LIBS_$(1)) >$$@.trace
	@echo '$$@: $$$$(call archive_members,'$$$$($$(TRACED_MEMBERS) $$@.trace)')' >$$@.d
endef
$(foreach f,$(notdir $(patsubst %/,%,$(sort $(dir $(UNIT_SRC))))), \
	$(eval $(call unit_folder_rule,$(f))))
