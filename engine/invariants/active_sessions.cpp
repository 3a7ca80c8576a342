// S-20: a client keeps its session while it is in contact with a node that has timely, two-way links to the leader.
//
// The checker assumes no bound on any latency, so a busy machine cannot cause a false alarm. A request counts only once
// its node has reached its next heartbeat, and the leader has received what the node sent at that heartbeat.
// Source: verification.md 2.

#include <algorithm>
#include <deque>
#include <map>
#include <utility>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"

namespace qs::invariants {

namespace {

class ActiveSessions : public Checker {
public:
    explicit ActiveSessions(const TimeLimits& limits)
        : Checker(
              "S-20", "Active sessions survive",
              "A session does not expire while its client uses a node that has timely, two-way links to the leader.",
              trace::EventTypeSet::of<trace::RoleChanged, trace::ServingStopped, trace::NodeKilled,
                                      trace::SessionOpened, trace::ClientDisconnected, trace::ClientCall,
                                      trace::TimerFired, trace::MessageSent, trace::MessageReceived,
                                      trace::SessionExpired>()),
          m_tick(limits.tick) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        if (const auto* changed = trace::as<trace::RoleChanged>(r)) {
            m_nodes[r.node].follow(changed->leader);
        } else if (trace::as<trace::ServingStopped>(r)) {
            m_nodes[r.node].unreported.clear();
        } else if (trace::as<trace::NodeKilled>(r)) {
            m_nodes[r.node].follow({});
            m_nodes[r.node].timeouts.clear();
        } else if (const auto* opened = trace::as<trace::SessionOpened>(r)) {
            m_nodes[r.node].timeouts[opened->connection] = VirtualTime::ofMs(opened->timeoutMs);
        } else if (const auto* closed = trace::as<trace::ClientDisconnected>(r)) {
            m_nodes[r.node].timeouts.erase(closed->connection);
        } else if (const auto* call = trace::as<trace::ClientCall>(r)) {
            onCall(r, *call);
        } else if (const auto* fired = trace::as<trace::TimerFired>(r)) {
            onTimer(r, fired->timer);
        } else if (const auto* sent = trace::as<trace::MessageSent>(r)) {
            onSent(r, *sent);
        } else if (const auto* received = trace::as<trace::MessageReceived>(r)) {
            onReceived(r, *received);
        } else if (const auto* expired = trace::as<trace::SessionExpired>(r)) {
            onExpired(r, expired->session);
        }
    }

private:
    /// A request that a node has received.
    struct Contact {
        VirtualTime at;
        VirtualTime timeout;
        std::int64_t leaderTickCount = 0;
    };
    using Contacts = std::map<SessionId, Contact>;

    /// The contacts that a node had to report at one heartbeat.
    struct Report {
        NodeId leader;
        Contacts contacts;
        std::uint64_t message = 0;  ///< The seq of the first heartbeat that the node has sent since, or 0.
        bool isReceived = false;

        /// Whether the link has delayed or lost the report. If the node has sent nothing, the link is not to blame.
        bool isInTransit() const { return message != 0 && !isReceived; }
    };

    struct Node {
        NodeId leader;
        bool hasHeardLeader = false;  ///< A message from the leader has arrived since the last heartbeat.
        std::int64_t tickCount = 0;   ///< How often this node has looked for expired sessions.
        std::uint64_t lastTickSeq = 0;
        std::map<ConnectionId, VirtualTime> timeouts;
        Contacts unreported;
        std::deque<Report> reports;  ///< Oldest first.

        void follow(NodeId newLeader) {
            leader = newLeader;
            hasHeardLeader = false;
            unreported.clear();
        }
    };

    void onCall(const trace::Record& r, const trace::ClientCall& call) {
        Node& node = m_nodes[r.node];
        auto* timeout = findValue(node.timeouts, call.connection);
        if (!node.leader || !timeout) return;

        node.unreported[call.session] = {r.at, *timeout, m_nodes[node.leader].tickCount};
    }

    void onTimer(const trace::Record& r, TimerKind timer) {
        if (timer == TimerKind::Heartbeat) onHeartbeat(r);
        if (timer != TimerKind::SessionTick) return;

        Node& node = m_nodes[r.node];
        ++node.tickCount;
        node.lastTickSeq = r.seq;
        if (node.leader != r.node) return;

        onHeartbeat(r);  // The leader knows the requests of its own clients.
        const auto hasReports = [](const auto& each) { return !each.second.reports.empty(); };
        recordEvaluation(std::ranges::any_of(m_nodes, hasReports));
    }

    /// A ZAB learner reports its sessions when it receives a PING. Other replicas have a timer.
    void onHeartbeat(const trace::Record& r) {
        Node& node = m_nodes[r.node];
        const auto hasTimedOut = [&r](const auto& each) { return r.at - each.second.at >= each.second.timeout; };
        while (!node.reports.empty() && std::ranges::all_of(node.reports.front().contacts, hasTimedOut))
            node.reports.pop_front();

        const bool isLinked = std::exchange(node.hasHeardLeader, false) || node.leader == r.node;
        Contacts contacts = std::exchange(node.unreported, {});
        if (isLinked && !contacts.empty()) node.reports.push_back({node.leader, std::move(contacts)});
    }

    void onSent(const trace::Record& r, const trace::MessageSent& sent) {
        if (!trace::isHeartbeat(sent.kind)) return;

        for (Report& report : m_nodes[r.node].reports)
            if (report.leader == sent.to && report.message == 0) report.message = r.seq;
    }

    void onReceived(const trace::Record& r, const trace::MessageReceived& received) {
        Node& node = m_nodes[r.node];
        const bool isFromLeader = received.from == node.leader;
        if (isFromLeader) node.hasHeardLeader = true;
        if (isFromLeader && received.kind == MessageKind::Ping) onHeartbeat(r);
        if (!trace::isHeartbeat(received.kind)) return;

        for (Report& report : m_nodes[received.from].reports)
            if (report.message == received.sent) report.isReceived = true;
    }

    /// The leader's ticks measure time on its own clock, which may drift. They also stay correct if a busy recorder
    /// gives late records the same time. The times of the records protect against a tickTime that has been changed.
    bool isWithinTimeout(const Contact& contact, const trace::Record& expiry) const {
        const std::int64_t ticks = m_nodes.at(expiry.node).tickCount - contact.leaderTickCount;
        return VirtualTime{ticks * m_tick.us} < contact.timeout && expiry.at - contact.at < contact.timeout;
    }

    void onExpired(const trace::Record& r, SessionId session) {
        const bool isTimeout = r.cause != 0 && r.cause == m_nodes[r.node].lastTickSeq;
        if (!isTimeout) return;  // A command has expired the session.

        for (const auto& [id, node] : m_nodes) {
            for (const Report& report : node.reports) {
                auto* contact = findValue(report.contacts, session);
                if (report.leader != r.node || report.isInTransit() || !contact) continue;
                if (!isWithinTimeout(*contact, r)) continue;

                return reportViolation(r, makeText<Phrase::ActiveSessionExpired>(session, id, contact->at));
            }
        }
    }

    VirtualTime m_tick;
    std::map<NodeId, Node> m_nodes;
};

}  // namespace

std::unique_ptr<Checker> makeActiveSessionsChecker(const TimeLimits& limits) {
    return makeChecker<ActiveSessions>(limits);
}

}  // namespace qs::invariants
