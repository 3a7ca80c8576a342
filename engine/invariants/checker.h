// Checks read the trace and report violations of a property; they never influence the ensemble. They keep their own
// ghost state, so the replicas need none. Each check counts how often its premise was true, so that a check that had
// nothing to judge reports "not exercised", not "holds". Source: verification.md 2; Zab, DSN'11, section III.
#pragma once

#include <array>
#include <memory>
#include <string>
#include <vector>

#include "engine/invariants/oldest_served.h"
#include "engine/trace/record/batch.h"
#include "engine/trace/record/ensemble_settings.h"
#include "engine/trace/record/event_type_set.h"

namespace qs::check {

class CommittedTree;
class DurableLogs;

/// Ghost state that the checks of one Suite share, because building it is most of their work.
struct SharedState {
    /// The state before the first record.
    explicit SharedState(const trace::EnsembleSettings& setting);
    SharedState copy() const;

    std::shared_ptr<CommittedTree> tree;
    std::shared_ptr<DurableLogs> logs;
};

/// The transaction for the text of a finding, in the names of the protocol, which are the same in every language:
/// "create /a", "setData /a", "closeSession".
std::string txnName(const tree::TxnBody& body);
/// The same for the transaction that `txn` names; "txn" if the tables have forgotten it.
std::string txnName(trace::TxnRef txn, const trace::Tables& tables);

class Checker {
public:
    virtual ~Checker() = default;
    /// Judges one record. The caller may leave out records whose event type is not in kinds().
    virtual void observe(const trace::Record& record, const trace::Tables& tables) = 0;
    /// Implemented by makeChecker().
    virtual std::unique_ptr<Checker> clone() const = 0;
    /// Sets the ghost state that this check shares with other checks of its Suite; does nothing in a check that uses
    /// none of it. Every clone needs this call: until then the clone shares the state of its original.
    virtual void setSharedState(const SharedState&) {}
    const trace::CheckerStatus& status() const { return m_status; }
    const trace::EventTypeSet& kinds() const { return m_kinds; }
    /// Findings since the last call.
    std::vector<trace::Violation> takeViolations();

protected:
    /// Requires: the texts are literals in the call, because CheckerStatus keeps only views of them, and
    /// tests/tidy/translations.py reads them there.
    Checker(std::string_view id, std::string_view name, std::string_view description,
            const trace::EventTypeSet& kinds = trace::EventTypeSet::all());
    void evaluated(bool premise);
    void violated(const trace::Record& record, Text text);

private:
    trace::CheckerStatus m_status;
    trace::EventTypeSet m_kinds;
    std::vector<trace::Violation> m_violations;
};

/// Creates a check of type C, and adds the implementation of clone() to it.
template <class C, class... Arguments>
std::unique_ptr<Checker> makeChecker(Arguments&&... arguments) {
    struct Cloneable final : C {
        using C::C;
        std::unique_ptr<Checker> clone() const override { return std::unique_ptr<Checker>(new Cloneable(*this)); }
    };
    return std::unique_ptr<Checker>(new Cloneable(std::forward<Arguments>(arguments)...));
}

/// The checks for an ensemble with this setting, in the order of their ids: those of its protocol, then those of the
/// service, which judge every protocol that tells Committed, Applied, and the calls and answers of clients.
std::vector<std::unique_ptr<Checker>> makeCheckers(const trace::EnsembleSettings& setting, const SharedState& shared);

/// The checks of a protocol in an ensemble of three, before they have judged anything.
std::vector<trace::CheckerStatus> initialStatuses(Protocol protocol);

/// Several checks, applied to the trace of one ensemble.
class Suite {
public:
    /// With the checks of makeCheckers().
    explicit Suite(const trace::EnsembleSettings& setting);
    Suite(const Suite& other);
    Suite(Suite&&) = default;
    Suite& operator=(Suite&&) = default;

    /// Passes the records of the batch to the checks, in order, and fills Batch::findings and Batch::checks. A finding
    /// after a fault outside the model (verification.md 3) says so in its text. Once isPartial() is true, no record is
    /// judged.
    void observe(trace::Batch& batch, const trace::Tables& tables);
    /// Status of every check. If isPartial() is true, CheckerStatus::evaluated and CheckerStatus::premiseTrue are 0;
    /// violations found earlier are kept.
    std::vector<trace::CheckerStatus> statuses() const;
    /// True if the trace lacks the first part of the ensemble's history: the trace began later, and a node had that
    /// part only as a snapshot.
    bool isPartial() const { return m_partial; }
    std::uint64_t violations() const;

private:
    void add(std::unique_ptr<Checker> check);
    void trackOutOfModelFault(const trace::Record& record, const trace::Tables& tables);

    SharedState m_shared;
    OldestServed m_served;
    std::vector<std::unique_ptr<Checker>> m_checkers;
    /// The checks that read each event type, as indices in m_checkers. The array index is that of the type in
    /// trace::Event.
    std::array<std::vector<std::size_t>, trace::EventTypeSet::Count> m_observers;
    bool m_partial = false;             ///< see isPartial()
    Text m_outOfModelFault;             ///< description of the first fault outside the model; empty: none so far
    std::uint64_t m_outOfModelSeq = 0;  ///< seq of the record of the first fault outside the model; unused before it
};

}  // namespace qs::check
