# SPDX-License-Identifier: GPL-2.0-or-later
"""The operator's package files, and his edits of them."""
import copy
import dataclasses

import leaks
import staging

FAILOVER = ("p1", "p2", "p3")
MULTI_NODE = "m1"
REPLICAS, PRIMARY = "m2", "p4"
# What one package at a time may have, and what can therefore move to another.
MOVABLE = (*staging.UNITS, *staging.BOXES, *staging.CLIENTS, *staging.DIRECTORIES,
           *staging.ADDRESSES)
PREFERENCES = ("prefer_with", "prefer_away_from", "prefer_away_from")
SETTINGS = (
    ("auto_run", "yes", "no"), ("failback_policy", "manual", "automatic"),
    ("failover_policy", "configured_node", "min_package_node"),
    ("package_description", "plain", "B\\xfcro", "two words"),
    ("pev_version", "1", "2", "3\\xfc\\xe2\\x82"),
    ("pev_word", f"{leaks.VARIABLE}; secret pev_word"),
    ("run_script_timeout", "no_timeout", "5"), ("halt_script_timeout", "no_timeout", "5"),
    ("email_id", "one@lab.test", "one@lab.test, two@lab.test"),
    ("storage_halt_timeout", "20s", "5s"), ("failure_timeout", "no_timeout", "2", "5"),
    ("script_leaves", "/mnt/scratch", "192.168.10.99"), ("unconfined", "yes", "no"),
    ("sync_path", "/etc/default", "/opt/s1", "/etc/missing"),
    ("storage_check_interval", "5", "1", "0"), ("storage_check_timeout", "60", "20"),
    ("ip_tickle", "yes", "no"), ("address_policy", "when_ready", "at_once"),
    ("ip_source", "yes", "no"),
    ("live_migration", "no"), ("migration_timeout", "5", "50"),
    ("migration_auto_converge", "yes", "no"), ("migration_max_pause", "1", "5"),
)
PLAIN_ADDRESS = {"ip_tickle": "no", "address_policy": "at_once", "ip_source": "no"}
# Words of the step "cluster" for fenced.py, who takes one of each row.
FENCING = (
    ("fence", "fence", "fence", "fence strip", "fence strip=2"),
    ("power-on=yes", "power-on=yes", "power-on=no"),
    ("policy=takeover", "policy=takeover", "policy=required", "policy=ties"),
    ("fence-timeout=4", "fence-timeout=6"),
)


def is_bare(seed):
    """Half of the seeds leave to the defaults what their files can do without."""
    return bool(seed // 8 % 2)


def recovers(seed):
    return is_bare(seed) or seed > 100 and seed % 8 < 4


@dataclasses.dataclass
class Package:
    """parts: services and other things, by name, each with its version and its traits."""
    name: str
    nodes: list
    parts: dict = dataclasses.field(default_factory=dict)
    settings: dict = dataclasses.field(default_factory=dict)


class Files:
    """themes: those of the seed; they decide which things packages have."""

    def __init__(self, rng, themes, in_lab):
        self.rng, self.themes, self.in_lab = rng, themes, in_lab
        self.packages = {}
        self.heads = False      # another unit may start the boxes
        self.recovers = False   # packages have recovery_policy automatic, unless an edit changes it
        self.bare = False       # they get that policy by default
        self.explicit = False   # their files turn the other defaults off

    def vary(self, seed):
        """Each holds in a part of the seeds."""
        self.bare, self.explicit = is_bare(seed), not is_bare(seed)
        self.heads = seed > 100 and seed % 4 < 2
        self.recovers = recovers(seed)

    def copy(self):
        return copy.deepcopy(self.packages)

    # -- text --

    def step(self, name):
        package = self.packages[name]
        lines = [f"package_name {name}"] + ["package_type multi_node"] * name.startswith("m")
        lines += [f"node_name {node}" for node in package.nodes]
        lines += [f"{key} {value}" for key, value in package.settings.items()]
        lines += [f"pev_colour {leaks.VARIABLE}"]
        if self.recovers and not self.bare and "recovery_policy" not in package.settings:
            lines += ["recovery_policy automatic"]
        if set(staging.ADDRESSES) & set(package.parts):
            if self.explicit:
                lines += [f"{key} {value}" for key, value in PLAIN_ADDRESS.items()
                          if key not in package.settings]
                lines += ["monitored_subnet none"] * ("subnet" not in package.parts)
            lines += ["ip_subnet 192.168.10.0"]
            lines += [f"ip_address 192.168.10.{p}" for p in package.parts if p.isdigit()]
        for part, traits in package.parts.items():
            lines += self._lines(name, part, traits)
        return f"file {name}.pkg {'; '.join(lines)}"

    def _lines(self, name, part, traits):
        version = traits["version"]
        if part.startswith(name):
            fast = traits.get("fail-fast")
            return [f"service_name {part}", f"service_cmd /usr/bin/app service {part} "
                    f"{'fail-fast ' if fast else ''}{version}",
                    *["service_fail_fast_enabled yes"] * bool(fast),
                    *["service_restart 1"] * bool(traits.get("restart")),
                    *["service_needed_by_clients no"] * (version % 3 == 2)]
        service = ["service_halt_timeout 3", *["service_start_timeout 5"] * ("ends" in self.themes)]
        if part in staging.CLIENTS + staging.LOGINS:
            if traits.get("restart"):
                service += ["service_restart 1", *["service_restart_timeout 3"] * (version % 2)]
            service += [f"service_probe /usr/bin/work probe {part} {leaks.ARGUMENT}",
                        "service_probe_interval 1", "service_probe_failures 0"] * traits["probe"]
        if part in staging.LOGINS:
            return [f"service_name {part}",
                    f"service_cmd /bin/su -w SG_PACKAGE - root -c 'work serve {part}'", *service]
        if part in staging.BOXES and self.heads:
            kind = (".service", ".target", ".timer", "-all.service")[(traits["kind"] + version) % 4]
            return [f"service_name {part}", f"service_unit {part}{kind}", *service]
        if part in staging.UNITS + staging.BOXES + staging.CLIENTS:
            return [f"service_name {part}", f"service_unit {part}.service", *service,
                    *["service_crash_timeout 2"] * (version % 2)]
        if part in staging.AGENTS:
            return [f"service_name {part}", "ocf_agent ocf:lab:work", f"ocf_param name={part}",
                    f"ocf_param version={version}", f"ocf_param flavour={leaks.PARAMETER}",
                    "ocf_monitor_interval 1", *service,
                    *["ocf_trust_stop yes"] * (version % 4 == 3)]
        if part == "r1":
            return ["service_name r1", f"ocf_agent ocf:lab:{traits['agent']}", "ocf_promotable yes",
                    "ocf_monitor_interval 1", "service_halt_timeout 3",
                    *["service_restart 2"] * bool(traits.get("restart"))]
        if part in staging.SCRIPTS:
            keys = (["run_script", "halt_script"], ["external_script"], ["external_pre_script"])
            return [f"{key} /opt/{part}" for key in keys[traits["kind"]]]
        if part in staging.GROUPS:
            return [f"vg {part}"] + [f"fs_name /dev/{part}/data", f"fs_directory /srv/{part}",
                                     "fs_type ext4"] * self.in_lab
        if part in staging.DIRECTORIES:
            return [f"fs_name {part}", f"fs_directory /srv/{part}", "fs_type tmpfs"]
        return {"module": ["module_name lab/work", f"lab/work/VERSION {version}"],
                "legacy": ["run_script /opt/control", "halt_script /opt/control",
                           "service_name legacy"],
                "r2": [f"primary_of {REPLICAS}"],
                "san": ["generic_resource_name san"],
                "subnet": ["monitored_subnet 192.168.10.0"]}.get(part, [])

    # -- edits; each returns the names of the packages that it has changed --

    def create(self, name, nodes):
        self.packages[name] = Package(name, self._some(nodes))
        for _ in range(self.rng.randint(1, 2)):
            self._add(name, self._services(name))
        for _ in range(self.rng.randint(1, 3)):
            self._add(name, self._free(name))
        return [name]

    def create_for_drills(self):
        """Together they have one part of each kind that a drill aims at."""
        own = {"p1": ["s1", "module"], "p2": ["s2", "a2"],
               "p3": [self.rng.choice(("legacy", "u1"))]}
        for part in ("b1", "d1", "l1", "f1", "80", "vg_a"):
            own[self.rng.choice(FAILOVER)].append(part)
        for name, parts in own.items():
            self.packages[name] = Package(name, [], settings={"run_script_timeout": 7,
                                                              "halt_script_timeout": 7})
            for part in parts:
                self._add(name, [part])
        self.packages["p1"].parts["s1"]["kind"] = 0
        self.packages["p2"].parts["s2"]["kind"] = self.rng.choice((1, 2))

    def create_replicas(self):
        traits = {"version": 1, "fail-fast": False, "restart": self.rng.random() < 0.7,
                  "agent": self.rng.choice(("replica", "quiet"))}
        self.packages[REPLICAS] = Package(REPLICAS, [], {"r1": traits})
        self.packages[PRIMARY] = Package(PRIMARY, [], {"r2": dict(traits)})
        self._add(PRIMARY, self._services(PRIMARY))

    def _some(self, nodes):
        if len(nodes) < 2 or self.rng.random() < 0.3:
            return []
        return self.rng.sample(nodes, self.rng.randint(2, len(nodes)))

    @staticmethod
    def _services(name):
        return [f"{name}-{letter}" for letter in "abc"]

    def _free(self, name):
        if name == MULTI_NODE:
            return []
        own = [f"s{name[1]}"] * 2 + {"p1": ["a1", "module"], "p2": ["a2"], "p3": ["legacy"]}[name]
        if {"s3", "legacy"} & set(self.packages[name].parts):
            own = []
        own += ["san", "subnet"] * 2 * ("resources" in self.themes)
        movable = MOVABLE + staging.GROUPS * 3 * ("storage" in self.themes)
        movable += (staging.UNITS + staging.BOXES) * 3 * ("units" in self.themes)
        movable += staging.DIRECTORIES * 4 * ("mounts" in self.themes)
        movable += (staging.CLIENTS + staging.LOGINS) * 2 * ("ends" in self.themes)
        return own + [p for p in movable if not any(p in o.parts for o in self.packages.values())]

    def _add(self, name, choice):
        parts = list(self.packages[name].parts.items())
        choice = [part for part in choice if part not in dict(parts)]
        if choice:
            traits = {"version": 1, "kind": self.rng.choice((0, 0, 1, 2)),
                      "restart": self.rng.random() < 0.3, "probe": self.rng.random() < 0.7,
                      "fail-fast": "fail-fast" in self.themes and self.rng.random() < 0.6}
            parts.insert(self.rng.randint(0, len(parts)), (self.rng.choice(choice), traits))
            self.packages[name].parts = dict(parts)

    def edit(self, name, nodes):
        ways = (self._grow, self._shrink, self._shrink, self._change, self._change, self._reorder,
                self._move, self._move, self._set, self._place, self._depend, self._prefer,
                self._order)
        if name in (REPLICAS, PRIMARY):
            ways = (self._set, self._place)
        return self.rng.choice(ways)(self.packages[name], nodes) or [name]

    def _grow(self, package, _):
        self._add(package.name, self._services(package.name) * 2 + self._free(package.name))

    def append(self, name):
        """Adds parts after the others, of the kinds that start online.  Returns them."""
        package = self.packages[name]
        old = dict(package.parts)
        for _ in range(self.rng.randint(1, 3)):
            free = self._free(name) if name in FAILOVER else []
            self._add(name, self._services(name) + [
                part for part in free if part in MOVABLE + staging.GROUPS + staging.AGENTS])
        package.parts = {**old, **package.parts}
        return [part for part in package.parts if part not in old]

    def _shrink(self, package, _):
        if len(package.parts) > 1:
            del package.parts[self.rng.choice(list(package.parts))]

    def _change(self, package, _):
        if package.parts:
            traits = self.rng.choice(list(package.parts.values()))
            traits["version"] += 1
            if "fail-fast" in self.themes and self.rng.random() < 0.3:
                traits["fail-fast"] = not traits["fail-fast"]

    def _reorder(self, package, _):
        package.parts = dict(self.rng.sample(list(package.parts.items()), len(package.parts)))

    def _move(self, package, nodes):
        movable = [part for part in package.parts if part in MOVABLE + staging.GROUPS]
        target = self.rng.choice([name for name in FAILOVER if name != package.name])
        if not movable:
            return None
        self.packages.setdefault(target, Package(target, self._some(nodes)))
        part = self.rng.choice(movable)
        self.packages[target].parts[part] = package.parts.pop(part)
        return [package.name, target]

    def _set(self, package, _):
        settings = SETTINGS + (("node_fail_fast_enabled", "yes", "no"),) * 3 * (
            "fail-fast" in self.themes)
        settings += (("recovery_policy", "manual", "automatic"),) * 2 * self.recovers
        key, *values = self.rng.choice(settings)
        package.settings[key] = self.rng.choice(values)
        if key == "failback_policy":
            self._without_preference(package)

    def _place(self, package, nodes):
        package.nodes = self._some(nodes)

    def _depend(self, package, _):
        """On a package before it, so that there is no cycle, and with a lower priority."""
        before = [n for n in FAILOVER if n < package.name and n in self.packages]
        if package.settings.pop("dependency_name", None) or not before:
            return None
        other = self.packages[self.rng.choice(before)]
        package.settings["dependency_name"] = (
            f"needs; dependency_condition {other.name} = UP; dependency_location any_node")
        other.settings["priority"] = other.name[1]
        return [package.name, other.name]

    def _order(self, package, _):
        """After a package with a smaller name, as with _depend(), so that there is no cycle."""
        before = [name for name in self.packages if name < package.name]
        if not package.settings.pop("start_after", None) and before:
            package.settings["start_after"] = self.rng.choice(before)

    @staticmethod
    def _without_preference(package):
        return [package.settings.pop(key) for key in PREFERENCES if key in package.settings]

    def _prefer(self, package, _):
        """They may form a circle."""
        others = [name for name in self.packages if name != package.name]
        if not self._without_preference(package) and others and package.name != MULTI_NODE:
            package.settings.pop("failback_policy", None)
            package.settings[self.rng.choice(PREFERENCES)] = self.rng.choice(others)

    def without_node(self, node):
        naming = [package for package in self.packages.values() if node in package.nodes]
        for package in naming:
            package.nodes.remove(node)
        return [package.name for package in naming]
