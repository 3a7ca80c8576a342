package org.quorumscope.junit;

import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Owns a cluster, which one test uses or several use in turn. JUnit closes it with the context that stores it. */
final class RunningCluster implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    /** A test may have stopped a shared client permanently, so the next test begins after this time in any case. */
    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(10);

    final RunProcess process;
    final ZooKeeperCluster cluster;
    /** A test holds the permit while it runs, because its faults would also hit a parallel test. */
    final Semaphore turn = new Semaphore(1);
    private Set<Long> sharedSessions = Set.of();
    private boolean hadFaults;

    RunningCluster(WithZooKeeper config, ExtensionContext context) {
        process = new RunProcess(options(config, context), List.of(config.settings()));
        try {
            cluster = new ZooKeeperCluster(process);
        } catch (RuntimeException error) {
            process.stop();
            throw error;
        }
    }

    /** Waits until the cluster has recovered from the previous test, and starts a new audit. */
    void beginTest(boolean expectsClient) {
        cluster.expect("converged");
        if (hadFaults) {
            attempt(() -> cluster.within(RECONNECT_TIMEOUT).waitForClient(sharedSessions.size()));
        }
        expireLeftoverSessions();

        process.request(expectsClient ? "begin" : "begin client=optional");
        sharedSessions = cluster.connectedSessions().stream().map(Session::id).collect(toSet());
    }

    /** Removes the test's faults, and returns its verdict. A failed test is saved in {@code recording} unless that is null. */
    Response endTest(String recording) {
        Response verdict = process.request(recording == null ? "end" : "end " + ZooKeeperCluster.quote(recording));
        hadFaults = verdict.hasElements("faults");
        return verdict;
    }

    @Override
    public void close() {
        TestRun.uninterrupted(process::stop);
    }

    /** The ephemeral znodes of a process that the previous test has killed would remain until its session timeout. */
    private void expireLeftoverSessions() {
        for (Session session : cluster.sessions()) {
            if (session.server().isEmpty() && !sharedSessions.contains(session.id())) {
                attempt(() -> process.request("expire client " + session.client())); // It may have just expired by itself.
                cluster.waitForLeader(); // This step also waits until the session has ended.
            }
        }
    }

    static void attempt(Runnable action) {
        try {
            action.run();
        } catch (QuorumscopeException ignored) {
            // If the cluster has stopped, the next statement reports that.
        }
    }

    private static List<String> options(WithZooKeeper config, ExtensionContext context) {
        List<String> options = new ArrayList<>(List.of("--servers=" + config.servers(), "--observers=" + config.observers(),
                "--protocol=" + config.protocol()));
        if (config.apache() || Boolean.parseBoolean(context.getConfigurationParameter("quorumscope.apache").orElse(""))) {
            options.add("--apache");
        }
        if (config.productionTimes()) {
            options.add("--production-times");
        }

        String listen = config.listen().isEmpty()
                ? context.getConfigurationParameter("quorumscope.listen").orElse("")
                : config.listen();
        if (!listen.isEmpty()) {
            options.add("--listen=" + listen);
        }
        return options;
    }
}
