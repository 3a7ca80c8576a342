// Words for an entry of CallList: who asked what, and what came back.
#pragma once

#include <QString>

#include "app/model/run/run.h"
#include "app/views/topology/client_cards.h"

namespace qs::app {

struct CallText {
    VirtualTime at;
    QString client;  ///< as clientListName() has it
    QString verb;    ///< "set", "event", "connect"; empty: the client had no part in it
    QString object;  ///< a path or a node; without a verb, what happened
    QString result;
    ResponseStatus sign = ResponseStatus::Pending;
    QString latency;  ///< time from the request to the answer, or until now if there is none; empty: it was no request

    QString request() const { return verb.isEmpty() || object.isEmpty() ? verb + object : verb + u' ' + object; }
};

/// Makes the words for the moment that the index of the run shows. Remembers the last tree of znodes that it needed,
/// because neighbours in the list often have the same.
class CallFormatter {
public:
    explicit CallFormatter(const Run& run) : m_run(run) {}
    CallText format(const Call& call);
    /// The name by which commands know the client that the entry is about; empty: it has none.
    std::string clientOf(const Call& call) const;

private:
    /// The session that the entry is about; none: not known.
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
    std::optional<tree::Tree> m_tree;  ///< the tree after m_txn
};

/// "3 ms", "2.6 s".
QString elapsedText(VirtualTime span);

}  // namespace qs::app
