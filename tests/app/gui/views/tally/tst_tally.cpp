// Tests which votes the tally counts, and its place in the caption bar.
#include <QDir>
#include <QHelpEvent>
#include <QTest>
#include <QToolTip>

#include "app/backend/simulator/scenario_file.h"
#include "app/gui/ui/frame/caption_bar.h"
#include "app/gui/views/tally/tally_view.h"
#include "app/gui/views/txn_log/log_snapshot.h"
#include "tests/support/painted_text.h"
#include "tests/support/runs.h"
#include "tests/support/widgets.h"

namespace tst_tally {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

Tally tallyOf(const test::ViewedRun& viewed) {
    return talliesOf(viewed.index, viewed.viewState).at(0);
}

/// Returns the titles, values and verdicts of all tallies.
QString textOf(const test::ViewedRun& viewed) {
    QStringList out;
    for (const Tally& tally : talliesOf(viewed.index, viewed.viewState))
        out << u"%1 %2"_s.arg(tally.title, tally.value.name).trimmed() + u": "_s + tally.verdict;
    return out.join(u" | ");
}

/// Returns true if the logs of ZAB contain what the tally of a proposal claims.
bool agreesWithLogs(const Tally& tally, const TraceIndex& index, const TxnLogIndex& logIndex) {
    const LogSnapshot logs(index, logIndex);
    const NodeId leader = index.records().at(index.records().proposalSeqOf(tally.txn)).node;
    for (std::size_t row = 0; row < logIndex.replicas().size(); ++row) {
        const NodeId node = logIndex.replicas()[row];
        const auto voter = std::ranges::find(tally.voters, node, &TallyVoter::id);
        if (voter == tally.voters.end() || !index.nodes().contains(node)) continue;

        const CellState state = logs.cellState(row, tally.txn);
        const bool isCommitted = state == CellState::Committed;
        if (voter->isAcknowledged && !isCommitted && state != CellState::Logged) return false;
        if (node == leader && isCommitted != (tally.kind == Tally::Kind::CommittedProposal)) return false;
    }
    return true;
}

/// Returns true if the tally calls its slot chosen exactly if a Multi-Paxos leader has executed it.
bool agreesWithSlots(const Tally& tally, const TraceIndex& index) {
    return std::ranges::any_of(index.nodes(), [&](const auto& each) {
        const std::uint64_t slot = tally.title.section(u' ', 1, 1).toULongLong();
        const bool isExecuted = slot <= index.shownState().slotLog()->node(each.first).lastExecutedSlot;
        const QString title = (isExecuted ? u"slot %1 chosen"_s : u"slot %1 proposed"_s).arg(slot);
        return each.second.role == trace::Role::Leading && tally.title == title;
    });
}

}  // namespace

class TestTally : public QObject {
    Q_OBJECT
private slots:
    void omitsVerdictDuringQuestion() {
        test::SimulatedRun ensemble({.voterCount = 4});
        ensemble.executeEach({"client ada at 4", "client ada: create /x"}, 200ms);
        QCOMPARE(textOf(ensemble), u"1:2 committed: 4 of 4 ACKs, 3 required"_s);

        ensemble.viewState.setAwaitingPrediction(true);
        QCOMPARE(tallyOf(ensemble).verdict, QString());
        QCOMPARE(tallyOf(ensemble).voters.size(), 4UZ);
    }

    /// Node 1 joins while a proposal is outstanding. Its ACK of NEWLEADER is no ACK of the proposal.
    void joiningFollowerHasNotAcknowledged() {
        test::SimulatedRun ensemble;
        ensemble.execute("client ada at 3");
        ensemble.pass(200ms);
        ensemble.executeEach({"kill 1", "hold ACK 2->3", "hold UPTODATE 3->1", "client ada: create /x", "restart 1"});
        ensemble.pass(400ms);

        const TallyVoter joiner = tallyOf(ensemble).voters.at(0);
        QVERIFY(joiner.isLogged);
        QVERIFY(!joiner.isAcknowledged);
    }

    /// A session is not a user's write. After a rejected write, it could be mistaken for that write.
    void sessionIsNotShownAsWrite() {
        test::SimulatedRun ensemble;
        ensemble.execute("client ada at 1");
        for (int i = 0; i < 300; ++i) {
            ensemble.pass(1ms);
            QCOMPARE(textOf(ensemble), QString());
        }

        ensemble.executeEach({"client ada: close"}, 500ms);
        QCOMPARE(tallyOf(ensemble).title, u"close session"_s);
    }

    /// Next to "cannot commit", an older write would appear to have been committed on that side.
    void sideWithoutQuorumShowsNoCommittedWrite() {
        test::SimulatedRun ensemble;
        ensemble.executeEach({"client ada at all", "client ada: create /a"}, 300ms);
        QVERIFY(tallyOf(ensemble).kind == Tally::Kind::CommittedProposal);

        ensemble.executeEach({"cut leader<->all"}, 20ms);
        QCOMPARE(textOf(ensemble), QString());
    }

    /// Both sides have a tally, because the old leader does not notice the partition.
    void followsCaptionBetweenSidesOfPartition() {
        test::SimulatedRun ensemble({.protocol = Protocol::Raft, .variant = ProtocolVariant::basic(), .voterCount = 5},
                                    0s);
        ensemble.executeEach(
            {"fire election 1", "client amy at 1", "cut 1,2<->3,4,5", "fire election 3", "client ben at 3"}, 100ms);

        ensemble.executeEach({"client amy: create /a"}, 100ms);
        QCOMPARE(textOf(ensemble), u"entry 1 appended: 2 of 5 confirmed, 3 required"_s);
        QVERIFY(tallyOf(ensemble).voters.at(2).isUnreachable);

        ensemble.executeEach({"client ben: create /b"}, 100ms);
        QCOMPARE(textOf(ensemble), u"entry 1 committed: 3 of 5 confirmed, 3 required"_s);
    }

    void countsEntryOfCaption() {
        for (const Protocol protocol : {Protocol::Zab, Protocol::MultiPaxos, Protocol::Raft}) {
            test::SimulatedRun ensemble({.protocol = protocol});
            const std::string atLeader = " at " + std::to_string(ensemble.index.leader().value);
            ensemble.executeEach({"client amy" + atLeader, "client ben" + atLeader}, 200ms);
            ensemble.executeEach({"cut leader<->all", "client amy: create /a"}, 20ms);
            const QString firstEntry = tallyOf(ensemble).title;

            ensemble.executeEach({"client ben: create /b"}, 20ms);
            QVERIFY(tallyOf(ensemble).kind == Tally::Kind::OpenProposal);
            QVERIFY2(tallyOf(ensemble).title != firstEntry, qPrintable(firstEntry));
        }
    }

    void countsVoteOfCaption_data() {
        QTest::addColumn<QString>("cut");
        QTest::newRow("minority") << u"cut 2,3,4<->1,5"_s;
        QTest::newRow("leader still serves") << u"cut 2,3,4<->5"_s;
    }
    void countsVoteOfCaption() {
        QFETCH(QString, cut);
        test::SimulatedRun ensemble({.voterCount = 5});
        ensemble.executeEach({"client ada at 1", "client ada: create /x"}, 200ms);
        const std::uint64_t seqOfCut = ensemble.index.records().lastSeq();
        ensemble.executeEach({cut.toStdString()}, 5s);

        int voteCount = 0;
        for (const Caption& shown : ensemble.index.captions().captions()) {
            const auto* votes = shown.as<caption::VotesChanged>();
            if (!votes || shown.record.seq < seqOfCut) continue;

            ensemble.index.seekToRecord(shown.record.seq);
            const QString text = textOf(ensemble);
            QVERIFY2(text.startsWith(u"node %1 in round"_s.arg(votes->candidate.value)), qPrintable(text));
            ++voteCount;
        }
        QVERIFY(voteCount > 0);
    }

    void countsVotesOfElection_data() {
        QTest::addColumn<Protocol>("protocol");
        QTest::newRow("zab") << Protocol::Zab;
        QTest::newRow("raft") << Protocol::Raft;
    }
    void countsVotesOfElection() {
        QFETCH(Protocol, protocol);
        test::SimulatedRun ensemble({.protocol = protocol});
        const NodeId crashed = ensemble.index.leader();
        ensemble.execute("kill leader");

        QStringList verdicts;
        for (int i = 0; i < 10'000 && (verdicts.isEmpty() || !ensemble.index.leader()); ++i) {
            ensemble.pass(1ms);
            for (const Tally& tally : talliesOf(ensemble.index, ensemble.viewState)) {
                if (tally.kind != Tally::Kind::Election) continue;

                QVERIFY(std::ranges::find(tally.voters, crashed, &TallyVoter::id)->isUnreachable);
                verdicts << tally.verdict;
            }
        }
        QCOMPARE(verdicts.value(0), u"1 of 3 votes, 2 required"_s);
    }

    void showsNewestBallotBesideChosenOne() {
        test::SimulatedRun ensemble({.protocol = Protocol::Paxos});
        QCOMPARE(textOf(ensemble), QString());

        ensemble.execute("propose P1 tea");
        ensemble.pass(200ms);
        QCOMPARE(textOf(ensemble), u"Ballot 1.1 tea: chosen"_s);

        ensemble.executeEach({"cut P2<->all", "propose P2 coffee", "kill P2", "restart P2", "propose P2 coffee"},
                             200ms);
        const std::vector<Tally> tallies = talliesOf(ensemble.index, ensemble.viewState);
        QVERIFY(ensemble.index.shownState().paxos().ballots().size() > 2);
        QCOMPARE(tallies.size(), 2UZ);
        QCOMPARE(tallies[0].title, u"Ballot 1.1"_s);
        QVERIFY(tallies[1].verdict.startsWith(u"needs 2 more promise"));

        ensemble.viewState.setAwaitingPrediction(true);
        QCOMPARE(tallyOf(ensemble).verdict, QString());
    }

    void ballotOfCrashedProposerNeedsNothing() {
        test::SimulatedRun ensemble({.protocol = Protocol::Paxos});
        ensemble.executeEach({"cut P1<->all", "propose P1 tea", "kill P1"}, 200ms);
        QCOMPARE(textOf(ensemble), u"Ballot 1.1: abandoned"_s);
    }

    void agreesWithLogsInBuiltInScenarios() {
        constexpr std::uint64_t MaxRecords = 5000;
        int tallyCount = 0;
        for (const QFileInfo& file :
             QDir(QStringLiteral(QS_SOURCE_DIR "/resources/scenarios")).entryInfoList({u"*.scenario"_s})) {
            const auto played = backend::playScenario(file.filePath(), VirtualTime::ofMs(30'000)).value();
            test::ViewedRun viewed(played.settings);
            viewed.run.append(played.batch);
            TraceIndex& index = viewed.index;
            TxnLogIndex logIndex(index.records(), played.settings.membership);
            while (!logIndex.readNewRecords()) {
            }

            for (std::uint64_t seq = 1; seq < std::min(MaxRecords, index.records().lastSeq()); ++seq) {
                // The logs can disagree once a disk has lost data, or a broken protocol has lost a write.
                const trace::Record& record = index.records().at(seq);
                if (isOneOf<trace::DiskLost, trace::DiskDamaged>(record.event)) break;
                if (index.records().at(seq + 1).at == record.at) continue;

                index.seekToRecord(seq);
                if (index.hasViolation()) break;

                for (const Tally& tally : talliesOf(index, viewed.viewState)) {
                    const bool hasSlots = played.settings.protocol == Protocol::MultiPaxos;
                    if (!hasSlots && !tally.txn) continue;

                    ++tallyCount;
                    QVERIFY2(hasSlots ? agreesWithSlots(tally, index) : agreesWithLogs(tally, index, logIndex),
                             qPrintable(u"%1, record %2: %3"_s.arg(file.baseName()).arg(seq).arg(tally.title)));
                }
            }
        }
        QVERIFY2(tallyCount > 1000, QByteArray::number(tallyCount));
    }

    void captionKeepsItsWidthWhenTallyAppears() {
        test::SimulatedRun ensemble;
        ui::CaptionBar bar({});
        addTally(bar, ensemble.context);
        test::showWindow(bar, {1280, bar.height()});
        auto& tally = test::child<TallyView>(bar);
        const QRect text = bar.textRect();
        QVERIFY(test::TextRecorder(tally).texts.isEmpty());
        const auto hasDivider = [&] {
            const QImage picture = bar.grab().toImage();
            return picture.pixel(tally.x(), bar.height() / 2) != picture.pixel(tally.x() - 1, bar.height() / 2);
        };
        QVERIFY(!hasDivider());

        ensemble.executeEach({"client ada at 3", "kill 1", "client ada: create /x"}, 200ms);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        QCOMPARE(bar.textRect(), text);
        QVERIFY(tally.x() > text.right());
        QVERIFY(hasDivider());
        QCOMPARE(test::TextRecorder(tally).texts.last().text, u"2 of 3 ACKs, 2 required"_s);
        QCOMPARE(tally.accessibleDescription(),
                 u"1:2 committed\n2 of 3 ACKs, 2 required\nCounted: 2 and 3\nUnreachable: 1"_s);
    }

    void toolTipDescribesProposalAndClickSelectsIt() {
        test::SimulatedRun ensemble;
        ensemble.executeEach({"client ada at 3", "client ada: create /x"}, 200ms);
        TallyView tally(ensemble.index, ensemble.viewState);
        test::showWindow(tally);

        QHelpEvent help(QEvent::ToolTip, {5, 5}, tally.mapToGlobal(QPoint(5, 5)));
        QCoreApplication::sendEvent(&tally, &help);
        QVERIFY2(QToolTip::text().startsWith(u"Proposal 1:2"), qPrintable(QToolTip::text()));

        test::click(tally);
        QVERIFY(trace::as<trace::Proposed>(ensemble.index.records().at(ensemble.viewState.selectedRecord())));
    }

    void apStoreReservesNoSpace() {
        test::SimulatedRun ensemble({.protocol = Protocol::Eventual});
        ui::CaptionBar bar({});
        addTally(bar, ensemble.context);
        QVERIFY(!bar.findChild<TallyView*>());
    }
};

QTEST_MAIN(TestTally)

}  // namespace tst_tally

#include "tst_tally.moc"
