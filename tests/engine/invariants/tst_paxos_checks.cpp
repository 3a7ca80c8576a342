// Tests the invariants of Paxos acceptors (verification.md 2) on handwritten traces. A1 is node 3.
#include <QTest>

#include "engine/invariants/properties.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_paxos_checks {

using namespace qs;
using namespace qs::invariants;
using namespace qs::test;

namespace {

const PaxosRules Rules = PaxosRules::withSeparateRoles(2, 3, 1);

Ballot ballot(std::uint32_t round, int proposer) {
    return Ballot::of(round, nodeId(proposer));
}

/// The trace of acceptor A1.
struct AcceptorTrace : CheckedTrace {
    void promised(Ballot b) { add(3, trace::BallotPromised{b}); }
    void accepted(Ballot b, const char* value) { add(3, trace::ValueAccepted{b, text(value)}); }
    void sends(MessageKind kind, Ballot b, Ballot other = {}, const char* value = nullptr) {
        trace::MessageSent sent{};
        sent.to = nodeId(1);
        sent.channel = trace::Channel::Datagram;
        sent.kind = kind;
        sent.content = trace::SentBallot{b, other, value ? text(value) : trace::TextRef(), false, false};
        add(3, sent);
    }
    /// Returns the checker's violation messages, one per line.
    std::string violations(std::unique_ptr<Checker> check) const {
        std::string out;
        for (const trace::Violation& violation : evaluate(std::move(check)).violations)
            out += violation.text.english + "\n";
        return out;
    }
};

}  // namespace

class TestPaxosChecks : public QObject {
    Q_OBJECT
private slots:
    void flagsPromiseBelowAcceptedBallot() {
        AcceptorTrace trace;
        trace.accepted(ballot(2, 1), "tea");
        trace.promised(ballot(1, 2));
        QCOMPARE(trace.violations(makePromisesHonoredChecker(Rules)),
                 "A1 promised ballot 1.2 after promising ballot 2.1\n");
    }
    void flagsAcceptBelowPromisedBallot() {
        AcceptorTrace trace;
        trace.promised(ballot(2, 1));
        trace.accepted(ballot(1, 2), "tea");
        QCOMPARE(trace.violations(makePromisesHonoredChecker(Rules)),
                 "A1 accepted ballot 1.2 after promising or accepting ballot 2.1\n");
    }
    void flagsMessageSentBeforePersisting() {
        AcceptorTrace trace;
        trace.promised(ballot(2, 1));
        trace.sends(MessageKind::Promise, ballot(2, 1));
        trace.accepted(ballot(2, 1), "tea");
        trace.sends(MessageKind::Accepted, ballot(2, 1), {}, "tea");
        QCOMPARE(trace.violations(makeMonotonicPromisesChecker(Rules)), "");
        QCOMPARE(trace.violations(makePromisesHonoredChecker(Rules)), "");

        trace.sends(MessageKind::Promise, ballot(3, 1), ballot(2, 1), "tea");
        trace.sends(MessageKind::Accepted, ballot(3, 2), {}, "tea");
        QCOMPARE(trace.violations(makeMonotonicPromisesChecker(Rules)),
                 "A1 sent a message for ballot 3.1 before persisting that ballot\n");
        QCOMPARE(trace.violations(makePromisesHonoredChecker(Rules)),
                 "A1 sent a message for ballot 3.2 before persisting that ballot\n");
    }
    void flagsPromiseWithInventedVote() {
        AcceptorTrace trace;
        trace.sends(MessageKind::Promise, ballot(2, 1), ballot(1, 2), "coffee");
        QCOMPARE(trace.violations(makeAccuratePromisesChecker(Rules)),
                 "A1 reported value coffee for ballot 1.2 in a promise, but never accepted that value\n");
    }
    void flagsPromiseThatOmitsVote() {
        AcceptorTrace trace;
        trace.accepted(ballot(1, 1), "tea");
        trace.sends(MessageKind::Promise, ballot(1, 2));
        QCOMPARE(trace.violations(makeAccuratePromisesChecker(Rules)),
                 "A1 reported no accepted value in a promise, but had accepted tea in ballot 1.1\n");
    }
    /// A1 has accepted tea. A1 and A2 then promise a ballot in which P2 proposes coffee.
    void flagsProposalThatContradictsVote() {
        trace::EnsembleSettings setting;
        setting.paxosRules = Rules;
        setting.membership.voters = Rules.acceptors;
        AcceptorTrace trace;
        trace.accepted(ballot(1, 1), "tea");
        trace.promised(ballot(1, 2));
        trace::ValueProposed coffee{};
        coffee.ballot = ballot(1, 2);
        coffee.value = trace.text("coffee");
        trace.add(2, coffee);
        QCOMPARE(trace.violations(makeProposalSafetyChecker(setting)),
                 "P2 proposed coffee in ballot 1.2, but no quorum of promises allows that value\n");

        trace.add(4, trace::BallotPromised{ballot(1, 2)});
        trace.add(2, coffee);
        QVERIFY(trace.violations(makeProposalSafetyChecker(setting))
                    .ends_with("\nP2 proposed coffee in ballot 1.2, but A1 promised that ballot and had already "
                               "accepted tea\n"));
    }
    void promiseMustReportLatestVote() {
        AcceptorTrace trace;
        trace.accepted(ballot(1, 1), "tea");
        trace.accepted(ballot(2, 2), "coffee");
        trace.sends(MessageKind::Promise, ballot(3, 1), ballot(2, 2), "coffee");
        QCOMPARE(trace.violations(makeAccuratePromisesChecker(Rules)), "");

        trace.sends(MessageKind::Promise, ballot(3, 1), ballot(1, 1), "tea");
        trace.sends(MessageKind::Promise, ballot(3, 1), ballot(2, 2), "milk");
        QCOMPARE(trace.violations(makeAccuratePromisesChecker(Rules)),
                 "A1 reported ballot 1.1 in a promise, but had accepted ballot 2.2\n"
                 "A1 reported value milk for ballot 2.2 in a promise, but never accepted that value\n");
    }
};

QTEST_APPLESS_MAIN(TestPaxosChecks)

}  // namespace tst_paxos_checks

#include "tst_paxos_checks.moc"
