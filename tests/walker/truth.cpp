#include "tests/walker/truth.h"

#include "engine/base/overload.h"

namespace qs::walker {

std::optional<Truth> Truth::at(backend::SimulatorRun& run, const Cursor& moment) {
    constexpr std::uint64_t MaxReplayedRecords = 30'000;
    if (moment.recordSeq == run.lastSeq()) return Truth(run.simulator());
    if (moment.recordSeq == 0 || moment.recordSeq > MaxReplayedRecords) return std::nullopt;

    backend::SimulatorRun replay(run.toScenario().value(), moment);
    while (replay.isPlayingScenario())
        replay.step();
    return Truth(replay.simulator());
}

NodeSet Truth::runningNodes() const {
    NodeSet out;
    for (const NodeId node : m_simulator.membership().allMembers().nodes())
        if (m_simulator.isAlive(node) && !m_simulator.isFrozen(node)) out.insert(node);
    return out;
}

NodeSet Truth::votersReachableFrom(NodeId node) const {
    NodeSet out;
    for (const NodeId voter : runningNodes().intersect(m_simulator.membership().voters).nodes())
        if (voter == node || (!m_simulator.isLinkCut(node, voter) && !m_simulator.isLinkCut(voter, node)))
            out.insert(voter);
    return out;
}

const Truth::Writers& Truth::writers() {
    constexpr VirtualTime Stride = VirtualTime::ofMs(5);
    constexpr VirtualTime Timeout = VirtualTime::ofMs(10'000);
    if (m_writers) return *m_writers;

    simulator::Simulator copy = m_simulator;
    copy.takeBatch();
    copy.takeClientResponses();

    std::map<std::string, NodeId> waiting;
    const auto probe = [&](const std::string& client, NodeId node) {
        command::ClientRequest write;
        write.client = client;
        write.verb = command::ClientVerb::Create;
        write.path = "/" + client;
        if (copy.execute(write, trace::CommandSource::User)) waiting.emplace(client, node);
    };
    for (const NodeId node : runningNodes().nodes()) {
        const std::string client = "probe-" + toString(node);
        (void)copy.execute(command::StartClient{client, command::selectNode(node)}, trace::CommandSource::User);
        probe(client, node);
    }

    Writers& out = m_writers.emplace(Writers());
    bool haveRolesChanged = false;
    NodeSet retrying;
    const VirtualTime end = copy.now() + Timeout;
    while (!waiting.empty() && copy.now() < end) {
        copy.runUntil(copy.now() + Stride);
        for (const trace::Record& record : copy.takeBatch().records) {
            if (isOneOf<trace::RoleChanged, trace::ServingStarted>(record.event)) haveRolesChanged = true;
            if (trace::as<trace::NodeKilled>(record)) out.hasKilledNode = true;
        }

        for (const client::ResponseWithClientName& response : copy.takeClientResponses()) {
            const auto entry = waiting.extract(response.client);
            if (!entry) continue;

            // A message that was already in flight can depose the leader. A client then tries again.
            const NodeId node = entry.mapped();
            if (response.connectionLoss && haveRolesChanged) {
                retrying.insert(node);
                probe(response.client, node);
            }

            // The user may have restricted the root's ACL. A node that redirects the client has not accepted the write.
            using enum tree::ErrorCode;
            const bool isDone = response.error == Ok || response.error == NoAuth || response.error == NodeExists;
            if (!isDone || response.connectionLoss || response.withdrawn || response.server != node) continue;

            (retrying.contains(node) ? out.afterRetry : out.soon).insert(node);
            if (!haveRolesChanged) out.now.insert(node);
        }
    }
    return out;
}

}  // namespace qs::walker
