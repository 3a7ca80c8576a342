// Tests that use the JUnit extension. Some fail on purpose. test_junit_extension.py checks the outcome of each.

import static org.junit.jupiter.api.Assertions.*;

import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.*;
import org.junit.jupiter.api.*;
import org.quorumscope.junit.*;

@WithZooKeeper
class ExtensionCases {
    @Test
    void noClient(ZooKeeperCluster zookeeper) {}

    @Test
    void noSession(ZooKeeperCluster zookeeper) {
        zookeeper.expireSessions();
    }

    @Test
    void skips(ZooKeeperCluster zookeeper) {
        Assumptions.assumeTrue(false);
    }

    @Test
    @WithZooKeeper(servers = 99)
    void cannotStart(ZooKeeperCluster zookeeper) {}

    /** A client in a separate process, which prints its session ID. */
    static class Member {
        public static void main(String[] arguments) throws Exception {
            ZooKeeper zk = new ZooKeeper(arguments[0], 4000, event -> {});
            zk.exists("/", false);
            System.out.println(zk.getSessionId());
            System.in.read();
        }
    }

    @Nested
    class Connected {
        final Semaphore connections = new Semaphore(0);
        ZooKeeperCluster zookeeper;
        ZooKeeper zk;
        Process member;
        boolean failsTeardown;

        @BeforeEach
        void connect(ZooKeeperCluster cluster) throws Exception {
            zookeeper = cluster;
            zk = new ZooKeeper(cluster.hosts(), 30_000, event -> {
                if (event.getState() == Watcher.Event.KeeperState.SyncConnected) connections.release();
            });
            awaitConnection();
        }

        @AfterEach
        void close() throws Exception {
            zk.close();
            if (member != null) {
                member.destroy();
                assertTrue(member.waitFor(120, TimeUnit.SECONDS));
            }
            assertFalse(failsTeardown, "in teardown");
        }

        void awaitConnection() throws Exception {
            assertTrue(connections.tryAcquire(120, TimeUnit.SECONDS));
        }

        void create(String path, byte... data) throws Exception {
            zk.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        }

        @Test
        void expiresOneSession() throws Exception {
            create("/lost");
            try (ZooKeeper other = new ZooKeeper(zookeeper.hosts(), 30_000, event -> {})) {
                zookeeper.waitForClient(2);
                zookeeper.expireSessions(zk.getSessionId());
                zookeeper.waitForNoZnode("/lost");
                other.exists("/", false);
                assertArrayEquals(new long[] {other.getSessionId()}, zookeeper.sessions().stream().mapToLong(Session::id).toArray());
                assertThrows(QuorumscopeException.class, () -> zookeeper.expireSessions(zk.getSessionId()));
            }
        }

        @Test
        void injectsClientFaults() throws Exception {
            zookeeper.dropConnections();
            awaitConnection();
            zookeeper.dropNextWriteResponse();
            assertThrows(KeeperException.ConnectionLossException.class, () -> create("/order"));
            awaitConnection();
            zookeeper.isolateClients();
            zk.delete("/order", -1, (code, path, context) -> {}, null);
            assertThrows(QuorumscopeException.class, () -> zookeeper.within(Duration.ofMillis(100)).waitForNoZnode("/order"));
            zookeeper.heal();
            zookeeper.waitForNoZnode("/order");
            Duration delay = Duration.ofMillis(200);
            zookeeper.delayClients(delay);
            long start = System.nanoTime();
            zk.exists("/", false);
            assertTrue(System.nanoTime() - start >= delay.toNanos());
        }

        /** Starts a {@link Member}. The teardown waits until it has exited, which a frozen process cannot do. */
        long startMember() throws Exception {
            String java = ProcessHandle.current().info().command().orElseThrow();
            member = new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
                    Member.class.getName(), zookeeper.hosts()).redirectError(Redirect.DISCARD).start();
            return Long.parseLong(new Scanner(member.getInputStream()).nextLine());
        }

        boolean isMemberFrozen() throws Exception {
            return Files.readString(Path.of("/proc/" + member.pid() + "/status")).contains("(stopped)");
        }

        @Test
        void signalsProcess() throws Exception {
            Exception error = assertThrows(QuorumscopeException.class, () -> zookeeper.freezeClient(zk.getSessionId()));
            assertTrue(error.getMessage().contains("belongs to the test itself"), error.getMessage());

            long session = startMember();
            zookeeper.freezeClient(session);
            while (!isMemberFrozen()) Thread.yield();
            zookeeper.within(Duration.ZERO).thawClient(session);
            assertFalse(isMemberFrozen());
            zookeeper.killClient(session);
            assertEquals(128 + 9, member.waitFor());
        }

        @Test
        void leavesProcessPaused() throws Exception {
            zookeeper.inject("pause", startMember());
            assertTrue(isMemberFrozen());
            assertEquals(1, zookeeper.sessions().size());
        }

        @Test
        void holdsResponse() throws Exception {
            create("/a b", (byte) 1);
            zookeeper.inject("slow-response", "getData /a b", 2);
            zk.getData("/a b", false, null);
            CompletableFuture<byte[]> read = new CompletableFuture<>();
            zk.getData("/a b", false, (code, path, context, data, stat) -> read.complete(data), null);
            zookeeper.waitForFault();
            try (ZooKeeper other = new ZooKeeper(zookeeper.hosts(), 30_000, event -> {})) {
                other.setData("/a b", new byte[] {2}, -1);
            }
            assertFalse(read.isDone());
            zookeeper.heal();
            assertArrayEquals(new byte[] {1}, read.get());
        }

        @Test
        void readsStaleData() throws Exception {
            try (ZooKeeper other = new ZooKeeper(zookeeper.hosts(), 30_000, event -> {})) {
                other.exists("/", false);
                zookeeper.inject("stale-read", zk.getSessionId());

                // The follower lags by one second, and a busy machine can take that long between two requests.
                boolean isStale = false;
                for (int attempt = 0; attempt < 3 && !isStale; attempt++) {
                    int version = other.setData("/", null, -1).getVersion();
                    isStale = zk.exists("/", false).getVersion() < version;
                }
                assertTrue(isStale);
                zookeeper.heal();
            }
        }

        @Test
        void injectsServerFaults() {
            int first = zookeeper.killLeader();
            int second = zookeeper.waitForLeader();
            zookeeper.stop(second);
            assertTrue(zookeeper.leader().isEmpty());
            zookeeper.restart(first, second);
            zookeeper.waitForServer(first);
            zookeeper.freeze(first);  // The client is idle, so the fault must last until its next ping.
            assertThrows(QuorumscopeException.class, () -> zookeeper.within(Duration.ofSeconds(4)).waitForServer(first));
            zookeeper.thaw(first);
            zookeeper.execute("expect converged within 60s");
            int third = zookeeper.waitForLeader();
            zookeeper.partition(third);
            assertNotEquals(third, zookeeper.waitForLeaderOtherThan(third));
        }

        @Test
        @WithZooKeeper(servers = 1, settings = "maxSessionTimeout=12345")
        void appliesAnnotation(ZooKeeperCluster same) {
            assertSame(zookeeper, same);
            assertFalse(zookeeper.hosts().contains(","));
            assertEquals(12345, zk.getSessionTimeout());
        }

        @Test
        void quotesArguments() throws Exception {
            String path = "/a \"ok\":true} #c $d \\ \u9501";
            byte[] data = {'"', '\n', 0, -1};
            Exception error = assertThrows(QuorumscopeException.class, () -> zookeeper.within(Duration.ofMillis(1)).waitForZnode(path));
            assertTrue(error.getMessage().contains(path), error.getMessage());
            create(path, data);
            zookeeper.waitForZnode(path, data);
            assertThrows(IllegalArgumentException.class, () -> zookeeper.execute("wait 1ms\nkill all"));
            assertEquals("killed 1", zookeeper.execute("kill 1"));
        }

        @Test
        void noWrite() {
            zookeeper.dropNextWriteResponse();
        }

        @Test
        void asserts() {
            fail("\"$x\"\nquit");
        }

        @Test
        void interrupted() {
            Thread.currentThread().interrupt();
            zookeeper.execute("wait 1s");
        }

        @Test
        void teardown() {
            failsTeardown = true;
        }
    }
}
