# SPDX-License-Identifier: GPL-2.0-or-later
# Where "make install" puts things. Give the same values to "make" and to "make install". systemd
# must search unitdir, generatordir and catalogdir, as it does below /usr and /usr/local. Agents are
# looked for only in /usr/lib/ocf. /usr/lib/modules-load.d and all below /etc, /run and /var are
# fixed. If a package file uses $SGSBIN, $SGLBIN, $SGLIB or $SGROOT, all nodes need the same
# directories.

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
