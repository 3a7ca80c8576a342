// Acquires a Curator lock and prints "acquired". At each line of input, it prints whether it still holds the lock. At
// the end of input, it releases the lock.
//
//   java LockHolder HOSTS
import java.util.Scanner;
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;

public class LockHolder extends InterProcessMutex {
    LockHolder(CuratorFramework zk) { super(zk, "/lock"); }

    public static void main(String[] arguments) throws Exception {
        try (CuratorFramework zk = CuratorFrameworkFactory.newClient(arguments[0], new RetryNTimes(600, 100))) {
            zk.start();
            LockHolder lock = new LockHolder(zk);
            lock.acquire();
            System.out.println("acquired");
            for (Scanner input = new Scanner(System.in); input.hasNextLine(); input.nextLine())
                System.out.println(zk.checkExists().forPath(lock.getLockPath()) != null ? "held" : "lost");
            lock.release();
        }
    }
}
