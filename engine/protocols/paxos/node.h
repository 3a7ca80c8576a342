// A Paxos node. It is a value type that holds any combination of the three roles.
// Source: Lamport, "Paxos Made Simple" (2001), section 2.1: "a single process may act as more than one agent".
#pragma once

#include "engine/protocols/paxos/acceptor.h"
#include "engine/protocols/paxos/learner.h"
#include "engine/protocols/paxos/proposer.h"

namespace qs::paxos {

class Node {
public:
    Node(const Config& config, const PaxosDurableState& disk);

    /// `isRestart` is true if the node has run before.
    void start(bool isRestart, Effects& out);
    /// Handles one input. A Propose input is allowed only if this node is a proposer.
    void step(const Input& input, Effects& out);

    const Config& config() const { return m_core.config(); }
    const std::optional<Proposer>& proposer() const { return m_proposer; }
    const std::optional<Acceptor>& acceptor() const { return m_acceptor; }
    const std::optional<Learner>& learner() const { return m_learner; }

private:
    void dispatch(NodeId from, const Message& message, Effects& out);
    void onTimer(TimerKind timer, Effects& out);
    void drainLoopback(Effects& out);

    Core m_core;
    std::optional<Proposer> m_proposer;
    std::optional<Acceptor> m_acceptor;
    std::optional<Learner> m_learner;
};

}  // namespace qs::paxos
