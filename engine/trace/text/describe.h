// Describes trace records and transactions for transcripts, the command line and the GUI.
#pragma once

#include <string>

#include "engine/trace/record/tables.h"
#include "engine/trace/text/description.h"

namespace qs::trace {

/// Supplies context for record descriptions, such as client names. The default implementation is for transcripts, which
/// show only the content of each record. The GUI overrides the methods to add what it knows about the run's clients.
class DescriptionContext {
public:
    virtual ~DescriptionContext() = default;
    /// Returns the display name of the session's client, such as "client ada", or an empty string if it is unknown.
    virtual std::string clientNameOf(SessionId) const { return {}; }
    /// Returns the session of a connection, or no session if it is unknown.
    virtual SessionId sessionOf(ConnectionId) const { return {}; }
    /// Returns the current name of a client that may have been renamed since the record.
    virtual std::string currentClientName(const std::string& client) const { return client; }
    /// Names a transaction in a sentence. Transcripts use the notation of commands, which is a zxid in every protocol.
    virtual std::string txnPhrase(Zxid id) const { return "zxid " + toString(id); }
    /// Like txnPhrase(), but returns only the identifier.
    virtual std::string txnId(Zxid id) const { return toString(id); }
    /// Returns false if a session ID only identifies a client, as in basic Raft.
    virtual bool hasSessions() const { return true; }
    /// Returns the text to show for a command.
    virtual std::string commandDisplayText(const CommandIssued& issued, const Tables& tables) const {
        return tables.text(issued.text);
    }
    /// Returns true if the disk faults "nofiles" and "short" should be described in plain language instead of by their
    /// keywords.
    virtual bool explainsDiskFaultKeywords() const { return false; }
};

/// Describes a record's event, such as "PROPOSAL 1:5 create /x (3 bytes) -> 2" or "is leading epoch 2".
Description describe(const Record& record, const Tables& tables, const DescriptionContext& presentation = {});
/// Describes a message without its receiver, such as "PROPOSAL 1:5 create /x (3 bytes)".
Description describeMessage(const MessageSent& message, const Tables& tables, const DescriptionContext& presentation);
/// Describes a record with its time and node, such as "12.345 s  node 3  is leading epoch 2". The node is "-" if there
/// is none.
Description describeLine(const Record& record, const Tables& tables, const DescriptionContext& presentation = {});
/// Describes a transaction, such as "create /a (3 bytes, ephemeral)" or "error: NoNode".
Description describeTxn(const tree::TxnBody& body);

}  // namespace qs::trace
