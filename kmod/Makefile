# SPDX-License-Identifier: GPL-2.0
# Builds the module outside the kernel tree; nothing is written beside the
# sources: $(O)/src mirrors them with links, and kbuild works there.
#   make -f Makefile KERNEL=<headers> O=<dir> [DESTDIR=<dir>] [module|install|source|sparse]

KERNEL ?= /lib/modules/$(shell uname -r)/build
O ?= $(CURDIR)/../build/kmod
DESTDIR ?=
# To kbuild, O is where the kernel was built.
MAKEOVERRIDES := $(filter-out O=%,$(MAKEOVERRIDES))

TOP := $(abspath $(CURDIR)/..)
OUT := $(abspath $(O))
FILES := $(shell find . -name '*.[ch]' -o -name Kbuild | sed 's,^\./,,')
LINKS := $(FILES:%=$(OUT)/src/%) $(OUT)/src/include/uapi/linux/tocsin.h
# Debian's kernel.release names the upstream version, not what uname -r says; the
# module itself knows.
RELEASE = $(firstword $(shell modinfo -F vermagic $(OUT)/tocsin.ko))

FLAGS = $(if $(filter 1,$(WERROR)),TOCSIN_WERROR=y) $(KFLAGS)

.PHONY: module install source sparse links clean
module: links
	$(MAKE) -C $(KERNEL) M=$(OUT)/src $(FLAGS) modules
	cp -f $(OUT)/src/tocsin.ko $(OUT)/tocsin.ko

# A source that is gone must not be built from its old link.
links: $(LINKS)
	@find $(OUT)/src -xtype l -delete

$(OUT)/src/include/uapi/linux/tocsin.h: $(TOP)/include/uapi/linux/tocsin.h
	@mkdir -p $(@D)
	@ln -sfn $< $@

$(OUT)/src/%: $(CURDIR)/%
	@mkdir -p $(@D)
	@ln -sfn $< $@

install: module
	install -d $(DESTDIR)/lib/modules/$(RELEASE)/updates
	install -m 644 $(OUT)/tocsin.ko $(DESTDIR)/lib/modules/$(RELEASE)/updates/tocsin.ko
	install -D -m 644 modules-load.conf $(DESTDIR)/usr/lib/modules-load.d/tocsin.conf
	$(if $(DESTDIR),,depmod $(RELEASE))

# A tree for DKMS, which calls kbuild directly and therefore without -Werror.
source:
	$(if $(DESTDIR),,$(error source needs DESTDIR))
	install -D -m 644 -t $(DESTDIR)/include/uapi/linux $(TOP)/include/uapi/linux/tocsin.h
	cp --parents $(filter-out tests/%,$(FILES)) $(DESTDIR)

sparse: links
	$(MAKE) -C $(KERNEL) M=$(OUT)/src $(FLAGS) C=2 CF=-D__CHECK_ENDIAN__ modules

clean:
	rm -rf $(OUT)/src $(OUT)/tocsin.ko
