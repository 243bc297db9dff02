# SPDX-License-Identifier: GPL-2.0-or-later
# What a user or a distribution may set: CC, AR, CFLAGS, CPPFLAGS, LDFLAGS, LDLIBS and the tools
# below. Flags that you set replace the hardening. Warnings are errors only with WERROR=1. CC also
# applies to the module, which needs the kernel's compiler; "make -C userspace" leaves the module
# out.

include directories.mk

PKG_CONFIG ?= pkg-config
PYTHON     ?= /usr/bin/python3
# protoc-c is deprecated, but a system may have nothing else.
PROTOC     ?= $(if $(shell command -v protoc),protoc,protoc-c)
# Manual pages and the journal's catalog come from the programs themselves.  A cross build names
# the directory of programs that run on this machine.  Build for the host first, then give
# NATIVE_SBIN and another B, both as absolute paths.
NATIVE_SBIN = $(B)/sbin

# A release is hardened unless the caller has flags of its own.  Only developers build the
# other flavours.
ifeq ($(FLAVOUR),release)
FORTIFY := $(if $(findstring _FORTIFY_SOURCE,$(CPPFLAGS)),,-U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=3)
CFLAGS  ?= -O2 -g $(FORTIFY) -fstack-protector-strong -fstack-clash-protection -Wformat-security
LDFLAGS ?= -Wl,-z,relro,-z,now
else
WERROR  ?= 1
endif

# $(call libraries,--cflags or --libs,MODULE...).  For a module that pkg-config does not know,
# the compiler's own directories are tried.  liburcu 0.12 has no liburcu-memb.pc.
libraries = $(shell $(PKG_CONFIG) $(1) $(2) 2>/dev/null || for module in $(2); do \
	$(PKG_CONFIG) $(1) $$module 2>/dev/null || [ $(1) = --cflags ] || \
	echo $$module | sed -E 's/^(lib)?/-l/'; done)
