#include "engine/base/phrases.h"
#include "engine/invariants/paxos_acceptor_states.h"
#include "engine/invariants/properties.h"

namespace qs::invariants {

namespace {

/// Base class for checkers that compare an acceptor's messages with its durable state.
class AcceptorChecker : public Checker {
protected:
    AcceptorChecker(std::string_view id, std::string_view name, std::string_view description, const PaxosRules& rules)
        : Checker(id, name, description,
                  PaxosAcceptorStates::eventTypes() | trace::EventTypeSet::of<trace::MessageSent>()),
          m_rules(rules) {}

    PaxosRules m_rules;
    PaxosAcceptorStates m_votes;
};

class MonotonicPromises : public AcceptorChecker {
public:
    explicit MonotonicPromises(const PaxosRules& rules)
        : AcceptorChecker("P-03", "Monotonic promises",
                          "An acceptor's promised ballot never decreases, even across restarts. Each promise is "
                          "persisted before it is sent.",
                          rules) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        const Ballot before = m_votes.acceptorState(r.node).promisedBallot;
        const auto* promised = trace::as<trace::BallotPromised>(r);
        const auto* sent = trace::as<trace::MessageSent>(r);
        const bool sendsPromise = sent && sent->kind == trace::MessageKind::Promise;
        // Accepting a ballot implies promising it.
        const Ballot durable = std::max(before, m_votes.acceptorState(r.node).lastAcceptedBallot());
        if (promised || sendsPromise) recordEvaluation(static_cast<bool>(before));
        if (promised && promised->ballot < before)
            reportViolation(r, makeText<Phrase::PromisedLowerBallot>(m_rules.nameOf(r.node), promised->ballot, before));
        if (sendsPromise && sent->ballot()->ballot > durable)
            reportViolation(r, makeText<Phrase::BallotNotPersisted>(m_rules.nameOf(r.node), sent->ballot()->ballot));
        m_votes.observe(r);
    }
};

class PromisesHonored : public AcceptorChecker {
public:
    explicit PromisesHonored(const PaxosRules& rules)
        : AcceptorChecker("P-04", "Promises are honored",
                          "An acceptor never accepts a ballot lower than one it has promised or accepted. Each "
                          "acceptance is persisted before it is reported.",
                          rules) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        const PaxosAcceptorStates::Acceptor& before = m_votes.acceptorState(r.node);
        const Ballot minBallot = std::max(before.promisedBallot, before.lastAcceptedBallot());
        if (const auto* accepted = trace::as<trace::ValueAccepted>(r)) {
            recordEvaluation(static_cast<bool>(minBallot));
            if (accepted->ballot < minBallot)
                reportViolation(
                    r, makeText<Phrase::AcceptedLowerBallot>(m_rules.nameOf(r.node), accepted->ballot, minBallot));
        } else if (const auto* promised = trace::as<trace::BallotPromised>(r)) {
            recordEvaluation(static_cast<bool>(before.lastAcceptedBallot()));
            if (promised->ballot < before.lastAcceptedBallot())
                reportViolation(r, makeText<Phrase::PromisedLowerBallot>(m_rules.nameOf(r.node), promised->ballot,
                                                                         before.lastAcceptedBallot()));
        } else if (const auto* sent = trace::as<trace::MessageSent>(r); sent && sent->kind == MessageKind::Accepted) {
            const Ballot ballot = sent->ballot()->ballot;
            recordEvaluation(static_cast<bool>(ballot));
            if (ballot > before.lastAcceptedBallot())
                reportViolation(r, makeText<Phrase::BallotNotPersisted>(m_rules.nameOf(r.node), ballot));
        }
        m_votes.observe(r);
    }
};

/// Checks the proposal that each promise reports. Only proposals below the promised ballot count, because an acceptor
/// may accept the same or a higher ballot while its promise is in flight.
class AccuratePromises : public AcceptorChecker {
public:
    explicit AccuratePromises(const PaxosRules& rules)
        : AcceptorChecker("P-07", "Accurate promises",
                          "A promise reports the highest-numbered proposal that the acceptor has accepted below the "
                          "promised ballot. It never reports a proposal that was not accepted.",
                          rules) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        m_votes.observe(r);
        const auto* sent = trace::as<trace::MessageSent>(r);
        if (!sent || sent->kind != MessageKind::Promise || sent->ballot()->isFaulty) return;
        const trace::SentBallot& promise = *sent->ballot();
        const PaxosAcceptorStates::Acceptor& acceptor = m_votes.acceptorState(r.node);
        const auto report = acceptor.proposalToReport(promise.ballot);
        recordEvaluation(report || promise.other);
        if (promise.other && !acceptor.hasAccepted(promise.other, promise.value)) {
            const std::string& value = tables.text(promise.value);
            reportViolation(r,
                            makeText<Phrase::PromiseReportsUnaccepted>(m_rules.nameOf(r.node), value, promise.other));
        } else if (report && !promise.other) {
            const std::string& value = tables.text(report->second);
            reportViolation(r, makeText<Phrase::PromiseOmitsAccepted>(m_rules.nameOf(r.node), value, report->first));
        } else if (report && report->first != promise.other) {
            reportViolation(
                r, makeText<Phrase::PromiseReportsOlderBallot>(m_rules.nameOf(r.node), promise.other, report->first));
        }
    }
};

/// Checks that an acceptor reports the loss of its accepted proposal after a restart detects corruption. Only promises
/// for new, higher ballots must report the loss, because the acceptor may resend its earlier promises.
class LostStateReported : public AcceptorChecker {
public:
    explicit LostStateReported(const PaxosRules& rules)
        : AcceptorChecker("P-12", "Lost state is reported",
                          "An acceptor that cannot read its accepted proposal reports the loss instead of claiming to "
                          "have accepted nothing.",
                          rules) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        m_votes.observe(r);
        const auto* sent = trace::as<trace::MessageSent>(r);
        if (!sent || sent->kind != MessageKind::Promise) return;
        const PaxosAcceptorStates::Acceptor& acceptor = m_votes.acceptorState(r.node);
        const Ballot ballot = sent->ballot()->ballot;
        const bool cannotKnow = acceptor.isFaulty && ballot > acceptor.promisedAtStartup;
        recordEvaluation(cannotKnow);
        if (cannotKnow && !sent->ballot()->isFaulty)
            reportViolation(r, makeText<Phrase::PromisedWithCorruptVote>(m_rules.nameOf(r.node), ballot));
    }
};

}  // namespace

std::unique_ptr<Checker> makeMonotonicPromisesChecker(const PaxosRules& rules) {
    return makeChecker<MonotonicPromises>(rules);
}
std::unique_ptr<Checker> makePromisesHonoredChecker(const PaxosRules& rules) {
    return makeChecker<PromisesHonored>(rules);
}
std::unique_ptr<Checker> makeAccuratePromisesChecker(const PaxosRules& rules) {
    return makeChecker<AccuratePromises>(rules);
}
std::unique_ptr<Checker> makeStateLossChecker(const PaxosRules& rules) {
    return makeChecker<LostStateReported>(rules);
}

}  // namespace qs::invariants
