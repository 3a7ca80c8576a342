#include "engine/base/phrases.h"
#include "engine/invariants/paxos_votes.h"
#include "engine/invariants/properties.h"

namespace qs::check {

namespace {

/// Base class for checkers that compare an acceptor's messages with its durable state.
class AcceptorChecker : public Checker {
protected:
    AcceptorChecker(std::string_view id, std::string_view name, std::string_view description, const PaxosRules& rules)
        : Checker(id, name, description, PaxosVotes::kinds() | trace::EventTypeSet::of<trace::MessageSent>()),
          m_rules(rules) {}

    PaxosRules m_rules;
    PaxosVotes m_votes;
};

class MonotonicPromises : public AcceptorChecker {
public:
    explicit MonotonicPromises(const PaxosRules& rules)
        : AcceptorChecker("P-03", "Monotonic promises",
                          "An acceptor's promised ballot never decreases, even across restarts. It sends a promise "
                          "only after persisting it.",
                          rules) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        const Ballot before = m_votes.of(r.node).promised;
        const auto* promised = trace::as<trace::BallotPromised>(r);
        const auto* sent = trace::as<trace::MessageSent>(r);
        const bool sendsPromise = sent && sent->kind == trace::MessageKind::Promise;
        // Accepting a ballot implies promising it.
        const Ballot durable = std::max(before, m_votes.of(r.node).lastAccepted());
        if (promised || sendsPromise) evaluated(static_cast<bool>(before));
        if (promised && promised->ballot < before)
            violated(r, makeText<Phrase::PromisedLowerBallot>(m_rules.nameOf(r.node), promised->ballot, before));
        if (sendsPromise && sent->ballot()->ballot > durable)
            violated(r, makeText<Phrase::BallotNotPersisted>(m_rules.nameOf(r.node), sent->ballot()->ballot));
        m_votes.observe(r);
    }
};

class PromisesHonored : public AcceptorChecker {
public:
    explicit PromisesHonored(const PaxosRules& rules)
        : AcceptorChecker("P-04", "Promises are honored",
                          "An acceptor never accepts a ballot lower than one it has promised or accepted. It reports "
                          "an acceptance only after persisting it.",
                          rules) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        const PaxosVotes::Acceptor& before = m_votes.of(r.node);
        const Ballot minBallot = std::max(before.promised, before.lastAccepted());
        if (const auto* accepted = trace::as<trace::ValueAccepted>(r)) {
            evaluated(static_cast<bool>(minBallot));
            if (accepted->ballot < minBallot)
                violated(r, makeText<Phrase::AcceptedLowerBallot>(m_rules.nameOf(r.node), accepted->ballot, minBallot));
        } else if (const auto* promised = trace::as<trace::BallotPromised>(r)) {
            evaluated(static_cast<bool>(before.lastAccepted()));
            if (promised->ballot < before.lastAccepted())
                violated(r, makeText<Phrase::PromisedLowerBallot>(m_rules.nameOf(r.node), promised->ballot,
                                                                  before.lastAccepted()));
        } else if (const auto* sent = trace::as<trace::MessageSent>(r); sent && sent->kind == MessageKind::Accepted) {
            const Ballot ballot = sent->ballot()->ballot;
            evaluated(static_cast<bool>(ballot));
            if (ballot > before.lastAccepted())
                violated(r, makeText<Phrase::BallotNotPersisted>(m_rules.nameOf(r.node), ballot));
        }
        m_votes.observe(r);
    }
};

/// An acceptor may accept the same or a higher ballot while its promise is in flight, so only proposals below the
/// promised ballot count.
class AccuratePromises : public AcceptorChecker {
public:
    explicit AccuratePromises(const PaxosRules& rules)
        : AcceptorChecker("P-07", "Accurate promises",
                          "A promise reports the highest-numbered proposal that the acceptor has accepted below that "
                          "ballot, and never one it has not accepted.",
                          rules) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        m_votes.observe(r);
        const auto* sent = trace::as<trace::MessageSent>(r);
        if (!sent || sent->kind != MessageKind::Promise || sent->ballot()->isFaulty) return;
        const trace::SentBallot& promise = *sent->ballot();
        const PaxosVotes::Acceptor& acceptor = m_votes.of(r.node);
        const auto report = acceptor.reportFor(promise.ballot);
        evaluated(report || promise.other);
        if (promise.other && !acceptor.hasAccepted(promise.other, promise.value)) {
            const std::string& value = tables.text(promise.value);
            violated(r, makeText<Phrase::PromiseReportsUnaccepted>(m_rules.nameOf(r.node), value, promise.other));
        } else if (report && !promise.other) {
            const std::string& value = tables.text(report->second);
            violated(r, makeText<Phrase::PromiseOmitsAccepted>(m_rules.nameOf(r.node), value, report->first));
        } else if (report && report->first != promise.other) {
            violated(r,
                     makeText<Phrase::PromiseReportsOlderBallot>(m_rules.nameOf(r.node), promise.other, report->first));
        }
    }
};

/// Promises made before the restart that detected the corruption may still be resent. Promises for higher ballots are
/// new.
class LostStateReported : public AcceptorChecker {
public:
    explicit LostStateReported(const PaxosRules& rules)
        : AcceptorChecker("P-12", "Lost state is reported",
                          "An acceptor that cannot read its accepted proposal reports this, rather than claiming to "
                          "have accepted nothing.",
                          rules) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        m_votes.observe(r);
        const auto* sent = trace::as<trace::MessageSent>(r);
        if (!sent || sent->kind != MessageKind::Promise) return;
        const PaxosVotes::Acceptor& acceptor = m_votes.of(r.node);
        const Ballot ballot = sent->ballot()->ballot;
        const bool cannotKnow = acceptor.isFaulty && ballot > acceptor.promisedBefore;
        evaluated(cannotKnow);
        if (cannotKnow && !sent->ballot()->isFaulty)
            violated(r, makeText<Phrase::PromisedWithCorruptVote>(m_rules.nameOf(r.node), ballot));
    }
};

}  // namespace

std::unique_ptr<Checker> monotonicPromises(const PaxosRules& rules) {
    return makeChecker<MonotonicPromises>(rules);
}
std::unique_ptr<Checker> promisesHonored(const PaxosRules& rules) {
    return makeChecker<PromisesHonored>(rules);
}
std::unique_ptr<Checker> accuratePromises(const PaxosRules& rules) {
    return makeChecker<AccuratePromises>(rules);
}
std::unique_ptr<Checker> lostStateReported(const PaxosRules& rules) {
    return makeChecker<LostStateReported>(rules);
}

}  // namespace qs::check
