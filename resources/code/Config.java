// apt install libcurator-recipes-java
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.retry.ExponentialBackoffRetry;

public class Config {
    static final int RUN_SECONDS = 1;

    public static void main(String[] args) throws Exception {
        String servers = System.getenv().getOrDefault("ZOOKEEPER_HOSTS", "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183");
        CuratorFramework zk = CuratorFrameworkFactory.newClient(servers, new ExponentialBackoffRetry(100, 10));
        zk.start();
        try (CuratorCache config = CuratorCache.build(zk, "/config", CuratorCache.Options.SINGLE_NODE_CACHE)) {
            config.listenable().addListener((type, before, now) -> {
                if (now != null) System.out.println("version " + now.getStat().getVersion() + " " + new String(now.getData()));
            });
            config.start();
            zk.create().orSetData().forPath("/config", "blue".getBytes());
            Thread.sleep(RUN_SECONDS * 1000);
        }
        zk.close();
    }
}
