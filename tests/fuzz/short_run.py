"""Runs one libFuzzer target for a few seconds, starting from valid inputs.

usage: short_run.py TARGET BIN ROOT [SECONDS]
BIN is the directory with the targets. An input that breaks the target is written to the current folder and printed in hex: once the
bug is fixed, add the input to a test."""

import glob
import os
import subprocess
import sys
import tempfile


def main(target, where, root, seconds="8"):
    # Turns address randomisation off. With many random bits, mappings collide with the shadow memory of the sanitizers.
    fixed = ["setarch", "-R"]
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(fixed + [os.path.join(where, "make_corpus"), folder, root], check=True)
        seeds = os.path.join(folder, target)
        if not os.listdir(seeds):
            sys.exit("nothing to begin with: " + seeds)
        found = os.path.join(folder, "found")
        os.mkdir(found)
        done = subprocess.run(
            fixed + [os.path.join(where, target), found, seeds, "-max_total_time=" + seconds, "-timeout=10",
                     "-rss_limit_mb=1024", "-malloc_limit_mb=128", "-print_final_stats=1", "-artifact_prefix=./" + target + "-"],
            capture_output=True, text=True, errors="replace")
        print("\n".join(done.stderr.splitlines()[-60:]))
        if done.returncode != 0:
            for path in glob.glob("./%s-*" % target):
                with open(path, "rb") as artifact:
                    print("%s: %s" % (path, artifact.read(2000).hex()))
            return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
