# SPDX-License-Identifier: GPL-2.0-or-later
# What a user or a distribution may set: directories, tools and flags (installation.rst).

prefix       = /usr
sbindir      = $(prefix)/sbin
libexecdir   = $(prefix)/lib
datadir      = $(prefix)/share
mandir       = $(datadir)/man
docdir       = $(datadir)/doc/tocsin
unitdir      = $(prefix)/lib/systemd/system
generatordir = $(prefix)/lib/systemd/system-generators
catalogdir   = $(prefix)/lib/systemd/catalog

pkglibexecdir = $(libexecdir)/tocsin
pkglibdir     = $(prefix)/lib/tocsin
pkgdatadir    = $(datadir)/tocsin

PKG_CONFIG ?= pkg-config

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
# the compiler's own directories are tried.
libraries = $(shell $(PKG_CONFIG) $(1) $(2) 2>/dev/null || for module in $(2); do \
	$(PKG_CONFIG) $(1) $$module 2>/dev/null || [ $(1) = --cflags ] || echo -l$${module#lib}; done)
