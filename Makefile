# SPDX-License-Identifier: GPL-2.0-or-later
# Tocsin: this file only delegates; see userspace/Makefile, kmod/Kbuild, tools/.

KERNEL ?= $(shell tools/kernel-headers)
O ?= $(CURDIR)/build
DESTDIR ?=
# Not empty: "make install" includes the manual as HTML.
HTMLDOCS ?= $(shell command -v sphinx-build)
# prefix and the other directories
include userspace/directories.mk
# The makes below work in other directories; the shell expands a ~.
from_here = $(if $(filter /% ~%,$(firstword $(1))),$(1),$(abspath $(1)))
override O := $(call from_here,$(O))
override DESTDIR := $(call from_here,$(DESTDIR))
KMOD = $(O)/kmod
# The module for the lab's kernel has a directory of its own.
FOR_LAB = KMOD=$(O)/kmod-lab KERNEL=$(if $(filter command,$(origin KERNEL)),$(KERNEL),$(LAB_HEADERS))
LAB_HEADERS = $(or $(shell tools/lab/kernel),$(error the lab has no kernel))/headers

.PHONY: all userspace module install install-lab install-lab-deb deb check check-full demo lab-image clean help
.PHONY: check-quick check-rest bench bench-quick bench-database bench-stage htmldocs lab-module install-module rpm
.PHONY: bench-commands install-lab-libraries
.PHONY: bench-migration bench-nfs bench-rest bench-scale check-changed check-style coverage soak try
all: userspace module

userspace:			## daemons, commands and libraries
	$(MAKE) -C userspace

module:				## tocsin.ko against KERNEL (default: tools/kernel-headers)
	$(MAKE) -C kmod -f Makefile KERNEL=$(or $(KERNEL),$(error no kernel headers)) O=$(KMOD)

lab-module:			## tocsin.ko for the lab's kernel (LAB_SUITE), into build/kmod-lab
	$(MAKE) module $(FOR_LAB)

install-module:
	$(MAKE) -C kmod -f Makefile install KERNEL=$(KERNEL) O=$(KMOD) DESTDIR=$(DESTDIR)

install: all			## into DESTDIR (used for packages and the lab)
	$(MAKE) -C userspace install DESTDIR=$(DESTDIR)
	$(MAKE) install-module
	$(if $(HTMLDOCS),docdir=$(docdir) tools/htmldocs --install $(or $(DESTDIR),/))

# Debian 12 and 13 have different major versions of libunistring, so the nodes get the host's.
install-lab-libraries:
	install -D -m 644 -t $(DESTDIR)/usr/lib \
		$$(ldd $(DESTDIR)/usr/sbin/tocsin | awk '/libunistring/ { print $$3 }')

install-lab: userspace lab-module	## what the lab's nodes get, into a fresh DESTDIR
	rm -rf $(DESTDIR)
	$(MAKE) install DESTDIR=$(DESTDIR) HTMLDOCS= $(FOR_LAB)
	$(MAKE) install-lab-libraries
	$(MAKE) -C tools/demo -f Makefile install DESTDIR=$(DESTDIR) BUILD=$(O)/demo

htmldocs:			## the manual, into build/docs/html; PAGES=storage.rst: only that page
	tools/setup docs || :
	$(if $(PAGES),,$(MAKE) userspace)
	tools/htmldocs $(O)/docs $(PAGES)

deb:				## Debian packages, into build/deb; DEB_ARCH=arm64: build/deb-arm64
	tools/setup deb || :
	$(if $(findstring n,$(firstword -$(MAKEFLAGS))),,+)tools/debian/build \
		$(if $(DEB_ARCH),--arch $(DEB_ARCH))

rpm:				## RPM packages, into build/rpm
	tools/setup rpm || :
	tools/rpm/build

install-lab-deb: deb userspace lab-module	## as install-lab, with the files of the Debian packages
	rm -rf $(DESTDIR)
	for deb in build/deb/*.deb; do \
		case $$deb in */tocsin-doc_*) ;; *) dpkg-deb -x $$deb $(DESTDIR) || exit ;; esac; done
	$(MAKE) install-module install-lab-libraries $(FOR_LAB)
	$(MAKE) -C tools/demo -f Makefile install DESTDIR=$(DESTDIR) BUILD=$(O)/demo

check-style:			## tidy and lint for the changed files; SINCE=COMMIT (default: HEAD)
	tools/tidy/tidy --changed '$(or $(SINCE),HEAD)'
	selftests/lint/run --changed '$(or $(SINCE),HEAD)'

check-quick:			## style, unit tests and a short simulation, in three minutes
	tools/check --quick

check:				## the main tests; WITH_REST=1 adds check-rest, as in CI
	tools/setup $(if $(WITH_REST),rest,check)
	tools/check $(if $(WITH_REST),--ci)

check-rest:			## what CI runs after check: more suites, and a cluster of VMs
	tools/setup
	tools/check --rest

check-full:			## the long tests; goes on where it stopped; MINUTES=100: one slice
	tools/setup full
	tools/check --full $(if $(MINUTES),--minutes $(MINUTES))

check-changed:			## the long tests for what has changed; SINCE=COMMIT (default: HEAD)
	tools/setup full
	tools/check --changed '$(or $(SINCE),HEAD)' $(if $(MINUTES),--minutes $(MINUTES))

soak:				## searches with fresh seeds, for MINUTES (default: 30)
	tools/setup
	tools/check --soak $(if $(MINUTES),--minutes $(MINUTES))

coverage:			## the lines that the unit tests execute, by folder
	tools/setup
	tools/coverage

check-%:			## one suite, e.g. make check-unit
	tools/check $*

demo:				## two failures in VMs; SCENE=all, two-node, e (a database), or some of abcdf
	@tools/demo/check-scene $(SCENE)
	@tools/demo/install-packages $(if $(filter e,$(SCENE)),disks,lab)
	@tools/demo/demo $(SCENE)

try:				## a cluster in VMs, with a root shell and the web page
	@tools/demo/check-scene
	@tools/demo/install-packages lab
	@tools/demo/try

bench: bench-stage		## takeover after each fault, beside pacemaker and keepalived
	tools/bench/compare $(O)/stage $(O)/bench --outages --silences

bench-quick: bench-stage	## takeover after a power-off, silences, outages, the gates
	tools/bench/compare $(O)/stage $(O)/bench-quick --faults power --rounds 3 --outages \
		--silences --only tocsin tocsin-isolation tocsin-0.4 tocsin-670ms tocsin-10s \
		tocsin-ipmi tocsin-ipmi-first pacemaker-ipmi pacemaker pacemaker-tight keepalived \
		$(COMPARE)
	selftests/kernel/measure-gates

bench-database: bench-stage	## takeover of a PostgreSQL primary, beside Patroni and PAF
	tools/bench/database $(O)/stage $(O)/bench-database $(COMPARE)

bench-rest:			## memory, CPU time and disk writes of a node at rest, beside Pacemaker
	tools/setup lab
	selftests/cluster/rest

bench-nfs: bench-stage		## the wait of NFS clients after a power-off, beside Pacemaker
	tools/bench/nfs $(O)/stage $(O)/bench-nfs

bench-scale:			## one change and a takeover with 3 to 1000 packages
	tools/setup lab
	selftests/cluster/scale

bench-commands:			## each verb and HTTP route, with 3 to 1000 packages and other kinds
	tools/setup rest
	selftests/cluster/bench-commands

bench-migration:		## cmmovepkg of a guest and of nginx, beside virsh and systemctl
	tools/setup lab
	selftests/cluster/pause

bench-stage:
	tools/setup bench
	@echo "building (about a minute the first time)"
	@$(MAKE) -s -j$$(nproc) install-lab DESTDIR=$(O)/stage >/dev/null

lab-image:			## the image that the lab's nodes boot from
	tools/setup lab
	tools/lab/image

clean:				## removes build/; ~/.cache/tocsin stays
	rm -rf build

help:
	@grep -hE '^[a-z%-]+:.*##' $(MAKEFILE_LIST) | sed 's/:[^#]*## */\t/' | expand -t 16
