#include "engine/server/program/replica_program.h"

#include <sched.h>

#include <asio/signal_set.hpp>
#include <csignal>
#include <iostream>
#include <optional>
#include <variant>

#include "engine/base/check.h"
#include "engine/base/cli/command_line.h"
#include "engine/base/io/read_text.h"
#include "engine/base/io/standard_streams.h"
#include "engine/base/printable.h"
#include "engine/server/control/session_secret.h"
#include "engine/server/files/config_file.h"
#include "engine/server/files/data_directory.h"
#include "engine/server/files/log.h"
#include "engine/server/files/start_state.h"
#include "engine/server/program/control_link.h"
#include "engine/server/program/environment.h"
#include "engine/server/program/server.h"

namespace qs::server {

namespace {

constexpr int ExitFailed = 1;
constexpr int ExitBadInput = 2;

int failStartup(const Error& error) {
    std::cerr << "quorumscope-replica: " << toPrintable(error.message()) << "\n";
    return ExitBadInput;
}

/// Switches to SCHED_BATCH, so that a server that wakes up does not preempt the one that woke it. This saves context
/// switches when all cores are busy and adds no delay otherwise. A process started with a non-default policy keeps it.
void useBatchScheduling() {
    if (::sched_getscheduler(0) != SCHED_OTHER) return;
    const sched_param none{};
    ::sched_setscheduler(0, SCHED_BATCH, &none);  // a failure costs only context switches
}

/// Runs the server. Returns its exit code, or nullopt if it must restart with the full transaction log.
/// `controlCommandCount` lasts across such restarts, because the supervisor counts from the start of the process.
std::optional<int> serve(config::ZooConfig config, NodeId self, Server::HistoryScope history,
                         std::uint64_t& controlCommandCount) {
    asio::io_context loop(1);
    asio::signal_set signals(loop, SIGTERM, SIGINT);
    signals.async_wait([&loop](const asio::error_code& error, int) {
        if (!error) loop.stop();
    });
    const auto onParentExited = [&loop] {
        logLine(LogLevel::Warn, "the parent process has exited; shutting down");
        loop.stop();
    };
    const auto control = ControlLink::open(loop, onParentExited, controlCommandCount);
    if (!control) return failStartup(control.error());
    Server::SupervisorHooks supervisor;
    if (ControlLink* link = control->get()) {
        const auto level = ControlLink::requestedTraceLevel();
        if (!level) return failStartup(level.error());
        auto commands = ControlLink::initialCommands();
        if (!commands) return failStartup(commands.error());
        supervisor.startupCommands = std::move(commands).value();
        supervisor.traceLevel = *level;
        supervisor.onStatus = [link](const control::Status& status) { link->sendStatus(status); };
        supervisor.onTraceEnded = [link] { link->reportUntraced(); };
        supervisor.requestAdmission = [link](ConnectionId connection) { link->requestAdmission(connection); };
        supervisor.pause = [link](const std::function<bool()>& isPaused) { link->pause(isPaused); };
    }
    if (supervisor.traceLevel != trace::TraceLevel::Off) {
        auto queue = ControlLink::openTraceQueue();
        if (!queue) return failStartup(queue.error());
        supervisor.traceQueue = std::move(queue).value();
    }
    if (const std::string secret = control::clusterSessionSecret(); !secret.empty()) {
        supervisor.peerPolicy = PeerPolicy::CurrentUser;
        if (config.sessionSecret.empty()) config.sessionSecret = secret;
    }
    auto server = Server::start(loop, std::move(config), self, history, std::move(supervisor));
    if (!server) return failStartup(server.error());
    if (*control)
        (*control)->setCommandHandler(
            [&](const control::ControlCommand& command) { (*server)->executeCommand(command); },
            [&] { (*server)->flushTrace(); });
    try {
        loop.run();
    } catch (const CheckFailed& broken) {
        logLine(LogLevel::Error, broken.what());
        return ExitFailed;
    }
    if (*control) controlCommandCount = (*control)->commandCount();
    if ((*server)->requestsRestart()) return std::nullopt;
    const std::string& failure = (*server)->failureReason();
    if (failure.empty()) return 0;
    logLine(LogLevel::Error, failure);
    return ExitFailed;
}

/// Reads the configuration file and runs the server, restarting it on request. Returns the exit code.
int serve(const std::string& file) {
    auto history = Server::HistoryScope::Recent;
    std::uint64_t controlCommandCount = 0;
    while (true) {
        const auto text = io::readConfigText(file);  // reread each time, because a reconfiguration changes the file
        if (!text) return failStartup(text.error());
        const auto config = loadConfig(*text, file);
        if (!config) return failStartup(config.error());
        for (const config::ConfigWarning& warning : config->warnings)
            logLine(LogLevel::Warn, warning.message());
        const auto self = readServerId(*config);
        if (!self) return failStartup(self.error());
        if (const std::optional<int> code = serve(*config, *self, history, controlCommandCount)) return *code;
        logLine(LogLevel::Warn,
                "the leader requested a truncation to a zxid older than the in-memory history; restarting with "
                "the full transaction log");
        history = Server::HistoryScope::Whole;
    }
}

int parseAndRun(int argc, char** argv) {
    cli::CommandLine line("quorumscope-replica",
                          "Runs a ZooKeeper-compatible server, standalone or as part of an ensemble.",
                          "Exit codes: 0 after SIGTERM or SIGINT, 1 on a runtime failure, 2 on invalid input.");
    std::string file;
    line.root()
        .addOption("CONFIG", "", "Path to zoo.cfg. The server ID is read from dataDir/myid.", cli::anyText(file))
        .required();
    if (const auto exitCode = line.parseOrReport(argc, argv))
        return io::finishStandardOutput(line.root().name(), *exitCode);
    useBatchScheduling();
    raiseOpenFileLimit();
    return serve(file);
}

}  // namespace

int runReplicaProgram(int argc, char** argv) {
    io::prepareStandardStreams();
    try {
        return parseAndRun(argc, argv);
    } catch (const std::exception& error) {
        logLine(LogLevel::Error, error.what());
        return ExitFailed;
    }
}

}  // namespace qs::server
