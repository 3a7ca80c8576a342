#include "engine/trace/command/client_fault.h"

#include "engine/base/phrases.h"

namespace qs::command {

namespace {

/// The nodes of a command about a client; without any, all nodes.
Result<NodeSet> nodesOf(const Selection& selection, const Standing& standing) {
    if (selection.set.empty()) return standing.membership.all();
    const auto nodes = select(standing, selection);
    if (!nodes) return nodes.error();
    NodeSet out;
    for (const NodeId n : *nodes)
        out.insert(n);
    return out;
}

}  // namespace

Result<ClientFault> faultAfter(const CutClient& command, const ClientFault& now, bool isKnown,
                               const Standing& standing) {
    const auto nodes = nodesOf(command.nodes, standing);
    if (!nodes) return nodes.error();
    if (!isKnown) return Error{{}, say<Phrase::NoSuchClient>(command.client)};
    if (nodes->without(now.cutFrom).empty()) return Error{{}, say<Phrase::AlreadyCut>()};
    return ClientFault{now.cutFrom.unite(*nodes), now.delay};
}

/// A client that has gone for good can be healed, too, so that no fault is left over.
Result<ClientFault> faultAfter(const HealClient& command, const ClientFault& now, bool, const Standing& standing) {
    const auto nodes = nodesOf(command.nodes, standing);
    if (!nodes) return nodes.error();
    if (now.cutFrom.intersect(*nodes).empty()) return Error{{}, say<Phrase::NotCut>()};
    return ClientFault{now.cutFrom.without(*nodes), now.delay};
}

Result<ClientFault> faultAfter(const DelayClient& command, const ClientFault& now, bool isKnown, const Standing&) {
    if (command.by.us == 0 && now.delay.us == 0) return Error{{}, say<Phrase::NotDelayed>()};
    if (command.by.us != 0 && !isKnown) return Error{{}, say<Phrase::NoSuchClient>(command.client)};
    return ClientFault{now.cutFrom, command.by};
}

Text answerTo(const CutClient&) {
    return say<Phrase::LinkCut>();
}
Text answerTo(const HealClient&) {
    return say<Phrase::LinkHealed>();
}
Text answerTo(const DelayClient& command) {
    return command.by.us == 0 ? say<Phrase::NoLongerDelayed>() : say<Phrase::LinkDelayed>();
}

Text answerToHealAll(std::size_t directions, bool endsMore) {
    if (directions == 0 && endsMore) return say<Phrase::LinkHealed>();
    return directions == 1 ? say<Phrase::HealedOne>() : say<Phrase::HealedMany>(directions);
}

Error noSessionOf(const std::string& client, bool isKnown) {
    return {{}, isKnown ? say<Phrase::ClientHasNoSession>(client) : say<Phrase::NoSuchClient>(client)};
}

}  // namespace qs::command
