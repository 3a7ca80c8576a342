// Core: what the roles of one node share. It numbers the persists, and keeps the messages that a role sends to another
// role of the same node: these leave no effect, but wait for their persist like all others.
#pragma once

#include <deque>
#include <optional>

#include "engine/base/paxos_rules.h"
#include "engine/protocols/common/outbox.h"
#include "engine/protocols/paxos/effects.h"

namespace qs::paxos {

struct Config {
    NodeId self;
    PaxosRules rules;
    Backoff backoff = Backoff::Random;
    VirtualTime retryInterval =
        VirtualTime::ofMs(200);  ///< time until unanswered messages are repeated; mean of the back-off
    std::uint64_t seed = 1;      ///< of the random back-off
};

class Core {
public:
    explicit Core(Config config) : m_config(config) {}

    const Config& config() const { return m_config; }
    const PaxosRules& rules() const { return m_config.rules; }

    /// Returns the id of the persist, for send().
    std::uint64_t save(DurableOp op, Effects& out) {
        out.push_back(Persist{++m_lastPersist, std::move(op)});
        return m_lastPersist;
    }
    /// Sends `message` as soon as the persist `after` is durable; 0: at once.
    void send(NodeId to, std::uint64_t after, Message message, Effects& out);
    /// Sends `message` to each of the nodes.
    void send(const NodeSet& to, std::uint64_t after, const Message& message, Effects& out) {
        for (const NodeId node : to.nodes())
            send(node, after, message, out);
    }

    /// Tells the trace an event. `value` becomes its text.
    static void emitEvent(trace::Event event, Effects& out, const Value& value = {}) {
        out.push_back(Emit{{event, nullptr, value}});
    }

    /// The last persist, for send(); 0: there is none.
    std::uint64_t lastPersist() const { return m_lastPersist; }

    void onPersisted(std::uint64_t id);
    /// Takes the next message of this node to itself that may arrive now; nullopt: there is none.
    std::optional<Message> takeLoopbackMessage();

private:
    Config m_config;
    std::uint64_t m_lastPersist = 0;
    machine::Outbox<Message> m_waiting;  ///< messages to itself that wait for their persist
    std::deque<Message> m_loopback;      ///< messages to itself that may arrive
};

}  // namespace qs::paxos
