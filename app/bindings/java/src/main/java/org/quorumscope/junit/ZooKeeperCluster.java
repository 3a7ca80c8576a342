package org.quorumscope.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The temporary local cluster of a test or a class. See {@link WithZooKeeper}.
 *
 * <p>A fault method returns once the fault has taken effect. A client fault applies to the sessions with the given IDs,
 * or to all open sessions if no ID is given. Methods throw {@link QuorumscopeException} if a fault would reach nobody
 * or a wait times out. Waits time out after 30 seconds, unless you use {@link #within}.
 *
 * <p>Servers are numbered from 1. Any thread can call the methods. Statements run one at a time, so a wait in one
 * thread can delay the other threads.
 */
public final class ZooKeeperCluster {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final RunProcess process;
    private final String hosts;
    private final Duration timeout;

    ZooKeeperCluster(RunProcess process) {
        this(process, process.receive().get("hosts"), Duration.ofSeconds(30));
    }

    private ZooKeeperCluster(RunProcess process, String hosts, Duration timeout) {
        this.process = process;
        this.hosts = hosts;
        this.timeout = timeout;
    }

    /** Returns a view of this cluster whose waits have another timeout. */
    public ZooKeeperCluster within(Duration timeout) {
        return new ZooKeeperCluster(process, hosts, timeout);
    }

    /** Returns the connect string, which lists the servers in order. */
    public String hosts() {
        return hosts;
    }

    /** Returns the leader, or an empty value if no leader is serving. */
    public OptionalInt leader() {
        return process.request("sessions").getInt("leader");
    }

    /** Returns the open sessions, whichever process has opened them. */
    public List<Session> sessions() {
        return process.request("sessions").children.stream().map(Session::new).collect(toList());
    }

    /**
     * Expires sessions, which deletes their ephemeral znodes. Waits for up to 5 seconds until the clients have reconnected
     * and found out, unless they are isolated.
     */
    public void expireSessions(long... sessionIds) {
        waitForLeader();
        inject("expire client %s", sessions(), "open", sessionIds);
        waitForLeader(); // This step also waits until the sessions have ended.
        while (Boolean.parseBoolean(process.request("sessions").get("hasUnnoticedExpiry"))) {
            process.request("wait 10ms");
        }
    }

    /** Resets the connections of the connected clients. Their sessions survive. */
    public void dropConnections(long... sessionIds) {
        inject("drop client %s", connectedSessions(), "connected", sessionIds);
    }

    /**
     * Commits each connected client's next successful write, and closes the connection instead of responding. The
     * client sees ConnectionLoss. The test fails unless each of the clients writes.
     */
    public void dropNextWriteResponse(long... sessionIds) {
        inject("drop response client %s", connectedSessions(), "connected", sessionIds);
    }

    /** Silently blocks the clients' traffic until {@link #heal}. If a session ends, the next new one inherits the fault. */
    public void isolateClients(long... sessionIds) {
        inject("cut client %s", sessions(), "open", sessionIds);
    }

    /** Delays the clients' traffic until {@link #heal}. If a session ends, the next new one inherits the fault. */
    public void delayClients(Duration delay, long... sessionIds) {
        if (delay.isNegative() || delay.isZero()) {
            throw new IllegalArgumentException("the delay must be positive; use heal() to remove a delay");
        }
        inject("delay client %s " + format(delay), sessions(), "open", sessionIds);
    }

    /** Crashes servers. */
    public void kill(int... servers) {
        process.request("kill " + nodeList(servers));
    }

    /** Waits for a leader, crashes it, and returns its number. */
    public int killLeader() {
        int leader = waitForLeader();
        kill(leader);
        return leader;
    }

    /** Shuts servers down gracefully. */
    public void stop(int... servers) {
        process.request("stop " + nodeList(servers));
    }

    /** Starts crashed or stopped servers from their data. {@link #waitForServer} waits until they are serving. */
    public void restart(int... servers) {
        process.request("restart " + nodeList(servers));
    }

    /** Suspends servers without closing their connections, as a long garbage collection would. */
    public void freeze(int... servers) {
        process.request("freeze " + nodeList(servers));
    }

    /** Resumes frozen servers. */
    public void thaw(int... servers) {
        process.request("thaw " + nodeList(servers));
    }

    /** Separates these servers from the others until {@link #heal}. Clients can still reach both sides. */
    public void partition(int... servers) {
        int[] others = IntStream.rangeClosed(1, hosts.split(",").length)
                .filter(other -> IntStream.of(servers).noneMatch(server -> server == other)).toArray();
        if (servers.length == 0 || others.length == 0) {
            throw new IllegalArgumentException("a partition needs at least one server on each side");
        }
        process.request("cut " + nodeList(servers) + "<->" + nodeList(others));
    }

    /** Ends all partitions, isolations and delays. This does not thaw or restart servers. */
    public void heal() {
        process.request("heal all");
    }

    /** Waits until a session is connected, and returns the connected sessions. */
    public List<Session> waitForClient() {
        return waitForClient(1);
    }

    /** Waits until at least {@code count} sessions are connected, and returns the connected sessions. */
    public List<Session> waitForClient(int count) {
        long start = System.nanoTime();
        List<Session> connected;
        while ((connected = connectedSessions()).size() < count) {
            if (System.nanoTime() - start >= timeout.toNanos()) {
                throw new QuorumscopeException(
                        connected.size() + " of " + count + " clients are connected after " + timeout.toMillis() + " ms");
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return connected;
    }

    /** Waits until a leader is serving, and returns its number. A partitioned leader keeps serving until it times out. */
    public int waitForLeader() {
        return expect("leader").getInt("leader").orElseThrow();
    }

    /** Waits until another server is the leader, and returns its number. */
    public int waitForLeaderOtherThan(int server) {
        return expect("leader not " + server).getInt("leader").orElseThrow();
    }

    /** Waits until a server is serving clients. */
    public void waitForServer(int server) {
        expect("present path=/ on " + server);
    }

    /** Waits until a znode exists on the leader. */
    public void waitForZnode(String path) {
        expect("present " + quote("path=" + path) + " on leader");
    }

    /** Waits until a znode has the given data on the leader. */
    public void waitForZnode(String path, byte[] data) {
        expect("present " + quote("path=" + path) + " \"data=" + escape(data) + "\" on leader");
    }

    /** Waits until a znode does not exist on the leader. */
    public void waitForNoZnode(String path) {
        expect("absent " + quote("path=" + path) + " on leader");
    }

    /**
     * Runs one scenario statement, such as "disk 2 full", and returns the text of the response. {@code block} holds the
     * steps of an {@code on} statement. If the statement exceeds the timeout by two minutes, the cluster stops.
     */
    public String execute(String statement, String... block) {
        List<String> lines = Stream.concat(Stream.of(statement), Stream.of(block)).map(String::strip).collect(toList());
        for (String line : lines) {
            if (line.lines().count() != 1 || line.startsWith("#") || line.equals("quit")) {
                throw new IllegalArgumentException("expected one statement other than quit, found " + quote(line));
            }
        }
        if (block.length > 0 && !lines.get(0).startsWith("on ")) {
            throw new IllegalArgumentException("only an \"on\" statement can have a block");
        }
        return process.request(String.join("\n  ", lines), timeout.plus(RunProcess.RESPONSE_TIMEOUT)).get("text");
    }

    Response expect(String condition) {
        return process.request("expect " + condition + " within " + format(timeout),
                timeout.plus(RunProcess.RESPONSE_TIMEOUT));
    }

    List<Session> connectedSessions() {
        return sessions().stream().filter(session -> session.server().isPresent()).collect(toList());
    }

    private void inject(String command, List<Session> candidates, String state, long[] ids) {
        for (long id : ids) {
            if (candidates.stream().noneMatch(session -> session.id() == id)) {
                throw reachesNobody("session 0x" + Long.toHexString(id) + " is not " + state);
            }
        }
        if (candidates.isEmpty()) {
            throw reachesNobody("no session is " + state);
        }
        for (Session session : candidates) {
            if (ids.length == 0 || LongStream.of(ids).anyMatch(id -> id == session.id())) {
                process.request(String.format(command, session.client()));
            }
        }
    }

    private static QuorumscopeException reachesNobody(String reason) {
        return new QuorumscopeException("the fault would reach nobody, because " + reason + "; call waitForClient() first");
    }

    private static String nodeList(int[] servers) {
        return IntStream.of(servers).mapToObj(Integer::toString).collect(joining(","));
    }

    private static String format(Duration duration) {
        return duration.toNanos() / 1000 + "us";
    }

    static String quote(String text) {
        return '"' + escape(text.getBytes(UTF_8)) + '"';
    }

    private static String escape(byte[] data) {
        StringBuilder text = new StringBuilder();
        for (byte value : data) {
            boolean isPlain = value >= ' ' && value <= '~' && "\"\\$".indexOf(value) < 0;
            text.append(isPlain ? Character.toString(value) : String.format("\\x%02x", value));
        }
        return text.toString();
    }
}
