"""Tests the `quorumscope run` interface: one response line per command, exit statuses, rejected input, busy
ports and signals."""

import signal
import socket
import tempfile
import unittest
import xml.etree.ElementTree as xml

from harness import PROGRAM, Headless, free_block, main, require, run


class Arguments(unittest.TestCase):
    def refused(self, *arguments):
        status, out, err = run(list(arguments))
        self.assertEqual(status, 2, err)
        self.assertEqual(out, [])
        self.assertEqual(len(err), 1, err)
        return err[0]

    def test_rejects_unknown_option(self):
        self.assertIn("bogus", self.refused("run", "-", "--bogus"))

    def test_rejects_too_few_replicas(self):
        self.assertIn("--servers", self.refused("run", "-", "--servers", "0"))

    def test_rejects_too_many_replicas(self):
        self.assertIn("--servers", self.refused("run", "-", "--servers", "10"))

    def test_rejects_port_out_of_range(self):
        self.assertIn("--port", self.refused("run", "-", "--port", "99999"))

    def test_rejects_port_range_above_65535(self):
        self.assertIn("--port", self.refused("run", "-", "--servers", "3", "--port", "65534"))

    def test_rejects_scenario_port_range_above_65535(self):
        with tempfile.NamedTemporaryFile("w", suffix=".scenario") as file:
            file.write("ensemble zab replicas=9\nwait 1s\n")
            file.flush()
            status, _, err = run(["--port", "65531", file.name])
            self.assertEqual(status, 2, err)
            # Qt may first print a warning about the missing runtime directory.
            self.assertEqual(err[-1], "quorumscope: client port 65531 is too high for 9 nodes: "
                                      "all ports must be below 65536")

    def test_control_characters_in_errors_are_escaped(self):
        self.assertIn(r"/\x1b\x7f", self.refused("run", "/\x1b\x7f"))
        self.assertIn(r"\x1b", self.refused("run", "-", "--servers", "\x1b"))

    def test_scenario_name_is_escaped(self):
        with tempfile.TemporaryDirectory() as folder:
            with open(folder + "/s.scenario", "w") as file:
                file.write(r'scenario "\xff\x1b\xc2\x9b\xef\xbf\xbf"' + "\nverify\n")
            status, out, err = run(["run", "--port", str(free_block(3)), file.name,
                                    "--junit", folder + "/out.xml"])
            self.assertEqual(status, 0, err)
            escaped = r"\xff\x1b\xc2\x9b\xef\xbf\xbf"
            self.assertEqual(xml.parse(folder + "/out.xml").getroot().get("name"), escaped)
            self.assertIn("ok: " + escaped, "\n".join(out))

    def test_rejects_unknown_backend(self):
        self.assertIn("--backend expects", self.refused("run", "-", "--backend", "mars"))

    def test_rejects_unwritable_trace_file(self):
        self.assertIn("/nowhere", self.refused("run", "-", "--port", str(free_block(3)), "--recording",
                                               "/nowhere/at/all.trace"))

    def test_busy_port_error_suggests_free_range(self):
        port = free_block(3)
        with socket.socket() as other:
            # Allow a port in TIME_WAIT, because free_block() also considers it free.
            other.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            other.bind(("127.0.0.1", port + 1))
            other.listen()
            line = self.refused("run", "-", "--servers", "3", "--port", str(port))
        self.assertIn("port %d is in use" % (port + 1), line)
        self.assertIn("next free range", line)


class Scenarios(unittest.TestCase):
    def play(self, text, *arguments):
        with tempfile.NamedTemporaryFile("w", suffix=".scenario") as file:
            file.write(text)
            file.flush()
            return run(["run", "--port", str(free_block(3)), *arguments, file.name])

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

    def test_rejects_trace_of_multiple_branches(self):
        with tempfile.NamedTemporaryFile() as trace:
            status, out, err = self.play("branch \"one\"\n  kill 1\nbranch \"two\"\n  kill 2\n", "--recording", trace.name)
        self.assertEqual((status, out), (2, []))
        self.assertIn("cannot write a trace for a scenario with several branches", err[0])


class Commands(unittest.TestCase):
    def test_ap_store_serves_immediately(self):
        port = free_block(3)
        status, out, err = run(["run", "-", "--protocol", "eventual", "--port", str(port)],
                               b"client a at 1\nquit\n", 20)
        self.assertEqual((status, err), (0, []))
        self.assertTrue(out[0].startswith("serving 127.0.0.1:%d," % port), out)
        self.assertEqual(out[1:], ["ok started client a", "ok quit"])

    def test_serving_line_lists_every_port(self):
        with Headless(replicas=3, observers=1) as sim:
            self.assertEqual(sim.first_line, "serving " + sim.servers)

    def test_each_command_gets_one_response_in_order(self):
        with Headless() as sim:
            for text in ("status", "kill 2", "cut 1->3", "bogus", "restart 2", "heal all", "help"):
                sim.send(text)
            answers = [sim.line() for _ in range(7)]
            self.assertEqual([answer.split()[0] for answer in answers],
                             ["ok", "ok", "ok", "error", "ok", "ok", "ok"], answers)
            self.assertTrue(sim.ok("status"))
            self.assertTrue(sim.no_more_lines())

    def test_invalid_commands_do_not_end_the_run(self):
        with Headless() as sim:
            for text in ("restart 1", "kill 9", "thaw 1", "heal 1->2", "x: get /a", "frobnicate", "kill",
                         "conn 1 open 1", "conn 1 send 00"):
                self.assertTrue(sim.execute(text).startswith("error "), text)
            sim.ok("kill 1")
            self.assertTrue(sim.execute("kill 1").startswith("error "))
            sim.ok("restart all")
            self.assertTrue(sim.execute("restart all").startswith("error "))
            sim.serving()

    def test_empty_lines_and_comments_get_no_response(self):
        with Headless() as sim:
            sim.send("\n   \n# a comment")
            self.assertTrue(sim.ok("status"))
            self.assertTrue(sim.no_more_lines())

    def test_rejects_overlong_line(self):
        with Headless() as sim:
            self.assertTrue(sim.execute("kill " + "9" * 200000).startswith("error "))
            sim.ok("status")

    def test_line_limit_is_64_kib(self):
        with Headless() as sim:
            allowed = 64 * 1024
            digits = allowed - len("kill ")
            self.assertIn("command too long (limit: %d bytes)" % allowed, sim.execute("kill " + "9" * (digits + 1)))
            self.assertNotIn("command too long", sim.execute("kill " + "9" * digits))

    def test_commands_are_queued_until_serving(self):
        port = free_block(3)
        status, out, _ = run(["run", "-", "--port", str(port)], b"kill leader\nstatus\nquit\nstatus\n")
        self.assertEqual(status, 0)
        self.assertTrue(out[0].startswith("serving 127.0.0.1:%d," % port), out)
        self.assertEqual([line.split()[0] for line in out], ["serving", "ok", "ok", "ok"], out)

    def test_quits_at_end_of_input(self):
        status, out, _ = run(["run", "-", "--port", str(free_block(3))], b"status")
        self.assertEqual(status, 0)
        self.assertEqual([line.split()[0] for line in out], ["serving", "ok"], out)

    def test_quits_on_sigint_and_sigterm(self):
        for number in (signal.SIGINT, signal.SIGTERM):
            sim = Headless()
            sim.process.send_signal(number)
            self.assertEqual(sim.process.wait(20), 0)
            self.assertEqual(sim.quit(), 0)
            require(lambda: self.can_bind(sim.port), "the port is free again")

    def can_bind(self, port):
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind(("127.0.0.1", port))
                return True
            except OSError:
                return False

    def test_simulated_client_response_is_logged(self):
        with Headless() as sim:
            sim.ok("client x at all")
            sim.ok('client x: create /x "hello"')
            require(lambda: any("x #1: " in line and "/x" in line for line in sim.log), "the response is logged")

    def test_single_replica_responds_to_ruok(self):
        with Headless(replicas=1) as sim:
            self.assertEqual(sim.word(1, "ruok"), "imok")

    def test_nine_replicas_and_two_observers_serve(self):
        with Headless(replicas=9, observers=2) as sim:
            sim.serving()
            modes = [sim.mode(node) for node in range(1, 12)]
            self.assertEqual(modes.count("leader"), 1, modes)
            self.assertEqual(modes[9:], ["observer", "observer"])

    def test_elects_leader_at_tenfold_speed(self):
        with Headless(arguments=["--speed", "10"]) as sim:
            dead = sim.leader()
            sim.ok("kill %d" % dead)
            require(lambda: sim.leader() != dead, "another node becomes the leader")


class Statements(unittest.TestCase):
    def test_waiting_steps_work_on_both_backends(self):
        text = b"""scenario "piped"
ensemble zab replicas=3
expect leader as L
client a at L
client a: create /order x
expect response a ok
client a: create /order/1 x
on leader acked path=/order/1
  kill leader

expect response a ConnectionLoss
expect leader not L
restart L
wait 10ms
expect converged
verify
"""
        for backend in "sim", "local":
            with self.subTest(backend):
                status, out, err = run(["run", "-", "--backend", backend, "--port", str(free_block(3))], text)
                self.assertEqual([line.split()[0] for line in out], ["serving"] + ["ok"] * 14, (out, err))
                self.assertEqual(status, 0)

    def test_exit_code_is_that_of_the_worst_statement(self):
        for backend in "sim", "local":
            for text, expected in ((b"thaw 1\nstatus\n", 1), (b"expect no leader within 100ms\nstatus\n", 1),
                                   (b"kil 1\nthaw 1\nstatus\n", 2), (b"ensemble zab replicas=5\nstatus\n", 2)):
                status, out, _ = run(["run", "-", "--backend", backend, "--port", str(free_block(3))], text)
                self.assertEqual((status, out[1].split()[0], out[-1].split()[0]), (expected, "error", "ok"), text)


class Programs(unittest.TestCase):
    CONNECT = "'%s' znode get $ZOOKEEPER_HOSTS /; " % PROGRAM

    def play(self, text, *arguments):
        with tempfile.TemporaryDirectory() as folder:
            with open(folder + "/s", "w") as file:
                file.write(text)
            status, out, _ = run(["run", file.name, "--port", str(free_block(3)), "--junit", folder + "/x", *arguments])
            return status, out, xml.parse(folder + "/x").getroot().get("failures")

    def test_run_waits_for_the_program(self):
        status, out, failures = self.play("verify\n", "--", "sh", "-c", self.CONNECT + "sleep 0.3; echo done")
        self.assertEqual((status, out[0], failures), (0, "done", "0"))

    def test_failed_program_fails_the_run(self):
        for text in "verify\n", "wait 100s\n":
            status, out, failures = self.play(text, "--", "sh", "-c", "exit 7")
            self.assertEqual((status, out[0], failures), (1, "the program sh exited with code 7", "1"))

    def test_program_is_stopped_on_request_or_on_failure(self):
        self.assertEqual(self.play("wait client program within 100s\n", "--terminate", "--", "sh", "-c",
                                   self.CONNECT + "sleep 1000")[0], 0)
        self.assertEqual(self.play("expect leader\nexpect no leader within 1s\n", "--", "sleep", "1000")[0], 1)

    def test_missing_program_is_bad_input(self):
        self.assertEqual(run(["run", "-", "--port", str(free_block(3)), "--", "/nowhere"])[0], 2)


class Trace(unittest.TestCase):
    def test_trace_is_written(self):
        import os
        import tempfile
        with tempfile.TemporaryDirectory() as folder:
            name = os.path.join(folder, "run.trace")
            with Headless(arguments=["--recording", name]) as sim:
                sim.ok("kill leader")
                sim.leader()
                sim.ok("restart all")
            self.assertGreater(os.path.getsize(name), 10000)


if __name__ == "__main__":
    main()
