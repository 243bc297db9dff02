# SPDX-License-Identifier: GPL-2.0-or-later
# Manual pages and installation.  The directories are those of directories.mk.

# Manual pages, from what the programs and Documentation say.
man: all
	rm -rf $(B)/man
	$(PYTHON) $(TOP)/tools/man/man $(B)/man $(addprefix $(NATIVE_SBIN)/,$(notdir $(PROGS)))

# Units, scripts and manual pages are written with the default directories.  This edits the
# installed copies.  The marks keep a new directory from being taken for a default one.
RELOCATE := sed -E -i \
	-e 's,^(SGROOT|SGLIB)=/usr/lib/tocsin,\1=@lib@,' \
	-e 's,/usr/lib/tocsin/modules,@lib@/modules,g' \
	-e 's,/usr/lib/tocsin,@libexec@,g' \
	-e 's,$(pkgdatadir),@data@,g; s,/usr/share/tocsin,@data@,g' \
	-e 's,$(docdir),@doc@,g; s,/usr/share/doc/tocsin,@doc@,g' \
	-e 's,/usr/lib/systemd/system/,@unit@/,g' \
	-e 's,@lib@,$(pkglibdir),g; s,@libexec@,$(pkglibexecdir),g; s,@data@,$(pkgdatadir),g' \
	-e 's,@doc@,$(docdir),g; s,@unit@,$(unitdir),g'
# Daemons and scripts run commands by name.
SYSTEMD_PATH := /usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
UNIT_PATH := $(if $(filter $(sbindir),$(subst :, ,$(SYSTEMD_PATH))),, \
	-e '/^\[Service\]/a Environment=PATH=$(SYSTEMD_PATH):$(sbindir)')

SBIN := $(DESTDIR)$(sbindir)
SHARE := $(DESTDIR)$(datadir)
LIBEXEC := $(DESTDIR)$(pkglibexecdir)
MAN := $(DESTDIR)$(mandir)
# tocsin gets a link in bindir, because the PATH of other users than root often lacks sbindir.
# The chmod undoes a umask of 077, also that of the clone: services run as other users.
install: all man
	install -d $(DESTDIR)$(pkgdatadir)/page
	cp -r page/. $(DESTDIR)$(pkgdatadir)/page
	install -d $(SBIN) $(LIBEXEC) $(DESTDIR)$(pkglibdir) $(DESTDIR)/etc/tocsin
	install -m 755 $(filter-out %/tocsin %/cmimport,$(PROGS)) $(LIBEXEC)
	cp -dr $(B)/sbin/crm $(LIBEXEC)
	install -m 755 $(B)/sbin/tocsin $(B)/sbin/cmimport $(SBIN)
	for c in $(filter-out cmimport,$(COMMANDS)); do ln -sf tocsin $(SBIN)/$$c; done
	install -d $(DESTDIR)$(bindir)
	[ $(DESTDIR)$(bindir) -ef $(SBIN) ] || ln -sfr $(SBIN)/tocsin $(DESTDIR)$(bindir)/tocsin
	cp -r modules $(DESTDIR)$(pkglibdir)
	install -D -m 755 -t $(DESTDIR)$(ocfdir)/resource.d/tocsin ocf/resource.d/tocsin/*
	install -D -m 644 -t $(DESTDIR)$(ocfdir)/lib/tocsin ocf/lib/tocsin/*
	install -m 755 scripts/release-holds scripts/alert-webhook scripts/limit-crash-kernel \
		scripts/await-leave scripts/drill-node scripts/ping-monitor \
		scripts/check-firewall scripts/load-module scripts/prune-dumps $(LIBEXEC)
	install -D -m 644 -t $(DESTDIR)$(prefix)/lib/firewalld/services firewalld/*.xml
	install -D -m 644 scripts/needrestart.conf $(DESTDIR)/etc/needrestart/conf.d/tocsin.conf
	install -D -m 755 -t $(DESTDIR)$(generatordir) scripts/tocsin-generator
	for m in $(notdir $(wildcard modules/tkit/*)); do \
		install -d $(DESTDIR)/etc/tocsin/scripts/tkit/$$m && \
		ln -sf $(pkglibdir)/modules/tkit/$$m/$$m/script \
			$(DESTDIR)/etc/tocsin/scripts/tkit/$$m/tkit_module.sh || exit; done
	install -m 644 legacy/cmcluster.conf $(DESTDIR)/etc
	install -D -m 755 legacy/cmversion $(LIBEXEC)/legacy/cmversion
	for c in $(filter-out cmversion,$(COMMANDS)); do \
		ln -sfr $(SBIN)/tocsin $(LIBEXEC)/legacy/$$c; done
	ln -sfr $(LIBEXEC)/qs $(SBIN)/qs
	install -d $(MAN)/man5 $(MAN)/man8 $(DESTDIR)$(docdir)
	install -m 644 $(B)/man/man5/* $(MAN)/man5
	install -m 644 $(B)/man/man8/* $(MAN)/man8
	cp -r $(filter-out %/conf.py %/sphinx %/__pycache__,$(wildcard $(TOP)/Documentation/*)) \
		$(DESTDIR)$(docdir)
	install -m 644 $(TOP)/NEWS $(DESTDIR)$(docdir)
	install -D -m 644 completion/tocsin.bash $(SHARE)/bash-completion/completions/tocsin
	for c in $(COMMANDS); do ln -sf tocsin $(SHARE)/bash-completion/completions/$$c; done
	install -D -m 644 -t $(DESTDIR)$(pkgdatadir)/monitoring \
		$(TOP)/tools/monitoring/tocsin.rules.yml $(TOP)/tools/monitoring/grafana.json
	install -D -m 644 -t $(DESTDIR)$(pkgdatadir)/recipes recipes/*.conf
	cp -r $(TOP)/tools/ansible $(DESTDIR)$(pkgdatadir)
	install -D -m 644 -t $(SHARE)/snmp/mibs $(TOP)/Documentation/mibs/*.txt
	install -d $(DESTDIR)$(catalogdir)
	$(NATIVE_SBIN)/cmlogd --catalog >$(DESTDIR)$(catalogdir)/tocsin.catalog
	chmod -R go=u-w $(LIBEXEC)/crm $(addprefix $(DESTDIR),$(pkgdatadir) $(docdir) \
		$(pkglibdir)/modules $(catalogdir)/tocsin.catalog)
	$(if $(DESTDIR),,journalctl --update-catalog || :)
	install -D -m 644 -t $(DESTDIR)$(unitdir) systemd/*
	$(RELOCATE) $(UNIT_PATH) $(addprefix $(DESTDIR)$(unitdir)/,$(notdir $(wildcard systemd/*)))
	$(RELOCATE) $(DESTDIR)$(generatordir)/tocsin-generator $(DESTDIR)/etc/cmcluster.conf \
		$(addprefix $(DESTDIR)$(pkgdatadir)/,$(wildcard recipes/*.conf)) \
		$(addprefix $(DESTDIR)$(pkglibdir)/,$(shell find modules -type f)) \
		$$(cd $(B)/man && printf '$(MAN)/%s ' man?/*)
