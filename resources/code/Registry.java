// apt install libcurator-recipes-java
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.nodes.PersistentNode;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.CreateMode;

public class Registry {
    static final int RUN_SECONDS = 1;

    public static void main(String[] args) throws Exception {
        String servers = System.getenv().getOrDefault("ZOOKEEPER_HOSTS", "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183");
        CuratorFramework zk = CuratorFrameworkFactory.newClient(servers, new ExponentialBackoffRetry(100, 10));
        zk.start();
        PersistentNode entry = new PersistentNode(
            zk, CreateMode.EPHEMERAL, false, "/services/billing", "127.0.0.1:8080".getBytes());
        entry.start();
        entry.waitForInitialCreate(10, TimeUnit.SECONDS);
        try (CuratorCache services = CuratorCache.build(zk, "/services")) {
            services.listenable().addListener((type, before, now) ->
                System.out.println(type + " " + (now == null ? before : now).getPath()));
            services.start();
            Thread.sleep(RUN_SECONDS * 1000);
        }
        entry.close();
        zk.close();
    }
}
