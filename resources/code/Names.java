// apt install libcurator-recipes-java
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.CreateMode;

public class Names {
    public static void main(String[] args) throws Exception {
        String servers = System.getenv().getOrDefault("ZOOKEEPER_HOSTS", "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183");
        CuratorFramework zk = CuratorFrameworkFactory.newClient(servers, new ExponentialBackoffRetry(100, 10));
        zk.start();
        String path = zk.create().creatingParentsIfNeeded().withProtection()
            .withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/names/order-");
        System.out.println("my name is " + path.substring(path.lastIndexOf('/') + 1));
        zk.close();
    }
}
