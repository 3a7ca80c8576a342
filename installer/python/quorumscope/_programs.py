"""Locates the native programs, and implements the commands that the wheel installs."""

import os
import signal
import sys
from pathlib import Path

BIN = Path(__file__).parent / "_native/bin"


def find_program() -> str:
    """Returns $QUORUMSCOPE_PROGRAM, or else the program in this package, or else a name to look up in $PATH."""
    packaged = BIN / "quorumscope"
    return os.environ.get("QUORUMSCOPE_PROGRAM") or (str(packaged) if packaged.exists() else packaged.name)


def main(name: str = "quorumscope") -> None:
    # Python ignores these signals, and the program would inherit that.
    for number in signal.SIGPIPE, signal.SIGXFSZ:
        signal.signal(number, signal.SIG_DFL)
    try:
        # Qt derives the directory of the server programs from argv[0].
        os.execv(BIN / name, [str(BIN / name), *sys.argv[1:]])
    except OSError as error:
        print(f"{name}: cannot run {BIN / name}: {error.strerror}; reinstall the wheel", file=sys.stderr)
        sys.exit(2)


def sim_main() -> None:
    main("quorumscope-sim")
