// Acquires a Curator semaphore and prints "acquired". At the first line of input, it releases the semaphore.
//
//   java SemaphoreHolder HOSTS
import java.util.Scanner;
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreMutex;
import org.apache.curator.retry.RetryNTimes;

public class SemaphoreHolder {
    public static void main(String[] arguments) throws Exception {
        try (CuratorFramework zk = CuratorFrameworkFactory.newClient(arguments[0], new RetryNTimes(600, 100))) {
            zk.start();
            InterProcessSemaphoreMutex mutex = new InterProcessSemaphoreMutex(zk, "/mutex");
            mutex.acquire();
            System.out.println("acquired");
            new Scanner(System.in).hasNextLine();
            mutex.release();
        }
    }
}
