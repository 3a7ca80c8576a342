package org.quorumscope.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Starts the cluster of one test, audits the test, and keeps a recording if the test fails. */
final class TestRun {
    private static final int MAX_NAME_LENGTH = 100;
    private static final int MAX_FAILURE_LINES = 4;
    private static final int MAX_FAILURE_LINE_LENGTH = 200;

    final ZooKeeperCluster cluster;
    private final ExtensionContext context;
    private final String name;
    private final Path recording;
    private final RunProcess process;

    TestRun(ExtensionContext context) {
        this.context = context;
        name = context.getRequiredTestClass().getSimpleName() + "." + context.getRequiredTestMethod().getName();
        // The hash distinguishes packages, overloads and the invocations of a parameterized test.
        String hash = UUID.nameUUIDFromBytes(context.getUniqueId().getBytes(UTF_8)).toString().substring(0, 8);
        recording = Path.of(context.getConfigurationParameter("quorumscope.recordings").orElse("quorumscope-failures"),
                truncate(name.replaceAll("\\W+", "-"), MAX_NAME_LENGTH) + "-" + hash + ".qsrec");
        recording.toFile().delete();
        process = new RunProcess(options(annotation(context)));
        try {
            cluster = new ZooKeeperCluster(process);
        } catch (RuntimeException error) {
            process.stop();
            throw error;
        }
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

    /** Stops the cluster. If the test has already failed, JUnit attaches an error from this method to that failure. */
    void finish() {
        Throwable failure = context.getExecutionException().orElse(null);
        try {
            markFailed(failure);
            if (!(failure instanceof TestAbortedException) && !process.isStopped()) {
                uninterrupted(() -> reportVerdict(failure != null));
            }
        } finally {
            uninterrupted(process::stop);
        }
    }

    private void reportVerdict(boolean hasFailed) {
        process.request("quit");
        Response verdict = process.receive();
        int exitCode = verdict.getInt("exitCode").orElseThrow();
        if (exitCode == 0) {
            return;
        }
        String note = verdict.get("recording") == null
                ? "The recording could not be saved.\n" + process.stop()
                : "To open the recording, run: quorumscope " + shellQuote(recording.toString());
        AssertionError error = new AssertionError(hasFailed && exitCode == 1 ? note : verdict.get("message") + "\n" + note);
        error.setStackTrace(new StackTraceElement[0]);
        System.err.println(note); // Some build tools do not show suppressed exceptions.
        throw error;
    }

    private void markFailed(Throwable failure) {
        if (failure == null || failure instanceof TestAbortedException || process.isStopped()) {
            return;
        }
        String testClass = context.getRequiredTestMethod().getDeclaringClass().getName();
        String location = Stream.of(failure.getStackTrace()).filter(frame -> frame.getClassName().equals(testClass))
                .findFirst().map(frame -> " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")").orElse("");
        String message = (name + location + "\n" + failure).lines().limit(MAX_FAILURE_LINES)
                .map(line -> truncate(line, MAX_FAILURE_LINE_LENGTH)).collect(joining("\n"));
        uninterrupted(() -> process.request("fail " + ZooKeeperCluster.quote(message)));
    }

    private List<String> options(WithZooKeeper config) {
        List<String> options = new ArrayList<>(List.of("--servers=" + config.servers(), "--observers=" + config.observers(),
                "--protocol=" + config.protocol(), "--failure-trace", recording.toAbsolutePath().toString()));
        for (String setting : config.settings()) {
            options.addAll(List.of("--set", setting));
        }
        if (config.apache() || Boolean.parseBoolean(context.getConfigurationParameter("quorumscope.apache").orElse(""))) {
            options.add("--apache");
        }
        if (config.productionTimes()) {
            options.add("--production-times");
        }
        return options;
    }

    private static WithZooKeeper annotation(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), WithZooKeeper.class)
                .orElseGet(() -> annotation(context.getParent().orElseThrow()));
    }

    /** Runs an action even if the test has left the thread's interrupt flag set. */
    private static void uninterrupted(Runnable action) {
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
