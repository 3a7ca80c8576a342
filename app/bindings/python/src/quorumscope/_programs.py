"""Locates the native programs, and implements the command that the wheel installs."""

import os
import signal
import sys
from pathlib import Path

BIN = Path(__file__).parent / "_native/bin"


def find_program() -> str:
    """Returns $QUORUMSCOPE_PROGRAM, or else the program in this package, or else a name to look up in $PATH."""
    packaged = BIN / "quorumscope"
    return os.environ.get("QUORUMSCOPE_PROGRAM") or (str(packaged) if packaged.exists() else packaged.name)


def main() -> None:
    # Python ignores these signals, and the program would inherit that.
    for number in signal.SIGPIPE, signal.SIGXFSZ:
        signal.signal(number, signal.SIG_DFL)
    program = BIN / "quorumscope"
    try:
        # Qt derives the path of the program from argv[0].
        os.execv(program, [str(program), *sys.argv[1:]])
    except OSError as error:
        print(f"quorumscope: cannot run {program}: {error.strerror}; reinstall the wheel", file=sys.stderr)
        sys.exit(2)
