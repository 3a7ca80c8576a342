"""Runs clang-tidy on the given C++ sources and headers, and reports nothing about other files.

Parsing the headers of Qt and of the engine takes several times as long as checking a typical source, so many files
share a translation unit. Each file is included directly. It therefore need not belong to a target of the build tree,
and a header is checked even if no source includes it."""

import enum
import json
import math
import re
import shlex
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path

# Keeps a unit within the 2 GiB of memory that a job may use, and lets several cores share a large change.
MAX_UNIT_FILES = 32
MOC_INCLUDE = re.compile(r'#include "(\w+\.moc|moc_\w+\.cpp)"')
EMSCRIPTEN_INCLUDES = ("lib/libcxx/include", "lib/libcxxabi/include", "include/compat", "include",
                       "lib/libc/musl/include", "lib/libc/musl/arch/emscripten", "lib/libc/musl/arch/generic")
UNIT_TEST_PATH = re.compile(r"tests/(app|engine|support)/")
# A diagnostic extends to the next one, so that it includes its source lines and notes.
DIAGNOSTIC = re.compile(r"^(?:(?P<path>[^\s:][^:\n]*):\d+:\d+: )?(?:error|warning): [^\n]*\[(?P<check>[^\[\]\n]+)\]$"
                        r"(?:\n(?!(?:[^\s:][^:\n]*:\d+:\d+: )?(?:error|warning): ).+)*", re.MULTILINE)


class Configuration(enum.Enum):
    """The kind of build that compiles a file."""

    DESKTOP = enum.auto()
    PORTABLE = enum.auto()
    WEB = enum.auto()

    @staticmethod
    def of(path: str) -> "Configuration":
        if path.startswith("app/gui/web/"):
            return Configuration.WEB
        if path.startswith("tests/portable/") or Path(path).stem.endswith("_portable"):
            return Configuration.PORTABLE
        return Configuration.DESKTOP


@dataclass(frozen=True)
class Unit:
    """Files that are checked together. All of them are in the same top-level directory and the same configuration."""

    paths: list[str]

    @property
    def side(self) -> str:
        return self.paths[0].partition("/")[0]

    def split(self, count: int) -> list["Unit"]:
        size = math.ceil(len(self.paths) / count)
        return [Unit(self.paths[start:start + size]) for start in range(0, len(self.paths), size)]


def units_of(paths: list[str]) -> list[Unit]:
    """Groups the files that are likely to compile together. The largest unit comes first."""
    groups: dict[tuple[str, Configuration], list[str]] = {}
    for path in sorted(paths):
        # Libraries and unit tests keep their names in namespaces. The other directories hold programs, which do not.
        has_namespace = path.startswith(("app/", "engine/")) or UNIT_TEST_PATH.match(path)
        group = path.partition("/")[0] if has_namespace else str(Path(path).parent)
        groups.setdefault((group, Configuration.of(path)), []).append(path)
    units = [unit for group in groups.values() for unit in Unit(group).split(math.ceil(len(group) / MAX_UNIT_FILES))]
    return sorted(units, key=lambda unit: -len(unit.paths))


def emscripten_options(root: Path) -> list[str]:
    """Selects the target, the standard library and the Qt of the browser version. The other headers are the system's."""
    tools = root / "build/web-toolchain"
    standard = [system / folder for system in tools.glob("lib/emscripten-*/system") for folder in EMSCRIPTEN_INCLUDES]
    qt = [tools / "include/qt6", *sorted(tools.glob("include/qt6/Qt*"))]
    # These headers of Qt were configured for x86, and call one of its instructions.
    return ["--target=wasm32-unknown-emscripten", "-pthread", "-fexperimental-library", "-nostdlibinc",
            *(f"-isystem{folder}" for folder in standard + qt), "-idirafter/usr/include", "-D__builtin_ia32_pause()="]


def options_of(unit: Unit, root: Path, tree: Path) -> list[str]:
    """Returns the definitions and include directories of all targets in the unit's top-level directory."""
    side = tree / (unit.side if unit.side in ("app", "engine") else "tests")
    options: dict[str, None] = {}
    for entry in json.loads((tree / "compile_commands.json").read_text(encoding="utf-8")):
        if (tree / entry["output"]).resolve().is_relative_to(side.resolve()):
            command = shlex.split(entry["command"].replace(" -isystem ", " -isystem"))
            options |= dict.fromkeys(word for word in command if word.startswith(("-D", "-I", "-isystem", "-std=")))

    configuration = Configuration.of(unit.paths[0])
    portable = [] if configuration is Configuration.DESKTOP else ["-UQS_LOCAL_CLUSTERS", "-DQS_LOCAL_CLUSTERS=0"]
    web = emscripten_options(root) if configuration is Configuration.WEB else []
    # The build reports the compiler's warnings. Qt requires position-independent code.
    return [*web, *options, *portable, "-w", "-fPIC"]


def run(unit: Unit, root: Path, tree: Path) -> subprocess.CompletedProcess[str]:
    # The folder is below the root, from which tests/.clang-tidy inherits its settings.
    with tempfile.TemporaryDirectory(dir=tree) as folder:
        source = Path(folder, "unit.cpp")
        source.write_text("".join(f'#include "{root / path}"\n' for path in unit.paths), encoding="utf-8")
        # The output of moc only defines what Q_OBJECT has declared, so empty files can replace it.
        for path in unit.paths:
            for name in MOC_INCLUDE.findall((root / path).read_text(encoding="utf-8", errors="replace")):
                Path(folder, name).touch()

        settings = root / ("tests/.clang-tidy" if unit.side == "tests" else ".clang-tidy")
        reported = "|".join(re.escape(path) + "$" for path in unit.paths)
        return subprocess.run(["clang-tidy-22", "--quiet", f"--config-file={settings}", f"--header-filter={reported}",
                               source, "--", f"-I{folder}", *options_of(unit, root, tree)],
                              capture_output=True, encoding="utf-8", errors="replace", check=False)


def check(unit: Unit, root: Path, tree: Path) -> list[str]:
    """Returns the findings in the unit's files. A file that cannot be analyzed is a finding.

    `tree` is a configured build tree below `root`, without precompiled headers. Nothing in it has to be built."""
    done = run(unit, root, tree)
    diagnostics = list(DIAGNOSTIC.finditer(done.stdout))
    errors = [match[0] for match in diagnostics if match["check"] == "clang-diagnostic-error"]
    has_crashed = done.returncode not in (0, 1) or (done.returncode == 1 and not diagnostics)

    # The files may only conflict with each other, for example because two of them define main().
    if errors and len(unit.paths) > 1:
        return [finding for half in unit.split(2) for finding in check(half, root, tree)]
    if errors or has_crashed:
        return ["\n".join([f"{', '.join(unit.paths)}: clang-tidy cannot analyze this:", *(errors or [done.stderr])])]

    # clang-tidy also reports a finding in another file if one of its notes is in the unit.
    files = {(root / path).resolve() for path in unit.paths}
    return [match[0] for match in diagnostics if match["path"] is None or Path(match["path"]).resolve() in files]
