// JUnit's kinds of tests, on their own and on shared clusters. test_junit_extension.py checks the outcome of each.

import static org.junit.jupiter.api.Assertions.*;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.*;
import org.quorumscope.junit.*;

class TestKinds {
    static ZooKeeper connect(ZooKeeperCluster zookeeper) throws Exception {
        ZooKeeper zk = new ZooKeeper(zookeeper.hosts(), 30_000, event -> {});
        zookeeper.waitForClient();
        return zk;
    }

    @WithZooKeeper(servers = 1)
    @NoClientExpected
    static class Own {
        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void parameterized(boolean passes, ZooKeeperCluster zookeeper) {
            assertTrue(passes);
        }

        @RepeatedTest(2)
        void repeated(ZooKeeperCluster zookeeper) {
            zookeeper.kill(1);
        }

        @TestFactory
        List<DynamicTest> factory(ZooKeeperCluster zookeeper) {
            return List.of(DynamicTest.dynamicTest("passes", zookeeper::waitForLeader),
                    DynamicTest.dynamicTest("fails", () -> fail("in dynamic test")));
        }

        @Test
        @Timeout(value = 100, unit = TimeUnit.MILLISECONDS)
        void timesOut(ZooKeeperCluster zookeeper) {
            zookeeper.waitForClient();
        }

        @Test
        @Disabled
        void disabled(ZooKeeperCluster zookeeper) {}

        @Test
        void needsNoClient(ZooKeeperCluster zookeeper) {}

        @Test
        @WithZooKeeper(servers = 1, listen = "127.0.0.2")
        void listens(ZooKeeperCluster zookeeper) {
            assertTrue(zookeeper.hosts().startsWith("127.0.0.2:"));
        }
    }

    /** Every test first checks that the previous one, whichever that was, has left no fault. */
    @WithZooKeeper(shared = true)
    static class Shared {
        static ZooKeeperCluster zookeeper;
        static ZooKeeper zk;

        @BeforeAll
        static void start(ZooKeeperCluster cluster) throws Exception {
            zookeeper = cluster;
            zk = connect(cluster);
        }

        @AfterAll
        static void stop(ZooKeeperCluster cluster) throws Exception {
            assertSame(zookeeper, cluster);
            zk.close();
        }

        @BeforeEach
        void checkHealth(ZooKeeperCluster cluster) throws Exception {
            if (cluster == zookeeper) {
                cluster.execute("expect present path=/ on all within 1ms");
                zk.setData("/", new byte[0], -1);
            }
        }

        @RepeatedTest(2)
        void leavesFaults() {
            zookeeper.killLeader();
            zookeeper.waitForLeader();
        }

        @Test
        void aborts() {
            zookeeper.isolateClients();
            Assumptions.assumeTrue(false);
        }

        @Test
        void missesFault() {
            zookeeper.dropNextWriteResponse();
        }

        @Test
        @WithZooKeeper(servers = 1)
        @NoClientExpected
        void ownCluster(ZooKeeperCluster own) {
            assertNotSame(zookeeper, own);
        }

        @Nested
        class Inner {
            @Test
            void inherits(ZooKeeperCluster same) {
                assertSame(zookeeper, same);
            }
        }
    }

    @WithZooKeeper(servers = 1, shared = true)
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class PerClass {
        final ZooKeeperCluster zookeeper;

        PerClass(ZooKeeperCluster zookeeper) {
            this.zookeeper = zookeeper;
        }

        @Test
        void injected() throws Exception {
            connect(zookeeper).close();
        }

        @Test
        void unused() {}
    }

    @WithZooKeeper(servers = 1, shared = true)
    static class BadSetup {
        @BeforeAll
        static void start(ZooKeeperCluster zookeeper) {
            fail("in setup");
        }

        @Test
        void neverRuns() {}
    }

    @WithZooKeeper
    static class NotShared {
        NotShared(ZooKeeperCluster zookeeper) {}

        @Test
        void cannotInject() {}
    }

    /** Repeats a test in the same process, as Surefire's rerunFailingTestsCount does. */
    @WithZooKeeper(servers = 1)
    @NoClientExpected
    static class Flaky {
        static int attempt;

        @Test
        void passesAtLast(ZooKeeperCluster zookeeper) {
            assertEquals(3, attempt);
        }

        public static void main(String[] arguments) {
            for (attempt = 1; attempt <= 3; ++attempt) {
                LauncherFactory.create().execute(
                        LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(Flaky.class)).build());
            }
        }
    }
}
