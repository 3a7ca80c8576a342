// Puts records into words in the language of the window, as trace::describe does in English. Transcripts and the
// command line keep the engine's English. Terms of the protocol are not translated.
#pragma once

#include <QCoreApplication>
#include <QString>

#include "engine/trace/record/tables.h"

namespace qs::app {

class ClientFacts;

class RecordWords {
    Q_DECLARE_TR_FUNCTIONS(RecordWords)
public:
    /// The event without time and node: "leads epoch 2". `clients`: those of the run, so that each has its name in the
    /// text; null: connections and sessions have their numbers.
    static QString describe(const trace::Record& record, const trace::Tables& tables,
                            const ClientFacts* clients = nullptr);
    /// The record as a line: "12.345 s  node 3  leads epoch 2". If the record is of no node, "-" stands for the node.
    static QString line(const trace::Record& record, const trace::Tables& tables, const ClientFacts* clients = nullptr);

private:
    RecordWords(const trace::Tables& tables, const ClientFacts* clients, std::uint64_t seq)
        : m_tables(tables), m_clients(clients), m_seq(seq) {}

    // An overload for every kind of event and no catch-all: a new kind without words does not compile.

    // Commands, processes, clocks, links and messages: record_words_driver.cpp.
    QString words(const trace::CommandIssued& e) const;
    QString words(const trace::NodeStarted& e) const;
    QString words(const trace::NodeKilled& e) const;
    QString words(const trace::NodeFrozen& e) const;
    QString words(const trace::NodeThawed& e) const;
    QString words(const trace::NodeSlowed& e) const;
    QString words(const trace::ClockChanged& e) const;
    QString words(const trace::LinkChanged& e) const;
    QString words(const trace::HoldChanged& e) const;
    QString words(const trace::LinkDelayed& e) const;
    QString words(const trace::LinkClogged& e) const;
    QString words(const trace::MessageSent& e) const;
    QString words(const trace::MessageHeld& e) const;
    QString words(const trace::MessageReleased& e) const;
    QString words(const trace::MessageReceived& e) const;
    QString words(const trace::MessageDropped& e) const;
    QString words(const trace::MessageRepeated& e) const;
    QString words(const trace::ConnectionOpened& e) const;
    QString words(const trace::ConnectionClosed& e) const;
    QString words(const trace::TimerSet& e) const;
    QString words(const trace::TimerFired& e) const;
    QString words(const trace::TimersHeld& e) const;

    // Logs and disks: record_words_disks.cpp.
    QString words(const trace::TxnLogged& e) const;
    QString words(const trace::Persisted& e) const;
    QString words(const trace::SnapshotBegun& e) const;
    QString words(const trace::DiskRead& e) const;
    QString words(const trace::DiskFailed& e) const;
    QString words(const trace::DiskLost& e) const;
    QString words(const trace::DiskChanged& e) const;
    QString words(const trace::DiskDamaged& e) const;

    // Elections and broadcast: record_words_zab.cpp.
    QString words(const trace::RoleChanged& e) const;
    QString words(const trace::VoteChanged& e) const;
    QString words(const trace::EpochProposed& e) const;
    QString words(const trace::EpochEstablished& e) const;
    QString words(const trace::SyncChosen& e) const;
    QString words(const trace::Proposed& e) const;
    QString words(const trace::ProposalAcked& e) const;
    QString words(const trace::Committed& e) const;
    QString words(const trace::Applied& e) const;
    QString words(const trace::TreeReset& e) const;
    QString words(const trace::ServingStarted& e) const;
    QString words(const trace::ServingStopped& e) const;
    QString words(const trace::ReadOnlyChanged& e) const;
    QString words(const trace::PacketRefused& e) const;
    QString words(const trace::Noted& e) const;

    // Paxos: record_words_paxos.cpp.
    QString words(const trace::ValueOffered& e) const;
    QString words(const trace::BallotBegun& e) const;
    QString words(const trace::ValueProposed& e) const;
    QString words(const trace::BallotAbandoned& e) const;
    QString words(const trace::BallotPromised& e) const;
    QString words(const trace::ValueAccepted& e) const;
    QString words(const trace::ValueChosen& e) const;
    QString words(const trace::ValueLearned& e) const;
    QString words(const trace::VotesRead& e) const;

    // The AP store: record_words_store.cpp.
    QString words(const trace::VersionKept& e) const;
    QString words(const trace::DeletionForgotten& e) const;
    QString words(const trace::VersionsRead& e) const;
    QString words(const trace::HandoffChanged& e) const;
    QString words(const trace::RequestDeclined& e) const;

    // Clients, sessions and watches: record_words_clients.cpp.
    QString words(const trace::ClientConnected& e) const;
    QString words(const trace::ClientDisconnected& e) const;
    QString words(const trace::ClientCall& e) const;
    QString words(const trace::ClientReturn& e) const;
    QString words(const trace::UnsupportedOpcode& e) const;
    QString words(const trace::Authenticated& e) const;
    QString words(const trace::AnswerArrived& e) const;
    QString words(const trace::RequestGivenUp& e) const;
    QString words(const trace::SessionOpened& e) const;
    QString words(const trace::SessionExpired& e) const;
    QString words(const trace::WatchSet& e) const;
    QString words(const trace::WatchFired& e) const;
    QString words(const trace::WatchRemoved& e) const;
    QString words(const trace::WatchRestored& e) const;
    QString words(const trace::ClientLinkChanged& e) const;

    // Clients that share a lock: record_words_lock.cpp.
    QString words(const trace::SessionNamed& e) const;
    QString words(const trace::RecipeChanged& e) const;
    QString words(const trace::LockBelieved& e) const;
    QString words(const trace::ClientLearned& e) const;
    QString words(const trace::FileWritten& e) const;
    QString words(const trace::ClientChanged& e) const;

    QString txn(trace::TxnRef ref) const;
    /// The transaction, and the client that asked for it.
    QString asked(trace::TxnRef ref) const;
    /// Name of the session's client, such as "client ada"; empty: not known.
    QString nameOf(SessionId session) const;
    /// Name of the connection's client, or "client connection 7".
    QString client(ConnectionId connection) const;
    /// "session of client ada", or "session 0x100".
    QString sessionOf(SessionId session) const;
    static QString vote(const trace::SentVote& vote, const QString& to);
    /// Kind and content of a message of Paxos.
    QString ballot(trace::MessageKind kind, const trace::SentBallot& content) const;
    /// Kind and content of a message of the AP store.
    QString version(trace::MessageKind kind, const trace::SentVersion& content) const;
    QString text(trace::TextRef ref) const;
    /// Name of a node in its ensemble: "3", or "A2" in an ensemble of Paxos.
    QString name(NodeId node) const;
    static QString acks(std::uint64_t bits);
    static QString learner(const trace::RoleChanged& e);

    const trace::Tables& m_tables;
    const ClientFacts* m_clients;  ///< null: not known
    std::uint64_t m_seq;           ///< the record that is put into words
};

}  // namespace qs::app
