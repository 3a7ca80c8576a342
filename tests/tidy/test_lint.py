"""Tests which files `installer/bootstrap lint` checks. Needs Git, but none of the linters."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "installer" / "lint"))

import clang_tidy
import new_files
from new_files import Language


def lines(word, count=100):
    """Returns a text that Git does not find similar to that of another word."""
    return "".join(f"{word} {number} {word}\n" for number in range(count))


class NewFiles(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name, "repository")
        self.root.mkdir()
        self.git("init")
        self.write(".gitignore", "/build/\n")
        self.write("old.cpp", lines("old"))
        self.commit()
        self.baseline = self.git("rev-parse", "HEAD").strip()

    def git(self, *arguments):
        return subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *arguments],
                              cwd=self.root, check=True, capture_output=True, text=True).stdout

    def write(self, path, text):
        (self.root / path).parent.mkdir(exist_ok=True)
        (self.root / path).write_text(text, encoding="utf-8")

    def move(self, origin, path):
        (self.root / origin).rename(self.root / path)

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--message", "change")

    def assert_new(self, *paths):
        """Asserts that exactly these files are new, both before and after the changes are committed."""
        status = self.git("status", "--porcelain")
        self.assertEqual(new_files.find(self.root, self.baseline), list(paths))
        self.assertEqual(self.git("status", "--porcelain"), status)
        self.commit()
        self.assertEqual(new_files.find(self.root, self.baseline), list(paths))

    def test_committed_staged_and_untracked_files_are_new(self):
        self.write("committed.cpp", lines("committed"))
        self.commit()
        self.write("staged.cpp", lines("staged"))
        self.git("add", "staged.cpp")
        self.write("untracked/名 字.cpp", lines("untracked"))
        self.assert_new("committed.cpp", "staged.cpp", "untracked/名 字.cpp")

    def test_edited_ignored_and_deleted_files_are_not_new(self):
        self.write("deleted.cpp", lines("deleted"))
        self.commit()
        (self.root / "deleted.cpp").unlink()
        self.write("old.cpp", lines("rewritten"))
        self.write("build/ignored.cpp", lines("ignored"))
        self.assert_new()

    def test_moved_file_is_not_new_even_after_a_rewrite(self):
        self.move("old.cpp", "moved.cpp")
        self.assert_new()
        self.write("moved.cpp", lines("rewritten"))
        self.assert_new()
        self.move("moved.cpp", "moved_again.cpp")
        self.assert_new()

    def test_file_that_makes_room_for_another_is_not_new(self):
        self.move("old.cpp", "moved.cpp")
        self.write("old.cpp", lines("replacement"))
        self.assert_new()

    def test_copy_is_new(self):
        self.write("copy.cpp", lines("old"))
        self.assert_new("copy.cpp")

    def test_new_file_stays_new_when_it_is_moved(self):
        self.write("new.cpp", lines("new"))
        self.commit()
        self.move("new.cpp", "moved.cpp")
        self.assert_new("moved.cpp")

    def test_shallow_clone_and_archive_are_errors(self):
        self.write("new.cpp", lines("new"))
        self.commit()
        self.git("clone", "--depth=1", self.root.as_uri(), "../shallow")
        (self.root.parent / "archive").mkdir()
        for name in ("shallow", "archive"):
            with self.subTest(name), self.assertRaisesRegex(new_files.HistoryError, "git fetch --unshallow"):
                new_files.find(self.root.parent / name, self.baseline)

    def test_name_or_shebang_selects_the_language(self):
        for path, text, language in [
            ("a.cpp", "", Language.CPP), ("a.h", "", Language.CPP), ("a.py", "", Language.PYTHON),
            ("a.sh", "", Language.SHELL), ("bash", "#!/usr/bin/env bash\n", Language.SHELL),
            ("posix", "#!/bin/sh -e\n", Language.SHELL), ("python", "#!/usr/bin/env python3\n", Language.PYTHON),
            ("zsh", "#!/bin/zsh\n", None), ("a.txt", "Run it with bash.\n#!/bin/sh\n", None),
        ]:
            with self.subTest(path):
                self.write(path, text)
                self.assertIs(new_files.language_of(self.root / path), language)


class Units(unittest.TestCase):
    def test_each_file_is_in_one_unit_of_bounded_size(self):
        for count in range(4 * clang_tidy.MAX_UNIT_FILES):
            paths = [f"app/model/file_{number}.cpp" for number in range(count)] + ["tests/fuzz/fuzz_a.cpp"]
            units = clang_tidy.units_of(paths)
            self.assertCountEqual([path for unit in units for path in unit.paths], paths)
            self.assertLessEqual(max(len(unit.paths) for unit in units), clang_tidy.MAX_UNIT_FILES)

    def test_configurations_and_programs_do_not_share_a_unit(self):
        groups = [["app/cli/a.cpp", "app/model/b.h"], ["app/common/c_portable.cpp"], ["app/gui/web/d.cpp"],
                  ["engine/base/e.cpp"], ["tests/app/tst_f.cpp", "tests/support/g.h"], ["tests/bench/bench_h.cpp"]]
        units = clang_tidy.units_of([path for group in groups for path in group])
        self.assertCountEqual([unit.paths for unit in units], groups)


if __name__ == "__main__":
    # The tests must not see the user's Git settings, or the repository of a Git hook that runs them.
    for variable in [name for name in os.environ if name.startswith("GIT_")]:
        del os.environ[variable]
    os.environ.update(GIT_CONFIG_GLOBAL=os.devnull, GIT_CONFIG_NOSYSTEM="1")
    unittest.main()
