// Tests the Rules panel on simulated runs, and checks that the other texts stay true while a rule is off.
#include <QCheckBox>
#include <QDir>
#include <QLabel>
#include <QTest>
#include <set>

#include "app/gui/views/rules/invariant_row.h"
#include "app/gui/views/rules/rule_row.h"
#include "app/gui/views/rules/rules_panel.h"
#include "app/model/text/caption_text.h"
#include "app/model/text/partition_sides.h"
#include "app/model/text/rule_text.h"
#include "engine/invariants/checker.h"
#include "engine/simulation/scenario/scenario_runner.h"
#include "tests/support/runs.h"
#include "tests/support/widgets.h"

namespace tst_rules_panel {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// A visible panel, as high as in a window of 1280x720.
struct ShownRules {
    LiveStatus& live;
    RulesPanel panel;

    explicit ShownRules(const ViewContext& context) : live(context.live), panel(context) {
        test::showWindow(panel, {380, 440});
    }

    QString text(const char* name) {
        emit live.refreshRequested();
        return test::child<QLabel>(panel, name).text();
    }
    QString stepText() { return text("ruleStep"); }
    RuleRow& row(Rule rule) { return *panel.findChild<RuleRow*>(u"rule-"_s + QString::fromUtf8(toString(rule))); }
    std::vector<Rule> rulesWith(RuleRow::Highlight highlight) {
        std::vector<Rule> out;
        for (const RuleRow* each : panel.findChildren<RuleRow*>())
            if (each->highlight() == highlight) out.push_back(each->rule());
        return out;
    }
};

void seekToLast(TraceIndex& index, RuleCase ruleCase) {
    for (std::uint64_t seq = index.records().lastSeq(); seq > 0; --seq) {
        const auto* applied = trace::as<trace::RuleApplied>(index.records().at(seq));
        if (applied && applied->ruleCase == ruleCase) return index.seekToRecord(index.records().endOfStep(seq));
    }
    QFAIL("the rule was not applied");
}

/// Returns the text of each caption, as shown at the caption's record.
QString captionsOf(Run& run) {
    TraceIndex& index = run.index;
    QStringList out;
    for (const Caption& caption : index.captions().captions()) {
        index.seekToRecord(caption.record.seq);
        const CaptionText text = captionText(caption, index, run.clients.requests);
        out << text.title + u": "_s + text.summary + u' ' + text.explanation;
    }
    index.goLive();
    return out.join(u'\n');
}

/// Returns the exercises first, because they are short and apply most rules.
std::vector<scenario::Scenario> builtInScenarios() {
    QFileInfoList files = QDir(QStringLiteral(QS_SOURCE_DIR "/resources/scenarios")).entryInfoList({u"*.scenario"_s}) +
                          QDir(QStringLiteral(QS_SOURCE_DIR "/tests/scenarios")).entryInfoList({u"*.scenario"_s});
    std::ranges::stable_partition(files, [](const QFileInfo& each) { return each.fileName().startsWith(u"exercise"); });

    std::vector<scenario::Scenario> out;
    for (const QFileInfo& each : files) {
        QFile file(each.filePath());
        QS_CHECK(file.open(QIODevice::ReadOnly));
        out.push_back(scenario::parse(file.readAll().toStdString(), each.fileName().toStdString()).value());
    }
    return out;
}

}  // namespace

class TestRulesPanel : public QObject {
    Q_OBJECT
    using enum RuleRow::Highlight;

private slots:
    void highlightsRuleWithItsValuesAtCursor() {
        test::SimulatedRun ensemble({.protocol = Protocol::Zab});
        ShownRules rules(ensemble.context);
        ensemble.executeEach({"client amy at 3", "client amy: create /x v"}, 100ms);
        const QRect before = rules.row(Rule::ZabStepDown).geometry();

        seekToLast(ensemble.index, RuleCase::ZabCommits);
        QCOMPARE(rules.stepText(), u"Commit quorum: Node 3 commits 1:2 with 2 of 3 ACKs, which is a quorum."_s);
        QVERIFY(rules.rulesWith(LatestStep) == std::vector{Rule::ZabCommitQuorum});

        seekToLast(ensemble.index, RuleCase::ZabProposes);
        QCOMPARE(rules.stepText(), u"Next zxid: Node 3 proposes 1:2. Its log ended at 1:1."_s);
        QVERIFY(rules.rulesWith(LatestStep) == std::vector{Rule::ZabPropose});
        QCOMPARE(rules.row(Rule::ZabStepDown).geometry(), before);
    }

    void highlightsEveryRuleInSomeScenario() {
        std::set<Rule> missing;
        while (toString(static_cast<Rule>(missing.size())) != "?")
            missing.insert(static_cast<Rule>(missing.size()));

        for (const scenario::Scenario& each : builtInScenarios()) {
            const std::vector<Rule> listed = listedRules(each.config.protocol, each.config.variant);
            if (std::ranges::none_of(listed, [&](Rule rule) { return missing.contains(rule); })) continue;

            scenario::ScenarioRunner runner(each, scenario::ScenarioRunner::TranscriptMode::Narration);
            runner.run();
            test::ViewedRun ensemble(runner.simulator().ensembleSettings());
            ShownRules rules(ensemble.context);
            ensemble.run.append(runner.takeBatch());

            const RecordStore& records = ensemble.index.records();
            for (std::uint64_t seq = records.firstSeq(); seq <= records.lastSeq(); ++seq) {
                const auto* applied = trace::as<trace::RuleApplied>(records.at(seq));
                if (!applied || missing.erase(applied->rule()) == 0) continue;

                const Rule rule = applied->rule();
                ensemble.index.seekToRecord(records.endOfStep(seq));
                const QString values = model::ruleTitle(rule) + u": "_s;
                QVERIFY2(rules.stepText().contains(values), typeOf(rule).text);
                QVERIFY2(std::ranges::count(rules.rulesWith(LatestStep), rule) == 1, typeOf(rule).text);
            }
        }
        QVERIFY2(missing.empty(), missing.empty() ? "" : typeOf(*missing.begin()).text);
    }

    void highlightsEveryRuleOfOneStep() {
        test::SimulatedRun ensemble({.protocol = Protocol::Paxos});
        ShownRules rules(ensemble.context);
        ensemble.execute("propose P1 tea");
        ensemble.pass(100ms);
        seekToLast(ensemble.index, RuleCase::PaxosHasPromises);
        QCOMPARE(rules.stepText(),
                 u"Majority: P1 has 2 of 3 promises for ballot 1.1, and starts phase 2.\n"
                 "Adopted value: P1 proposes its own value, because no promise reports one."_s);
        QVERIFY(rules.rulesWith(LatestStep) == (std::vector{Rule::PaxosMajority, Rule::PaxosAdoptValue}));
    }

    void doesNotAttributeEarlierRuleToLatestStep() {
        test::SimulatedRun ensemble({.protocol = Protocol::Zab});
        ShownRules rules(ensemble.context);
        ensemble.executeEach({"client amy at 3", "client amy: create /x v", "client amy: get /x"}, 100ms);
        EVENTUALLY_VERIFY(rules.rulesWith(EarlierStep) == std::vector{Rule::ZabCommitOrder});
        QVERIFY(rules.rulesWith(LatestStep).empty());
        QVERIFY(rules.stepText().startsWith(u"Commit order (earlier):"));
    }

    void scrollsToHighlightedRule() {
        test::SimulatedRun ensemble({.protocol = Protocol::Raft});
        ShownRules rules(ensemble.context);
        ensemble.executeEach({"client amy at 1", "client amy: create /x v"}, 100ms);
        const auto isInView = [&rules](Rule rule) {
            const RuleRow& row = rules.row(rule);
            return row.visibleRegion().boundingRect() == row.rect();
        };

        seekToLast(ensemble.index, RuleCase::RaftStartsElection);
        EVENTUALLY_VERIFY(isInView(Rule::RaftTimeout) && !isInView(Rule::RaftFollowCommit));
        seekToLast(ensemble.index, RuleCase::RaftFollowsCommit);
        EVENTUALLY_VERIFY(isInView(Rule::RaftFollowCommit));
    }

    /// Stepping and slow motion skip heartbeats, but would stop at each RuleApplied record.
    void idleEnsembleAppliesNoRule() {
        for (const Protocol protocol : {Protocol::Zab, Protocol::MultiPaxos, Protocol::Raft}) {
            test::SimulatedRun ensemble({.protocol = protocol});
            ensemble.pass(10s);
            const RuleStep before = latestRuleStep(ensemble.index.records(), ensemble.index.records().lastSeq());
            ensemble.pass(10s);
            QVERIFY(!before.uses.empty());
            QVERIFY(latestRuleStep(ensemble.index.records(), ensemble.index.records().lastSeq()).uses == before.uses);
        }
    }

    void searchIsBounded() {
        test::HandwrittenTrace history;
        history.add(1, trace::applied(RuleCase::ZabProposes, 2, 1));
        history.pass(1ms);
        for (std::uint64_t i = 0; i <= MaxRuleLookback; ++i)
            history.add(1, trace::TimerFired{});
        RecordStore records;
        records.append(history.takeBatch());

        QVERIFY(latestRuleStep(records, records.lastSeq() - 1).isLatest);
        QVERIFY(latestRuleStep(records, records.lastSeq()).uses.empty());
    }

    void apacheReportsNoRules() {
        test::ViewedRun ensemble({.membership = Membership::ofSize(3, 0), .coverage = trace::ProxyCoverage});
        ShownRules rules(ensemble.context);
        QVERIFY(rules.stepText().startsWith(u"Apache ZooKeeper does not report"));
    }

    void apStoreShowsOnlyInvariants() {
        test::ViewedRun ensemble({.membership = Membership::ofSize(3, 0), .protocol = Protocol::Eventual});
        ShownRules rules(ensemble.context);
        trace::Batch batch;
        batch.checkerStatuses = {{"A-02", "Eventual consistency", "All servers converge."}};
        ensemble.run.append(batch);

        EVENTUALLY_VERIFY(test::child<InvariantRow>(rules.panel).isVisible());
        QVERIFY(!rules.panel.findChild<RuleRow*>());
        QVERIFY(!test::child<QLabel>(rules.panel, "ruleStep").isVisible());
    }

    void storeThatLosesWritesListsNoCheckAgainstThat() {
        const auto checksOf = [](const simulator::Simulator& store) {
            QStringList names;
            for (const trace::CheckerStatus& check : invariants::CheckerSuite(store.ensembleSettings()).statuses())
                names << translatedInvariantText(check.name);
            return names.join(u", ");
        };
        simulator::SimulatorConfig config{.protocol = Protocol::Eventual};
        test::SimulatedRun store(config);
        store.executeEach({"client amy at 1", "client bob at 3", "client amy: create /x 0", "cut 3<->all",
                           "client amy: set /x a", "client bob: set /x b", "heal all"},
                          2s);
        QVERIFY(captionsOf(store.run).contains(u"An acknowledged write is lost"));

        const QString names = checksOf(store.simulator);
        QVERIFY2(!names.contains(u"Durable") && !names.contains(u"lost"), qPrintable(names));

        config.eventualSettings.rules.keepsSiblings = true;
        QVERIFY(checksOf(simulator::Simulator(config)).contains(u"No lost updates"));
        QVERIFY(
            std::ranges::contains(invariants::initialStatuses(Protocol::Eventual), "A-10", &trace::CheckerStatus::id));
    }

    void namesViolationThatHappenedWhileClosed() {
        test::ViewedRun ensemble;
        ShownRules rules(ensemble.context);
        rules.panel.hide();
        trace::Batch batch;
        batch.checkerStatuses = {{"Z-21", "Message legality", "Every message is valid.", 1, 1, 1}};
        batch.violations = {{"Z-21", 41, "a message was rejected"}};
        ensemble.run.append(batch);
        rules.panel.show();

        QCOMPARE(test::child<QLabel>(rules.panel, "violatedInvariants").text(), u"Violated: Message legality"_s);
        QCOMPARE(rules.text("invariantMessage"), u"a message was rejected"_s);
    }

    void checkboxOnlyRequestsTheSwitch() {
        test::ViewedRun ensemble;
        ShownRules rules(ensemble.context);
        std::vector<std::pair<Rule, bool>> requests;
        connect(&rules.panel, &RulesPanel::ruleSwitchRequested, this,
                [&](Rule rule, bool isOn) { requests.emplace_back(rule, isOn); });
        auto& box = test::child<QCheckBox>(rules.row(Rule::ZabCommitQuorum));

        box.click();
        QVERIFY(requests == (std::vector{std::pair(Rule::ZabCommitQuorum, false)}));
        QVERIFY(box.isChecked());
        QVERIFY(!rules.row(Rule::ZabPropose).findChild<QCheckBox*>());
    }

    void checkboxIsDisabledOutsideSimulator() {
        test::ViewedRun ensemble;
        ShownRules rules(ensemble.context);
        const auto& box = test::child<QCheckBox>(rules.row(Rule::ZabCommitQuorum));
        QVERIFY(box.isEnabled());

        ensemble.live.setCapabilities({.runsInBackground = true});
        QVERIFY(!box.isEnabled());
        QVERIFY(box.toolTip().contains(u"simulator"));
        ensemble.live.setCapabilities({.isReadOnly = true});
        QVERIFY(!box.isEnabled());
        QVERIFY(box.toolTip().contains(u"recording"));
    }

    void leaderCommitsAloneWithoutItsRule() {
        test::SimulatedRun ensemble(test::configWithout(Rule::ZabCommitQuorum));
        ShownRules rules(ensemble.context);
        ensemble.executeEach({"client amy at 3", "cut 3<->all", "client amy: create /x v"}, 100ms);
        const RuleRow& row = rules.row(Rule::ZabCommitQuorum);
        QVERIFY(test::child<QLabel>(row, "ruleText").font().strikeOut());
        QVERIFY(test::child<QLabel>(row, "ruleTextWhenOff").isVisible());
        QVERIFY(!test::child<QCheckBox>(row).isChecked());

        seekToLast(ensemble.index, RuleCase::ZabCommitsEarly);
        QCOMPARE(rules.stepText(), u"Commit quorum: Node 3 commits 1:2 with 1 of 3 ACKs, which is not a quorum."_s);
        QVERIFY(partitionSides(ensemble.index.shownState()).back().status == SideStatus::CommitsAlone);

        const QString captions = captionsOf(ensemble.run);
        QVERIFY2(captions.contains(u"Node 3 commits 1:2 alone: The rule \"Commit quorum\" would have made it wait"),
                 qPrintable(captions));
        QVERIFY2(!captions.contains(u"cannot commit"), qPrintable(captions));
    }

    void captionsDoNotClaimTruncation() {
        test::SimulatedRun ensemble(test::configWithout(Rule::ZabTruncate));
        ensemble.executeEach({"client amy at 3", "cut 3<->all", "client amy: create /x v", "kill 3"}, 100ms);
        ensemble.pass(3s);
        ensemble.executeEach({"heal all", "restart 3"}, 100ms);
        ensemble.pass(3s);

        const QString captions = captionsOf(ensemble.run);
        QVERIFY2(captions.contains(u"Node 3 is asked to truncate"), qPrintable(captions.right(800)));
        QVERIFY2(!captions.contains(u"truncates") && !captions.contains(u"discarded."), qPrintable(captions));
    }

    void captionsDoNotClaimThatNothingWasReported() {
        test::SimulatedRun ensemble(test::configWithout(Rule::PaxosAdoptValue));
        ensemble.executeEach({"cut P2<->all", "propose P1 tea", "heal all", "propose P2 coffee"}, 100ms);

        const QString captions = captionsOf(ensemble.run);
        QVERIFY2(captions.contains(u"P2 proposes coffee: The rule \"Adopted value\" is off"), qPrintable(captions));
    }

    void captionsDoNotClaimThatPromisesAreKept() {
        test::SimulatedRun ensemble(test::configWithout(Rule::PaxosKeepPromise));
        ensemble.executeEach({"hold ACCEPT P1->all", "propose P1 tea", "propose P2 coffee", "release ACCEPT P1->all"},
                             100ms);
        seekToLast(ensemble.index, RuleCase::PaxosBreaksPromise);

        const QString captions = captionsOf(ensemble.run);
        for (const QString& claim :
             {u"reject tea"_s, u"rejects tea"_s, u"will reject"_s, u"not promised"_s, u"Only "_s})
            QVERIFY2(!captions.contains(claim), qPrintable(captions));
    }

    void namesVariantsByTheirRules() {
        const auto nameWithout = [](std::initializer_list<Rule> rules) {
            return BranchState::nameOf({typeOf(*rules.begin()).protocol, ProtocolVariant::without(rules)});
        };
        QCOMPARE(nameWithout({Rule::ZabTruncate, Rule::ZabCommitQuorum}),
                 u"ZAB without \"Truncation\" and \"Commit quorum\""_s);
        QCOMPARE(nameWithout({Rule::ZabLogDiff}), u"ZAB without \"Logged DIFF\" (ZOOKEEPER-3911)"_s);
        QCOMPARE(nameWithout({Rule::RaftPreVote}), u"Raft without PreVote"_s);
    }
};

QTEST_MAIN(TestRulesPanel)

}  // namespace tst_rules_panel

#include "tst_rules_panel.moc"
