# SPDX-License-Identifier: GPL-2.0-or-later
"""What the operator has applied, kept from his files and the exit codes alone.

A command that failed or was interrupted may have had its effect or not, so the book has a list of
possible versions for the cluster and for each package.  None stands for "not configured".
"""
import collections
import re
import shlex

CLUSTER = "the cluster"
UNKNOWN = "unknown"     # applied from a file that no step has written
EARLIER = "earlier"     # any version that it has had
# The keywords that are compared, each with the value that cmgetconf may print in its absence.
COMPARED = {
    "node_name": "*", "package_type": "failover", "package_description": "", "auto_run": "yes",
    "node_fail_fast_enabled": "no", "failback_policy": "manual", "priority": "no_priority",
    "failover_policy": "configured_node", "run_script": "", "halt_script": "",
    "external_script": "", "external_pre_script": "", "vg": "", "fs_directory": "",
    "raid_device": "", "raid_member": "", "luks_device": "", "luks_source": "", "luks_key_file": "",
    "drbd_resource": "", "script_leaves": "", "sync_path": "", "ocf_trust_stop": "no",
    "ip_address": "", "generic_resource_name": "", "dependency_condition": "", "service_name": "",
    "service_cmd": "", "service_unit": "", "ocf_param": "",
    "service_fail_fast_enabled": "no", "lab/work/version": "", "pev_version": "",
    "pev_home": "", "secret": "",
    "storage_halt_timeout": "20",
    "service_crash_timeout": "",
    "start_after": "", "prefer_with": "", "prefer_away_from": "",
    "service_needed_by_clients": "yes",
    "live_migration": "no", "migration_timeout": "",
    "migration_auto_converge": "no", "migration_max_pause": "",
    "email_id": "", "alert_command": "", "alert_mail_id": "",
    "generic_resource_cmd": "",
    "heartbeat_ip": "", "qs_host": "", "max_configured_packages": "300",
    "storage_check_interval": "5", "storage_check_timeout": "60",
    "cluster_lock_lun": "", "primary_of": "", "ocf_promotable": "no",
    "fence_agent": "", "fence_param": "", "fence_policy": "takeover", "fence_power_on": "yes",
    "fence_timeout": "30",
}
# Keywords that cmgetconf prints unasked, with the values that it may then print.  The last of these
# is that of release 0.6, which it need not print when it was asked for.
DEFAULTS = {
    "recovery_policy": ("automatic", "manual"), "failure_timeout": ("600", "no_timeout"),
    "service_restart": ("2", "none"), "service_restart_timeout": ("30", ""),
    "ip_tickle": ("yes", "no"), "address_policy": ("when_ready", "at_once"),
    "ip_source": ("yes", "no"), "generic_resource_restart": ("unlimited", "none"),
    "isolation_timeout": ("300", "0"), "qs_smart_quorum": ("ON", "OFF"),
    "unconfined": ("no", "yes"), "member_timeout": ("1", "3", "4", ""),
}
UNITS = {"": 1e-6, "ms": 1e-3, "s": 1, "min": 60}


def content(text):
    """The values of each compared keyword, in their order."""
    found = {}
    for line in text.splitlines():
        key, _, value = line.strip().expandtabs().partition(" ")
        key, value = key.lower(), re.sub(r'[^ -~]|"|/24$', "", value).strip()
        if key in ("member_timeout", "isolation_timeout", "fence_timeout"):
            number, unit = re.fullmatch(r"([\d.]+)(\D*)", value).groups()
            value = f"{float(number) * UNITS[unit]:g}"
        if key.startswith("storage_"):
            value = value.removesuffix("s")
        if key in DEFAULTS or value != COMPARED.get(key, value):
            found.setdefault(key, []).append(value)
    if "primary_of" in found:
        found.setdefault("dependency_condition", [f"{found['primary_of'][0]} = UP"])
    return found


def difference(printed, applied):
    """The first keyword for which cmgetconf does not print what was applied, or None."""
    for key, values in DEFAULTS.items():
        ours, theirs = (collections.Counter(one.get(key, ())) for one in (applied, printed))
        left_out = not theirs and set(ours) == {values[-1]}
        if set(theirs - ours) - set(values) or (ours - theirs and not left_out):
            return key
    return next((key for key in COMPARED if printed.get(key) != applied.get(key)), None)


def options(words, flag):
    return [value for word, value in zip(words, words[1:]) if word == flag]


class Book:
    def __init__(self):
        self.versions = {CLUSTER: [None]}
        self.in_maintenance = set()
        self.ever = {}      # by name: each version that a command has tried to apply

    def possible(self, name):
        return self.versions.setdefault(name, [None])

    def has_had(self, package, value):
        return any(value in values for version in self.ever.get(package, ())
                   if version != UNKNOWN for values in version.values())

    def _edited(self, command, given):
        """The book goes on judging if the command shows that no compared keyword changes."""
        shown = "--edit" not in given or "EDITOR='echo " in command
        if shown and not {word.lower() for word in given} & {*COMPARED, *DEFAULTS, "version"}:
            return {}
        return dict.fromkeys(given & set(self.versions) or [CLUSTER], UNKNOWN)

    def changes(self, command, files):
        """What the command would make of cluster and packages."""
        match = re.search(r"\b(cmapplyconf|cmdeleteconf)\b([^;&|]*)", command)
        given = set(re.findall(r"[\w-]+", command))
        if given & {"--undo", "--restore"}:
            return dict.fromkeys(self.versions, EARLIER)
        if nodes := re.search(r"cmdeploycl --(add|retire)(?! -t)([^;&|]*)", command):
            leaving = nodes[2].split() * (nodes[1] == "retire")
            return {name: UNKNOWN for name in self.versions
                    if name == CLUSTER or any(self.has_had(name, node) for node in leaving)}
        if match and given & {"--set", "--unset", "--edit"}:
            return self._edited(command, given)
        words = shlex.split(match.group(2)) if match else []
        if match and match.group(1) == "cmdeleteconf":
            return dict.fromkeys(options(words, "-p") or self.versions)
        if "-t" in words:
            return {}
        names = options(words, "-P")
        if "-" in names:        # from cmmakepkg
            return {name: UNKNOWN for name in options(command.split(), "-n")}
        for listing in options(words, "-p"):
            names += files.get(listing, "").split()
        named = {name.split(".")[0]: name for name in names}
        named.update((CLUSTER, name) for name in options(words, "-C"))
        return {name: content(files[file]) if file in files else UNKNOWN
                for name, file in named.items()}

    def begin(self, command, changes):
        for name, version in changes.items():
            if version == EARLIER:
                self.possible(name).extend(self.ever.get(name, []) + [None] * (name != CLUSTER))
                continue
            self.possible(name).append(version)
            if version is None:
                self.in_maintenance.discard(name)
            else:
                self.ever.setdefault(name, []).append(version)
        if "cmmodpkg" in command and "-m off" in command:
            self.in_maintenance -= set(command.split())

    def succeed(self, command, changes):
        """The command has ended with status 0, and no other ran beside it."""
        for name, version in changes.items():
            if version != EARLIER:
                self.versions[name] = [version]
        match = re.fullmatch(r"cmmodpkg (?:-v )?-m on (?:-n \w+ )?([\w ]+)", command)
        if match:
            self.in_maintenance.update(match.group(1).split())

    def objection(self, name, text):
        """Why this output of cmgetconf (None: there is none) is not what was applied."""
        printed = text and content(text)
        if any(version == UNKNOWN or (not difference(printed, version) if printed and version
                                      else printed == version) for version in self.possible(name)):
            return None
        applied = self.possible(name)[0]
        if not printed or not applied:
            return f"{name} is {'configured' if printed else 'missing'}"
        key = difference(printed, applied)
        return f"{name} has {key} {printed.get(key)}, applied was {applied.get(key)}"
