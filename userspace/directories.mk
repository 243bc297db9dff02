# SPDX-License-Identifier: GPL-2.0-or-later
# Where "make install" puts things; set them on the command line (installation.rst).

prefix       = /usr
bindir       = $(prefix)/bin
sbindir      = $(prefix)/sbin
libexecdir   = $(prefix)/lib
datadir      = $(prefix)/share
mandir       = $(datadir)/man
docdir       = $(datadir)/doc/tocsin
unitdir      = $(prefix)/lib/systemd/system
generatordir = $(prefix)/lib/systemd/system-generators
catalogdir   = $(prefix)/lib/systemd/catalog
ocfdir       = $(prefix)/lib/ocf

pkglibexecdir = $(libexecdir)/tocsin
pkglibdir     = $(prefix)/lib/tocsin
pkgdatadir    = $(datadir)/tocsin
