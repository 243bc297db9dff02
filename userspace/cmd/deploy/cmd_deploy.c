// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_deploy.h"

#include <conf/conf_dirs.h>

/* append FILE LINE; the file's last line may lack its end. */
#define APPEND \
	"umask 022\n" \
	"append() {\n" \
	"  [ ! -s \"$1\" ] || [ -z \"$(tail -c 1 \"$1\")\" ] || echo >>\"$1\"\n" \
	"  printf '%s\\n' \"$2\" >>\"$1\"\n" \
	"}\n"

/* $listed: the key that the quorum server has for this cluster's name. */
#define LISTED \
	"file=/etc/tocsin/qs_authfile listed=\n" \
	"[ ! -e $file ] || listed=$(awk -v c=\"$cluster\" '$1 == c \"\" { print $2 }' $file)\n"

const char deploy_node_inspect[] =
	"own=$(uname -n)\n"
	"[ \"${own%%.*}\" = \"$name\" ] ||\n"
	"  fail \"its host name is $own; use that, or run there: hostnamectl hostname $name\"\n"
	"command -v cmquerycl >/dev/null ||\n"
	"  fail 'the package tocsin is not installed'\n"
	"[ -n \"$replace\" ] || [ ! -e /etc/tocsin/cmclconfig ] ||\n"
	"  fail 'it is in a cluster already: cmruncl starts it, cmdeleteconf removes it'\n"
	"[ ! -e /etc/tocsin/key ] ||\n"
	"  [ \"$(cat /etc/tocsin/key)\" = \"$(printf %s \"$key\")\" ] ||\n"
	"  fail 'it has another key; remove /etc/tocsin/key there if nothing needs it'\n"
	"[ -z \"$lock_lun\" ] || [ -b \"$lock_lun\" ] ||\n"
	"  fail \"the lock LUN $lock_lun is not a block device there\"\n"
	"printf %s \"$agents\" | while read -r node agent; do\n"
	"  remedy='copy it to that host'\n"
	"  case $agent in fence_*)\n"
	"    agent=/usr/sbin/$agent\n"
	"    remedy='correct the name, or install the package fence-agents' ;; esac\n"
	"  [ \"$node\" = \"$name\" ] || [ -x \"$agent\" ] ||\n"
	"    fail \"it lacks $agent, the fence agent of $node: $remedy\"\n"
	"done\n"
	"build='dkms autoinstall'\n"
	"! command -v dpkg-reconfigure >/dev/null || build='dpkg-reconfigure tocsin-dkms'\n"
	"said=$(LC_ALL=C modprobe tocsin 2>&1) || case $said in *[Kk]ey\\ *)\n"
	"  fail \"$said; enrol the module's key: see tocsin help module_not_loaded\" ;; esac\n"
	"modprobe tocsin || fail \"($build builds the module, or says what is missing)\"\n"
	"kdump=kdump\n"
	"! command -v apt-get >/dev/null || kdump=kdump-tools\n"
	"grep -qs 1 /sys/kernel/kexec_crash_loaded ||\n"
	"  echo \"no crash kernel, so a reset leaves no dump: install $kdump and reboot\"\n";

const char deploy_node_prepare[] =
	APPEND
	"printf %s \"$names\" | while read -r address host; do\n"
	"  getent -s files hosts \"$host\" >/dev/null || append /etc/hosts \"$address $host\"\n"
	"done\n"
	"unpack() { printf %s \"$scripts\" | base64 -d | LC_ALL=C tar -C / -f - \"$@\"; }\n"
	"if [ -n \"$scripts\" ]; then\n"
	"  unpack -xp --skip-old-files\n"
	"  unpack -d | sed -nE 's,(.*): (Contents|Size|Symlink) differs?$,\\1,p' |\n"
	"    sed 's,.*,/& differs from the saved file and was kept,'\n"
	"fi\n"
	"mkdir -p /etc/tocsin /etc/sysctl.d\n"
	"cd /etc/tocsin\n"
	"if [ ! -e key ]; then\n"
	"  new=$(mktemp key.XXXXXX)\n"
	"  printf %s \"$key\" >\"$new\"\n"
	"  sync \"$new\"\n"
	"  mv \"$new\" key\n"
	"fi\n"
	"file=/etc/sysctl.d/60-tocsin.conf\n"
	"if [ ! -e $file ]; then\n"
	"  append $file '# Written by cmdeploycl; see " CONF_DIR_DOC "/admin-guide.'\n"
	"  append $file 'kernel.panic_on_oops = 1'\n"
	"  append $file '-kernel.hardlockup_panic = 1'\n"
	"  append $file '-vm.compact_unevictable_allowed = 0'\n"
	"fi\n"
	"sysctl -q -e -p $file || echo \"not all settings of $file took effect\"\n"
	"limit=" CONF_DIR_LIBEXEC "/limit-crash-kernel\n"
	"[ ! -x $limit ] || $limit || [ $? = 3 ] ||\n"
	"  echo \"a crash kernel that hangs may not reboot: run $limit\"\n"
	"units='tocsin-cmclconfd.socket tocsin-cmclconfd.path tocsin-cmomd.socket'\n"
	"systemctl -q enable $units tocsin-autostart.service\n"
	"systemctl start $units\n"
	"sync -f /etc/tocsin\n";

const char deploy_server_inspect[] =
	LISTED
	"command -v qs >/dev/null || fail 'the package tocsin-qs is not installed'\n"
	"remedy='choose another name with -c, or remove that line'\n"
	"[ -z \"$saved\" ] ||\n"
	"  remedy='remove that line if the original is off for good, or change CLUSTER_NAME'\n"
	"[ -z \"$listed\" ] || [ \"$listed\" = \"$key\" ] ||\n"
	"  fail \"$file has a cluster $cluster with another key;\" \"$remedy\"\n";

const char deploy_server_prepare[] =
	APPEND
	LISTED
	"mkdir -p /etc/tocsin\n"
	"umask 077\n"
	"[ -n \"$listed\" ] || append $file \"$cluster $key\"\n"
	"sync -f $file\n"
	"if systemctl -q is-active tocsin-qs; then qs -update >&2; fi\n"
	"systemctl -q enable --now tocsin-qs\n";

/* The former key tells the cluster's line, which may begin with its name or with its id. */
const char deploy_server_rekey[] =
	"file=$(realpath /etc/tocsin/qs_authfile)\n"
	"text=$(cat \"$file\")\n"
	"case $text in\n"
	"*\"$key\"*) ;;\n"
	"*\"$former\"*)\n"
	"  cp -p \"$file\" \"$file.new\"\n"
	"  printf '%s\\n' \"${text%%\"$former\"*}$key${text#*\"$former\"}\" >\"$file.new\"\n"
	"  sync \"$file.new\"\n"
	"  mv \"$file.new\" \"$file\"\n"
	"  sync -f \"$file\" ;;\n"
	"*) fail \"the cluster's key is not written in $file\" ;;\n"
	"esac\n"
	"qs -update >&2\n";
