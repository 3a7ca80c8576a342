package org.quorumscope.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;

/** Exchanges statements and JSON responses with {@code quorumscope run - --json}. */
final class RunProcess {
    // These limits only guard against a program that has stopped responding.
    static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(120);
    private static final long EXIT_TIMEOUT_MS = 10_000;
    private static final int MAX_LOG_LENGTH = 4000;

    private final Process process;
    private final String settingsInput; // Ends with an empty line, unless there are no settings.
    private final BufferedReader output;
    private final StringBuffer log = new StringBuffer();
    private final Thread logReader = daemon(this::readLog);
    // One thread does the blocking I/O, so responses stay in order even if a caller is interrupted.
    private final ExecutorService worker = Executors.newSingleThreadExecutor(RunProcess::daemon);

    RunProcess(List<String> options, List<String> settings) {
        for (String setting : settings) {
            if (setting.isEmpty() || setting.contains("\n")) {
                throw new IllegalArgumentException("each setting must be one line, such as \"maxClientCnxns=10\"");
            }
        }
        String program = System.getenv().getOrDefault("QUORUMSCOPE_PROGRAM", "");
        List<String> command = new ArrayList<>(List.of(program.isEmpty() ? "quorumscope" : program, "run", "-", "--json",
                "--owner", Long.toString(ProcessHandle.current().pid())));
        command.addAll(options);
        if (!settings.isEmpty()) {
            command.add("--set=-"); // Every user can read a command line, and a setting may be secret.
        }
        settingsInput = settings.isEmpty() ? "" : String.join("\n", settings) + "\n\n";
        try {
            process = new ProcessBuilder(command).start();
        } catch (IOException error) {
            throw new QuorumscopeException(error.getMessage() + "; add quorumscope to PATH, or set QUORUMSCOPE_PROGRAM");
        }
        output = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8));
        logReader.start();
    }

    /** Sends the settings, and returns the JSON object that announces the cluster. This must be the first call. */
    Response awaitCluster() {
        return exchange(settingsInput, RESPONSE_TIMEOUT);
    }

    Response request(String statement) {
        return request(statement, RESPONSE_TIMEOUT);
    }

    /** Runs a statement, and throws QuorumscopeException if it fails. */
    Response request(String statement, Duration timeout) {
        Response response = exchange(statement + "\n\n", timeout); // The empty line ends an "on" block.
        if (!"true".equals(response.get("ok"))) {
            throw new QuorumscopeException(response.get("text"));
        }
        return response;
    }

    private synchronized Response exchange(String text, Duration timeout) {
        if (isStopped()) {
            throw new QuorumscopeException("the cluster has stopped");
        }
        String problem;
        try {
            String line = worker.submit(() -> {
                if (!text.isEmpty()) {
                    process.getOutputStream().write(text.getBytes(UTF_8));
                    process.getOutputStream().flush();
                }
                return output.readLine();
            }).get(timeout.toMillis(), MILLISECONDS);
            if (line != null && line.startsWith("{")) {
                return new Response(line);
            }
            problem = line == null ? "exited unexpectedly" : "printed '" + line + "' instead of JSON";
        } catch (ExecutionException error) {
            problem = "exited unexpectedly";
        } catch (TimeoutException error) {
            problem = "did not respond within " + timeout.toMillis() + " ms";
        } catch (InterruptedException error) {
            Thread.currentThread().interrupt();
            throw new QuorumscopeException("interrupted while waiting for quorumscope");
        }
        throw new QuorumscopeException(("quorumscope " + problem + "\n" + stop()).strip());
    }

    boolean isStopped() {
        return worker.isShutdown();
    }

    /** Stops the program and its servers, and returns the end of the program's diagnostics. */
    synchronized String stop() {
        if (!isStopped()) {
            worker.submit(() -> {
                process.getOutputStream().close();
                return null;
            });
            worker.shutdown();
        }
        try {
            if (!process.waitFor(EXIT_TIMEOUT_MS, MILLISECONDS)) {
                process.toHandle().destroy();
            }
            if (!process.waitFor(EXIT_TIMEOUT_MS, MILLISECONDS)) {
                process.toHandle().destroyForcibly();
            }
            logReader.join(EXIT_TIMEOUT_MS);
        } catch (InterruptedException error) {
            Thread.currentThread().interrupt();
        }
        return log.toString();
    }

    private void readLog() {
        char[] chunk = new char[MAX_LOG_LENGTH];
        try (Reader errors = new InputStreamReader(process.getErrorStream(), UTF_8)) {
            for (int count; (count = errors.read(chunk)) >= 0; ) {
                log.append(chunk, 0, count);
                log.delete(0, Math.max(0, log.length() - MAX_LOG_LENGTH));
            }
        } catch (IOException error) {
            log.append(error);
        }
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "quorumscope");
        thread.setDaemon(true);
        return thread;
    }
}
