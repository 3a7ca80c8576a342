#include <algorithm>
#include <deque>
#include <map>
#include <set>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"

namespace qs::invariants {

namespace {

/// Checks only quorum connections. On the election channel, a newer vote replaces an older one, and loss and
/// duplication are legal.
class Fifo : public Checker {
public:
    Fifo()
        : Checker("Z-22", "FIFO channels",
                  "The messages received on a connection are a prefix of those sent, in order. Nothing is received "
                  "after the connection closes.",
                  trace::EventTypeSet::of<trace::MessageSent, trace::MessageReceived, trace::MessageDropped,
                                          trace::MessageDuplicated, trace::ConnectionClosed>()) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        if (const auto* sent = trace::as<trace::MessageSent>(r)) {
            if (sent->channel != trace::Channel::Quorum) return;
            m_directions[{sent->connection, r.node}].push_back(r.seq);
            m_connections.emplace(r.seq, sent->connection);
        } else if (const auto* received = trace::as<trace::MessageReceived>(r)) {
            if (received->channel == trace::Channel::Quorum) onReceived(r, *received);
        } else if (const auto* dropped = trace::as<trace::MessageDropped>(r)) {
            onDropped(r, *dropped);
        } else if (const auto* repeated = trace::as<trace::MessageDuplicated>(r)) {
            if (m_connections.contains(repeated->copy)) m_copies.insert(repeated->copy);
        } else if (const auto* closed = trace::as<trace::ConnectionClosed>(r)) {
            if (closed->channel != trace::Channel::Quorum) return;
            m_closed.insert({closed->connection, r.node});
        }
    }

private:
    using Direction = std::pair<std::uint32_t, NodeId>;  ///< a connection and the sending node

    void onReceived(const trace::Record& r, const trace::MessageReceived& e) {
        recordEvaluation(true);
        const auto known = m_connections.find(e.sent);
        if (known == m_connections.end()) {
            reportViolation(r, makeText<Phrase::ArrivesTwice>(e.kind, e.from, r.node));
            return;
        }
        const Direction direction{known->second, e.from};
        m_connections.erase(known);
        if (m_closed.contains({direction.first, r.node}))
            reportViolation(r, makeText<Phrase::ArrivesAfterClose>(e.kind, e.from, r.node));
        if (m_copies.erase(e.sent) > 0) reportViolation(r, makeText<Phrase::ArrivesTwice>(e.kind, e.from, r.node));
        if (m_lost.contains(direction)) {
            reportViolation(r, makeText<Phrase::ArrivesAfterLoss>(e.kind, e.from, r.node));
        }
        const std::deque<std::uint64_t>& waiting = m_directions[direction];
        if (std::find(waiting.begin(), waiting.end(), e.sent) == waiting.end()) {
            reportViolation(r, makeText<Phrase::ReceivedUnsentMessage>(e.kind, r.node, e.from));
        } else if (waiting.front() != e.sent) {
            reportViolation(r, makeText<Phrase::MessageReordered>(e.kind, e.from, r.node, waiting.front()));
        }
        removeMessage(direction, e.sent);
    }

    void onDropped(const trace::Record& r, const trace::MessageDropped& e) {
        const auto known = m_connections.find(e.sent);
        if (known == m_connections.end()) return;
        // The record identifies the sender only if a command dropped the message. For any other drop, search both
        // directions of the connection.
        if (e.reason == trace::DropReason::DroppedByCommand) {
            m_lost.insert({known->second, r.node});
            removeMessage({known->second, r.node}, e.sent);
        } else {
            for (auto direction = m_directions.lower_bound({known->second, NodeId{}});
                 direction != m_directions.end() && direction->first.first == known->second; ++direction) {
                std::erase(direction->second, e.sent);
            }
        }
        m_connections.erase(known);
    }

    void removeMessage(const Direction& direction, std::uint64_t sent) {
        auto* found = findValue(m_directions, direction);
        if (!found) return;
        if (!found->empty() && found->front() == sent) {
            found->pop_front();
        } else {
            std::erase(*found, sent);
        }
    }

    std::map<Direction, std::deque<std::uint64_t>> m_directions;  ///< messages in flight, in send order
    std::map<std::uint64_t, std::uint32_t> m_connections;         ///< connection of each message in flight
    std::set<std::pair<std::uint32_t, NodeId>> m_closed;          ///< closed endpoints, as (connection, node)
    std::set<Direction> m_lost;                                   ///< directions that lost a message
    std::set<std::uint64_t> m_copies;                             ///< duplicates that are still in flight
};

}  // namespace

std::unique_ptr<Checker> makeFifoChecker() {
    return makeChecker<Fifo>();
}

}  // namespace qs::invariants
