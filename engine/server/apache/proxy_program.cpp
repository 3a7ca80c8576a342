#include "engine/server/apache/proxy_program.h"

#include <fcntl.h>
#include <unistd.h>

#include <cstring>
#include <iostream>

#include "engine/base/cli/command_line.h"
#include "engine/base/io/read_text.h"
#include "engine/base/io/standard_streams.h"
#include "engine/base/parse_integer.h"
#include "engine/base/platform/installation.h"
#include "engine/base/platform/platform.h"
#include "engine/base/printable.h"
#include "engine/server/apache/marked_files.h"
#include "engine/server/apache/proxy.h"
#include "engine/server/apache/server_files.h"
#include "engine/server/control/session_secret.h"
#include "engine/server/files/config_file.h"
#include "engine/server/files/log.h"
#include "engine/server/files/start_state.h"
#include "engine/server/program/environment.h"

namespace qs::apache {

namespace {

constexpr int ExitFailed = 1;
constexpr int ExitBadInput = 2;

int failStartup(const Error& error) {
    std::cerr << "quorumscope-proxy: " << toPrintable(error.message()) << "\n";
    return ExitBadInput;
}

/// Runs until the supervisor closes the control channel. If the proxy exits first, the supervisor kills the server.
int runProxy(config::ZooConfig config, NodeId self, Result<storage::RecoveryResult> found, bool hasIndependentWatches) {
    if (config.sessionSecret.empty()) config.sessionSecret = control::clusterSessionSecret();
    server::raiseOpenFileLimit();
    asio::io_context loop(1);
    const auto link = server::ControlLink::open(loop, [&loop] { loop.stop(); });
    const auto commands = link ? server::ControlLink::initialCommands() : link.error();
    if (!commands) return failStartup(commands.error());
    const auto traceQueue = server::ControlLink::openTraceQueue();
    if (!traceQueue) return failStartup(traceQueue.error());
    const auto takeState = [&found] {
        storage::RecoveryResult out = std::move(found).value();
        server::shortenLogForTracing(out.state);
        return out;
    };
    Proxy proxy(loop, **link, **traceQueue, config, self, takeState(), hasIndependentWatches);
    for (const control::ControlCommand& command : *commands)
        proxy.execute(command);
    (*link)->setCommandHandler(std::bind_front(&Proxy::execute, &proxy), [&proxy] { proxy.flushTrace(); });
    proxy.start();
    loop.run();
    return 0;
}

/// Returns only the variables that Java needs to start, to find Kerberos and to log the local time. Others would change
/// how the server works. JAVA_TOOL_OPTIONS could redirect its connections, and in an Arabic locale, it writes ports
/// that it cannot read again.
std::vector<std::string> serverEnvironment() {
    std::vector<std::string> out{"LC_ALL=C.UTF-8"};
    for (const char* name : {"PATH", "HOME", "JAVA_HOME", "LD_LIBRARY_PATH", "KRB5_CONFIG", "TZ"})
        if (const char* value = std::getenv(name)) out.push_back(std::string(name) + '=' + value);
    return out;
}

/// Returns the null-terminated array that execve() takes. It points into `words`.
std::vector<char*> pointersTo(std::vector<std::string>& words) {
    std::vector<char*> out;
    out.reserve(words.size() + 1);
    for (std::string& each : words)
        out.push_back(each.data());
    out.push_back(nullptr);
    return out;
}

/// Opens the port guard (engine/server/guard) for the server to inherit, and returns the path of that descriptor.
/// LD_PRELOAD cannot name the file itself if its path contains a space.
Result<std::string> openPortGuard() {
    const std::filesystem::path library = platform::siblingProgram("quorumscope-guard.so");
    const int descriptor = ::open(library.c_str(), O_RDONLY);
    if (descriptor < 0) return Error{library.string(), std::strerror(errno)};
    return fmt::format("/proc/self/fd/{}", descriptor);
}

/// Returns only on failure.
int becomeServer(std::vector<std::string> command, int controlDescriptor) {
    ::close(controlDescriptor);
    ::dup2(STDERR_FILENO, STDOUT_FILENO);  // Java reports some startup errors on standard output.
    std::vector<std::string> environment = serverEnvironment();

    const auto guard = openPortGuard();
    if (!guard) return failStartup(guard.error());
    environment.push_back("LD_PRELOAD=" + *guard);
    command.insert(command.begin() + 1, "-agentpath:" + *guard);

    ::execve(command.front().c_str(), pointersTo(command).data(), pointersTo(environment).data());
    return failStartup({command.front(), std::strerror(errno)});
}

int launch(const std::string& home, const std::string& file) {
    const char* descriptor = std::getenv(control::DescriptorEnvVar);
    if (!descriptor) return failStartup({{}, "use 'quorumscope cluster create NAME --apache' to run this program"});
    const auto installation = control::findApacheInstallation(home);
    if (!installation) return failStartup(installation.error());
    const auto text = io::readConfigText(file);
    const auto parsed = text ? server::loadConfig(*text, file, true) : text.error();
    const auto self = parsed ? server::readServerId(*parsed) : parsed.error();
    const auto config = self ? withCheckedAddresses(*parsed, *self) : self.error();
    if (!config) return failStartup(config.error());
    auto found = readDisk(*config);
    if (!found) return failStartup(found.error());
    if (const auto error = convertMarkedFiles(*config, *text).failure()) return failStartup(*error);
    const auto command = prepareServerCommand(*installation, *config, *text, *self);
    if (!command) return failStartup(command.error());
    ::setpgid(0, 0);
    const pid_t server = ::getpid();
    const pid_t proxy = ::fork();
    if (proxy < 0) return failStartup({"cannot start the proxy", std::strerror(errno)});
    if (proxy > 0) return becomeServer(*command, parseInteger<int>(descriptor).value_or(-1));
    platform::exitWithParent(server);
    return runProxy(*config, *self, std::move(found), control::hasIndependentWatches(*installation));
}

int parseAndRun(int argc, char** argv) {
    cli::CommandLine line("quorumscope-proxy", "Runs an Apache ZooKeeper server of a local cluster behind a proxy.");
    std::string home;
    std::string file;
    line.root().addOption("HOME", "", "The directory of Apache ZooKeeper.", cli::anyText(home)).required();
    line.root()
        .addOption("CONFIG", "", "Path to zoo.cfg. The server ID is read from dataDir/myid.", cli::anyText(file))
        .required();
    if (const auto exitCode = line.parseOrReport(argc, argv))
        return io::finishStandardOutput(line.root().name(), *exitCode);
    return launch(home, file);
}

}  // namespace

int runProxyProgram(int argc, char** argv) {
    io::prepareStandardStreams();
    try {
        return parseAndRun(argc, argv);
    } catch (const std::exception& error) {
        server::logLine(server::LogLevel::Error, std::string("proxy: ") + error.what());
        return ExitFailed;
    }
}

}  // namespace qs::apache
