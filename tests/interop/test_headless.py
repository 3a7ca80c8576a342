"""Tests the interface of `quorumscope --headless`: one line of answer per command, exit statuses, refusals, busy
ports and signals."""

import signal
import socket
import tempfile
import time
import unittest
import xml.etree.ElementTree as xml

from harness import Headless, free_block, main, require, run


class Arguments(unittest.TestCase):
    def refused(self, *arguments):
        status, out, err = run(list(arguments))
        self.assertEqual(status, 2, err)
        self.assertEqual(out, [])
        self.assertEqual(len(err), 1, err)
        return err[0]

    def test_unknown_option(self):
        self.assertIn("bogus", self.refused("--headless", "--bogus"))

    def test_too_few_replicas(self):
        self.assertIn("--replicas", self.refused("--headless", "--replicas", "0"))

    def test_too_many_replicas(self):
        self.assertIn("--replicas", self.refused("--headless", "--replicas", "10"))

    def test_port_out_of_range(self):
        self.assertIn("--client-port", self.refused("--headless", "--client-port", "99999"))

    def test_ports_run_over_the_end(self):
        self.assertIn("--client-port", self.refused("--headless", "--replicas", "3", "--client-port", "65534"))

    def test_ports_of_a_scenario_run_over_the_end(self):
        with tempfile.NamedTemporaryFile("w", suffix=".scenario") as file:
            file.write("ensemble zab replicas=9\nwait 1s\n")
            file.flush()
            status, _, err = run(["--client-port", "65531", file.name])
            self.assertEqual(status, 2, err)
            # Qt may say before that there is no runtime folder.
            self.assertEqual(err[-1], "quorumscope: client port 65531 leaves no room below 65536 for 9 nodes")

    def test_control_characters_in_errors_are_escaped(self):
        self.assertIn(r"/\x1b\x7f", self.refused("--headless", "/\x1b\x7f"))
        self.assertIn(r"\x1b", self.refused("--headless", "--replicas", "\x1b"))

    def test_name_of_a_scenario_is_escaped(self):
        with tempfile.TemporaryDirectory() as folder:
            with open(folder + "/s.scenario", "w") as file:
                file.write(r'scenario "\xff\x1b\xc2\x9b\xef\xbf\xbf"' + "\nverify\n")
            status, out, err = run(["--headless", "--client-port", str(free_block(3)), file.name,
                                    "--junit", folder + "/out.xml"])
            self.assertEqual(status, 0, err)
            escaped = r"\xff\x1b\xc2\x9b\xef\xbf\xbf"
            self.assertEqual(xml.parse(folder + "/out.xml").getroot().get("name"), escaped)
            self.assertIn("ok: " + escaped, "\n".join(out))

    def test_unknown_world(self):
        self.assertIn("world", self.refused("--headless", "--world", "mars"))

    def test_trace_cannot_be_written(self):
        self.assertIn("/nowhere", self.refused("--headless", "--client-port", str(free_block(3)), "--trace",
                                               "/nowhere/at/all.trace"))

    def test_busy_port(self):
        port = free_block(3)
        with socket.socket() as other:
            # Allows a port in TIME_WAIT, because free_block() counts it as free, too.
            other.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            other.bind(("127.0.0.1", port + 1))
            other.listen()
            line = self.refused("--headless", "--replicas", "3", "--client-port", str(port))
        self.assertIn("port %d is in use" % (port + 1), line)
        self.assertIn("next free block", line)


class Scenarios(unittest.TestCase):
    def play(self, text, *arguments):
        with tempfile.NamedTemporaryFile("w", suffix=".scenario") as file:
            file.write(text)
            file.flush()
            return run(["--headless", "--client-port", str(free_block(3)), *arguments, file.name])

    def test_every_branch_is_played_from_the_start(self):
        branches = ("scenario \"b\"\nexpect leader as L\nbranch \"one\"\n  kill L\n  expect leader not L\n"
                    "branch \"two\"\n  freeze L\n  expect no leader within 1s\n")
        with tempfile.NamedTemporaryFile(suffix=".xml") as junit:
            status, out, err = self.play(branches, "--junit", junit.name)
            suites = xml.parse(junit.name).getroot()
        self.assertEqual(status, 1, err)
        ends = [line for line in out if line.startswith(("ok: ", "failed: "))]
        self.assertEqual([line.split(",")[0] for line in ends], ["ok: b: one", "failed: b: two"])
        self.assertEqual([suite.get("failures") for suite in suites], ["0", "1"])

    def test_a_trace_is_of_one_future(self):
        with tempfile.NamedTemporaryFile() as trace:
            status, out, err = self.play("branch \"one\"\n  kill 1\nbranch \"two\"\n  kill 2\n", "--trace", trace.name)
        self.assertEqual((status, out), (2, []))
        self.assertIn("a trace is of one future", err[0])


class Commands(unittest.TestCase):
    def test_a_store_without_a_leader_serves_at_once(self):
        port = free_block(3)
        status, out, err = run(["--headless", "--protocol", "eventual", "--client-port", str(port)],
                               b"client a at 1\nquit\n", 20)
        self.assertEqual((status, err), (0, []))
        self.assertTrue(out[0].startswith("serving 127.0.0.1:%d," % port), out)
        self.assertEqual(out[1:], ["ok started client a", "ok quit"])

    def test_serving_line_names_every_port(self):
        with Headless(replicas=3, observers=1) as lab:
            self.assertEqual(lab.first_line, "serving " + lab.servers)

    def test_one_line_each_in_order(self):
        with Headless() as lab:
            for text in ("status", "kill 2", "cut 1->3", "bogus", "restart 2", "heal all", "help"):
                lab.send(text)
            answers = [lab.line() for _ in range(7)]
            self.assertEqual([answer.split()[0] for answer in answers],
                             ["ok", "ok", "ok", "error", "ok", "ok", "ok"], answers)
            self.assertTrue(lab.ok("status"))
            self.assertTrue(lab.no_more_lines())

    def test_impossible_commands_do_not_end_the_run(self):
        with Headless() as lab:
            for text in ("restart 1", "kill 9", "thaw 1", "heal 1->2", "x: get /a", "frobnicate", "kill",
                         "conn 1 open 1", "conn 1 send 00"):
                self.assertTrue(lab.answer(text).startswith("error "), text)
            lab.ok("kill 1")
            self.assertTrue(lab.answer("kill 1").startswith("error "))
            lab.ok("restart all")
            self.assertTrue(lab.answer("restart all").startswith("error "))
            lab.serving()

    def test_blank_lines_and_comments_have_no_answer(self):
        with Headless() as lab:
            lab.send("\n   \n# a comment")
            self.assertTrue(lab.ok("status"))
            self.assertTrue(lab.no_more_lines())

    def test_overlong_line(self):
        with Headless() as lab:
            self.assertTrue(lab.answer("kill " + "9" * 200000).startswith("error "))
            lab.ok("status")

    def test_longest_line(self):
        with Headless() as lab:
            allowed = 64 * 1024
            digits = allowed - len("kill ")
            self.assertIn("%d bytes at most" % allowed, lab.answer("kill " + "9" * (digits + 1)))
            self.assertNotIn("at most", lab.answer("kill " + "9" * digits))

    def test_commands_given_before_serving_wait(self):
        port = free_block(3)
        status, out, _ = run(["--headless", "--client-port", str(port)], b"kill leader\nstatus\nquit\nstatus\n")
        self.assertEqual(status, 0)
        self.assertTrue(out[0].startswith("serving 127.0.0.1:%d," % port), out)
        self.assertEqual([line.split()[0] for line in out], ["serving", "ok", "ok", "ok"], out)

    def test_end_of_input_is_quit(self):
        status, out, _ = run(["--headless", "--client-port", str(free_block(3))], b"status")
        self.assertEqual(status, 0)
        self.assertEqual([line.split()[0] for line in out], ["serving", "ok"], out)

    def test_signals_mean_quit(self):
        for number in (signal.SIGINT, signal.SIGTERM):
            lab = Headless()
            lab.process.send_signal(number)
            self.assertEqual(lab.process.wait(20), 0)
            self.assertEqual(lab.quit(), 0)
            require(lambda: self.can_bind(lab.port), "the port is free again")

    def can_bind(self, port):
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind(("127.0.0.1", port))
                return True
            except OSError:
                return False

    def test_simulated_client(self):
        with Headless() as lab:
            lab.ok("client x at all")
            lab.ok('client x: create /x "hello"')
            require(lambda: any("x #1: " in line and "/x" in line for line in lab.log), "the answer is logged")

    def test_one_replica(self):
        with Headless(replicas=1) as lab:
            self.assertEqual(lab.word(1, "ruok"), "imok")

    def test_nine_replicas_and_observers(self):
        with Headless(replicas=9, observers=2) as lab:
            lab.serving()
            modes = [lab.mode(node) for node in range(1, 12)]
            self.assertEqual(modes.count("leader"), 1, modes)
            self.assertEqual(modes[9:], ["observer", "observer"])

    def test_speed(self):
        with Headless(arguments=["--speed", "10"]) as lab:
            lab.ok("kill leader")
            start = time.monotonic()
            lab.leader()
            self.assertLess(time.monotonic() - start, 20)


class Trace(unittest.TestCase):
    def test_trace_is_written(self):
        import os
        import tempfile
        with tempfile.TemporaryDirectory() as folder:
            name = os.path.join(folder, "run.trace")
            with Headless(arguments=["--trace", name]) as lab:
                lab.ok("kill leader")
                lab.leader()
                lab.ok("restart all")
            self.assertGreater(os.path.getsize(name), 10000)


if __name__ == "__main__":
    main()
