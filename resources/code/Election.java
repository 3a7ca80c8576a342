// apt install libcurator-recipes-java
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.ExponentialBackoffRetry;

public class Election {
    static final int RUN_SECONDS = 1;

    public static void main(String[] args) throws Exception {
        String servers = System.getenv().getOrDefault("ZOOKEEPER_HOSTS", "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183");
        CuratorFramework zk = CuratorFrameworkFactory.newClient(servers, new ExponentialBackoffRetry(100, 10));
        zk.start();
        try (LeaderLatch latch = new LeaderLatch(zk, "/election", "me")) {
            latch.start();
            for (int steps = RUN_SECONDS * 10; steps > 0;) {
                latch.await();
                System.out.println("I lead");
                // Check before each step. The latch gives up leadership when the connection is lost.
                for (; steps > 0 && latch.hasLeadership(); --steps) Thread.sleep(100);
                System.out.println("I no longer lead");
            }
        }
        zk.close();
    }
}
