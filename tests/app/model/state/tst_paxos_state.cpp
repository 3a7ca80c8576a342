// Tests the headline and captions that the GUI shows for Paxos runs. They must be accurate at every record, both live
// and when viewing history.
#include <QTest>

#include "app/model/index/caption_causes.h"
#include "app/model/text/caption_text.h"
#include "app/model/text/paxos_text.h"
#include "tests/support/played_scenario.h"

namespace tst_paxos_state {

using namespace qs;
using namespace qs::model;
using namespace Qt::StringLiterals;

namespace {

struct PlayedPaxos : test::PlayedScenario {
    explicit PlayedPaxos(const std::string& steps, const std::string& settings = "backoff=none")
        : PlayedScenario("ensemble paxos " + settings + "\n" + steps + "\n") {}

    QString headline() const { return paxosStatus(index.shownState(), index.tables()).text; }
    /// Returns the run's headlines without consecutive duplicates.
    QStringList headlines() {
        QStringList out;
        for (std::uint64_t seq = 1; seq <= index.records().lastSeq(); ++seq) {
            index.seekToRecord(seq);
            if (out.isEmpty() || out.last() != headline()) out << headline();
        }
        index.goLive();
        return out;
    }
    /// Returns the title and text of each caption, as shown at the caption's record. Each caption is one line.
    QString captions() {
        QStringList out;
        for (const Caption& caption : index.captions().captions()) {
            index.seekToRecord(caption.record.seq);
            const CaptionText text = captionText(caption, index, {});
            out << text.title + u": "_s + text.summary + u' ' + text.explanation;
        }
        index.goLive();
        return out.join(u'\n');
    }

    /// Returns the record that caused the first proposal of a value reported in a promise.
    const trace::Record& causeOfForcedValue() const {
        for (const Caption& caption : index.captions().captions()) {
            const auto* proposed = trace::as<trace::ValueProposed>(caption.record);
            if (!proposed || !proposed->reporter) continue;
            return index.records().at(
                std::max<std::uint64_t>(1, causeSeqOf(caption, index.captions(), index.records())));
        }
        return index.records().at(1);
    }
};

/// After these steps, A1 has accepted tea in ballot 1.1, A2 has accepted coffee in ballot 1.2, and P1 retries.
constexpr const char* TwoValuesAreAccepted =
    "hold ACCEPT P1->A2\nhold ACCEPT P1->A3\npropose P1 tea\nwait 100ms\ncut P2<->A1\nhold ACCEPT P2->A3\n"
    "propose P2 coffee\nwait 100ms\nkill P2\ncut P1<->A3\nrelease ACCEPT P1->A2\nwait 100ms";

}  // namespace

class TstPaxosState : public QObject {
    Q_OBJECT
private slots:
    void headlineIsAccurateAtEveryRecord() {
        PlayedPaxos played("propose P1 tea\nexpect learned tea on L1\nwait 1s");
        const QStringList headlines = played.headlines();
        QCOMPARE(headlines.first(4),
                 (QStringList{u"No proposals yet: any value can be chosen"_s,
                              u"Nothing is chosen yet: any value is possible"_s, u"Only tea can be chosen now"_s,
                              u"tea is chosen, but no node knows it yet"_s}));
        QVERIFY(headlines.last().startsWith(u"tea is chosen, and "_s) ||
                headlines.last().startsWith(u"tea is chosen and "_s));
        QVERIFY(headlines.last().contains(u"know"_s));
    }

    void proposerAdoptsRivalsValue() {
        const QString captions =
            PlayedPaxos("propose P1 tea\nexpect chosen tea\nkill P1\npropose P2 coffee\nexpect learned tea on P2")
                .captions();
        for (const char* sentence : {"Chosen: A1 and A2 accepted tea in ballot 1.1, forming a quorum (2 of 3).",
                                     "They report to P2 that they accepted tea in ballot 1.1.",
                                     "P2 must propose tea: A quorum reported accepting the value in ballot 1.1. "
                                     "P2 must adopt the value from the highest reported ballot, not "
                                     "coffee. It also knows that a value is already chosen."})
            QVERIFY2(captions.contains(QLatin1String(sentence)), qPrintable(captions));
    }

    void captionsFollowWhatTheNodeKnows_data() {
        QTest::addColumn<QString>("settings");
        QTest::addColumn<QString>("steps");
        QTest::addColumn<QString>("expected");
        QTest::addColumn<QString>("forbidden");
        const QString learned = u"propose P1 tea\nexpect learned tea on L1\nwait 1s\n"_s;
        const QString onTwo = u"hold ACCEPT P1->A3\n"_s + learned;
        const QString knows = u"knows that a value is already chosen"_s;
        QTest::newRow("quorum of promises")
            << u""_s << learned + u"propose P2 coffee"_s << knows << u"may already be chosen"_s;
        QTest::newRow("one promise")
            << u""_s << onTwo + u"cut P2<->A1\npropose P2 coffee"_s
            << u"A2's promise reported accepting the value in ballot 1.1. That value may already be"
               u" chosen, so P2 drops its own value, coffee."_s
            << knows;
        QTest::newRow("learned before") << u""_s
                                        << u"cut P1<->A3\n"_s + learned +
                                               u"heal all\ndrop P1->A3\ncut P1<->A1\npropose P1 coffee"_s
                                        << knows << u"may already be chosen"_s;
        QTest::newRow("own promise")
            << u"replicas=3"_s
            << u"hold ACCEPTED all->all\nhold CHOSEN all->all\npropose 1 tea\nexpect chosen tea\nwait 50ms\nkill "
               "1\nkill 2\nrestart 2\nkill 3\nrestart 3\nhold ASK all->all\npropose 2 coffee"_s
            << knows << u"may already be chosen"_s;
        QTest::newRow("corrupted vote") << u""_s
                                        << learned + u"kill A1,A2\ndisk A1 rot\nrestart A1\npropose P2 coffee"_s
                                        << u"A promise does not count"_s << u"P2 can propose once"_s;
        QTest::newRow("wiped proposer") << u""_s << learned + u"kill P1\ndisk P1 wipe\nrestart P1"_s
                                        << u"may unsafely reuse a ballot"_s << u"never reuses a ballot"_s;
        QTest::newRow("lying disk") << u""_s << u"disk A1 lying\n"_s + learned + u"poweroff A1"_s << u"ignores fsync"_s
                                    << u"accepted values are on disk"_s;
        QTest::newRow("no retry") << u""_s
                                  << learned +
                                         u"propose P2 coffee\nwait 1s\npropose P2 milk\nwait 1s\npropose P1 water"_s
                                  << u"does not retry"_s << u"P1 retries"_s;
    }
    void captionsFollowWhatTheNodeKnows() {
        QFETCH(QString, settings);
        QFETCH(QString, steps);
        QFETCH(QString, expected);
        QFETCH(QString, forbidden);
        PlayedPaxos played(steps.toStdString() + "\nwait 500ms", "backoff=none " + settings.toStdString());
        const QString captions = played.captions();
        QVERIFY2(captions.contains(expected) && !captions.contains(forbidden), qPrintable(captions));
    }

    void adoptedValueIsCausedByReportingPromise() {
        const std::string steps = "propose P1 tea\nexpect chosen tea\nkill P1\n";
        PlayedPaxos played(steps + "propose P2 coffee\nexpect learned tea on P2");
        const auto* promised = trace::as<trace::BallotPromised>(played.causeOfForcedValue());
        QVERIFY(promised);
        QVERIFY(promised->ballot == Ballot::of(1, NodeId{2}));
        // The caption for the promises also covers a later promise, so the cause is the message itself.
        PlayedPaxos late(steps + "delay P2->A3 20ms\npropose P2 coffee\nexpect learned tea on P2\nwait 100ms");
        const auto* sent = trace::as<trace::MessageSent>(late.causeOfForcedValue());
        QVERIFY(sent);
        QVERIFY(sent->kind == MessageKind::Promise);
        QVERIFY(sent->ballot()->value.index != 0);
    }

    /// Follows the captions from the end of a ballot back to the command that started it.
    void eachCaptionLinksToItsCause() {
        PlayedPaxos played("propose P1 tea\nwait 2s\npropose P2 coffee\nexpect learned tea on P2\nwait 1s");
        const CaptionLog& log = played.index.captions();
        const auto isLearned = [](const Caption& each) {
            return trace::as<trace::ValueLearned>(each.record) && each.nodes.contains(NodeId{2});
        };
        const auto learned = std::ranges::find_if(log.captions(), isLearned);
        QVERIFY(learned != log.captions().end());

        QStringList titles;
        for (const Caption* caption = &*learned; caption;) {
            const std::uint64_t cause = causeSeqOf(*caption, log, played.index.records());
            if (cause == 0 || trace::as<trace::CommandIssued>(played.index.records().at(cause))) break;
            caption = log.captionAt(cause);
            titles << captionText(*caption, played.index, {}).title;
        }
        QVERIFY2(titles.contains(u"P2 must propose tea"_s), qPrintable(titles.join(u'\n')));
        QCOMPARE(titles.last(), u"P2 prepares ballot 1.2"_s);
    }

    /// A caption can cover values learned in two ballots. It names the later ballot and links to that one.
    void learnedCaptionLinksToNamedBallot() {
        PlayedPaxos played("propose P1 tea\nwait 15ms\npropose P2 coffee\nwait 3s");
        const CaptionLog& log = played.index.captions();
        const auto ballotOf = [&](std::uint64_t seq) {
            const auto* learned = trace::as<trace::ValueLearned>(played.index.records().at(seq));
            return learned ? learned->ballot : Ballot{};
        };
        const auto spansTwoBallots = [&](const Caption& each) {
            return ballotOf(each.record.seq) && ballotOf(each.firstSeq) != ballotOf(each.record.seq);
        };
        const auto learned = std::ranges::find_if(log.captions(), spansTwoBallots);
        QVERIFY2(learned != log.captions().end(), qPrintable(played.captions()));

        QStringList titles;
        for (const Caption* caption = &*learned; caption && titles.size() < 3;) {
            const std::uint64_t cause = causeSeqOf(*caption, log, played.index.records());
            caption = log.captionAt(cause);
            if (caption) titles << captionText(*caption, played.index, {}).title;
        }
        QVERIFY2(titles.contains(u"P1 must propose coffee"_s), qPrintable(titles.join(u'\n')));
    }

    /// A checker reports a violation at the same time.
    void halfQuorumIsAttributedToItsRule() {
        const std::string half = "acceptors=4 without=majority";
        const QString few = PlayedPaxos("cut P1<->A3\ncut P1<->A4\npropose P1 tea\nwait 100ms", half).captions();
        QVERIFY2(few.contains(u"P1 proposes tea: Rule 2 is off: Half"_s), qPrintable(few));
    }

    void reportsForgottenPromise() {
        const std::string steps =
            "propose P1 tea\nhold ACCEPT P1->A2\nwait 100ms\nkill A2\nwait 10ms\nrestart A2\nwait 10ms";
        const QString forgetful = PlayedPaxos(steps, "without=durable-promise").captions();
        QVERIFY2(forgetful.contains(u"A2 restarted: It forgot its promise for ballot 1.1, so it may accept a lower"_s),
                 qPrintable(forgetful));
        const QString sound = PlayedPaxos(steps).captions();
        QVERIFY2(sound.contains(u"A2 restarted: It restores its promises and votes from disk"_s), qPrintable(sound));
    }

    void adoptsValueOfHighestBallot() {
        const QString captions = PlayedPaxos(TwoValuesAreAccepted).captions();
        QVERIFY2(
            captions.contains(u"P1 must propose coffee: A2 accepted the value in ballot 1.2, the highest reported."_s),
            qPrintable(captions));
    }

    void reportsRejectedValue() {
        const QString captions = PlayedPaxos(TwoValuesAreAccepted).captions();
        QVERIFY2(captions.contains(u"A2 rejects tea: It promised ballot 1.2, but tea was sent in ballot 1.1."_s),
                 qPrintable(captions));
    }

    /// The topology view shows at the same time that the promise is still being written.
    void unpersistedPromiseIsNotReportedAsGiven() {
        const QString captions =
            PlayedPaxos(
                "propose P1 tea\nhold ACCEPT P1->all\nwait 100ms\ndisk acceptors hold\npropose P2 coffee\nwait "
                "100ms\nrelease ACCEPT P1->all\nwait 100ms")
                .captions();
        QVERIFY2(captions.contains(u"reject tea: They are already persisting a promise for a higher ballot"_s),
                 qPrintable(captions));
    }

    void doesNotPredictEventsThatCannotHappen() {
        const QString again = PlayedPaxos(
                                  "propose P1 tea\nexpect chosen tea\nkill P1\nhold ACCEPT P2->A2\nhold ACCEPT "
                                  "P2->A3\npropose P2 coffee\n"
                                  "wait 100ms")
                                  .captions();
        QVERIFY2(again.contains(u"The value is already chosen. This ballot only repeats it."_s), qPrintable(again));
        QVERIFY2(!again.contains(u"The value is chosen once"_s), qPrintable(again));
        QVERIFY2(again.contains(u"A quorum has promised. P2 can propose once the promises arrive."_s),
                 qPrintable(again));
        const QString busy = PlayedPaxos("hold PREPARE P1->A1\npropose P1 tea\nwait 100ms\nkill P1").captions();
        QVERIFY2(busy.contains(u"P1 crashed: Its messages are still in flight."_s), qPrintable(busy));
        const QString idle = PlayedPaxos("propose P1 tea\nexpect learned tea on L1\nwait 3s\nkill P1").captions();
        QVERIFY2(idle.contains(u"P1 crashed: It does not start another ballot."_s), qPrintable(idle));
    }

    /// An acceptor that has lost its votes allows a second value to be chosen, which happens in this run.
    void warnsAboutLostDiskBeforeViolation() {
        PlayedPaxos played(
            "cut P1<->A3\npropose P1 tea\nexpect learned tea on L1\nkill P1\ncut A1<->all\nkill A2\ndisk A2 wipe\n"
            "restart A2\npropose P2 coffee\nexpect chosen coffee");
        const QStringList headlines = played.headlines();
        QVERIFY(headlines.contains(u"tea is chosen, but another value can still be chosen"_s));
        QCOMPARE(headlines.last(), u"tea and coffee are both chosen, which violates agreement"_s);
        QVERIFY(played.captions().contains(u"A second value is chosen"_s));
    }

    /// An acceptor rejects lower ballots before its promise is durable, and the state reflects that bound.
    void promiseTakesEffectBeforeItIsDurable() {
        PlayedPaxos played("disk A1 hold\npropose P2 tea\nwait 100ms");
        const PaxosNodeState& acceptor = played.index.shownState().paxos().node(NodeId{3});
        QVERIFY(!acceptor.promisedBallot);
        QVERIFY(acceptor.minAcceptableBallot() == Ballot::of(1, NodeId{2}));
        PlayedPaxos done("disk A1 hold\npropose P2 tea\nwait 100ms\ndisk A1 ok\nwait 100ms");
        QVERIFY(!done.index.shownState().paxos().node(NodeId{3}).pendingPromise);
        QVERIFY(done.index.shownState().paxos().node(NodeId{3}).promisedBallot);
    }

    void wipedDiskIsEmptyImmediately() {
        PlayedPaxos played("propose P1 tea\nexpect learned tea on L1\nkill A1\ndisk A1 wipe");
        QVERIFY(played.index.shownState().paxos().node(NodeId{3}).acceptedValue == trace::TextRef{});
    }

    void reportsQueuedValue() {
        const QString captions =
            PlayedPaxos("hold all->all\npropose P1 tea\nwait 10ms\npropose P1 coffee\nwait 10ms").captions();
        QVERIFY2(captions.contains(u"P1 received coffee: Ballot 1.1 is still in progress, so no new ballot starts. It "
                                   u"will propose coffee unless a promise reports another value."_s),
                 qPrintable(captions));
    }

    void makesNoPredictionIfAcceptorsCanBreakPromises() {
        for (const Rule rule : {Rule::PaxosKeepPromise, Rule::PaxosDurablePromise, Rule::PaxosAcceptPromises}) {
            PaxosRules rules = PaxosRules::withSeparateRoles(2, 3, 1);
            rules.variant.setOff(rule);
            QVERIFY(!PaxosState(rules).choosableValues(trace::Interner()).isKnown);
        }
    }

    /// Obsolete ballots are discarded without losing track of which values can still be chosen.
    void boundsNumberOfStoredBallots() {
        const PaxosRules rules = PaxosRules::withSeparateRoles(2, 3, 1);
        PaxosState state(rules);
        trace::Interner tables;
        std::uint64_t seq = 0;
        const auto add = [&](NodeId node, const trace::Event& event) { state.apply({++seq, {}, 0, node, event}); };
        for (std::uint32_t round = 1; round <= 200; ++round) {
            const NodeId proposer{static_cast<std::uint8_t>(1 + round % 2)};
            const Ballot ballot = Ballot::of(round, proposer);
            add(proposer, trace::BallotStarted{ballot});
            for (const NodeId acceptor : rules.acceptors.nodes())
                add(acceptor, trace::BallotPromised{ballot});
        }
        QCOMPARE(state.ballots().size(), PaxosState::MaxBallots);
        QVERIFY(state.choosableValues(tables).isKnown);
        QVERIFY(state.choosableValues(tables).allowsAnyValue);
    }
};

QTEST_APPLESS_MAIN(TstPaxosState)

}  // namespace tst_paxos_state

#include "tst_paxos_state.moc"
