# SPDX-License-Identifier: GPL-2.0-or-later
# tools/rpm/build fills in the version, the changelog and the scriptlets' functions.

# Link-time optimization is not tested.
%global _lto_cflags %{nil}
# The build needs GCC 16 as cc in PATH.  The default Python of SLES 15 is too old.
%if 0%{?suse_version} == 1500
%global tools PYTHON=python3.11
%global tool_packages gcc python311-docutils
%else
%global tool_packages gcc python3 python3-docutils
%endif
%global settings %{?tools} WERROR= prefix=%{_prefix} sbindir=%{_sbindir} libexecdir=%{_libexecdir} mandir=%{_mandir} %{?objects:B=%{objects}}
# The distribution's flags where they harden, and otherwise those of the Makefile, which do.
%global flags case '%{optflags}' in *_FORTIFY_SOURCE*) export CFLAGS='%{optflags}' LDFLAGS='-Wl,-z,relro,-z,now %{?build_ldflags}' ;; *) unset CFLAGS LDFLAGS ;; esac
%global systemd_dir %{_prefix}/lib/systemd

Name:		tocsin
Version:	0
Release:	1%{?dist}
Summary:	High availability cluster - daemons and commands
License:	GPL-2.0-or-later AND GPL-2.0-only
Group:		System Environment/Daemons
Source0:	tocsin-%{version}.tar.gz

BuildRequires:	make pkgconfig %{tool_packages}
BuildRequires:	/usr/bin/protoc-gen-c
BuildRequires:	libunistring-devel net-snmp-devel
BuildRequires:	pkgconfig(gnutls) pkgconfig(jansson) pkgconfig(libkdumpfile)
BuildRequires:	pkgconfig(libmicrohttpd) pkgconfig(libmnl) pkgconfig(libprotobuf-c)
BuildRequires:	pkgconfig(libsystemd) pkgconfig(liburcu) pkgconfig(libxml-2.0)
Requires:	tocsin-dkms = %{version}-%{release}
Requires:	tocsin-qs = %{version}-%{release}
Requires:	kmod systemd tar (procps-ng or procps)
Requires(post):	systemd
Requires(preun): kmod systemd (procps-ng or procps)
# If one transaction also installs an SELinux policy, that comes first.
OrderWithRequires: policycoreutils selinux-policy-targeted
Recommends:	(iproute or iproute2) (kdump-utils or kdump) kexec-tools openssh-clients
Suggests:	bash-completion curl fence-agents-all lvm2 resource-agents tocsin-snmp

%description
Tocsin runs applications with their addresses and disks on a cluster of
machines, and moves them when a node fails. It needs no fencing hardware.

This package makes a machine a node.

%package dkms
Summary:	High availability cluster - kernel module source
BuildArch:	noarch
Requires:	dkms
Requires(preun): dkms
Recommends:	mokutil openssl

%description dkms
This package has the source of Tocsin's heartbeat and safety timer. DKMS builds
it for every kernel whose headers are installed.

%package qs
Summary:	High availability cluster - quorum server
Requires(post):	systemd
Requires(preun): systemd

%description qs
Tocsin's quorum server decides which half of a split cluster goes on. Its host
needs only this package. The server starts once it has a list of clusters.

%package snmp
Summary:	High availability cluster - SNMP subagent
Requires:	tocsin = %{version}-%{release}
Recommends:	net-snmp

%description snmp
This package reports a Tocsin cluster to snmpd, and has the MIB files.

%prep
%setup -q -n tocsin

%build
%{flags}
make -s %{?_smp_mflags} -C userspace %{settings}

%install
%{flags}
make -s -C userspace install %{settings} DESTDIR=%{buildroot}
make -s -C kmod -f Makefile source DESTDIR=%{buildroot}%{_usrsrc}/tocsin-%{version}
sed 's/#MODULE_VERSION#/%{version}/' tools/debian/tocsin-dkms.dkms \
	>%{buildroot}%{_usrsrc}/tocsin-%{version}/dkms.conf
install -D -m 644 kmod/modules-load.conf %{buildroot}%{_prefix}/lib/modules-load.d/tocsin.conf
install -D -m 755 -t %{buildroot}%{_datadir}/tocsin-dkms tools/debian/module-check
install -D -m 644 -t %{buildroot}%{systemd_dir}/system-preset tools/rpm/*.preset

for script in reconfigure selinux-module; do
	install -m 755 tools/rpm/$script %{buildroot}%{_libexecdir}/tocsin
	tools/package/embed rpm %{buildroot}%{_libexecdir}/tocsin/$script
	sed -i 's,%%{_libexecdir},%{_libexecdir},' %{buildroot}%{_libexecdir}/tocsin/$script
done
sed 's,/usr/libexec,%{_libexecdir},' tools/rpm/tocsin.cil >%{buildroot}%{_datadir}/tocsin/tocsin.cil
# RPM packages have relative links.
find %{buildroot} -type l -lname '/*' | while read -r link; do
	ln -sfnr "%{buildroot}$(readlink "$link")" "$link"
done
tools/rpm/files %{buildroot}
# A distribution's own rpm does these two; Debian's does not.
gzip -9n %{buildroot}%{_mandir}/man?/*
%if ! 0%{?_enable_debug_packages} && ! 0%{?suse_version}
for program in %{buildroot}%{_sbindir}/tocsin %{buildroot}%{_sbindir}/cmimport \
	%{buildroot}%{_libexecdir}/tocsin/*; do
	[ ! -f "$program" ] || [ "$(head -c 2 "$program")" = '#!' ] || strip "$program"
done
%endif

%check
# The tests need root and virtual machines; see tests.rst.
%{buildroot}%{_sbindir}/cmversion
%{buildroot}%{_libexecdir}/tocsin/cmsnmpd --version

# The scriptlets do what the Debian packages' scripts do.  systemd's macros would restart cmcld.
# $1 is the number of the package's versions that are installed afterwards.

%post
#FUNCTIONS#
[ "$1" != 1 ] || systemctl --no-reload -q preset $(units .) || :
[ "$1" = 1 ] && verb=load || verb=update
%{_libexecdir}/tocsin/selinux-module $verb || :

%preun
#FUNCTIONS#
package=tocsin
if [ "$1" = 0 ]; then
	node_deactivate
	systemctl --no-reload -q disable $(units .) || :
	%{_libexecdir}/tocsin/selinux-module unload || :
fi

%postun
[ ! -d /run/systemd/system ] || systemctl daemon-reload || :

# After the old version has gone and DKMS has built the new module.
%posttrans
%{_libexecdir}/tocsin/reconfigure || :

%preun dkms
#FUNCTIONS#
package=tocsin-dkms
[ "$1" != 0 ] || refuse_while_cmcld_runs
[ -z "$(dkms status -m tocsin -v %{version})" ] || dkms remove -m tocsin -v %{version} --all || :

%posttrans dkms
status=0
[ -n "$(dkms status -m tocsin -v %{version})" ] || dkms add -m tocsin -v %{version} || status=1
for headers in /lib/modules/*/build; do
	[ -e "$headers/include" ] || continue
	kernel=$(basename "$(dirname "$headers")")
	# 77: dkms.conf excludes this kernel.
	dkms install -m tocsin -v %{version} -k "$kernel" || [ $? = 77 ] || status=1
done
%{_datadir}/tocsin-dkms/module-check >&2 || :
exit $status

%post qs
[ "$1" != 1 ] || systemctl --no-reload -q preset tocsin-qs.service || :

%preun qs
#FUNCTIONS#
package=tocsin-qs
if [ "$1" = 0 ]; then
	# rpm goes on with the other packages when one refuses, and a node needs this one.
	refuse_while_cmcld_runs
	! systemd_runs || invoke stop tocsin-qs.service || :
	systemctl --no-reload -q disable tocsin-qs.service || :
fi

%postun qs
[ ! -d /run/systemd/system ] || systemctl daemon-reload || :

%posttrans qs
#FUNCTIONS#
! systemd_runs || { systemctl daemon-reload && invoke restart tocsin-qs.service; } || :

%post snmp
[ "$1" != 1 ] || systemctl --no-reload -q preset tocsin-cmsnmpd.service || :

%preun snmp
if [ "$1" = 0 ]; then
	[ ! -d /run/systemd/system ] || systemctl stop tocsin-cmsnmpd.service || :
	systemctl --no-reload -q disable tocsin-cmsnmpd.service || :
fi

%postun snmp
[ ! -d /run/systemd/system ] || systemctl daemon-reload || :

%posttrans snmp
#FUNCTIONS#
! systemd_runs || { systemctl daemon-reload && invoke restart tocsin-cmsnmpd.service; } || :

%files -f tocsin.files
%license COPYING
# The guard of a guest writes this hook.
%ghost %missingok %attr(0755, root, root) %{_sysconfdir}/libvirt/hooks/qemu.d/tocsin

%files dkms -f tocsin-dkms.files
%license COPYING

%files qs -f tocsin-qs.files
%license COPYING

%files snmp -f tocsin-snmp.files
%license COPYING
