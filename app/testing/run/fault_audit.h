// Decides from the trace whether a run has tested anything. The program must have connected, and each fault must have
// reached it:
// - `drop response` must have dropped a response, and `inject` must have fired. This also applies to a run without a
// program.
// - A cut of a client must include the client's server, or be active while the client looks for a server.
// - Any other fault needs a session that the program is still using, or must last until the program connects.
// - An expiry must also have ended the session, and a lasting fault must coincide with a request, a lost connection,
//   a change of leader or a ping.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <tuple>

#include "engine/trace/command/command.h"
#include "engine/trace/recording/recording.h"

namespace qs::app {

class FaultAudit {
public:
    struct Options {
        bool hasProgram = false;
        /// For a cluster that others use too, the time at which the run began. Commands from users are then ignored.
        std::optional<VirtualTime> sharedSince = {};
    };
    /// An open session of the program.
    struct Session {
        std::string client;  ///< Empty if a newer session has taken over the name.
        NodeId server = {};  ///< None while the client is disconnected.
        ConnectionId connection = {};
        bool isBeingDropped = false;  ///< A command is about to close the connection.
        bool isAbandoned = false;     ///< The client itself has closed the connection, so it has probably exited.
        bool isClosing = false;       ///< The client has asked to close the session.
    };
    using InjectedFault = trace::Verdict::InjectedFault;

    explicit FaultAudit(const Options& options) : m_options(options) {}

    /// Reads what is new in the recording, which must be the same in every call. Returns the new faults.
    std::vector<InjectedFault> follow(trace::Recording& recording);
    /// Reports when the program's last process exited.
    void setExitTime(VirtualTime time) { m_exitTime = time; }
    VirtualTime exitTime() const { return m_exitTime; }

    /// Returns why the run would have tested nothing if it ended at `now`, or nullopt if it is a valid test.
    std::optional<trace::Verdict> problem(VirtualTime now) const;
    /// Returns when the program's first session opened, or never().
    VirtualTime connectTime() const { return m_connectTime; }
    VirtualTime firstRequestTime() const { return m_firstRequestTime; }
    /// Returns the time by which the program has had its chance to fail: a moment after it has reacted to the last
    /// fault, or else a session timeout after that fault.
    VirtualTime settleTime() const;
    /// Returns true if the program has a session in use, or has had one a moment ago.
    bool isUsingCluster(VirtualTime now) const;
    /// Returns true if a connection of the program has clearly outlived `time`.
    bool wasConnectedAfter(VirtualTime time, VirtualTime now) const;
    /// Returns true if the last fault has broken a connection, and the program is neither connected nor has closed a
    /// session since.
    bool hasVanished() const;
    /// Returns true if there has been a fault, and a client is away without having closed its session.
    bool hasLostClient() const;
    /// Returns true if a fault has taken effect by `time`, and no `inject` command is still waiting.
    bool hasInjected(VirtualTime time) const;
    /// Returns true while an `inject` command is waiting.
    bool isArmed() const;
    /// Returns true while a client is expected to reconnect and to learn that its session has expired.
    bool hasUnnoticedExpiry(VirtualTime now) const;
    /// A test often closes its clients before it reports a failure. Returns the moment before that, or else `now`.
    VirtualTime timeBeforeTeardown(VirtualTime now) const;
    const std::map<SessionId, Session>& sessions() const { return m_sessions; }
    /// Returns the latest faults, oldest first.
    const std::vector<InjectedFault>& faults() const { return m_faults; }

private:
    enum class Need { OwnTarget, Trigger, DroppedResponse, CutConnection, EndedSession, Contact, Activity };
    /// One thing that must still happen before a fault counts as having reached the program.
    struct PendingFault {
        InjectedFault fault;
        std::uint64_t seq = 0;
        Need need = Need::Contact;
        std::string client;  ///< The only client that the fault can reach, or empty for any.
        /// Whether any later sign of life from the client shows that the fault has reached it.
        bool awaitsContact = false;
        std::set<std::tuple<FaultKind, NodeId, NodeId, std::string>> activeEffects = {};
        VirtualTime endTime = VirtualTime::never();  ///< When the last effect ended.
        SessionId session = {};                      ///< Set only for Need::EndedSession.
    };

    void observe(const trace::Record& record, const trace::SegmentTables& tables);
    void onCommand(const trace::Record& record, trace::CommandSource source, const std::string& text);
    void onFault(const trace::Record& record, const command::Command& command, const std::string& text);
    void onEffect(const trace::Record& record, const trace::FaultChanged& change, const std::string& client = {});
    void onSessionOpened(const trace::Record& record, const trace::SessionOpened& opened);
    void onDisconnected(VirtualTime time, const trace::ClientDisconnected& gone, const std::string& reason);
    void onContact(const std::string& client);
    void onReaction(const std::string& client, VirtualTime time);
    bool isConnected() const;
    void checkCuts();
    void onActivity(VirtualTime time);

    const Options m_options;
    std::uint64_t m_lastSeq = 0;
    std::map<ConnectionId, std::string> m_connecting;  ///< The program's connections that have no session yet.
    std::map<SessionId, Session> m_sessions;
    std::map<std::string, NodeSet> m_cuts;  ///< The servers that each of the program's clients cannot reach.
    std::set<std::string> m_otherPrograms;  ///< The names of the external clients that are not under test.
    std::vector<InjectedFault> m_faults;
    std::vector<PendingFault> m_pending;
    std::string m_lastTarget;  ///< The client of the last fault, or empty.
    VirtualTime m_connectTime = VirtualTime::never();
    VirtualTime m_firstRequestTime = VirtualTime::never();
    VirtualTime m_reactionTime = VirtualTime::never();
    VirtualTime m_exitTime = VirtualTime::never();
    VirtualTime m_teardownTime = VirtualTime::never();  ///< Since this time, the program has only closed sessions.
    VirtualTime m_lastUseTime;                          ///< When a session or a connection of the program last ended.
    VirtualTime m_lastOpenTime;
    bool m_expectsReconnect = false;  ///< The last fault has broken a connection that no other fault blocks.
    VirtualTime m_longestTimeout;
    std::deque<VirtualTime> m_expiryDeadlines;  ///< When to stop waiting for each client to notice its expiry.
};

}  // namespace qs::app
