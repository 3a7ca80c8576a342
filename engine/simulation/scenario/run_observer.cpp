#include "engine/simulation/scenario/run_observer.h"

#include <algorithm>
#include <utility>

#include "engine/base/containers.h"
#include "engine/base/overload.h"
#include "engine/trace/command/command.h"
#include "engine/zookeeper/tree/path_pattern.h"

namespace qs::scenario {

void RunObserver::recordCommitted(trace::TxnRef txn, const trace::Tables& tables) {
    const tree::TxnPtr& known = tables.txn(txn);
    if (!known) return;
    const bool undoesWrites = m_program.hasAppeared() && isOneOf<tree::CloseSessionTxn>(known->body);
    if (undoesWrites) m_program.endSession(known->session);
    for (const std::string_view path : tree::pathsOf(known->body)) {
        if (undoesWrites) {
            m_committed.erase(std::string(path));
        } else if (!m_committed.contains(path)) {
            m_committed.emplace(path);
        }
    }
}

void RunObserver::observeCommand(const command::Command& command) {
    if (!command::injectsFault(command)) return;

    for (const std::string& pattern : std::exchange(m_checkedPaths, {}))
        std::erase_if(m_committed, [&](const std::string& path) { return tree::matchesPattern(path, pattern); });
}

void RunObserver::observe(const std::vector<trace::Record>& records, const trace::Tables& tables) {
    for (const std::uint64_t received : std::exchange(m_receivedAcks, {}))
        m_acks.erase(received);
    constexpr std::size_t MaxProposals = 100'000;  // far more than can be in flight
    while (m_proposed.size() > MaxProposals)
        m_proposed.erase(m_proposed.begin());
    constexpr std::size_t MaxPaths = 1'000'000;  // A run that reads statements from a pipe can last indefinitely.
    if (m_committed.size() + m_fired.size() > MaxPaths) {
        m_committed.clear();
        m_fired.clear();
        m_checkedPaths.clear();
    }
    for (const trace::Record& r : records) {
        m_program.observe(r, tables);
        m_staleReads.observe(r, tables);
        for (const trace::TxnRef txn : m_order.advance(r, tables))
            recordCommitted(txn, tables);
        if (const auto* decided = trace::as<trace::Committed>(r)) {
            // Record the transaction explicitly, because after a fault outside the fault model it may not extend the
            // committed history.
            recordCommitted(decided->txn, tables);
        } else if (const command::Command* command = trace::commandOf(r, tables)) {
            observeCommand(*command);
        } else if (const auto* proposed = trace::as<trace::Proposed>(r)) {
            m_proposed.insert_or_assign(proposed->zxid, proposed->txn);
        } else if (const auto* sent = trace::as<trace::MessageSent>(r)) {
            if (sent->kind == MessageKind::Ack) m_acks.emplace(r.seq, sent->zxid());
        } else if (const auto* received = trace::as<trace::MessageReceived>(r)) {
            if (received->kind == MessageKind::Ack) m_receivedAcks.push_back(received->sent);
        } else if (const auto* watch = trace::as<trace::WatchFired>(r)) {
            ++m_fired[tables.text(watch->path)];
        } else if (const auto* sync = trace::as<trace::SyncChosen>(r)) {
            m_sync.insert_or_assign(sync->learner, sync->mode);
        } else if (const auto* serving = trace::as<trace::ServingStarted>(r)) {
            m_epochs.insert_or_assign(r.node, serving->epoch);
        } else if (trace::as<trace::NodeKilled>(r)) {
            m_sync.erase(r.node);
            m_learned.erase(r.node);
        } else if (const auto* chosen = trace::as<trace::ValueChosen>(r)) {
            m_chosen.insert(tables.text(chosen->value));
        } else if (const auto* learned = trace::as<trace::ValueLearned>(r)) {
            m_learned.insert_or_assign(r.node, tables.text(learned->value));
        } else if (const auto* begun = trace::as<trace::BallotStarted>(r)) {
            m_ballots.insert(begun->ballot);
        } else if (const auto* lock = trace::as<trace::ClientLockChanged>(r)) {
            m_holders.erase(tables.text(lock->client));
            if (lock->token != Zxid{}) m_holders.insert(tables.text(lock->client));
        } else if (const auto* client = trace::as<trace::ClientChanged>(r)) {
            if (client->state == trace::ClientProcessState::Dead) m_holders.erase(tables.text(client->client));
        }
    }
}

void RunObserver::restore(const trace::Checkpoint& checkpoint, const trace::Tables& tables) {
    m_order = invariants::CommittedOrder(checkpoint.lastCommittedTxn(tables));
    m_proposed.clear();
    for (const trace::Record& r : checkpoint.retained)
        if (isOneOf<trace::Proposed, trace::ServingStarted>(r.event)) observe({r}, tables);
}

void RunObserver::observe(std::vector<client::ResponseWithClientName> responses) {
    if (responses.empty()) return;
    const auto count = [this](const client::ResponseWithClientName& response) {
        m_responseBytes += client::payloadBytes(response);
    };
    for (client::ResponseWithClientName& a : responses) {
        auto& of = m_responses[a.client];
        --m_pending[a.client];
        --m_totalPendingRequestCount;
        if (m_ignored.erase({a.client, a.requestNumber}) > 0) continue;
        count(of.emplace_back(std::move(a)));
    }
    if (!exceedsResponseLimit()) return;
    m_responseBytes = 0;  // Recount, because steps may have consumed responses since the last count.
    for (const auto& [client, kept] : m_responses)
        std::ranges::for_each(kept, count);
}

void RunObserver::onClientKilled(const std::string& client) {
    int& abandoned = m_abandoned[client];
    m_totalPendingRequestCount -= pendingRequestCount(client) - abandoned;
    abandoned = pendingRequestCount(client);
}

bool RunObserver::hasCommittedPath(std::string_view pattern) const {
    return std::ranges::any_of(m_committed, [&](const auto& path) { return tree::matchesPattern(path, pattern); });
}

std::optional<trace::SyncMode> RunObserver::lastSyncMode(NodeId node) const {
    auto* found = findValue(m_sync, node);
    return found ? std::optional(*found) : std::nullopt;
}

void RunObserver::forgetPastEvents() {
    m_staleReads = {};
    m_program = {};
    m_committed.clear();
    m_fired.clear();
    m_sync.clear();
    m_chosen.clear();
    m_learned.clear();
    m_ballots.clear();
}

std::deque<client::ResponseWithClientName>& RunObserver::responses(const std::string& client) {
    return m_responses[client];
}

}  // namespace qs::scenario
