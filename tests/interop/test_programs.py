"""Tests what the Recipes and Debug tabs say about unmodified kazoo and Curator programs. Each statement is compared with
what the client library itself reports."""
import os
import select
import subprocess
import sys
import tempfile
import threading
import unittest
import urllib.parse

from curator import java, javac
from harness import OWN_NAME, Cluster, Headless, free_block, main, require
from kazoo_clients import client, stop
from window import Window

from kazoo.exceptions import KazooException, LockTimeout, NodeExistsError
from kazoo.version import __version__ as kazoo_version

# The sessions of this process, which is the first one to connect.
FIRST, SECOND, THIRD = (f"A · {OWN_NAME}{suffix}" for suffix in ("", "-2", "-3"))


class Case(unittest.TestCase):
    """A window with a simulator."""

    def setUp(self):
        self.folder = self.enterContext(tempfile.TemporaryDirectory(prefix="programs-"))
        self.start()

    def start(self):
        port = free_block(3)
        self.hosts = "127.0.0.1:%d" % port
        self.window = Window(self, Cluster(self.folder).environment, "--servers", "3", "--port", str(port))

    def client(self):
        """Returns a new client. The clients are called FIRST, SECOND and THIRD."""
        zk = client(self.hosts)
        self.addCleanup(stop, zk)
        return zk

    def open_recipe(self, recipe):
        self.window.send("@tab recipes", "@click recipe-" + recipe)

    @staticmethod
    def acquire_in_background(lock):
        def acquire():
            try:
                lock.acquire()
            except KazooException:  # the test ends while the client is waiting
                pass
        threading.Thread(target=acquire, daemon=True).start()


class Locks(Case):
    def test_deadlock_of_kazoo_read_write_lock(self):
        zk = self.client()
        first = zk.WriteLock("/table", "first")
        reader = self.client().ReadLock("/table", "reader")
        second = self.client().WriteLock("/table", "second")
        first.acquire()
        for count, lock in enumerate([reader, second], 2):
            self.acquire_in_background(lock)
            require(lambda: len(zk.get_children("/table")) == count, "the client is queued")
        self.open_recipe("lock")
        self.window.has("recipeArrows", 2)
        first.release()
        if tuple(map(int, kazoo_version.split(".")[:2])) >= (2, 9):  # The reader no longer waits for a later writer.
            self.window.has("recipeCards", [f'{SECOND}|data "reader"|holds a read lock', f'{THIRD}|data "second"|waiting'])
            require(lambda: reader.is_acquired, "the reader acquires the lock")
            return
        self.window.has("recipeCards", [f'{SECOND}|data "reader"|deadlocked', f'{THIRD}|data "second"|deadlocked'])
        self.assertEqual(self.window.shown["recipeHeading"], f"/table: deadlock: {SECOND} and {THIRD} wait for each other")
        self.assertEqual(self.window.shown["recipeArrows"], 2)
        self.assertEqual([reader.is_acquired, second.is_acquired], [False, False])
        second.cancel()
        require(lambda: reader.is_acquired, "the reader acquires the lock")
        self.window.has("recipeCards", [f'{SECOND}|data "reader"|holds a read lock'])

    def test_watch_of_abandoned_attempt_is_no_deadlock(self):
        zk = self.client()
        zk.ReadLock("/table", "reader").acquire()
        writer = self.client().WriteLock("/table", "writer")
        self.acquire_in_background(writer)
        require(lambda: len(zk.get_children("/table")) == 2, "the writer is queued")
        self.assertRaises(LockTimeout, zk.ReadLock("/table").acquire, timeout=1)
        self.open_recipe("lock")
        self.window.has("recipeCards", [f'{FIRST}|data "reader"|holds a read lock', f'{SECOND}|data "writer"|waiting'])

    def test_reader_waits_for_writer_of_same_session(self):
        zk = self.client()
        with zk.Semaphore("/table"):  # leaves its inner lock's parent behind
            pass
        zk.WriteLock("/table", "writer").acquire()
        reader = zk.ReadLock("/table", "reader")
        self.acquire_in_background(reader)
        self.open_recipe("lock")
        self.window.has("recipeCards", [f'{FIRST}|data "writer"|holds the lock', f'{FIRST}|data "reader"|waiting'])
        self.assertFalse(reader.is_acquired)

    def test_curator_semaphore(self):
        subprocess.run(javac(self.folder, os.path.join(os.path.dirname(__file__), "SemaphoreHolder.java")), check=True)
        zk = self.client()

        def start():
            program = subprocess.Popen(java(self.folder, "SemaphoreHolder", self.hosts), stdin=subprocess.PIPE,
                                       stdout=subprocess.PIPE, text=True)
            self.addCleanup(program.communicate)
            self.addCleanup(program.kill)
            return program
        first = start()
        self.assertEqual(first.stdout.readline(), "acquired\n")
        second = start()
        require(lambda: len(zk.get_children("/mutex/leases")) == 2, "the second client has created its lease")
        self.open_recipe("lock")
        self.window.has("recipeArrows", 1)
        self.assertRegex("\n".join(self.window.shown["recipeCards"]), r"^B · SemaphoreHolder\|.*\|holds the lock\nC · SemaphoreHolder-2\|.*\|waiting$")
        self.assertRegex(self.window.shown["recipeHeading"], "^/mutex: a semaphore")
        self.window.send("@tab debug", "@click showPrograms")
        self.window.shows("programLanes", "waits for /mutex")
        self.assertEqual([lane[0] for lane in self.window.shown["programLanes"] if "holds /mutex" in lane], ["B"])
        self.assertEqual(select.select([second.stdout], [], [], 0)[0], [])
        print(file=first.stdin, flush=True)
        self.assertEqual(second.stdout.readline(), "acquired\n")
        self.window.shows("programLanes", "waits for /mutex; holds /mutex")

    def test_kazoo_semaphore(self):
        semaphores = [self.client().Semaphore("/pool", name, max_leases=2) for name in ("a", "b", "c")]
        self.assertTrue(semaphores[0].acquire() and semaphores[1].acquire())
        self.acquire_in_background(semaphores[2])
        self.open_recipe("lock")
        # The window follows the trace with a delay, and can show an earlier state that also has one arrow.
        require(lambda: len(self.window.read().get("recipeCards", [])) == len(semaphores), "every client has a card")
        self.window.has("recipeArrows", 1)
        self.assertEqual([card.split("|")[2] for card in self.window.shown["recipeCards"]],
                         ["holds the lock" if each.is_acquired else "waiting" for each in semaphores])

    def test_client_that_watches_another_library_is_waiting(self):
        zk = self.client()
        held = zk.create("/shared/_c_x-lock-", ephemeral=True, sequence=True, makepath=True)
        lock = self.client().Lock("/shared", extra_lock_patterns=["-lock-"])
        self.acquire_in_background(lock)
        self.open_recipe("lock")
        self.window.has("recipeCards", [f"{FIRST}||holds the lock", f"{SECOND}||waiting"])
        self.assertNotIn("not mutually exclusive", self.window.shown["recipeHeading"])
        self.assertFalse(lock.is_acquired)
        zk.delete(held)
        self.window.has("recipeCards", [f"{SECOND}||holds the lock"])

    def test_service_that_registers_again_is_no_lock(self):
        zk, old, new = self.client(), self.client(), self.client()
        lock = zk.Lock("/real")
        lock.acquire()
        old.create("/apps/billing", ephemeral=True, makepath=True)
        zk.ChildrenWatch("/apps", lambda _: None)
        self.assertRaises(NodeExistsError, new.create, "/apps/billing", ephemeral=True)
        old.stop()
        new.create("/apps/billing", ephemeral=True)
        new.create("/apps/last", ephemeral=True)
        self.open_recipe("registry")
        self.window.shows("recipeCards", "last||registered")
        self.open_recipe("lock")
        self.window.has("recipeCards", [f"{FIRST}||holds the lock"])
        lock.release()
        self.window.has("recipeCards", [])

    def test_unknown_protocol_is_not_guessed(self):
        for _ in range(2):
            self.client().create("/shared/read-", ephemeral=True, sequence=True, makepath=True)
        self.open_recipe("lock")
        self.window.send("@path /shared")
        self.window.has("recipeCards", [f"{FIRST}||holds the lock", f"{SECOND}||unknown"])


class RegistriesAndElections(Case):
    def test_names_that_end_in_numbers_are_not_sequential(self):
        urls = ["dubbo://10.0.0.%d:20880/Demo?timestamp=%d" % (n, 1700000000000 + n) for n in range(2)]
        for path, names in ("/hosts", ["host-1700000000"]), ("/dubbo/providers", urls):
            for name in names:
                self.client().create(path + "/" + urllib.parse.quote(name, safe=""), ephemeral=True, makepath=True)
            self.open_recipe("registry")
            self.window.has("recipeCards", [name + "||registered" for name in names])
        self.open_recipe("lock")
        self.window.has("recipeCards", [])

    def test_sequential_name_can_begin_with_a_number(self):
        first, second = self.client(), self.client()
        holder = first.create("/jobs/worker9", ephemeral=True, sequence=True, makepath=True)
        second.create("/jobs/worker1", ephemeral=True, sequence=True)
        second.exists(holder, watch=lambda _: None)
        self.open_recipe("lock")
        self.window.has("recipeCards", [f"{FIRST}||holds the lock", f"{SECOND}||waiting"])

    def test_election_through_one_znode(self):
        first, second = self.client(), self.client()
        first.create("/app/active", b"one", ephemeral=True, makepath=True)
        self.assertRaises(NodeExistsError, second.create, "/app/active", b"two", ephemeral=True)
        self.open_recipe("election")
        self.window.has("recipeCards", [f'{FIRST}|data "one"|assumed leader', f"{SECOND}||tried to create it"])
        second.exists("/app/active", watch=lambda _: None)
        self.window.has("recipeCards", [f'{FIRST}|data "one"|assumed leader', f"{SECOND}||waiting"])
        first.delete("/app/active")
        second.create("/app/active", b"two", ephemeral=True)
        self.window.has("recipeCards", [f'{SECOND}|data "two"|assumed leader'])
        self.assertRegex(self.window.shown["recipeHeading"], f"^/app/active: {FIRST} owned the znode until")
        second.delete("/app/active")
        first.create("/app/active", b"one", ephemeral=True)
        self.window.has("recipeCards", [f'{FIRST}|data "one"|assumed leader'])
        # A service that is restarted looks the same.
        self.open_recipe("registry")
        self.window.has("recipeCards", ["active||registered"])


class Reads:
    """A client watches a value, overwrites it, and another one reads each value without a watch."""

    def write_and_read(self):
        writer, reader, sleeper = self.client(), self.client(), self.client()
        writer.create("/settings", b"v1")
        for zk in writer, sleeper:
            zk.get("/settings", watch=lambda _: None)
        for value in b"v2", b"v3":
            writer.set("/settings", value)
            self.assertEqual(reader.get("/settings")[0], value)
        self.open_recipe("config")
        self.window.send("@width 1280")  # A narrower view shows only the two newest values.


class ReadsInSimulator(Case, Reads):
    def test_value_that_never_changed_is_detected(self):
        first, second = self.client(), self.client()
        first.create("/settings", b"v1")
        for zk in first, second:
            zk.get("/settings", watch=lambda _: None)
        self.open_recipe("config")
        self.window.has("recipeCards", ["v1||cached by 2 clients", f"{FIRST}||up to date", f"{SECOND}||up to date"])

    def test_reads_without_a_watch_count(self):
        self.write_and_read()
        self.window.has("recipeCards", ["v1||cached by 1 client", "v2||read, then replaced", "v3||cached by 1 client",
                                        f"{FIRST}||up to date", f"{THIRD}||still has v1"])


class ReadsInLocalCluster(Case, Reads):
    def start(self):
        cluster = Cluster(self.folder)
        self.addCleanup(cluster, "stop")
        cluster.ok("create", "--port", free_block(7))
        self.hosts = cluster.start().split(",")[0]
        self.window = Window(self, cluster.environment, "cluster", "open", cluster.name)

    def test_reads_that_were_not_recorded_are_unknown(self):
        self.write_and_read()
        self.window.has("recipeCards", ["v1||read, then replaced", "v2||no read recorded", "v3||cached by 1 client",
                                        f"{FIRST}||up to date", f"{THIRD}||value unknown"])


class Debug(Case):
    def test_multi_shows_its_operations_and_the_failed_one(self):
        zk = self.client()
        zk.create("/taken")
        multi = zk.transaction()
        for number in range(20):
            multi.create("/part-%d" % number)
        multi.create("/taken")
        multi.delete("/last")
        failed = [isinstance(result, NodeExistsError) for result in multi.commit()].index(True)
        self.window.send("@tab debug", "@click showPrograms", "@type debugSearch /part-15")
        require(lambda: len(self.window.read().get("requestTable", [])) == 1, "the search finds the multi")
        self.window.shows("requestTable", "multi create /part-0; create /part-1; ")
        self.window.shows("requestTable", "create /taken: already exists (operation %d of 22)" % (failed + 1))

    def test_fault_buttons_leave_program_that_has_ended(self):
        self.window.send("@tab debug", "@click showPrograms")
        first = self.client()
        self.window.has("injectFault", "Inject a fault into A")
        script = "import sys, kazoo.client; kazoo.client.KazooClient(sys.argv[1]).start(30); print(flush=True); input()"
        with subprocess.Popen([sys.executable, "-c", script, self.hosts], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as second:
            second.stdout.readline()
            first.stop()
            self.window.has("injectFault", "Inject a fault into B")
            second.communicate(b"\n")

    def test_external_client_leaves_speed_alone(self):
        self.window.send("@tab debug", "@click showPrograms")
        self.client()
        self.window.has("injectFault", "Inject a fault into A")
        self.window.has("speed", "Auto")


class Names(unittest.TestCase):
    def test_long_program_name_and_unknown_name(self):
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="programs-"))
        program = os.path.join(folder, "clickhouse-server")
        os.symlink(sys.executable, program)
        script = "import sys, kazoo.client; kazoo.client.KazooClient(sys.argv[1]).start(30); print(flush=True); input()"
        for backend in "sim", "local":
            with self.subTest(backend), Headless(backend=backend) as ensemble:
                ensemble.serving()
                with subprocess.Popen([program, "-c", script, ensemble.servers], stdin=subprocess.PIPE,
                                      stdout=subprocess.PIPE) as server:
                    server.stdout.readline()
                    ensemble.wait_for_client("clickhouse-server")
                    self.assertEqual(ensemble.execute("expire client clickhouse"),
                                     "error client clickhouse does not exist; the clients are: clickhouse-server")
                    ensemble.ok("expire client clickhouse-server")
                    server.kill()


if __name__ == "__main__":
    main()
