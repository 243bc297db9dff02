# SPDX-License-Identifier: GPL-2.0-or-later
"""The machines' fence devices, which answer guest/fence_rig.

Each machine has a BMC, and an outlet of a power strip that also feeds the BMC.  What they do is
noted on the consoles, where the judge reads it (downs.py).
"""
import contextlib
import socket
import threading

from lab import errors

PORT = 7002
AGENT = "fence_rig"
BMC, STRIP = KINDS = ("bmc", "strip")
PASSWORD = "powerful sesame"
STATUS_OFF = 2
SHUTDOWN_S = 30
STOP_S = 3              # what a sound device needs on a busy host
SPARE = ".spare"        # ends the name of a further outlet, which feeds nothing
LATE = "switched off late"
# An agent may be as careless as this.
FAILURE = 1, f"ERROR: Failed: cannot log in with {PASSWORD}"


def lines(kind, *plugs):
    """Of the cluster file."""
    return [f"FENCE_AGENT {AGENT}", f"FENCE_PARAM device={kind}",
            *(f"FENCE_PARAM plug={plug}" for plug in plugs), f'FENCE_PARAM password="{PASSWORD}"']


class Devices:
    def __init__(self, world):
        self.world = world
        self._socket = socket.create_server(("", PORT))
        self._mended = threading.Condition()
        self.reset()
        threading.Thread(target=self._accept, daemon=True).start()

    def reset(self):
        """Requests that are under way have no effect any more."""
        with self.world.power:
            self._play = object()
            self._dark = set()      # the machines whose outlets are off
            self._held = set()
            self.done = {}          # by machine: each "off" and "on" that has had an effect
        with self._mended:
            self._faults = {}
            self._mended.notify_all()

    def hold(self, name, is_off):
        """What the operator has switched off, only he switches on."""
        with self.world.power:
            if is_off:
                self._held.add(name)
            else:
                self._held.discard(name)
                self._dark -= {name, name + SPARE}

    def spoil(self, name, kind, how, seconds=0):
        """how: see the README."""
        with self._mended:
            self._faults.pop((name, kind), None)
            if how != "mend":
                self._faults[name, kind] = how, seconds
            self._mended.notify_all()

    def stop_ms(self, name):
        """What a drill would measure at most."""
        slow = [seconds for (one, _), (how, seconds) in self._faults.items()
                if (one, how) == (name, "slow")]
        return int((STOP_S * self.world.slow + max(slow, default=0)) * 1000)

    def _accept(self):
        while True:
            connection, (address, _) = self._socket.accept()
            asker = f"node{address.rpartition('.')[2]}"
            threading.Thread(target=self._serve, args=(connection, asker), daemon=True).start()

    def _serve(self, connection, asker):
        with connection, contextlib.suppress(OSError):
            words = connection.makefile().readline().strip().split(" ", 3)
            if len(words) == 4:
                code, text = self._answer(asker, *words)
                connection.sendall(f"{code} {text}\n".encode())

    def _answer(self, asker, action, kind, name, password):
        play, asked_s = self._play, self.world.lab.now_ms() / 1000
        if action == "halted":
            with self.world.power:
                self.world[asker].power_off()
            return 0, ""
        if name.endswith(SPARE):
            return self._spare_answer(action, name)
        how, seconds = self._faults.get((name, kind), ("", 0))
        if how == "hangs":
            self._linger(name, kind, None)
        if how in ("fails", "hangs") or password != PASSWORD or kind == BMC and name in self._dark:
            return FAILURE
        # As agents do, it says "off" of a machine that it cannot find.
        found = how != "says-off" and name in (node.name for node in self.world.nodes)
        is_on = found and (
            name not in self._dark if kind == STRIP else self.world[name].is_on())
        if action == "status":
            if is_on:
                self.world[asker].console.note(f"hears that {name} is on")
            return (0, "Status: ON") if is_on else (STATUS_OFF, "Status: OFF")
        if is_on == (action == "on"):
            return 0, f"Success: Already {action.upper()}"
        if not found:
            return FAILURE
        if action == "on":
            self._switch_on(play, name, kind)
            return 0, "Success: Powered ON"
        note = LATE if how == "late" else f"switched off by {asker}, which asked at {asked_s}"
        if how in ("late", "early"):
            threading.Thread(target=self._switch_off, args=(play, name, kind, note, seconds),
                             daemon=True).start()
            return FAILURE if how == "late" else (0, "Success: Powered OFF")
        if how == "button":
            self._press_button(name)
        else:
            self._switch_off(play, name, kind, note, seconds)
        return 0, "Success: Powered OFF"

    def _spare_answer(self, action, plug):
        if action == "status":
            return (STATUS_OFF, "Status: OFF") if plug in self._dark else (0, "Status: ON")
        with self.world.power:
            (self._dark.add if action == "off" else self._dark.discard)(plug)
        return 0, f"Success: Powered {action.upper()}"

    def _linger(self, name, kind, seconds):
        """The end of the fault ends its delay."""
        with self._mended:
            self._mended.wait_for(lambda: (name, kind) not in self._faults, seconds)

    def _press_button(self, name):
        machine = self.world[name]
        mark = machine.console.mark()
        with contextlib.suppress(errors.LabError):
            machine.start("systemctl poweroff --no-block")
        machine.console.wait("^--- power off", SHUTDOWN_S * self.world.slow, mark)

    def _switch_off(self, play, name, kind, note, seconds):
        self._linger(name, kind, seconds)
        with self.world.power:
            if play is not self._play or note == LATE and (name, kind) not in self._faults:
                return
            if kind == STRIP:
                self._dark.add(name)
            if self.world[name].is_on():
                self.world[name].console.note(note)
                self.world[name].power_off()
                self.done.setdefault(name, []).append("off")

    def _switch_on(self, play, name, kind):
        with self.world.power:
            if play is not self._play:
                return
            if kind == STRIP:
                self._dark.discard(name)
            if not self.world[name].is_on() and name not in self._held:
                self.world[name].power_on()
                self.done.setdefault(name, []).append("on")
