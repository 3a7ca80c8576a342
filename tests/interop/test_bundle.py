"""Unpacks the bundle in a minimal Debian system and uses it as an ordinary user. The displays, the clients and the
reference simulator run on the host. Text on the screen is read with OCR, so missing glyphs fail the test.
usage: installer/bare-system with python3 test_bundle.py ROOT VERSION"""

import contextlib
import glob
import os
import re
import select
import shutil
import socket
import socketserver
import ssl
import subprocess
import sys
import tempfile
import threading
import time
import unittest

import harness
from bare_system import BARE, INSIDE, ROOT, VERSION, inside, running, wrapper
from harness import Headless, require
from kazoo_clients import client, stop

NAME = "quorumscope-%s-linux-%s" % (VERSION, os.uname().machine)
HOME = "/var/lib/tester"
BUNDLE = "%s/my programs/%s" % (HOME, NAME)  # The space checks quoting.
GUI = BUNDLE + "/bin/quorumscope"


def host(*command, **options):
    return subprocess.run(command, check=True, capture_output=True, **options).stdout


@contextlib.contextmanager
def background(*command, **options):
    with subprocess.Popen(command, **options) as process:
        try:
            yield process
        finally:
            process.terminate()


def window(*arguments):
    """Starts the GUI with default settings, so that it opens on the Start tab."""
    inside("--user", "rm", "-rf", ".config")
    return background(*INSIDE, "--user", "env", "DISPLAY=" + os.environ["DISPLAY"], GUI, *arguments)


def wait_for_text(text, language="eng"):
    """Waits until the screen shows `text`. White space is ignored."""
    def is_shown():
        image = host("import", "-window", "root", "-colorspace", "gray", "-resize", "200%", "png:-")
        seen = host("tesseract", "-", "-", "-l", language, "--psm", "11", input=image,
                    env=dict(os.environ, OMP_THREAD_LIMIT="1"))
        return text.replace(" ", "") in "".join(seen.decode().split())
    require(is_shown, "the screen shows " + text)


def press(*keys):
    host("xdotool", "key", "--delay", "200", *keys)


@contextlib.contextmanager
def tls_proxy(port, certificate, key):
    """Accepts TLS connections and forwards them to a plain port. Yields the TLS port."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate, key)

    def forward(connection, *_):
        with contextlib.suppress(OSError), context.wrap_socket(connection, server_side=True) as secure, \
                socket.create_connection(("127.0.0.1", port)) as plain:
            while True:
                source = select.select([secure, plain], [], [])[0][0]
                data = source.recv(65536)
                if not data:
                    return
                (plain if source is secure else secure).sendall(data)

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), forward) as server:
        threading.Thread(target=server.serve_forever).start()
        try:
            yield server.server_address[1]
        finally:
            server.shutdown()


class Bundle(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        xvfb = cls.enterClassContext(background("Xvfb", "-displayfd", "1", "-screen", "0", "1440x900x24", "-ac",
                                                "-noreset", stdout=subprocess.PIPE, text=True))
        os.environ["DISPLAY"] = ":" + xvfb.stdout.readline().strip()
        cls.enterClassContext(background("openbox"))
        archive = shutil.copy(os.path.join(ROOT, "build", NAME + ".tar.gz"), BARE + "/tmp")
        inside("--user", "mkdir", os.path.dirname(BUNDLE))
        start = time.monotonic()
        inside("--user", "tar", "-xf", archive[len(BARE):], "-C", os.path.dirname(BUNDLE))
        unpacked = time.monotonic()
        with window():
            host("xdotool", "search", "--sync", "--onlyvisible", "--class", "quorumscope", timeout=harness.DEADLINE)
            print("bundle: %.0f MB, unpacked in %.1f s, first window after %.1f s more" %
                  (os.path.getsize(archive) / 1e6, unpacked - start, time.monotonic() - unpacked))
        harness.PROGRAM = wrapper("gui", "--user", GUI)

    def tearDown(self):
        require(lambda: not running(), "no process is left running; found: %s" % running(), 10)

    def test_shows_chinese(self):
        with window("--language", "zh_CN"):
            wait_for_text("服务器如何", "chi_sim")

    def test_plays_a_lesson(self):
        with window("--language", "en"):
            wait_for_text("Use your own program")
            press("Return")
            wait_for_text("It decides the order of all writes")
            press("2")
            wait_for_text("send a write to node 1")
            press("Next")
            wait_for_text("forwarded the write")

    def test_opens_a_wayland_window(self):
        runtime = HOME + "/run"
        inside("--user", "mkdir", "-m", "700", runtime)
        with background("weston", "--backend=headless-backend.so", "--socket=wayland-0", "--log=/dev/null",
                        env=dict(os.environ, XDG_RUNTIME_DIR=BARE + runtime), stderr=subprocess.DEVNULL), \
                tempfile.NamedTemporaryFile("w+", errors="replace") as log:
            require(lambda: os.path.exists(BARE + runtime + "/wayland-0"), "the compositor has started")
            os.chmod(BARE + runtime + "/wayland-0", 0o666)
            with background(*INSIDE, "--user", "env", "XDG_RUNTIME_DIR=" + runtime, "WAYLAND_DISPLAY=wayland-0",
                            "WAYLAND_DEBUG=1", GUI, stderr=log):
                require(lambda: re.search(rb"\.attach\(wl_buffer", host("cat", log.name)), "the window is drawn")

    def test_serves_kazoo_and_connects_over_tls(self):
        certificate, key = BARE + "/tmp/server.pem", BARE + "/tmp/server.key"
        host("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=test", "-addext",
             "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate)
        with Headless(3, backend="local") as ensemble:
            ensemble.serving()
            self.assertEqual(len(running()), 5, "the command, its cleanup process and three servers")
            zk = client(ensemble.servers)
            zk.create("/greetings", b"1")
            stop(zk)
            with tls_proxy(ensemble.port, certificate, key) as port, window("--language", "en"):
                wait_for_text("Use your own program")
                press("alt+m", "f", "k")  # File > Connect to ZooKeeper
                wait_for_text("Use TLS")
                host("xdotool", "type", "127.0.0.1:%d" % port)
                press("alt+t", "alt+f")
                host("xdotool", "type", certificate[len(BARE):])
                press("Return")
                wait_for_text("Connected to")
                press("alt+o")  # the Znodes tab
                wait_for_text("greetings")
            self.assertEqual(ensemble.execute("quit"), "ok quit")

    def test_traces_match_the_debian_12_build(self):
        files = glob.glob(ROOT + "/resources/scenarios/*.scenario")
        self.assertGreater(len(files), 40)
        for file in files:
            with open(file, encoding="utf-8") as text:
                branches = re.findall(r'^branch "?([^"\n]*)', text.read(), re.MULTILINE)
            for branch in [["--branch", name] for name in branches] or [[]]:
                host(ROOT + "/build/release/bin/quorumscope-sim", "run", file, *branch, "--recording", BARE + "/expected")
                inside("--user", BUNDLE + "/bin/quorumscope", "run", "--fast",
                       BUNDLE + "/share/quorumscope/scenarios/" + os.path.basename(file), *branch, "--recording", "actual")
                self.assertTrue(host("cat", BARE + "/expected") == host("cat", BARE + HOME + "/actual"), [file, branch])

    def test_installs_and_removes_the_desktop_entry(self):
        inside("--user", BUNDLE + "/install-desktop-entry")
        self.assertIn('\nExec=env "%s" %%f\n' % GUI,
                      inside("--user", "cat", ".local/share/applications/quorumscope.desktop"))
        inside("--user", BUNDLE + "/install-desktop-entry", "--remove")
        self.assertEqual(inside("--user", "find", ".local/share", "-type", "f", "-name", "quorumscope.*"), "")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:], verbosity=2)
