"""Tests `quorumscope export`. Every format is read by an independent program: ImageMagick, librsvg, Poppler or
Chromium."""

import json
import os
import shutil
import signal
import subprocess
import tempfile
import unicodedata
import unittest
import xml.dom.minidom

from harness import DEADLINE, PROGRAM, main, require, run

MARKUP = "<img src=x onerror=f()>"
SCENARIO = """scenario "</title><script>f()</script>"
ensemble zab replicas=3
at 1s client ada at 1
client ada: create /a "%s"
at 2s
branch "crash"
  kill leader
  at 3s
branch "freeze"
  freeze leader
  at 3s
""" % MARKUP


def output_of(*command):
    return subprocess.run(command, capture_output=True, text=True, check=True, timeout=DEADLINE).stdout


class Chromium:
    """Controls one page of headless Chromium through the DevTools protocol."""

    def __init__(self, test, url):
        script = 'exec chromium --headless --no-sandbox --remote-debugging-pipe --user-data-dir="$0" 3<&0 4>&1 >&2'
        self.process = subprocess.Popen(["sh", "-c", script, test.path("profile")], stdin=subprocess.PIPE,
                                        stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        test.addCleanup(self.process.communicate)
        self.session = {}
        self.count = 0
        target = self.call("Target.createTarget", url=url)
        self.session = self.call("Target.attachToTarget", flatten=True, **target)
        require(lambda: self.evaluate("location.hash") == "#1", "the page shows its first step")

    def call(self, method, **parameters):
        self.count += 1
        request = {"id": self.count, "method": method, "params": parameters, **self.session}
        self.process.stdin.write(json.dumps(request).encode() + b"\0")
        self.process.stdin.flush()
        while True:
            message = json.loads(b"".join(iter(lambda: self.process.stdout.read(1) or b"\0", b"\0")))
            if message.get("id") == self.count:
                return message["result"]

    def evaluate(self, expression):
        return self.call("Runtime.evaluate", expression=expression, returnByValue=True)["result"].get("value")

    def press(self, key):
        for kind in "rawKeyDown", "keyUp":
            self.call("Input.dispatchKeyEvent", type=kind, key=key)

    def caption(self):
        return self.evaluate("document.querySelector('main').innerText")


class Export(unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(tempfile.TemporaryDirectory(prefix="export-", ignore_cleanup_errors=True))
        with open(self.path("run.scenario"), "w", encoding="ascii") as file:
            file.write(SCENARIO)

    def path(self, name):
        return os.path.join(self.folder, name)

    def arguments(self, name, *options):
        return ["export", self.path("run.scenario"), self.path(name), "--language", "en", *options]

    def export(self, name, *options):
        status, _, errors = run(self.arguments(name, *options))
        self.assertEqual(status, 0, errors)
        return self.path(name)

    def svg_text(self, file):
        output_of("rsvg-convert", file, "--output", file + ".png")
        texts = xml.dom.minidom.parse(file).getElementsByTagName("text")
        return " ".join(each.firstChild.data for each in texts if each.firstChild)

    def test_view_has_slide_size_and_caption(self):
        self.assertEqual(output_of("identify", "-format", "%m %wx%h", self.export("a.png")), "PNG 1920x1080")
        pdf = self.export("a.pdf", "--at", "2s")
        self.assertRegex(output_of("pdfinfo", pdf), r"Pages: +1\n(.|\n)*960 x 540 pts")
        for text in output_of("pdftotext", pdf, "-"), self.svg_text(self.export("a.svg", "--at", "2s")):
            self.assertIn("The leader, node 3, crashed.", text)
            self.assertIn("Transaction log", text)

    def test_side_by_side_names_first_difference(self):
        text = output_of("pdftotext", self.export("a.pdf", "--beside", "freeze"), "-")
        text = unicodedata.normalize("NFKC", text)  # The font has a ligature for "ff".
        self.assertIn('First difference at 2.000 s: A runs "kill leader", while B runs "freeze leader".', text)

    def test_sequence_diagram_has_only_the_span(self):
        span = ("--sequence", "--from", "2s")
        with open(self.export("a.mmd", *span), encoding="utf-8") as file:
            mermaid = file.read()
        for text in (mermaid, output_of("pdftotext", self.export("a.pdf", *span), "-"),
                     self.svg_text(self.export("a.svg", *span))):
            self.assertEqual((text.count("UPTODATE"), text.count("PROPOSAL")), (1, 0))
        self.assertEqual(output_of("identify", "-format", "%m %w", self.export("a.png", *span)), "PNG 1920")
        with open(self.export("b.mmd"), encoding="utf-8") as file:
            self.assertNotIn("<", file.read())

    def test_animation_ends_with_the_view_at_the_end(self):
        gif = self.export("a.gif", "--from", "2s")
        self.assertGreater(len(output_of("identify", gif).splitlines()), 50)
        output_of("convert", gif, "-coalesce", "-delete", "0--2", self.path("last.png"))
        difference = output_of("convert", self.export("end.png"), "-resize", "1024x576", self.path("last.png"),
                               "-compose", "difference", "-composite", "-format", "%[fx:mean]", "info:")
        self.assertLess(float(difference), 0.015)

    def test_web_page_steps_with_the_keyboard_and_shows_markup_as_text(self):
        page = Chromium(self, "file://" + self.export("a.html", "--from", "1s"))
        count = page.evaluate("document.querySelectorAll('figure').length")
        captions = []
        for _ in range(count):
            captions.append(page.caption())
            page.press("ArrowRight")
        self.assertTrue(any(MARKUP in each for each in captions), captions)
        self.assertEqual(sum("The leader, node 3, crashed." in each for each in captions), 1)
        page.press("ArrowLeft")
        self.assertEqual(page.caption(), captions[-2])
        page.press("Home")
        self.assertEqual(page.caption(), captions[0])
        self.assertEqual(page.evaluate("[document.scripts.length, document.images.length, document.title]"),
                         [1, count, "</title><script>f()</script>"])
        self.assertTrue(page.evaluate("[...document.images].every(each => each.naturalWidth == 1920)"))
        self.assertEqual(page.evaluate("performance.getEntriesByType('resource').length"), 0)

    def test_web_page_of_a_lesson_keeps_its_questions(self):
        lesson = os.path.join(os.path.dirname(__file__), "../../resources/scenarios/two_of_three.scenario")
        shutil.copy(lesson, self.path("run.scenario"))
        page = Chromium(self, "file://" + self.export("a.html"))
        self.assertIn("What does only the leader do?", page.caption())
        self.assertNotIn("Every node has its own copy", page.caption())
        page.evaluate("document.querySelector('summary').click()")
        self.assertIn("Not quite. Every node has its own copy", page.caption())
        self.assertEqual(page.evaluate("document.querySelectorAll('details.correct').length"), 5)
        self.assertEqual(page.evaluate("document.body.textContent").count("What happened?"), 5)

    def test_failed_expectation_is_reported(self):
        with open(self.path("run.scenario"), "w", encoding="ascii") as file:
            file.write("wait 1s\nexpect no leader within 10ms\n")
        status, _, errors = run(self.arguments("a.png"))
        self.assertEqual((status, os.listdir(self.folder)), (1, ["run.scenario"]))
        self.assertIn("run.scenario:2", errors[-1])

    def test_failure_and_interruption_keep_the_existing_file(self):
        with open(self.path("a.gif"), "w", encoding="ascii") as file:
            file.write("before")
        status, _, errors = run(self.arguments("a.gif", "--branch", "none"))
        self.assertEqual(status, 2)
        self.assertIn('no such branch: none; the branches are "crash", "freeze"', errors[-1])
        with subprocess.Popen([PROGRAM, *self.arguments("a.gif", "--to", "200s")], stderr=subprocess.DEVNULL) as export:
            require(lambda: len(os.listdir(self.folder)) > 2, "the temporary file exists", every=0.001)
            export.send_signal(signal.SIGINT)
        self.assertEqual(export.returncode, 1)
        self.assertEqual(sorted(os.listdir(self.folder)), ["a.gif", "run.scenario"])
        self.assertEqual(os.path.getsize(self.path("a.gif")), len("before"))


if __name__ == "__main__":
    main()
