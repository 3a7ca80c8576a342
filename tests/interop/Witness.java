// A Curator client that reports its session events in the same format as witness.py.
//
//   java Witness HOSTS
import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.*;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;

public class Witness {
    public static void main(String[] arguments) throws Exception {
        CuratorFramework zk = CuratorFrameworkFactory.newClient(arguments[0], 10000, 10000, new RetryNTimes(0, 0));
        Semaphore connected = new Semaphore(0);
        zk.getConnectionStateListenable().addListener((client, state) -> {
            if (state.isConnected()) connected.release();
        });
        zk.start();
        Set<Long> sessions = new HashSet<>();
        Queue<String> events = new ArrayDeque<>();
        for (int reconnects = 0, late = 0; ; Thread.sleep(50)) {
            while (connected.tryAcquire()) {
                boolean isNew = sessions.add(zk.getZookeeperClient().getZooKeeper().getSessionId());
                events.add(isNew ? "session-" + sessions.size() : "back-" + ++reconnects);
            }
            try {
                while (!events.isEmpty()) {
                    if (zk.checkExists().forPath("/" + events.peek()) == null) zk.create().forPath("/" + events.peek());
                    System.out.println(events.remove());
                }
                long begin = System.nanoTime();
                zk.checkExists().forPath("/");
                late = System.nanoTime() - begin > 800_000_000 ? late + 1 : 0;
                if (late == 3) events.add("late");
            } catch (KeeperException e) {
                // the listener is notified when the client reconnects
            }
        }
    }
}
