# SPDX-License-Identifier: GPL-2.0-or-later
"""What cmimport and cmeval make of a configuration. simulated.py describes placements."""
import collections
import re
import subprocess
from xml.etree import ElementTree

from simulated import PROMOTED


def package_read(path):
    """The values of each keyword, once attributes.sh has run."""
    values = collections.defaultdict(list)
    for line in re.sub(r"# Until attributes.sh.*\nauto_run.*", "", path.read_text()).splitlines():
        if line and line[0] != "#":
            keyword, value = line.split(None, 1)
            values[keyword].append(value.strip('"'))
    return values


def dependencies(package):
    return [*zip(package["dependency_condition"], package["dependency_location"]),
            *((f"{at} = UP", "same_node") for at in package["primary_of"])]


def settings(package):
    """As cmviewcl -v -f line shows them."""
    yield f"autorun={(package['auto_run'] or ['yes'])[0]}"
    for keyword in ("package_type", "failover_policy", "failback_policy", "priority"):
        yield from (f"{keyword.removeprefix('package_')}={at}" for at in package[keyword])
    yield from (f"node:{at}|switching=enabled" for at in package["node_name"])
    for condition, location in dependencies(package):
        other, state = condition.split(" = ")
        for words in (f"package={other}", f"condition={state}", f"location={location}"):
            yield f"dependency:{other}|{words}"
    yield from (f"start_after:{at}|awaited=false" for at in package["start_after"])
    for kind in ("with", "away_from"):
        yield from (f"preference:{at}|prefer={kind}" for at in package[f"prefer_{kind}"])


class Tocsin:
    """restarted: what the last event has halted for a package on another node."""

    def __init__(self, programs, top, root):
        self.programs, self.top, self.restarted = programs, top, set()
        self.nodes = [at.get("uname") for at in root.find(".//nodes")]
        (top / "cib.xml").write_bytes(ElementTree.tostring(root))
        (top / "nodes").write_text("CLUSTER_NAME c\nQS_HOST 192.0.2.99\n" + "".join(
            f"NODE_NAME {name}\nNETWORK_INTERFACE eth0\nHEARTBEAT_IP 192.0.2.{number}/24\n"
            for number, name in enumerate(self.nodes, 1)))
        done = self._run("cmimport", "-C", "nodes", "cib.xml")
        self.whole, self.report = not done.returncode, done.stdout
        self.packages = {name.removesuffix(".pkg"): package_read(top / "imported" / name)
                         for name in (top / "imported/packages.list").read_text().split()}
        script = top / "imported/attributes.sh"
        self.standby = re.findall(r"cmhaltnode --standby\W+(n\d+)",
                                  script.read_text() if script.exists() else "")

    def colocations_add(self, root):
        """Gives Pacemaker the colocations that the report names as a difference."""
        clones = {f"{at.get('id')}-primary": clone.get("id") for clone in root.iter("clone")
                  for at in clone.iter("primitive")}
        for one, other in re.findall(r"added colocation of (\S+) with (\S+):", self.report):
            role = {"with-rsc-role": "Promoted"} if other in clones else {}
            ElementTree.SubElement(root.find(".//constraints"), "rsc_colocation", {
                "id": f"added-{one}-{other}", "rsc": one, "with-rsc": clones.get(other, other),
                "score": "INFINITY", **role})

    def other_failback(self):
        """The resources whose failback differs beyond their second node, as the report says."""
        return [member for name in re.findall(r"package (\S+); unlike before, it .*fails? back",
                                              self.report) for member in self._members(name)]

    def _run(self, program, *words):
        done = subprocess.run([f"{self.programs}/{program}", *words], cwd=self.top, text=True,
                              capture_output=True, timeout=120, check=False)
        assert done.returncode in (0, 3) and not done.stderr, done
        return done

    def _members(self, name):
        package = self.packages[name]
        return package["service_name"] + [self._members(at)[0] + PROMOTED
                                          for at in package["primary_of"]]

    def _needs_elsewhere(self, name):
        package = self.packages[name]
        return any(location != "same_node" or self._needs_elsewhere(condition.split()[0])
                   for condition, location in dependencies(package) if condition.endswith("UP"))

    def _lines(self, name, runs, broken):
        package = self.packages[name]
        yield from settings(package)
        for node in (node for other, node in runs if other == name):
            yield f"instance:{node}|state=running" if package["package_type"] else f"owner={node}"
        # cmeval knows no services. The play "imported-clone" shows that the instance ends.
        if broken and broken[0] in package["service_name"] and (
                package["service_restart_timeout"] or package["service_restart"] != ["unlimited"]):
            yield f"instance:{broken[1]}|state=halting"
            yield f"node:{broken[1]}|switching=disabled"

    def settle(self, placement, up, broken=None):
        runs = {(name, node) for name in self.packages for node in self.nodes
                if (self._members(name)[0], node) in placement}
        lines = [f"node:{at}|status={'up' if at in up else 'down'}" for at in self.nodes]
        lines += [f"node:{at}|standby=true" for at in self.standby]
        lines += [f"package:{name}|{line}" for name in self.packages
                  for line in self._lines(name, runs, broken)]
        (self.top / "state").write_text("\n".join(lines))
        self.restarted = set()
        for row in self._run("tocsin", "cmeval", "state").stdout.splitlines()[1:]:
            name, action, source, target = row.split()[:4]
            if "dependency" in row and self._needs_elsewhere(name):
                self.restarted.update(self._members(name))
            if action not in ("enable", "disable"):
                runs = runs - {(name, source)} | {(name, target)}
        return frozenset((member, node) for name, node in runs if node != "-"
                         for member in self._members(name)) - {broken}
