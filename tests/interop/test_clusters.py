"""Tests `quorumscope cluster` as a shell user would: every subcommand, its JSON output and its exit codes. In the main
test, a GUI has the same cluster open and must show each change."""

import contextlib
import json
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import sys
import textwrap
import threading

from kazoo.exceptions import ConnectionLoss, OperationTimeoutError

from harness import DEADLINE, OWN_NAME, PROGRAM, PROTOCOL, Cluster, free_block, main, require, servers_of
from kazoo_clients import client, fresh, stop
from named_cluster import ClusterCase
from window import Window


def needs_zab(test):
    """Omits a test of dynamic reconfiguration, which only ZAB has."""
    return test if PROTOCOL == "zab" else None


class Case(ClusterCase):
    def play(self, text, *arguments):
        scenario = pathlib.Path(self.home, "test.scenario")
        scenario.write_text("ensemble %s replicas=3\n%s" % (PROTOCOL, text))
        return subprocess.Popen([PROGRAM, "run", scenario, "--cluster", "demo", *arguments], text=True,
                                env=self.cluster.environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def statements(self, text, *arguments):
        return subprocess.run([PROGRAM, "run", "-", *arguments], input=text, text=True, env=self.cluster.environment,
                              capture_output=True, timeout=DEADLINE)


class Subcommands(Case):
    def test_connect_string_includes_server_that_is_down(self):
        address = self.create()
        self.cluster.ok("stop", 2)
        window = Window(self, self.cluster.environment, "cluster", "open", "demo")
        window.send("@tab debug")
        window.shows("debugAddress", address)

    def test_window_lists_the_incidents_of_earlier_runs(self):
        self.create()
        self.cluster.ok("exec", "kill leader")
        self.cluster.leader()
        self.cluster.ok("restart")

        window = Window(self, self.cluster.environment, "cluster", "open", "demo")
        window.send("@tab debug", "@click showIncidents")
        window.shows("incidentList", "No writes for")

    def test_window_shows_lost_data_and_missing_history(self):
        self.create()
        self.cluster.ok("restart")
        self.znode("create", "/lost")
        self.cluster.ok("stop")
        max(pathlib.Path(self.cluster.directory).glob("history/*")).unlink()
        for file in list(pathlib.Path(self.cluster.directory).glob("*/data/version-2/*")):
            file.unlink()
        self.cluster.start()

        window = Window(self, self.cluster.environment, "cluster", "open", "demo")
        window.send("@tab debug", "@click showIncidents")
        window.shows("incidentList", "Acknowledged writes were lost")
        self.assertRegex(str(window.shown), "Part of the history before .* is missing")

    def test_gui_shows_each_change(self):
        demo = self.cluster
        self.assertEqual(json.loads(demo.ok("list", "--json")), [])
        address = self.create()
        self.assertEqual(address, ",".join("127.0.0.1:%d" % (self.port + n) for n in range(3)))
        self.assertEqual(self.cluster.states(), ["serving"] * 3)
        self.assertEqual((demo.ok("address"), json.loads(demo.ok("address", "--json"))), (address, {"address": address}))
        self.assertEqual(json.loads(demo.ok("list", "--json")),
                         [{"name": "demo", "state": "running", "protocol": PROTOCOL, "serverCount": 3, "address": address,
                           "hasQuorum": True, "implementation": "quorumscope"}])
        self.assertRegex(demo.ok("list"), r"demo +running +%s +3" % PROTOCOL)
        self.assertRegex(demo.ok("status"), r"\d +serving +leading")
        window = Window(self, self.cluster.environment, "cluster", "open", "demo")
        window.send("@tab clusters")
        window.shows("title", "demo - Quorumscope")
        window.shows("clusterSummary", "3 of 3 serving")

        demo.ok("stop", 2)
        self.assertEqual(self.cluster.states()[1], "stopped")
        window.shows("clusterServers", "2|Stopped")
        window.shows("clusterList", "Degraded")
        self.assertEqual(demo.ok("stop", 2), "Server 2 is already down.")
        self.refused(1, "keep a quorum", "restart", "--rolling")
        demo.ok("stop", 3)
        window.shows("clusterState", "No quorum")
        self.assertRegex(demo.ok("list"), r"demo +no quorum")
        demo.ok("start", 3)
        demo.ok("start", 2)
        window.shows("clusterSummary", "3 of 3 serving")
        self.assertEqual(demo.ok("exec", "kill", 1), "killed 1")
        window.shows("clusterLog", "kill 1")
        window.shows("clusterServers", "1|Crashed")
        self.assertEqual(self.cluster.states()[0], "crashed")
        self.assertEqual(demo.ok("exec", "kill 1"), "1 is already down")
        self.refused(2, "expected", "exec", "kil 1")
        demo.ok("restart", 1)
        demo.ok("start")
        demo.ok("exec", "client", "a", "at", "all")
        demo.ok("exec", "client", "a:", "create", "/kept", "two words")
        self.assertIn("two words", demo.ok("exec", "client a: get /kept"))
        self.refused(1, "NoNode", "exec", "client a: get /missing")
        window.shows("clusterLog", "opened session")

        self.refused(2, "in use", "config", "metricsProvider.httpPort=%d" % (self.port + 1))
        self.assertIn("--rolling", demo.ok("config", "maxSessionTimeout=44000"))
        self.assertEqual(json.loads(demo.ok("config", "maxSessionTimeout", "--json")),
                         [{"key": "maxSessionTimeout", "value": "44000"}])
        window.shows("clusterBanner", "must restart")
        demo.ok("restart", "--rolling")
        self.assertEqual([server["needsRestart"] for server in demo.servers()], [False] * 3)
        window.shows("clusterLog", "rolling restart finished")
        self.assertNotIn("--rolling", demo.ok("config", "tickTime=300"))
        self.refused(1, "cluster restart demo'", "restart", "--rolling")
        demo.ok("restart")
        window.shows("clusterServers", "|%d|" % demo.servers()[0]["pid"])

        recording = os.path.join(self.home, "run.qsrec")
        demo.history("record", "--output", recording)
        Window(self, self.cluster.environment, recording).shows("nodeCount", "3 nodes")
        lines = [json.loads(line) for line in demo.ok("logs", 3, "--json").splitlines()]
        self.assertEqual({line["server"] for line in lines}, {3})
        with subprocess.Popen([PROGRAM, "cluster", "logs", "demo", "--follow"], env=demo.environment, text=True,
                              stdout=subprocess.PIPE) as follower:
            demo.ok("exec", "freeze 3")
            self.assertTrue(any("froze 3" in line for line in follower.stdout))
            follower.kill()
        window.shows("clusterServers", "3|Frozen")

        demo.ok("stop")
        self.assertEqual((servers_of(self.home), self.cluster.states()), ([], ["stopped"] * 3))
        window.shows("clusterList", "demo|Stopped")
        demo.start()
        window.shows("clusterSummary", "3 of 3 serving")
        zk = client(address)
        self.assertEqual(zk.get("/kept")[0], b"two words")
        stop(zk)
        demo.ok("remove")
        self.assertEqual((servers_of(self.home), os.path.exists(demo.directory)), ([], False))
        window.shows("firstCluster", "New cluster")

    @needs_zab
    def test_gui_shows_membership_changes(self):
        demo = self.cluster
        address = self.create()
        window = Window(self, self.cluster.environment, "cluster", "open", "demo")
        window.send("@tab clusters")
        window.shows("clusterSummary", "3 of 3 serving")
        self.assertEqual(demo.ok("add-server").splitlines(), ["Added server 4.", "%s,127.0.0.1:%d" % (address, self.port + 3)])
        window.shows("clusterSummary", "4 of 4 serving")
        demo.ok("add-server", "--observer")
        window.shows("clusterServers", "5|Observer|")
        self.assertIn("Removed server 1.", demo.ok("remove-server", 1))
        window.shows("clusterSummary", "4 of 4 serving")
        self.assertEqual(sorted(os.listdir(demo.directory + "/1")), ["log"])
        self.refused(2, "has no server 1", "remove-server", 1)
        recording = os.path.join(self.home, "run.qsrec")
        demo.history("record", "--output", recording)
        Window(self, self.cluster.environment, recording).shows("recorded", "Recording")
        late = Window(self, self.cluster.environment, "cluster", "open", "demo")
        late.shows("nodeCount", "3 + 1 nodes")
        done = self.statements("expect voters 3\nexpect role 5 observing\nexpect converged\n", "--cluster", "demo")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        demo.ok("restart")
        self.assertEqual([(s["id"], s["state"], s["member"]) for s in demo.servers()], [(n, "serving", True) for n in (2, 3, 4, 5)])
        demo.ok("remove")
        self.assertFalse(os.path.exists(demo.directory))

    def test_header_switches_clusters_and_loses_no_data(self):
        address = self.create("--servers", 2).strip()
        self.znode("create", "/kept", "mine")
        window = Window(self, self.cluster.environment, "cluster", "open", "demo")
        window.shows("exploreAddress", address)

        # A ZAB cluster is resized, except to a single server. test_window_resize.py tests that.
        size = 1 if PROTOCOL == "zab" else 3
        other = Cluster(self.home, "default-%s-%d" % (PROTOCOL, size))
        self.addCleanup(other, "stop")
        window.send("@choose nodeCount nodes-%d" % size)
        window.shows("title", other.name)
        window.shows("notice", "This size needs another cluster")
        window.shows("notice", '"demo" keeps its data')
        require(lambda: other("status").returncode == 0, "the other cluster serves")
        self.assertEqual(len(other.servers()), size)

        window.send("@choose nodeCount nodes-2")
        window.shows("exploreAddress", address)
        require(lambda: not os.path.exists(other.directory + "/socket"), "the default cluster stops")

        window.send("@click simulated")
        require(lambda: "exploreAddress" not in window.read(), "the window shows the simulator")
        window.send("@click realProcesses")
        window.shows("exploreAddress", address)
        self.assertIn(b"mine", self.znode("get", "/kept"))

    def test_gui_manages_its_own_cluster(self):
        window = Window(self, self.cluster.environment, "--port", str(self.port))
        window.send("@tab clusters", "@click newCluster", "@type clusterName demo", "@click createCluster")
        window.shows("clusterSummary", "3 of 3 serving")
        self.assertEqual(self.cluster.servers()[0]["clientPort"], self.port)
        window.send("@choose serverMenu1 kill")
        window.shows("clusterCommand", "quorumscope cluster exec demo kill 1")
        window.shows("startServer1", "Start")
        window.send("@click startServer1")
        window.shows("clusterSummary", "3 of 3 serving")
        window.send("@choose clusterMenu restart")
        window.shows("clusterLog", "rolling restart finished")
        window.send("@close")
        window.shows("endServers", "The servers of demo will stop")
        window.process.kill()
        require(lambda: not servers_of(self.home), "the cluster stops with the GUI")

    @needs_zab
    def test_gui_restores_a_backup(self):
        self.create()
        self.znode("create", "/kept", "value")
        leader = self.cluster.leader()["id"]
        self.cluster.ok("stop")
        copy = Cluster(self.home, "copy")
        self.addCleanup(copy, "stop")
        window = Window(self, self.cluster.environment, "--port", str(free_block(7, self.port + 20)))
        window.send("@tab clusters", "@click newCluster", "@type clusterName copy",
                    "@type clusterBackup %s/%d/data" % (self.cluster.directory, leader), "@click createCluster")
        window.shows("clusterSummary", "3 of 3 serving")
        self.assertEqual(self.znode("get", "/kept", cluster=copy), b"value")

    def test_background_cluster_outlives_gui(self):
        self.cluster.ok("create", "--port", self.port)
        window = Window(self, self.cluster.environment)
        window.send("@tab clusters", "@click startStopCluster")
        window.shows("clusterSummary", "3 of 3 serving")
        window.send("@choose clusterMenu keepRunning", "@close")
        self.assertEqual(window.process.wait(DEADLINE), 0)
        self.assertFalse(os.path.exists(self.cluster.directory + "/owner"))
        self.cluster.ok("restart", "--rolling")


class BadInput(Case):
    RUNNING_ONLY = (["start", 1], ["restart"], ["restart", "--rolling"], ["address"],
                    ["exec", "kill leader"], ["add-server"], ["remove-server", 1])

    def test_missing_or_stopped_cluster(self):
        for arguments in (*self.RUNNING_ONLY, ["start"], ["stop"], ["stop", 1], ["status"], ["config"], ["logs"], ["remove"]):
            self.refused(2, "no cluster is named 'demo'", *arguments)
        self.assertEqual(self.play("kill leader\n").wait(DEADLINE), 2)
        self.assertEqual(os.listdir(self.home), ["test.scenario"])
        self.cluster.ok("create", "--port", self.port, "--protocol", PROTOCOL)
        for arguments in self.RUNNING_ONLY:
            self.refused(1, "cluster 'demo' is stopped", *arguments)
        self.assertEqual(self.play("kill leader\n").wait(DEADLINE), 2)
        self.assertEqual(self.cluster.ok("stop"), "Cluster 'demo' is already stopped.")
        self.refused(2, "already exists", "create")
        self.refused(2, "has no server 4", "stop", 4)
        self.refused(2, "not a valid cluster name", "create", cluster=Cluster(self.home, "../up"))
        self.assertEqual(servers_of(self.home), [])

    def test_mistyped_scenario_name(self):
        for name, hint in (("stale-raed", "did you mean 'stale_read'?"), ("qqq", "see 'quorumscope --help'")):
            done = subprocess.run([PROGRAM, "run", name], env=self.cluster.environment, capture_output=True, text=True,
                                  timeout=DEADLINE, check=False)
            self.assertEqual(done.returncode, 2)
            self.assertIn("%s: no such file or built-in scenario; %s" % (name, hint), done.stderr)

    def test_port_in_use(self):
        self.cluster.ok("create", "--port", self.port)
        with socket.create_server(("127.0.0.1", self.port + 1)):
            self.refused(1, "port %d of server 2 is in use" % (self.port + 1), "start")
            self.refused(2, "is in use", "create", "--port", self.port, cluster=Cluster(self.home, "other"))

    def test_ports_of_stopped_cluster(self):
        self.assertEqual(self.cluster("create", "--port", self.port).stderr, "")
        done = Cluster(self.home, "other")("create", "--port", self.port + 2)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("Cluster 'demo' shares ports with this cluster", done.stderr)

    def test_crashed_daemon(self):
        zk = client(self.create())
        zk.create("/kept")
        stop(zk)
        self.cluster.ok("stop", 1)
        os.kill(self.cluster.daemon(), signal.SIGKILL)
        require(lambda: not servers_of(self.home), "the servers exit with the daemon")
        self.refused(1, "exited unexpectedly", "exec", "kill leader")
        done = self.cluster("status", "--json")
        self.assertEqual((done.returncode, json.loads(done.stdout)["state"]), (1, "crashed"))
        self.assertEqual([server["state"] for server in json.loads(done.stdout)["servers"]], ["down"] * 3)
        self.assertIn("has crashed", self.cluster.ok("stop"))
        zk = client(self.cluster.start())
        self.assertTrue(zk.exists("/kept"))
        stop(zk)

    def test_membership_change_is_refused(self):
        self.create("--servers", 2)
        self.refused(1, "at least 2 voters" if PROTOCOL == "zab" else "only a ZAB cluster", "remove-server", 1)
        self.cluster.ok("stop", 2)
        require(lambda: "no quorum" in self.cluster.ok("list"), "the leader steps down")
        self.refused(1, "needs a leader" if PROTOCOL == "zab" else "only a ZAB cluster", "add-server")
        self.refused(1, "no quorum" if PROTOCOL == "zab" else "only a ZAB cluster", "resize", "--servers", 3)
        self.refused(2, "--servers", "resize", "--servers", 1)
        self.assertFalse(os.path.exists(self.cluster.directory + "/3"))

    @needs_zab
    def test_resize_removes_no_voter_during_a_fault(self):
        self.create()
        self.cluster.ok("exec", "cut 1<->all")
        self.refused(1, "active faults", "resize", "--servers", 2)

    @needs_zab
    def test_daemon_crashes_during_a_membership_change(self):
        zk = client(self.create())
        zk.create("/kept")
        stop(zk)
        for command, event in (("add-server", "received FOLLOWERINFO"), ("add-server", "sent COMMIT"), ("remove-server 1", "committed")):
            done = self.statements("%s\non leader %s\n  freeze all\n" % (command, event), "--cluster", "demo")
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            os.kill(self.cluster.daemon(), signal.SIGKILL)
            require(lambda: not servers_of(self.home), "the servers exit with the daemon")
            self.cluster.start()
            for server in self.cluster.servers():
                if server["id"] > 3 or not server["member"]:
                    self.cluster.ok("remove-server", server["id"])
            zk = client(self.cluster.ok("address"))
            self.assertTrue(zk.exists("/kept"))
            stop(zk)
            self.cluster.ok("status")

    @needs_zab
    def test_server_rejoins_after_all_its_peers_were_replaced(self):
        self.create()
        self.cluster.ok("stop", 1)
        for command in (["add-server"], ["add-server"], ["remove-server", 2], ["remove-server", 3]):
            self.cluster.ok(*command)
        self.refused(2, "has missed a membership change", "config", "reconfigEnabled=false")
        self.cluster.ok("start", 1)

    @needs_zab
    def test_membership_changes_after_all_data_was_deleted(self):
        self.create()
        for command in ("restart", "restart", "add-server", "stop"):
            self.cluster.ok(command)
        for data in pathlib.Path(self.cluster.directory).glob("*/data/version-2"):
            shutil.rmtree(data)
        notes = pathlib.Path(self.cluster.directory, "4", "zoo.cfg.dynamic.backup")
        notes.write_text("mine")
        self.cluster.start()
        self.cluster.ok("remove-server", 4)
        self.assertTrue(notes.exists())

    def test_two_commands_at_once(self):
        self.create()
        daemon = self.cluster.daemon()
        os.kill(daemon, signal.SIGSTOP)
        with subprocess.Popen([PROGRAM, "cluster", "restart", "demo", "--rolling"], env=self.cluster.environment,
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as first:
            try:
                lock = os.stat(self.cluster.directory + "/command.lock").st_ino
                require(lambda: ":%d " % lock in pathlib.Path("/proc/locks").read_text(), "the first command has begun")
                self.refused(1, "busy with another command", "remove")
            finally:
                os.kill(daemon, signal.SIGCONT)
            self.assertEqual(first.wait(DEADLINE), 0)

    def test_hand_edits_survive(self):
        self.create()
        config = pathlib.Path(self.cluster.directory, "2", "zoo.cfg")
        edited = config.read_text() + "# mine\nsnapCount=77\n"
        config.write_text(edited + "syncLimit=soon\n")
        self.refused(1, "2/zoo.cfg:", "restart")
        self.assertEqual(self.cluster.states(), ["serving"] * 3)
        config.write_text(edited)
        self.assertEqual([server["needsRestart"] for server in self.cluster.servers()], [False, True, False])
        self.cluster.ok("restart")
        self.assertEqual((config.read_text(), self.cluster.ok("config", "snapCount")), (edited, "snapCount=77  # server 2"))


class UnderLoad(Case):
    @contextlib.contextmanager
    def continuous_writes(self):
        """Starts the cluster and a writing client, and yields a function that waits for further writes. Afterward, checks
        that the session and all acknowledged writes have survived."""
        zk = client(self.create("--set", "maxSessionTimeout=30000"))
        session = zk.client_id
        zk.create("/ephemeral", ephemeral=True)
        acknowledged = []
        done = threading.Event()

        def write():
            while not done.is_set():
                try:
                    acknowledged.append(zk.create("/n", sequence=True))
                except (ConnectionLoss, OperationTimeoutError):
                    pass

        def wait_for_writes():
            count = len(acknowledged)
            require(lambda: len(acknowledged) > count + 20, "the client writes again")
        writer = threading.Thread(target=write, daemon=True)
        writer.start()
        self.addCleanup(done.set)
        yield wait_for_writes
        done.set()
        writer.join(DEADLINE)
        self.assertLessEqual({*acknowledged, "/ephemeral"}, {"/" + name for name in fresh(zk).get_children("/")})
        self.assertEqual(zk.client_id, session)
        stop(zk)
        self.cluster.ok("status")  # fails if an invariant was violated

    def test_rolling_restart_loses_no_write_and_no_session(self):
        with self.continuous_writes() as wait_for_writes:
            for _ in range(3):
                before = self.cluster.servers()
                progress = self.cluster("restart", "--rolling")
                self.assertEqual(progress.returncode, 0, progress.stderr)
                leader = next(server["id"] for server in before if server["role"] == "leading")
                self.assertIn("server %d (3 of 3)" % leader, progress.stderr)
                self.assertFalse({s["pid"] for s in before} & {s["pid"] for s in self.cluster.servers()})
                wait_for_writes()

    @needs_zab
    def test_growing_and_shrinking_loses_no_write_and_no_session(self):
        def leader():
            return self.cluster.leader()["id"]
        with self.continuous_writes() as wait_for_writes:
            for leaving in ((lambda: 5, lambda: 4), (leader, leader)):
                for _ in range(2):
                    self.cluster.ok("add-server")
                    wait_for_writes()
                self.assertEqual(self.cluster.states(), ["serving"] * 5)
                for server in leaving:
                    self.cluster.ok("remove-server", server())
                    wait_for_writes()
                self.assertEqual(self.cluster.states(), ["serving"] * 3)

    def test_dropped_response_belongs_to_a_committed_write(self):
        for number, address in enumerate(self.create().split(",")):
            zk = client(address)
            name = OWN_NAME if number == 0 else f"{OWN_NAME}-{number + 1}"
            require(lambda: self.cluster("exec", "drop response client " + name).returncode == 0, "the client has a name")
            self.assertRaises(ConnectionLoss, zk.create, "/order%d" % number)
            self.assertTrue(zk.retry(zk.exists, "/order%d" % number))
            zk.create("/next%d" % number)
            self.addCleanup(stop, zk)

    def test_kill_at_trigger_always_loses_the_connection(self):
        """QS_TRIGGER_RUNS is the number of runs."""
        address = self.create()
        event = "acked" if PROTOCOL == "zab" else "durable"
        for number in range(int(os.environ.get("QS_TRIGGER_RUNS", "6"))):
            with self.play("on leader %s path=/order/%d within 60s\n  kill leader\nexpect leader within 60s\n"
                           % (event, number)) as scenario:
                self.assertEqual(scenario.stdout.readline().split(), ["serving", address])
                # A Multi-Paxos follower keeps its clients, and forwards their requests to the next leader.
                servers = [s for s in self.cluster.servers() if PROTOCOL == "zab" or s["role"] == "leading"]
                zk = client("127.0.0.1:%d" % servers[number % len(servers)]["clientPort"])
                zk.ensure_path("/order")
                with self.assertRaises(ConnectionLoss, msg="run %d" % number):
                    zk.create("/order/%d" % number)
                output = scenario.stdout.read()
                self.assertEqual(scenario.wait(DEADLINE), 0, output)
            self.cluster.start()
            stop(zk)

    def test_trigger_can_drop_the_response_to_a_committed_write(self):
        """Plays the scenario that `run --help` shows, with the client on each server in turn."""
        text = subprocess.check_output([PROGRAM, "run", "--help"], text=True)
        steps = textwrap.dedent(text.split("ensemble zab replicas=3\n")[1].split("\n\n")[0]) + "\n"
        for number, address in enumerate(self.create().split(",")):
            path = "/order%d" % number
            with self.play(steps.replace("/order", path).replace("client program", f"client {OWN_NAME}")) as scenario:
                scenario.stdout.readline()
                zk = client(address)
                self.assertRaises(ConnectionLoss, zk.create, path)
                self.assertEqual(scenario.wait(DEADLINE), 0, scenario.stdout.read())
            self.cluster.start()
            self.assertTrue(zk.retry(zk.exists, path))
            stop(zk)

    def test_triggers_on_standard_input_are_exact(self):
        self.create()
        done = self.statements("expect leader as L\nclient a at L\nclient a: create /w x\nexpect response a ok\n"
                               "client a: create /a x\non leader proposed path=/a\n  kill follower\n"
                               "on L applied path=/a\nkill L\nexpect response a ConnectionLoss\n", "--cluster", "demo")
        self.assertEqual(done.returncode, 0, done.stdout)

    def test_consecutive_triggers_see_each_event(self):
        self.create()
        with self.play("client a at leader\nclient a: create /w x\nexpect response a ok\nclient a: create /a x\n"
                       "on leader proposed path=/a\non leader applied path=/a\n") as scenario:
            self.assertEqual(scenario.wait(DEADLINE), 0, scenario.stdout.read())

    def test_simulator_sees_the_event_among_pipelined_requests(self):
        program = ("import os, kazoo.client\nzk = kazoo.client.KazooClient(os.environ['ZOOKEEPER_HOSTS'], randomize_hosts=False)\n"
                   "zk.start()\nfor r in [zk.create_async('/k%d' % n) for n in range(30)]: r.get()")
        done = self.statements("on 1 proposed path=/k5 within 30s\n", "--servers", "1", "--port", str(self.port), "--",
                               sys.executable, "-c", program)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_exec_reports_its_own_response(self):
        self.create()
        self.cluster.ok("exec", "client c at 1")
        self.cluster.ok("exec", "client c: create /w x")
        self.cluster.ok("exec", "disk all slow 300ms")
        self.statements("client c: create /fresh x\n", "--cluster", "demo")
        self.refused(1, "NoNode", "exec", "client c: delete /missing")

    def test_exec_lists_only_supported_commands(self):
        self.create()
        listed = self.cluster.ok("exec", "help")
        for supported in ("freeze NODES", "delay LINK", "disk NODES slow"):
            self.assertIn(supported, listed)
        for refused in ("poweroff", "hold", "deliver", "fire"):
            self.assertNotIn(refused, listed)

    def test_scenario_ignores_earlier_writes(self):
        zk = client(self.create())
        zk.create("/old")
        stop(zk)
        with self.play("expect committed path=/old within 300ms\n") as scenario:
            self.assertEqual(scenario.wait(DEADLINE), 1)


if __name__ == "__main__":
    main()
