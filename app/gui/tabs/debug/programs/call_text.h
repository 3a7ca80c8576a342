// The display text for a CallList entry: the client, its request and the result.
#pragma once

#include <QString>
#include <QStringList>

#include "app/model/run/run.h"

namespace qs::tabs {

/// Selects the color and the icon of a result. A Neutral entry is neither a success nor a failure.
enum class CallStatus { Pending, Success, Failure, Unknown, Neutral };

struct CallText {
    VirtualTime time;
    QString clientName;  ///< The label of the process, or else the name of the client.
    /// For example "set", "event" or "connect". Empty if the client did not initiate or receive the call.
    QString verb;
    /// The znode path or server that the call refers to. If `verb` is empty, a description of what happened.
    QString target;
    QString result;
    CallStatus status = CallStatus::Pending;
    /// Time from request to response, or until now if still pending. Empty if the entry is not a request.
    QString latencyText;
    VirtualTime latency;  ///< The duration in `latencyText`, or 0.
    SessionId session;
    Zxid zxid;                 ///< The transaction of an answered write, or 0.
    QStringList operations;    ///< All operations of a multi, such as "create /a".
    int failedOperation = -1;  ///< The index of the operation that made the multi fail, or -1.

    QString requestText() const { return verb.isEmpty() || target.isEmpty() ? verb + target : verb + u' ' + target; }
    /// Lists the operations of a multi on separate lines. A long list is limited to those around the failed one.
    QString operationList() const;
};

/// Formats client calls as they appeared at the displayed point in the run. Caches the most recently used znode tree,
/// because adjacent calls often refer to the same tree.
class CallFormatter {
public:
    explicit CallFormatter(const model::Run& run) : m_run(&run) {}
    CallText format(const model::ClientCallEntry& call);
    /// Returns the programKeyOf() the call's client, or an empty string if the client is unknown.
    std::string programOf(const model::ClientCallEntry& call) const;

private:
    /// Returns the call's session, or a null ID if the session is unknown.
    SessionId sessionOf(const model::ClientCallEntry& call) const;
    void formatRequest(const model::ClientCallEntry& call, const trace::ClientCall& clientCall, CallText& out);
    void formatExpiry(const model::ClientCallEntry& call, const trace::SessionExpired& expired, CallText& out);
    void formatDisconnect(const model::ClientCallEntry& call, const trace::ClientDisconnected& disconnected,
                          CallText& out) const;
    void formatFault(const ClientFault& fault, CallText& out) const;
    QString successText(const model::ClientCallEntry& call, const trace::ClientCall& clientCall,
                        const trace::ClientReturn& response);
    QString writeResultText(const tree::Txn& txn, const std::string& path) const;
    const tree::Tree& treeAfter(trace::TxnRef txn);

    const model::Run* m_run;
    trace::TxnRef m_txn;
    std::optional<tree::Tree> m_tree;  ///< The tree after m_txn was applied.
};

}  // namespace qs::tabs
