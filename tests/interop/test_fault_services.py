"""Tests `quorumscope fault-test` with programs that never exit."""

from fault_testing import FaultTestCase, python
from harness import main

EXPIRY = ["--faults=session-expired", "--only=ready"]
# The service answers each line on its private address with the data of /config, which it reads for that request.
SERVER = """
zk = connect()
zk.retry(zk.ensure_path, "/config")
server = socket.create_server((os.environ["QUORUMSCOPE_RUN_ADDRESS"], 8080))
while True:
    with server.accept()[0] as peer:
        zk.retry(zk.get, "/config")
        peer.sendall(b"ok\\n")
"""
ASK = "bash -c 'read answer < /dev/tcp/$QUORUMSCOPE_RUN_ADDRESS/8080'"


class Services(FaultTestCase):
    def test_crash_in_next_loop(self):
        service = python("""
zk, lost = connect(), []
zk.add_listener(lost.append)
while not lost: time.sleep(0.1)
time.sleep(10)
raise RuntimeError("stale state")
""")
        [finding] = self.report(1, "--ready=true", "--faults=disconnect", *service)["findings"]
        self.assertEqual(finding["title"], "The program failed: RuntimeError: stale state")

    def test_crash_behind_wrapper(self):
        crashes = python("zk = connect(); zk.add_listener(lambda _: os._exit(3)); zk.exists('/'); signal.pause()")[1:]
        report = self.report(1, "--ready=true", "--observe=2s", "--timeout=8s", "--faults=response-lost", "--",
                             "sh", "-c", '"$@"; sleep 1000', "sh", *crashes)
        run = self.failed_run(report, "The service did not recover: it has not reconnected", "response-lost", "exists")
        self.reproduce(run, "the program has not reconnected")

    def test_requests_of_ready_command_are_reached(self):
        report = self.report(0, "--ready=" + ASK, "--workload=" + ASK, "--observe=1s", "--only=getData",
                             "--faults=request-lost,response-lost", *python(SERVER))
        self.assertEqual((report["counts"]["passed"], report["counts"]["not-reached"]), (4, 0))
        self.assertNotIn("one at a time", " ".join(report["notes"]))

    def test_workload_follows_fault_of_idle_service(self):
        service = python("""
zk = connect()
zk.exists("/config", watch=lambda event: event.path and zk.create("/seen"))
zk.create("/watching")
signal.pause()
""")
        report = self.report(1, "--znode=/watching", "--workload=quorumscope znode create $ZOOKEEPER_HOSTS /config",
                             "--check=quorumscope znode get $ZOOKEEPER_HOSTS /seen", "--observe=1s", "--timeout=8s",
                             *EXPIRY, *service)
        self.assertRegex(report["findings"][0]["title"], "^The check failed: .*/seen")

    def test_service_that_connects_when_used(self):
        service = python("""
while not os.path.exists(os.environ["QUORUMSCOPE_RUN_DIR"] + "/work"): time.sleep(0.1)
zk = connect()
signal.pause()
""")
        report = self.report(0, "--ready=true", "--workload=touch $QUORUMSCOPE_RUN_DIR/work", "--observe=3s", *EXPIRY, *service)
        self.assertEqual(report["counts"]["passed"], 1)

    def test_service_gets_its_session_timeout(self):
        service = python("""
zk = KazooClient(os.environ["ZOOKEEPER_HOSTS"], timeout=30)
zk.start(100)
signal.pause()
""")
        seconds = {}
        for limit in [], ["--session-timeout=4s"]:
            options = ["--dry-run", "--ready=true", "--observe=3s", "--faults=outage", *limit, *service]
            plan, report = self.objects(0, ("plan", "report"), *options)
            [seconds[bool(limit)]] = [run["seconds"] for run in plan["runs"] if run["fault"] == "outage"]
            self.assertEqual("limited to 4s" in " ".join(report["notes"]), bool(limit))
        self.assertGreater(seconds[False], 2 * seconds[True])


if __name__ == "__main__":
    main()
