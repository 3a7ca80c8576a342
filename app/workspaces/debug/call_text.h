// The display text for a CallList entry: the client, its request and the result.
#pragma once

#include <QString>

#include "app/model/run/run.h"
#include "app/views/topology/client_cards.h"

namespace qs::app {

struct CallText {
    VirtualTime time;
    QString clientName;  ///< As formatted by clientListName().
    QString verb;        ///< For example "set", "event" or "connect". Empty if the client was not involved.
    QString target;      ///< A path or a node. If there is no verb, describes what happened.
    QString result;
    ResponseStatus status = ResponseStatus::Pending;
    /// Time from request to response, or until now if still pending. Empty if the entry is not a request.
    QString latency;

    QString request() const { return verb.isEmpty() || target.isEmpty() ? verb + target : verb + u' ' + target; }
};

/// Formats calls as they appeared at the run's cursor. Caches the last znode tree, because adjacent entries often share
/// it.
class CallFormatter {
public:
    explicit CallFormatter(const Run& run) : m_run(run) {}
    CallText format(const Call& call);
    /// Returns the name that commands use for the entry's client, or an empty string if it has none.
    std::string clientNameOf(const Call& call) const;

private:
    /// Returns the entry's session, or a null ID if it is unknown.
    SessionId sessionOf(const Call& call) const;
    void formatRequest(const Call& call, const trace::ClientCall& clientCall, CallText& out);
    void formatExpiry(const Call& call, const trace::SessionExpired& expired, CallText& out);
    void formatDisconnect(const Call& call, const trace::ClientDisconnected& disconnected, CallText& out) const;
    void formatFault(const trace::ClientLinkChanged& fault, CallText& out) const;
    QString successText(const Call& call, const trace::ClientCall& clientCall, const trace::ClientReturn& response);
    QString writeResultText(const tree::Txn& txn, const std::string& path) const;
    const tree::Tree& treeAfter(trace::TxnRef txn);

    const Run& m_run;
    trace::TxnRef m_txn;
    std::optional<tree::Tree> m_tree;  ///< The tree after m_txn was applied.
};

/// Formats a duration, such as "3 ms" or "2.6 s".
QString elapsedText(VirtualTime span);

}  // namespace qs::app
