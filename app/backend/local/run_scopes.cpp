#include "app/backend/local/run_scopes.h"

#include <algorithm>

#include "app/common/net/peer_program.h"
#include "engine/base/containers.h"
#include "engine/base/format.h"
#include "engine/base/overload.h"

namespace qs::backend {

namespace {

/// A cluster that somebody else has deprived of its quorum never finishes the cleanup.
constexpr std::chrono::seconds CleanupTimeout{30};
/// An election can lose the request to expire a session.
constexpr std::chrono::milliseconds ExpiryInterval{500};

}  // namespace

NodeSet RunScopes::servingServers() const {
    NodeSet out;
    for (const NodeId server : m_servers.serverIds())
        if (m_servers.process(server).status().serving) out.insert(server);
    return out;
}

Result<Text> RunScopes::begin(const RunScope& scope) {
    for (const auto& [id, other] : m_runs) {
        if (other.cleanupDeadline) return Text("the cluster to recover from the previous run");
        if (!scope.isTest || !other.scope.isTest) continue;

        // A run that the program under test has started would wait forever.
        const bool isNested = other.scope.program.root != 0 && net::belongsTo(scope.program.run, other.scope.program);
        if (!isNested) return Text(fmt::format("another run on this cluster to end (process {})", net::pidOf(id)));
        if (scope.program.root != 0)
            return Error{{}, "this command belongs to a program that is already being tested on this cluster"};
    }

    if (scope.needsAllServers) {
        const NodeSet missing = m_servers.membership().allMembers().without(servingServers());
        for (const NodeId server : missing.nodes())
            if (!m_servers.process(server).isAlive())
                return Error{{}, fmt::format("server {} failed to start", server)};
        if (!missing.empty()) return Text("all servers to start");
    }

    m_servers.catchUp();
    if (m_runs.empty()) m_target.forgetExitedPrograms();
    if (scope.program.root != 0) m_target.setProgramUnderTest(scope.program);
    m_runs.insert_or_assign(scope.program.run, Run{scope, m_target.externalNames().names(), servingServers()});
    return Text();
}

Result<Text> RunScopes::execute(const ScopedCommand& scoped) {
    return m_target.executeByLabel(scoped.command, [&](const command::Command& each) {
        return executeByName({scoped.run, each});
    });
}

Result<Text> RunScopes::executeByName(const ScopedCommand& scoped) {
    auto* found = findValue(m_runs, scoped.run);
    if (!found) return m_target.execute(scoped.command, trace::CommandSource::User);
    Run& run = *found;

    const std::string client = command::faultedClientOf(scoped.command);
    if (run.scope.program.root != 0 && m_target.externalNames().contains(client) && !command::isProgramName(client))
        return Error{{}, fmt::format("client {} is another program; this run's program is called \"program\"", client)};
    if (run.earlierClients.contains(client))
        return Error{
            {}, fmt::format("client {} connected before this run started; use \"quorumscope cluster exec\"", client)};

    const std::vector<command::Command> before = m_target.recoveryCommands();
    if (isOneOf<command::SetSites>(scoped.command) && !run.earlierSites) run.earlierSites = m_target.sites();
    const std::set<std::string> clientsBefore = m_clients.names();

    // A test recognizes its own faults by their source.
    const bool isBystander = !run.scope.isTest && isTestRunning();
    Result<Text> response =
        m_target.execute(scoped.command, isBystander ? trace::CommandSource::User : trace::CommandSource::Scenario);

    // Remember what the end of the run must undo.
    if (response && isOneOf<command::Inject>(scoped.command)) run.hasInjected = true;
    for (const std::string& name : m_clients.names())
        if (!clientsBefore.contains(name)) run.builtInClients.insert(name);
    const std::vector<command::Command> own = std::exchange(run.recoveries, {});
    for (const command::Command& each : m_target.recoveryCommands())
        if (std::ranges::contains(own, each) || !std::ranges::contains(before, each)) run.recoveries.push_back(each);
    return response;
}

Text RunScopes::end(qint64 id) {
    if (auto* run = findValue(m_runs, id); run && !run->cleanupDeadline) {
        run->cleanupDeadline.emplace(CleanupTimeout);
        m_servers.catchUp();
        for (const command::Command& each : m_target.recoveryCommands())
            if (std::ranges::contains(run->recoveries, each)) (void)m_target.execute(each, trace::CommandSource::User);
        if (const std::optional<Sites>& sites = run->earlierSites) {
            const command::SetSites restore{sites->forMembers(m_servers.membership().allMembers())};
            (void)m_target.execute(restore, trace::CommandSource::User);
        }
        for (const std::string& name : run->builtInClients)
            run->sessionsToExpire.insert(m_clients.remove(name));
        advance();
    }
    return m_runs.contains(id) ? Text("the cluster to recover from this run") : Text();
}

void RunScopes::advance() {
    for (auto entry = m_runs.begin(); entry != m_runs.end();) {
        Run& run = entry->second;
        const bool isFinished = run.cleanupDeadline && cleanUp(run);
        entry = isFinished ? m_runs.erase(entry) : std::next(entry);
    }
}

/// The run's ephemeral znodes must disappear, or they would satisfy the expectations of the next run.
bool RunScopes::cleanUp(Run& run) {
    if (run.hasInjected && m_target.cancelInjection()) return false;

    ExternalClientNames& names = m_target.externalNames();
    const bool hasProgram = run.scope.program.root != 0;
    std::set<SessionId>& sessions = run.sessionsToExpire;
    if (hasProgram) sessions.merge(std::set(names.programSessions()));
    std::erase_if(sessions, [&names](SessionId each) { return !names.isSessionOpen(each); });

    if (run.nextExpiry.hasExpired() && m_servers.leader()) {
        run.nextExpiry.setRemainingTime(ExpiryInterval);
        for (const SessionId session : sessions)
            (void)m_target.execute(command::ExpireSession{{}, session}, trace::CommandSource::User);
    }

    const auto isRejoining = [this](NodeId server) {
        return m_servers.membership().allMembers().contains(server) && m_servers.process(server).isAlive();
    };
    const bool hadNoFaults = run.recoveries.empty() && !run.hasInjected;
    const bool hasRecovered =
        hadNoFaults || std::ranges::none_of(run.servingAtStart.without(servingServers()).nodes(), isRejoining);
    const bool isClean = sessions.empty() && hasRecovered;
    if (!isClean && !run.cleanupDeadline->hasExpired()) return false;

    if (!hasProgram) return true;
    m_target.setProgramUnderTest({});
    for (const std::string& name : names.names())
        if (command::isProgramName(name)) names.releaseName(name);
    return true;
}

bool RunScopes::isTestRunning() const {
    return std::ranges::any_of(
        m_runs, [](const auto& each) { return each.second.scope.isTest && !each.second.cleanupDeadline; });
}

}  // namespace qs::backend
