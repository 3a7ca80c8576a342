package org.quorumscope.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.File;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/** Audits one test, and keeps a recording if the test fails. */
final class TestRun {
    private static final int MAX_NAME_LENGTH = 100;
    private static final int MAX_FAILURE_LINES = 4;
    private static final int MAX_FAILURE_LINE_LENGTH = 200;
    /** By test ID. A build tool that repeats a failed test does so in a new JUnit run, which has new stores. */
    private static final Map<String, Integer> FAILED_ATTEMPTS = new ConcurrentHashMap<>();

    private final ExtensionContext context;
    private final RunningCluster running;
    private final RunProcess process;
    private final String name;
    private final Path recording;
    private volatile boolean hasFailed;

    /** Waits until no other test is using the cluster. The caller must call {@link #finish}. */
    TestRun(ExtensionContext context, RunningCluster running) {
        this.context = context;
        this.running = running;
        process = running.process;
        name = context.getRequiredTestClass().getSimpleName()
                + context.getTestMethod().map(method -> "." + method.getName()).orElse("");
        recording = newRecordingPath();
        running.turn.acquireUninterruptibly();
    }

    ZooKeeperCluster cluster() {
        return running.cluster;
    }

    /** Runs before the {@code @AfterEach} methods, so the recording opens at a moment when the clients are still open. */
    void audit() {
        if (context.getExecutionException().isPresent()) {
            markFailed(context.getExecutionException().get());
            return;
        }
        try {
            uninterrupted(() -> process.request("audit"));
        } catch (QuorumscopeException error) {
            AssertionError failure = new AssertionError(error.getMessage());
            markFailed(failure);
            throw failure;
        }
    }

    /** Reports the verdict. If the test has already failed, JUnit attaches an error from this method to that failure. */
    void finish() {
        try {
            context.getExecutionException().ifPresent(this::markFailed);
            if (!process.isStopped()) {
                uninterrupted(this::reportVerdict);
            }
        } finally {
            running.turn.release();
        }
    }

    private void reportVerdict() {
        Throwable failure = context.getExecutionException().orElse(null);
        if (failure instanceof TestAbortedException && !hasFailed) {
            running.endTest(null);
            return;
        }
        Response verdict = running.endTest(recording.toAbsolutePath().toString());
        int exitCode = verdict.getInt("exitCode").orElseThrow();
        if (exitCode == 0) {
            return;
        }

        FAILED_ATTEMPTS.merge(context.getUniqueId(), 1, Integer::sum);
        String note = verdict.get("recording") == null
                ? "The recording could not be saved.\n" + verdict.get("text")
                : "To open the recording, run: quorumscope " + shellQuote(recording.toString());
        System.err.println(note); // Some build tools do not show suppressed exceptions.

        boolean isReported = hasFailed && exitCode == 1;
        if (isReported && failure == null) {
            return; // A dynamic test has failed, and its factory has not.
        }
        AssertionError error = new AssertionError(isReported ? note : verdict.get("message") + "\n" + note);
        error.setStackTrace(new StackTraceElement[0]);
        throw error;
    }

    void markFailed(Throwable failure) {
        if (failure instanceof TestAbortedException || process.isStopped()) {
            return;
        }
        hasFailed = true;
        String testClass = context.getTestMethod().<Class<?>>map(Method::getDeclaringClass)
                .orElseGet(context::getRequiredTestClass).getName();
        String location = Stream.of(failure.getStackTrace()).filter(frame -> frame.getClassName().equals(testClass))
                .findFirst().map(frame -> " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")").orElse("");
        String message = (name + location + "\n" + failure).lines().limit(MAX_FAILURE_LINES)
                .map(line -> truncate(line, MAX_FAILURE_LINE_LENGTH)).collect(joining("\n"));
        uninterrupted(() -> process.request("fail " + ZooKeeperCluster.quote(message)));
    }

    /** Deletes the recordings of earlier processes, but not those of failed attempts in this one. */
    private Path newRecordingPath() {
        Path directory = Path.of(context.getConfigurationParameter("quorumscope.recordings").orElse("quorumscope-failures"));
        // The hash distinguishes packages, overloads and the invocations of a parameterized test.
        String hash = UUID.nameUUIDFromBytes(context.getUniqueId().getBytes(UTF_8)).toString().substring(0, 8);
        String stem = truncate(name.replaceAll("\\W+", "-"), MAX_NAME_LENGTH) + "-" + hash;
        int failedAttempts = FAILED_ATTEMPTS.getOrDefault(context.getUniqueId(), 0);
        if (failedAttempts > 0) {
            return directory.resolve(stem + "-" + (failedAttempts + 1) + ".qsrec");
        }

        File[] stale = directory.toFile().listFiles((parent, file) -> file.startsWith(stem) && file.endsWith(".qsrec"));
        Stream.ofNullable(stale).flatMap(Stream::of).forEach(File::delete);
        return directory.resolve(stem + ".qsrec");
    }

    /** Runs an action even if the test has left the thread's interrupt flag set. */
    static void uninterrupted(Runnable action) {
        boolean wasInterrupted = Thread.interrupted();
        try {
            action.run();
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static String truncate(String text, int length) {
        return text.substring(0, Math.min(text.length(), length));
    }

    private static String shellQuote(String word) {
        return word.matches("[-\\w./]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
