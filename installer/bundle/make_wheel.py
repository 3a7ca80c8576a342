"""Creates the wheel from app/bindings/python and a build tree that uses the conda-forge toolchain.

usage: make_wheel.py TOOLCHAIN BUILD_TREE OUTPUT_DIRECTORY"""

import contextlib
import os
import shutil
import struct
import subprocess
import sys
import tempfile
from pathlib import Path

from make_bundle import HERE, MAX_GLIBC, Bundle, run

PROGRAMS = ("bin/quorumscope", "bin/quorumscope-replica", "libexec/quorumscope/quorumscope-proxy",
            "libexec/quorumscope/quorumscope-guard.so")
# The package declares this command only when it contains the programs.
SCRIPTS = """
[project.scripts]
quorumscope = "quorumscope._programs:main"
"""
# An ICU data archive without entries, as in ICU's stubdata.cpp: the header's size and magic number, a UDataInfo, and an
# empty table of contents.
EMPTY_ICU_DATA = struct.pack("<HBB HHBBBx4sB7x 8x 32x", 32, 0xda, 0x27, 20, 0, 0, 0, 2, b"ToCP", 1)


def remove_icu_data(bundle):
    """Qt Core links ICU's tables for collation and legacy encodings, which would add 12 MB. Only the GUI uses them."""
    library, = bundle.libraries.glob("libicudata.so.*")
    source = "_Alignas(16) const unsigned char icudt%s_dat[] = {%s};" % (library.suffix[1:], ",".join(map(str, EMPTY_ICU_DATA)))
    subprocess.run(["gcc", "-shared", "-nostdlib", "-Wl,-soname," + library.name, "-o", library, "-x", "c", "-"],
                   input=source, text=True, check=True)
    bundle.add_binary(library)


def assemble(toolchain, tree, project):
    shutil.copytree(HERE.parent.parent / "app/bindings/python", project, ignore=shutil.ignore_patterns("__pycache__"))
    with open(project / "pyproject.toml", "a", encoding="utf-8") as metadata:
        metadata.write(SCRIPTS)
    root = project / "src/quorumscope/_native"
    bundle = Bundle(toolchain, root)
    for program in (root / path for path in PROGRAMS):
        program.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(tree / "bin" / program.name, program)
        bundle.add_binary(program)
    remove_icu_data(bundle)
    for name in "scenarios", "model_check":
        shutil.copytree(HERE.parent.parent / "resources" / name, root / "share/quorumscope" / name)
    bundle.add_licenses(root / "share/licenses")


def main(toolchain, tree, output):
    version = run(tree / "bin/quorumscope", "--version").split()[-1]
    platform = "manylinux_%d_%d_%s" % (*MAX_GLIBC, os.uname().machine)
    with tempfile.TemporaryDirectory(dir=output) as temporary:
        project = Path(temporary, "project")
        assemble(toolchain, tree, project)
        with contextlib.chdir(project):
            run(sys.executable, "-m", "hatchling", "build", "--target", "wheel", "--directory", temporary)
        untagged = Path(temporary, "quorumscope-%s-py3-none-any.whl" % version)
        if not untagged.exists():
            sys.exit("set the version in app/bindings/python/pyproject.toml to " + version)
        name = run(sys.executable, "-m", "wheel", "tags", "--platform-tag", platform, untagged).strip()
        wheel = Path(temporary, name).replace(output / name)
    print("created %s (%.0f MB)" % (wheel, wheel.stat().st_size / 1e6))


if __name__ == "__main__":
    main(*(Path(argument).resolve() for argument in sys.argv[1:4]))
