"""Runs commands in the minimal Debian system that `installer/bare-system with` has created."""

import glob
import os
import shlex
import subprocess
import sys

ROOT, VERSION = sys.argv[1:3]
BARE = os.environ["QS_BARE"]  # root of the minimal system
INSIDE = [os.path.join(ROOT, "installer", "bare-system"), "inside"]


def inside(*command, **options):
    """Runs a command in the minimal system and returns its standard output. Fails if the exit status is not 0."""
    done = subprocess.run([*INSIDE, *command], capture_output=True, text=True, check=False, **options)
    assert done.returncode == 0, "%s: exit %d\n%s%s" % (command, done.returncode, done.stdout[-3000:],
                                                        done.stderr[-3000:])
    return done.stdout


def running():
    """Returns the command lines of all processes in the minimal system."""
    found = []
    for entry in glob.glob("/proc/[0-9]*"):
        try:
            if os.readlink(entry + "/root") == BARE:
                with open(entry + "/cmdline", encoding="utf-8") as file:
                    found.append(file.read().replace("\0", " "))
        except OSError:
            continue
    return found


def wrapper(name, *command):
    """Creates a program on the host that runs `command` in the minimal system. Returns its path."""
    path = os.path.join(BARE, name)
    with open(path, "w", encoding="utf-8") as file:
        file.write('#!/bin/sh\nexec %s "$@"\n' % shlex.join([*INSIDE, *command]))
    os.chmod(path, 0o755)
    return path
