// apt install libcurator-recipes-java
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.data.Stat;

public class Lock extends InterProcessMutex {  // a subclass, because getLockPath() is protected
    Lock(CuratorFramework zk) { super(zk, "/lock"); }

    public static void main(String[] args) throws Exception {
        String servers = System.getenv().getOrDefault("ZOOKEEPER_HOSTS", "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183");
        CuratorFramework zk = CuratorFrameworkFactory.newClient(servers, new ExponentialBackoffRetry(100, 10));
        zk.start();
        Lock lock = new Lock(zk);
        for (Stat own = null; own == null;) {
            lock.acquire();
            try {
                own = zk.checkExists().forPath(lock.getLockPath());
                if (own == null) continue;  // the session has expired, so acquire the lock again
                // The lock can be lost at any time. Send this fencing token with each write so that storage can reject stale ones.
                System.out.println("the lock is mine, token 0x" + Long.toHexString(own.getCzxid()));
            } finally {
                lock.release();
            }
        }
        zk.close();
    }
}
