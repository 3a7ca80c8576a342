#include "engine/simulation/model_check/zab/zab_model.h"

#include <algorithm>
#include <bit>

#include "engine/base/containers.h"

namespace qs::model_check {

using Kind = ModelEvent::Kind;

namespace {

template <class T>
Fingerprint computeFingerprint(const T& value) {
    StateEncoding words;
    if constexpr (std::is_same_v<T, zab::PeerMessage>)
        zab::appendState(value, words);
    else
        value.encodeState(words);
    return fingerprintOf(words);
}

}  // namespace

ZabModel::ZabModel(int voters, CachingMode caching)
    : m_membership(Membership::ofSize(voters, 0)), m_ids(m_membership.voters.nodes()), m_caching(caching) {
    QS_CHECK(voters >= 1 && voters <= static_cast<int>(MaxVoters));
    for (std::uint64_t i = 0; i <= EndOfConnection; ++i)
        m_messages.intern(zab::PeerMessage{}, fingerprintOf({{i}}));
    intern(Queue{});
    m_ghosts.intern({}, computeFingerprint(GhostState()));
    m_violations.emplace_back();
    for (const NodeId id : m_ids) {
        zab::Config own;  // The timeout values are irrelevant, because the model has no clock.
        own.self = id;
        own.membership = m_membership;
        m_initial.nodes[indexOf(id)] = intern(ModelNode(own, m_histories));
    }
    for (const NodeId id : m_ids)
        input(m_initial, id, StartProcess{});
    m_bounds = {};
}

void ZabModel::setInitialState(const State& state, const ModelBounds& bounds) {
    const auto sum = [](std::uint8_t a, std::uint8_t b) {
        return static_cast<std::uint8_t>(std::min(a + b, UINT8_MAX));
    };
    m_initial = state;
    m_bounds = {sum(state.eventCounts.crashCount, bounds.crashCount),
                sum(state.eventCounts.resetCount, bounds.resetCount), sum(state.eventCounts.txnCount, bounds.txnCount),
                sum(state.eventCounts.timeoutCount, bounds.timeoutCount),
                sum(state.eventCounts.resendCount, bounds.resendCount)};
}

// --- Events --------------------------------------------------------------------------------------------------------

void ZabModel::appendPossibleEvents(const State& state, std::vector<Event>& out) const {
    for (const NodeId to : m_ids) {
        for (const NodeId from : m_ids) {
            if (state.votes[linkOf(from, to)] != 0) out.push_back({Kind::DeliverVote, from, to});
            if (state.queues[linkOf(from, to)] != 0) out.push_back({Kind::DeliverPacket, from, to});
        }
    }
    for (const NodeId id : m_ids) {
        const SharedNode& n = at(state, id);
        if (!n.alive) {
            out.push_back({Kind::Restart, id, {}});
            continue;
        }
        if (n.syncing) out.push_back({Kind::Sync, id, {}});
        for (std::uint32_t timers = n.timers; timers != 0; timers &= timers - 1)
            out.push_back({Kind::Fire, id, {}, static_cast<TimerKind>(std::countr_zero(timers))});
        if (n.canPropose) out.push_back({Kind::Propose, id, {}});
        for (const NodeId peer : m_ids)
            if (peer > id && (isOpen(state, id, peer) || isOpen(state, peer, id)))
                out.push_back({Kind::Reset, id, peer});
        out.push_back({Kind::Kill, id, {}});
    }
}

bool ZabModel::allows(const State& state, const Event& event) const {
    const ModelBounds& used = state.eventCounts;
    if (event.kind == Kind::Propose) return used.txnCount < m_bounds.txnCount;
    if (event.kind == Kind::Reset) return used.resetCount < m_bounds.resetCount;
    if (event.kind == Kind::Kill) return used.crashCount < m_bounds.crashCount;
    if (event.kind != Kind::Fire) return true;
    if (event.timer == TimerKind::Notification) return used.resendCount < m_bounds.resendCount;
    return !isTimeout(event.timer) || used.timeoutCount < m_bounds.timeoutCount;
}

void ZabModel::enabled(const State& state, std::vector<Event>& out) const {
    const std::size_t before = out.size();
    appendPossibleEvents(state, out);
    out.erase(std::remove_if(out.begin() + static_cast<std::ptrdiff_t>(before), out.end(),
                             [&](const Event& e) { return !allows(state, e); }),
              out.end());
}

ZabModel::State ZabModel::apply(const State& before, Event event) {
    State state = before;
    switch (event.kind) {
        case Kind::DeliverVote: {
            const std::uint32_t vote = std::exchange(state.votes[linkOf(event.node, event.peer)], 0);
            input(state, event.peer, ReceiveMessage{event.node, m_messages[vote].value}, vote);
            break;
        }
        case Kind::DeliverPacket:
            deliverPacket(state, event.node, event.peer);
            break;
        case Kind::Sync:
            input(state, event.node, FinishSync{});
            break;
        case Kind::Fire:
            if (event.timer == TimerKind::Notification) ++state.eventCounts.resendCount;
            if (isTimeout(event.timer)) ++state.eventCounts.timeoutCount;
            input(state, event.node, FireTimer{event.timer}, static_cast<std::uint32_t>(event.timer));
            break;
        case Kind::Propose:
            ++state.eventCounts.txnCount;
            input(state, event.node, ProposeTxn{state.eventCounts.txnCount}, state.eventCounts.txnCount);
            break;
        case Kind::Reset:
            ++state.eventCounts.resetCount;
            input(state, event.node, BreakConnection{event.peer}, event.peer.value);
            input(state, event.peer, BreakConnection{event.node}, event.node.value);
            break;
        case Kind::Kill:
            ++state.eventCounts.crashCount;
            for (const NodeId from : m_ids)
                state.votes[linkOf(from, event.node)] = 0;
            input(state, event.node, KillProcess{});
            break;
        case Kind::Restart:
            input(state, event.node, StartProcess{});
            break;
    }
    return state;
}

void ZabModel::deliverPacket(State& state, NodeId from, NodeId to) {
    std::uint32_t& queue = state.queues[linkOf(from, to)];
    const std::uint32_t message = m_queues[queue].value.front();
    queue = withoutFirst(queue);
    if (message == EndOfConnection) {
        input(state, to, ReceiveClose{from}, from.value);
    } else {
        input(state, to, ReceiveMessage{from, m_messages[message].value}, message);
    }
}

// --- Steps ---------------------------------------------------------------------------------------------------------

void ZabModel::input(State& state, NodeId id, const NodeInput& input, std::uint32_t argument) {
    NodeId dialed;
    // Call dial() only after the last use of `result`, because dial() steps other nodes and may overwrite `result`.
    {
        const Result& result = cachedStep(state.nodes[indexOf(id)], input, argument);
        state.nodes[indexOf(id)] = result.node;
        if (state.violationIndex == 0) state.violationIndex = result.violation;
        for (const Output& output : result.outputs)
            execute(state, id, output, dialed);
    }
    if (dialed) dial(state, id, dialed);
}

/// Returns the result of a step. With CachingMode::On, the result is computed once per node state and input. `argument`
/// distinguishes inputs of the same kind by message, node, timer or transaction number.
const ZabModel::Result& ZabModel::cachedStep(std::uint32_t node, const NodeInput& input, std::uint32_t argument) {
    constexpr std::uint32_t MaxArguments = 1U << 24U;
    const auto* message = std::get_if<ReceiveMessage>(&input);
    const std::uint64_t from = message ? message->from.value : 0;
    QS_CHECK(argument < MaxArguments && node < (1U << 28U));
    const std::uint64_t key = std::uint64_t{node} << 36U | from << 32U | input.index() << 24U | argument;
    if (m_caching == CachingMode::Off) return m_last = computeStep(node, input);
    auto* found = findValue(m_results, key);
    if (found) return *found;
    return m_results.emplace(key, computeStep(node, input)).first->second;
}

ZabModel::Result ZabModel::computeStep(std::uint32_t number, const NodeInput& input) {
    ModelNode node = m_nodes[number].value.node;
    NodeOutputs outputs;
    node.step(input, outputs);
    Result result;
    if (node.violation()) result.violation = intern(*node.violation());
    for (const NodeOutput& output : outputs)
        result.outputs.push_back(internOutput(output));
    result.node = intern(std::move(node));
    return result;
}

ZabModel::Output ZabModel::internOutput(const NodeOutput& output) {
    if (const auto* sent = std::get_if<SentMessage>(&output)) {
        const bool vote = std::holds_alternative<zab::Notification>(sent->message);
        return {vote ? Output::Kind::Vote : Output::Kind::Packet, sent->to, intern(sent->message)};
    }
    if (const auto* closed = std::get_if<ClosedConnection>(&output))
        return {closed->isSilentClose ? Output::Kind::ClosedSilently : Output::Kind::Closed, closed->peer};
    if (const auto* dialed = std::get_if<DialedPeer>(&output)) return {Output::Kind::Dialed, dialed->peer};
    m_ghostOutputs.push_back(output);
    return {Output::Kind::Ghost, {}, static_cast<std::uint32_t>(m_ghostOutputs.size() - 1)};
}

void ZabModel::execute(State& state, NodeId id, const Output& output, NodeId& dialed) {
    switch (output.kind) {
        case Output::Kind::Vote:
            if (at(state, output.peer).alive) state.votes[linkOf(id, output.peer)] = output.index;
            break;
        case Output::Kind::Packet:
            if (isOpen(state, output.peer, id)) {
                std::uint32_t& queue = state.queues[linkOf(id, output.peer)];
                queue = withAppended(queue, output.index);
            }
            break;
        case Output::Kind::Closed:
        case Output::Kind::ClosedSilently:
            close(state, id, output.peer, output.kind == Output::Kind::ClosedSilently);
            break;
        case Output::Kind::Dialed:
            dialed = output.peer;
            break;
        case Output::Kind::Ghost:
            updateGhost(state, id, m_ghostOutputs[output.index]);
            break;
    }
}

/// Closes node `id`'s end of the connection to `peer`. Messages in flight to `id` are lost. Messages in flight to
/// `peer` are lost if `silently` is set; otherwise they arrive, followed by the end of the stream.
void ZabModel::close(State& state, NodeId id, NodeId peer, bool silently) {
    state.queues[linkOf(peer, id)] = 0;
    if (silently) {
        state.queues[linkOf(id, peer)] = 0;
    } else if (isOpen(state, peer, id)) {
        std::uint32_t& queue = state.queues[linkOf(id, peer)];
        queue = withAppended(queue, EndOfConnection);
    }
}

void ZabModel::dial(State& state, NodeId from, NodeId to) {
    if (!at(state, to).acceptsLearners) {
        input(state, from, ConnectionRefused{to}, to.value);
        return;
    }
    // Drop the messages of the previous connection, because the leader closes that connection when the new one opens.
    state.queues[linkOf(from, to)] = 0;
    state.queues[linkOf(to, from)] = 0;
    QS_CHECK(!isOpen(state, from, to));
    input(state, to, ConnectionOpened{from}, from.value);
    input(state, from, ConnectionOpened{to}, to.value);
}

void ZabModel::updateGhost(State& state, NodeId id, const NodeOutput& what) {
    std::vector<const DurableLog*> disks;
    disks.reserve(m_ids.size());
    for (const NodeId n : m_ids)
        disks.push_back(&node(state, n).durableLog());
    GhostState ghost = m_ghosts[state.ghostStateIndex].value;
    ghost.observe(id, what, disks, m_membership, m_histories);
    if (ghost.violation() && state.violationIndex == 0) state.violationIndex = intern(*ghost.violation());
    const Fingerprint hash = computeFingerprint(ghost);
    state.ghostStateIndex = m_ghosts.intern(std::move(ghost), hash);
}

std::optional<InvariantViolation> ZabModel::violated(const State& state) const {
    return state.violationIndex == 0 ? std::nullopt : std::optional(m_violations[state.violationIndex]);
}

// --- Interning -----------------------------------------------------------------------------------------------------

std::uint32_t ZabModel::intern(ModelNode node) {
    const Fingerprint hash = computeFingerprint(node);
    SharedNode shared{std::move(node)};
    const ModelNode& n = shared.node;
    shared.openEnds = n.connectedPeers().bits();
    shared.timers = n.armedTimerMask();
    shared.alive = n.isAlive();
    shared.syncing = n.isSyncing();
    shared.canPropose = n.canPropose();
    shared.acceptsLearners = n.acceptsLearners();
    return m_nodes.intern(std::move(shared), hash);
}

std::uint32_t ZabModel::intern(const zab::PeerMessage& message) {
    return m_messages.intern(message, computeFingerprint(message));
}

std::uint32_t ZabModel::intern(Queue queue) {
    const Fingerprint hash = fingerprintOfMessages(queue);
    return m_queues.intern(std::move(queue), hash);
}

std::uint32_t ZabModel::intern(const InvariantViolation& violation) {
    m_violations.push_back(violation);
    return static_cast<std::uint32_t>(m_violations.size() - 1);
}

std::uint32_t ZabModel::withAppended(std::uint32_t queue, std::uint32_t message) {
    const auto [it, isNew] = m_withAppended.try_emplace(std::uint64_t{queue} << 32U | message, 0);
    if (isNew) {
        Queue longer = m_queues[queue].value;
        longer.push_back(message);
        it->second = intern(std::move(longer));
    }
    return it->second;
}

std::uint32_t ZabModel::withoutFirst(std::uint32_t queue) {
    const auto [it, isNew] = m_withoutFirst.try_emplace(queue, 0);
    if (isNew) {
        const Queue& all = m_queues[queue].value;
        it->second = intern(Queue(all.begin() + 1, all.end()));
    }
    return it->second;
}

// --- Fingerprints --------------------------------------------------------------------------------------------------

Fingerprint ZabModel::fingerprintOfNode(std::uint32_t node) const {
    return m_caching == CachingMode::On ? m_nodes[node].fingerprint : computeFingerprint(m_nodes[node].value.node);
}

Fingerprint ZabModel::fingerprintOfMessage(std::uint32_t message) const {
    if (m_caching == CachingMode::On || message <= EndOfConnection) return m_messages[message].fingerprint;
    return computeFingerprint(m_messages[message].value);
}

Fingerprint ZabModel::fingerprintOfQueue(std::uint32_t queue) const {
    return m_caching == CachingMode::On ? m_queues[queue].fingerprint : fingerprintOfMessages(m_queues[queue].value);
}

Fingerprint ZabModel::fingerprintOfMessages(const Queue& queue) const {
    StateEncoding words;
    for (const std::uint32_t message : queue)
        append(fingerprintOfMessage(message), words);
    return fingerprintOf(words);
}

Fingerprint ZabModel::fingerprintOfGhost(std::uint32_t ghost) const {
    return m_caching == CachingMode::On ? m_ghosts[ghost].fingerprint : computeFingerprint(m_ghosts[ghost].value);
}

Fingerprint ZabModel::fingerprint(const State& state) const {
    // Two words per node, four per link, two for the ghost state, and two for the event counts and the violation.
    std::array<std::uint64_t, 2 * MaxVoters + 4 * MaxVoters * MaxVoters + 4> words;
    std::size_t n = 0;
    const auto add = [&](const Fingerprint& f) {
        words[n++] = f.high;
        words[n++] = f.low;
    };
    for (const NodeId id : m_ids)
        add(fingerprintOfNode(state.nodes[indexOf(id)]));
    for (const NodeId from : m_ids) {
        for (const NodeId to : m_ids) {
            if (from == to) continue;
            add(fingerprintOfMessage(state.votes[linkOf(from, to)]));
            add(fingerprintOfQueue(state.queues[linkOf(from, to)]));
        }
    }
    add(fingerprintOfGhost(state.ghostStateIndex));
    const ModelBounds& used = state.eventCounts;
    words[n++] = std::uint64_t{used.crashCount} | std::uint64_t{used.resetCount} << 8U |
                 std::uint64_t{used.txnCount} << 16U | std::uint64_t{used.timeoutCount} << 24U |
                 std::uint64_t{used.resendCount} << 32U;
    words[n++] = state.violationIndex != 0 ? 1 : 0;
    return fingerprintOf(std::span(words.data(), n));
}

// --- Descriptions --------------------------------------------------------------------------------------------------

trace::MessageKind ZabModel::nextMessageKind(const State& state, NodeId from, NodeId to) const {
    const std::uint32_t message = m_queues[state.queues[linkOf(from, to)]].value.front();
    return message == EndOfConnection ? trace::MessageKind::End : zab::kindOf(m_messages[message].value);
}

std::string ZabModel::status(const State& state) const {
    std::string out;
    for (const NodeId id : m_ids) {
        if (!out.empty()) out += "; ";
        const zab::Peer* peer = node(state, id).peer();
        out += peer ? trace::formatNodeStatus(
                          Protocol::Zab, id, {peer->role(), peer->epoch().value, {}, peer->core().history().lastZxid()},
                          peer->serving(), false)
                    : toString(id) + " down";
    }
    return out;
}

}  // namespace qs::model_check
