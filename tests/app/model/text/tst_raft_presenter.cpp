// Tests what the window says about split votes, stale leaders, lost entries, and the clients of basic Raft.
#include <QFile>
#include <QTest>

#include "app/model/text/protocol_presenter.h"
#include "app/model/text/record_text.h"
#include "tests/support/played_scenario.h"

namespace tst_raft_presenter {

using namespace qs;
using namespace qs::model;
using namespace Qt::StringLiterals;
using test::PlayedScenario;

namespace {

CaptionText lastCaptionOf(const PlayedScenario& played) {
    return captionText(played.index.captions().captions().back(), played.index, played.run.clients.requests);
}

ProposalItem tallyOf(const TraceIndex& index) {
    return presenterOf(index).tallyOf(index.membership().voters, true, {}, index).value();
}

/// Node 2 votes for node 1, and node 5 for node 3. The steps work with and without PreVote.
const std::string TwoCandidates = "hold REQUESTVOTE 1->4,5\nhold REQUESTVOTE 3->2,4\nfire election 1,3\nwait 100ms\n";

}  // namespace

class TestRaftPresenter : public QObject {
    Q_OBJECT
private slots:
    void namesASplitVoteAndCountsEveryCandidate() {
        for (const std::string options : {"", " basic=on"}) {
            const PlayedScenario played("ensemble raft replicas=5" + options + "\nkill 4\n" + TwoCandidates);
            QCOMPARE(lastCaptionOf(played).title, u"Split vote in term 1"_s);
            QCOMPARE(lastCaptionOf(played).summary, u"Votes: 2 for node 1, 2 for node 3."_s);

            // The tally groups the voters by candidate, with a gap between the groups. Node 4 has not voted.
            QString marks;
            for (const TallyVoter& voter : tallyOf(played.index).voters)
                marks += voter.id ? QString::number(voter.id.value) : u" "_s;
            QCOMPARE(marks, u"12 35 4"_s);
            QVERIFY(tallyOf(played.index).ackCountText.startsWith(u"2+2 of 5"));
        }
    }

    void electionIsOpenWhileAVoterIsUndecided() {
        const PlayedScenario played("ensemble raft replicas=5 basic=on\n" + TwoCandidates);
        QVERIFY(!lastCaptionOf(played).title.startsWith(u"Split"));
        QCOMPARE(tallyOf(played.index).title, u"2 candidates in term 1"_s);
    }

    void namesTheStaleLeader() {
        const PlayedScenario played(
            "ensemble raft basic=on\nfire election 1\nexpect converged\ncut 1<->all\nfire election 2\nwait 200ms\n");
        QCOMPARE(lastCaptionOf(played).summary, u"Node 2 leads term 2. Node 1 still believes that it leads term 1."_s);
        QVERIFY(lastCaptionOf(played).explanation.startsWith(u"A stale leader"));
    }

    void followerOfBasicRaftServesNoReads() {
        const PlayedScenario played("ensemble raft basic=on\nfire election 1\nwait 200ms\n");
        QCOMPARE(lastCaptionOf(played).explanation, u"Only the leader accepts requests."_s);
    }

    void cardShowsTheVoteInTheStepThatGrantsIt() {
        PlayedScenario played("ensemble raft basic=on\nfire election 1\nwait 200ms\n");
        TraceIndex& index = played.index;

        int voteCount = 0;
        for (std::uint64_t seq = 1; seq <= index.records().lastSeq(); ++seq) {
            const trace::Record record = index.records().at(seq);
            const auto* applied = trace::as<trace::RuleApplied>(record);
            if (!applied || applied->ruleCase != RuleCase::RaftGrantsVote) continue;

            index.seekToRecord(index.records().endOfStep(seq));
            const QStringList lines = presenterOf(index).describeNode(index.node(record.node), index);
            QCOMPARE(lines.front(), u"currentTerm 1, votedFor 1, commitIndex 0"_s);
            ++voteCount;
        }
        QCOMPARE(voteCount, 2);
    }

    void onlyTheUnsafeEndingOfFigure8LosesAnEntry() {
        QFile file(QStringLiteral(QS_SOURCE_DIR "/resources/scenarios/raft_figure_8.scenario"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QString text = QString::fromUtf8(file.readAll());
        QCOMPARE(lastCaptionOf(PlayedScenario(text.toStdString())).title, u"Committed entry 2 is lost"_s);

        // With the rule that a leader commits only entries of its own term, the overwritten entry was never committed.
        text.remove(u" without=current-term"_s).replace(u"\nexpect violation"_s, u"\n#"_s);
        text.remove(u"view versus raft basic=on"_s);
        text.replace(u"expect present path=/hello data=b on 1 within 1s"_s, u"wait 100ms"_s);
        QVERIFY(lastCaptionOf(PlayedScenario(text.toStdString())).title.endsWith(u"truncates its log"));
    }

    void eventsOfBasicRaftNameNoSession() {
        const PlayedScenario played(
            "ensemble raft basic=on\nfire election 1\nexpect converged\nclient cleo at 1\nclient cleo: create /x\nwait "
            "500ms\n");

        const RecordStore& records = played.index.records();
        QString all;
        for (std::uint64_t seq = 1; seq <= records.lastSeq(); ++seq)
            all += RecordText::describe(records.at(seq), records.tables(), &played.run.clients) + u'\n';

        QVERIFY(all.contains(u"accepts requests from client cleo"));
        QVERIFY2(!all.contains(u"session"), qPrintable(all.mid(all.indexOf(u"session"), 200)));
    }

    void showsTheRedirectAndTheResponseThatFollows() {
        const std::string write =
            "ensemble raft basic=on\nfire election 1\nexpect converged\nclient cleo at 3\nclient cleo: create /x\n";
        const PlayedScenario redirected(write + "wait 20ms\n");
        QCOMPARE(lastCaptionOf(redirected).title, u"Node 3 redirects a client to node 1"_s);

        const PlayedScenario answered(write + "wait 500ms\n");
        const auto outcome =
            answered.run.clients.requests.history().lastRequest("cleo", answered.index.shownState().seq());
        QVERIFY(outcome);
        QVERIFY(!outcome->respondedAt.isNever());
        QVERIFY(outcome->node == NodeId{1});
    }
};

QTEST_GUILESS_MAIN(TestRaftPresenter)

}  // namespace tst_raft_presenter

#include "tst_raft_presenter.moc"
