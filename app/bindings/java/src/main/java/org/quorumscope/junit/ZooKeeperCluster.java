package org.quorumscope.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
    private static final Set<String> EXPIRING_FAULTS = Set.of("crash", "isolate", "pause");
    private static final Set<String> LASTING_FAULTS = Set.of("crash", "isolate", "pause", "slow-response", "stale-read");
    /** Without a duration, a fault would end by itself within seconds. */
    private static final String UNTIL_HEALED = " for 3600s";
    private static final String ANY_SESSION = "program#*";

    private final RunProcess process;
    private final String hosts;
    private final Duration timeout;
    private final FrozenClients frozen;

    ZooKeeperCluster(RunProcess process) {
        this(process, process.awaitCluster().get("hosts"), Duration.ofSeconds(30), new FrozenClients());
    }

    private ZooKeeperCluster(RunProcess process, String hosts, Duration timeout, FrozenClients frozen) {
        this.process = process;
        this.hosts = hosts;
        this.timeout = timeout;
        this.frozen = frozen;
    }

    /** Returns a view of this cluster whose waits have another timeout. */
    public ZooKeeperCluster within(Duration timeout) {
        return new ZooKeeperCluster(process, hosts, timeout, frozen);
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
        applyToClients("expire client %s", sessions(), "open", sessionIds);
        waitForLeader(); // This step also waits until the sessions have ended.
        while (Boolean.parseBoolean(process.request("sessions").get("hasUnnoticedExpiry"))) {
            process.request("wait 10ms");
        }
    }

    /** Resets the connections of the connected clients. Their sessions survive. */
    public void dropConnections(long... sessionIds) {
        applyToClients("drop client %s", connectedSessions(), "connected", sessionIds);
    }

    /**
     * Commits each connected client's next successful write, and closes the connection instead of responding. The
     * client sees ConnectionLoss. The test fails unless each of the clients writes.
     */
    public void dropNextWriteResponse(long... sessionIds) {
        applyToClients("drop response client %s", connectedSessions(), "connected", sessionIds);
    }

    /** Silently blocks the clients' traffic until {@link #heal}. If a session ends, the next new one inherits the fault. */
    public void isolateClients(long... sessionIds) {
        applyToClients("cut client %s", sessions(), "open", sessionIds);
    }

    /** Delays the clients' traffic until {@link #heal}. If a session ends, the next new one inherits the fault. */
    public void delayClients(Duration delay, long... sessionIds) {
        if (delay.isNegative() || delay.isZero()) {
            throw new IllegalArgumentException("the delay must be positive; use heal() to remove a delay");
        }
        applyToClients("delay client %s " + format(delay), sessions(), "open", sessionIds);
    }

    /**
     * Kills the session's process and its children. The session remains until it expires. The test must have started
     * the process. The test's own process and containers cannot be killed or frozen.
     */
    public void killClient(long sessionId) {
        process.request("kill client " + clientOf(sessionId));
    }

    /** Suspends the session's process and its children until {@link #thawClient}, as a long garbage collection would. */
    public void freezeClient(long sessionId) {
        String client = clientOf(sessionId);
        process.request("freeze client " + client);
        frozen.names.put(sessionId, client);
    }

    /** Resumes a process that was frozen or paused through this session, which may have expired since. */
    public void thawClient(long sessionId) {
        String client = frozen.names.remove(sessionId);
        if (client == null) {
            throw new QuorumscopeException(describe(sessionId) + " was not frozen");
        }
        process.request("thaw client " + client);
    }

    /**
     * Injects a fault of {@code quorumscope fault-test}. Call {@link #heal} to end it, and before you inject the next one.
     *
     * <p>"crash", "isolate" and "pause" hit every session of a process that the test has started, and wait until the
     * given session has expired. Within the test's own process, only "isolate" is possible, and it hits one session.
     * "stale-read" leaves the session alone on a follower that lags by a second. Clients may have to reconnect.
     */
    public void inject(String fault, long sessionId) {
        if (fault.equals("stale-read") && hosts.split(",").length < 3) {
            throw new QuorumscopeException("a stale read needs at least three servers");
        }
        int connectedCount = connectedSessions().size();
        startInjection(fault, sessionId, "");

        waitForFault();
        if (EXPIRING_FAULTS.contains(fault)) {
            waitForExpiry(sessionId);
        }
        if (fault.equals("stale-read")) {
            waitForClient(connectedCount);
        }
    }

    /**
     * Like {@link #inject(String, long)}, but returns at once. The first request such as "setData /config" of any
     * present or future session triggers the fault. See {@link #waitForFault}. "slow-response" holds the response to
     * that request, and everything behind it.
     */
    public void inject(String fault, String on) {
        inject(fault, on, 1);
    }

    /** Like {@link #inject(String, String)}, for the matching request with this number, counted from 1. */
    public void inject(String fault, String on, int occurrence) {
        startInjection(fault, ANY_SESSION, trigger(on, occurrence));
    }

    /** Like {@link #inject(String, String)}, for the requests of one session. */
    public void inject(String fault, long sessionId, String on) {
        inject(fault, sessionId, on, 1);
    }

    /** Like {@link #inject(String, String, int)}, for the requests of one session. */
    public void inject(String fault, long sessionId, String on, int occurrence) {
        startInjection(fault, sessionId, trigger(on, occurrence));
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

    /**
     * Ends all partitions, isolations and delays, and the fault of {@code inject}. This does not undo {@link #kill},
     * {@link #stop}, {@link #freeze} or {@link #freezeClient}.
     */
    public void heal() {
        process.request("heal all");
        process.request("sessions"); // This statement also waits until a paused process has been resumed.
        frozen.mayHavePause = false;
    }

    /** Waits until a request has triggered the fault of {@code inject}. This does not wait for the session to expire. */
    public void waitForFault() {
        expect("injected");
    }

    /** Waits until a session has ended. Its client may not know that yet. */
    public void waitForExpiry(long sessionId) {
        long start = System.nanoTime();
        while (sessions().stream().anyMatch(session -> session.id() == sessionId)) {
            if (System.nanoTime() - start >= timeout.toNanos()) {
                throw new QuorumscopeException(describe(sessionId) + " is still open after " + timeout.toMillis() + " ms");
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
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

    /** Call this before a test's teardown, which would hang if it waited for a frozen process to exit. */
    void resumeClients() {
        for (long sessionId : frozen.names.keySet()) {
            RunningCluster.attempt(() -> thawClient(sessionId)); // The process may have been killed or resumed already.
        }
        if (frozen.mayHavePause) {
            RunningCluster.attempt(this::heal);
        }
    }

    private void startInjection(String fault, long sessionId, String trigger) {
        String client = clientOf(sessionId);
        startInjection(fault, client, trigger);
        if (fault.equals("pause")) {
            frozen.names.put(sessionId, client);
        }
    }

    private void startInjection(String fault, String client, String trigger) {
        String duration = LASTING_FAULTS.contains(fault) ? UNTIL_HEALED : "";
        process.request("inject " + fault + " client " + client + trigger + duration);
        if (fault.equals("pause")) {
            frozen.mayHavePause = true;
        }
    }

    private static String trigger(String request, int occurrence) {
        if (!request.matches("(?s)\\p{Alpha}+ /.*")) {
            throw new IllegalArgumentException(
                    "expected an operation and a path, such as \"create /jobs/*\", found " + quote(request));
        }
        String[] words = request.split(" ", 2);
        return " on " + words[0] + " " + quote(words[1]) + " occurrence=" + occurrence;
    }

    private String clientOf(long sessionId) {
        return sessions().stream().filter(session -> session.id() == sessionId).map(Session::client).findFirst()
                .orElseThrow(() -> reachesNobody(describe(sessionId) + " is not open"));
    }

    private static String describe(long sessionId) {
        return "session 0x" + Long.toHexString(sessionId);
    }

    private void applyToClients(String command, List<Session> candidates, String state, long[] ids) {
        for (long id : ids) {
            if (candidates.stream().noneMatch(session -> session.id() == id)) {
                throw reachesNobody(describe(id) + " is not " + state);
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

    /** The processes that the test may have frozen. All views of a cluster share this object. */
    private static final class FrozenClients {
        /** By session ID. A process stays frozen after its session has expired. */
        final Map<Long, String> names = new ConcurrentHashMap<>();
        /** {@code inject} has armed or started a pause since the last {@code heal}. */
        volatile boolean mayHavePause;
    }
}
