"""Checks the rules that keep the application working in a browser, so that most changes need no Emscripten to test.

- The GUI runs no nested event loop, which would hang the page. Only chooseFile() opens file dialogs.
- Code that is compiled without local clusters includes nothing for processes or sockets.
- Only app/gui/web uses Emscripten.
- No shortcut uses keys that a page cannot intercept.

usage: portable.py ROOT"""

import os
import re
import sys

import layers
import sources

# Pattern: (what to use instead, the paths in which it is allowed).
RULES = {
    r"(?<!Application::)\bexec\(|\bQEventLoop\b|\bprocessEvents\(":
        ("openDialog(), QMenu::popup() or a callback",
         ("app/cli/", "app/common/process/", "app/testing/", "app/gui/window/exported_run_linux.",
          "app/cluster/daemon/latest_run.", "app/gui/window/snapshot_window.")),  # These have no outer loop.
    r"\bQMessageBox::(about|critical|information|question|warning)\b|\bQ\w+Dialog::get\w+":
        ("showWarning(), openConfirmation() or openDialog()", ()),
    r"\b(setPopupMode|showMenu)\(": ("openMenuOnPress()", ("app/gui/ui/widgets/builders.cpp",)),
    r"\bActionsContextMenu\b": ("showActionsInContextMenu()", ()),
    r"\bQFileDialog\b": ("chooseFile()", ("app/gui/ui/widgets/file_dialog.cpp",)),
    r"emscripten|EMSCRIPTEN|Q_OS_WASM": ("a function of app/gui/web", ("app/gui/web/",)),
    r"Ctrl\+(Shift\+)?[NRTW]\b|CTRL \| (Qt::SHIFT \| )?Qt::Key_[NRTW]\b|Key_F1[12]\b|QKeySequence::(New|AddTab)\b":
        ("a shortcut that browsers do not reserve", ()),
}
DESKTOP_HEADER = re.compile(r"Q(Process|Tcp|Udp|Ssl|Host|Network|LocalS|Socket|AbstractSocket)|sys/|asio|.*_linux\.h")
DESKTOP_BLOCK = re.compile(r"^#if QS_LOCAL_CLUSTERS\n.*?^#(else|endif)", re.MULTILINE | re.DOTALL)


def linux_only_modules(root):
    return {side + "/" + name for side in ("engine", "app")
            for names in re.findall(r"set\(linux_only([^)]*)\)", sources.read(root, side + "/CMakeLists.txt"))
            for name in names.split()}


def check(root):
    findings, linux_only = [], linux_only_modules(root)
    for path in sources.cpp_files(root, ("app",)):
        text = sources.blank(sources.read(root, path), literals=False)
        findings += ["%s:%d: use %s instead of %s" % (path, text.count("\n", 0, match.start()) + 1, instead, match[0])
                     for pattern, (instead, allowed) in RULES.items() if not path.startswith(allowed)
                     for match in re.finditer(pattern, text)]
        if os.path.dirname(path) in linux_only or "_linux." in path:
            continue
        for header in map("".join, layers.INCLUDE.findall(DESKTOP_BLOCK.sub("", text))):
            if DESKTOP_HEADER.match(header) or os.path.dirname(header) in linux_only:
                findings.append("%s: %s is not available without local clusters" % (path, header))
    return findings


if __name__ == "__main__":
    sys.exit(sources.report(check(sys.argv[1])))
