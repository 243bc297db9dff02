# SPDX-License-Identifier: GPL-2.0-or-later
"""The layers of userspace/: each folder includes only what its README and the others' allow."""
import graphlib
import os
import re
from dataclasses import dataclass, field
from pathlib import Path
from typing import Iterator

# A layer and the layers that it may use.
LAYERS = {"pure": ("pure",), "lib": ("pure", "lib"), "cmd": ("pure", "lib", "cmd"),
          "daemons": ("pure", "lib"), "helpers": ("pure", "lib")}
README_LINES = 5
INCLUDE = re.compile(r'^#\s*include\s+["<]([^">]+)[">]', re.M)


@dataclass
class Folder:
    """uses: folders, by name. public: patterns of the headers that others may include."""
    path: Path
    uses: list[str] = field(default_factory=list)
    public: list[str] = field(default_factory=list)

    @property
    def layer(self) -> str:
        return self.path.parent.name

    def __str__(self) -> str:
        return f"userspace/{self.layer}/{self.path.name}"

    def offers(self, header: str) -> bool:
        return any(Path(header).match(pattern) for pattern in self.public)


def _list(text: str, label: str) -> list[str]:
    match = re.search(rf"^{label}:(.*(?:\n .*)*)", text, re.M)
    return [word for word in match.group(1).split() if word != "none"] if match else []


def folders(top: str) -> list[Folder]:
    found = []
    for layer in LAYERS:
        for path in sorted(Path(top, "userspace", layer).iterdir()):
            if path.is_dir():
                text = (path / "README").read_text() if (path / "README").exists() else ""
                found.append(Folder(path, _list(text, "Uses"), _list(text, "Public")))
    return found


def public_headers(top: str) -> list[str]:
    """Those of pure/ and lib/, from the top."""
    return [os.path.relpath(header, top) for folder in folders(top) if folder.layer != "cmd"
            for header in sorted(folder.path.glob("*.h")) if folder.offers(header.name)]


def includes(folder: Folder, every: list[Folder]) -> Iterator[tuple[Path, str, Folder]]:
    """Source, header and its owner, for each include of another folder's header."""
    for source in sorted(folder.path.rglob("*.[ch]")):
        for name in INCLUDE.findall(source.read_text(errors="replace")):
            for other in every:
                if name.startswith("."):
                    found = other.path in (source.parent / name).resolve().parents
                elif other.layer in ("pure", "lib"):
                    found = name.startswith(f"{other.path.name}/") and \
                        (other.path.parent / name).exists()
                else:
                    found = other.layer == folder.layer == "cmd" and (other.path / name).exists()
                if found and other is not folder:
                    yield source, os.path.basename(name), other


def _faults_of(folder: Folder, every: list[Folder]) -> Iterator[str]:
    readme = folder.path / "README"
    if not readme.exists() or len(readme.read_text().splitlines()) > README_LINES:
        yield f"{folder}: needs a README of at most {README_LINES} lines: job, Uses:, Public:"
    for pattern in folder.public:
        if not any(folder.path.glob(pattern)):
            yield f"{folder}/README: there is no header {pattern}"
    used = set()
    for source, header, other in includes(folder, every):
        where = f"{folder}/{source.relative_to(folder.path)}"
        name = other.path.name if other.layer != "cmd" else f"cmd/{other.path.name}"
        used.add(name)
        if other.layer not in LAYERS[folder.layer]:
            yield f"{where}: {header}: {folder.layer}/ does not use {other}"
        elif name not in folder.uses:
            yield f"{where}: {header}: {name} is not under Uses: in {folder}/README"
        elif not other.offers(header):
            yield f"{where}: {header} is not under Public: in {other}/README"
    for name in sorted(set(folder.uses) - used):
        yield f"{folder}/README: nothing here uses {name}"


def faults(top: str) -> Iterator[str]:
    every = folders(top)
    for folder in every:
        yield from _faults_of(folder, every)
    try:
        graphlib.TopologicalSorter({folder.path.name: folder.uses for folder in every
                                    if folder.layer in ("pure", "lib")}).prepare()
    except graphlib.CycleError as error:
        yield "libraries use each other: " + ", ".join(error.args[1])
