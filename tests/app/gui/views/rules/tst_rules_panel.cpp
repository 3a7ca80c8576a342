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
#include "engine/simulation/scenario/scenario_runner.h"
#include "tests/support/batches.h"
#include "tests/support/recording_sink.h"

namespace tst_rules_panel {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

simulator::SimulatorConfig configOf(Protocol protocol, std::initializer_list<Rule> disabledRules = {}) {
    simulator::SimulatorConfig out;
    out.protocol = protocol;
    out.variant = ProtocolVariant::without(disabledRules);
    out.paxosSettings.rules.variant = out.variant;
    return out;
}

/// A visible panel, as high as in a window of 1280x720.
struct PanelFixture {
    Run run;
    RecordingSink sink;
    LiveStatus live;
    RulesPanel panel{{run, sink, live}};

    explicit PanelFixture(const trace::EnsembleSettings& settings) : run(settings) {
        panel.resize(380, 440);
        panel.show();
    }
    QString text(const QString& name) {
        emit live.refreshRequested();
        return panel.findChild<QLabel*>(name)->text();
    }
    QString stepText() { return text(u"ruleStep"_s); }
    RuleRow& row(Rule rule) { return *panel.findChild<RuleRow*>(u"rule-"_s + QString::fromUtf8(toString(rule))); }
    std::vector<Rule> rulesWith(RuleRow::Highlight highlight) {
        std::vector<Rule> out;
        for (const RuleRow* each : panel.findChildren<RuleRow*>())
            if (each->highlight() == highlight) out.push_back(each->rule());
        return out;
    }
};

struct SimulatedRun {
    simulator::Simulator simulator;
    PanelFixture view{simulator.ensembleSettings()};
    TraceIndex& index = view.run.index;

    explicit SimulatedRun(const simulator::SimulatorConfig& config) : simulator(config) { pass(3000); }
    void pass(int millis) {
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(millis));
        view.run.append(simulator.takeBatch());
    }
    void execute(std::initializer_list<const char*> commands) {
        for (const char* text : commands) {
            QVERIFY2(simulator.execute(command::parse(text).value(), trace::CommandSource::User).ok(), text);
            pass(100);
        }
    }
    void seekToLast(RuleCase ruleCase) {
        for (std::uint64_t seq = index.records().lastSeq(); seq > 0; --seq) {
            const auto* applied = trace::as<trace::RuleApplied>(index.records().at(seq));
            if (applied && applied->ruleCase == ruleCase) return index.seekToRecord(index.records().endOfStep(seq));
        }
        QFAIL("the rule was not applied");
    }
    /// Returns the text of each caption, as shown at the caption's record.
    QString captions() {
        QStringList out;
        for (const Caption& caption : index.captions().captions()) {
            index.seekToRecord(caption.record.seq);
            const CaptionText text = captionText(caption, index, view.run.clients.requests);
            out << text.title + u": "_s + text.summary + u' ' + text.explanation;
        }
        index.goLive();
        return out.join(u'\n');
    }
};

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

class TstRulesPanel : public QObject {
    Q_OBJECT
    using enum RuleRow::Highlight;

private slots:
    void highlightsRuleWithItsValuesAtCursor() {
        SimulatedRun f(configOf(Protocol::Zab));
        f.execute({"client amy at 3", "client amy: create /x v"});
        const QRect before = f.view.row(Rule::ZabStepDown).geometry();

        f.seekToLast(RuleCase::ZabCommits);
        QCOMPARE(f.view.stepText(), u"Rule 9: Node 3 commits 1:2 with 2 of 3 ACKs, which is a quorum."_s);
        QVERIFY(f.view.rulesWith(LatestStep) == std::vector{Rule::ZabCommitQuorum});

        f.seekToLast(RuleCase::ZabProposes);
        QCOMPARE(f.view.stepText(), u"Rule 7: Node 3 proposes 1:2. Its log ended at 1:1."_s);
        QVERIFY(f.view.rulesWith(LatestStep) == std::vector{Rule::ZabPropose});
        QCOMPARE(f.view.row(Rule::ZabStepDown).geometry(), before);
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
            PanelFixture f(runner.simulator().ensembleSettings());
            f.run.append(runner.takeBatch());

            const RecordStore& records = f.run.index.records();
            for (std::uint64_t seq = records.firstSeq(); seq <= records.lastSeq(); ++seq) {
                const auto* applied = trace::as<trace::RuleApplied>(records.at(seq));
                if (!applied || missing.erase(applied->rule()) == 0) continue;

                const Rule rule = applied->rule();
                f.run.index.seekToRecord(records.endOfStep(seq));
                const QString values = u"Rule %1: "_s.arg(numberOf(rule, each.config.variant));
                QVERIFY2(f.stepText().contains(values), typeOf(rule).text);
                QVERIFY2(std::ranges::count(f.rulesWith(LatestStep), rule) == 1, typeOf(rule).text);
            }
        }
        QVERIFY2(missing.empty(), missing.empty() ? "" : typeOf(*missing.begin()).text);
    }

    void highlightsEveryRuleOfOneStep() {
        SimulatedRun f(configOf(Protocol::Paxos));
        f.execute({"propose P1 tea"});
        f.seekToLast(RuleCase::PaxosHasPromises);
        QCOMPARE(f.view.stepText(),
                 u"Rule 2: P1 has 2 of 3 promises for ballot 1.1, and starts phase 2.\n"
                 "Rule 3: P1 proposes its own value, because no promise reports one."_s);
        QVERIFY(f.view.rulesWith(LatestStep) == (std::vector{Rule::PaxosMajority, Rule::PaxosAdoptValue}));
    }

    void doesNotAttributeEarlierRuleToLatestStep() {
        SimulatedRun f(configOf(Protocol::Zab));
        f.execute({"client amy at 3", "client amy: create /x v", "client amy: get /x"});
        QTRY_VERIFY(f.view.rulesWith(EarlierStep) == std::vector{Rule::ZabCommitOrder});
        QVERIFY(f.view.rulesWith(LatestStep).empty());
        QVERIFY(f.view.stepText().startsWith(u"Earlier, rule 10:"));
    }

    void scrollsToHighlightedRule() {
        SimulatedRun f(configOf(Protocol::Raft));
        f.execute({"client amy at 1", "client amy: create /x v"});
        const auto isInView = [&f](Rule rule) {
            const RuleRow& row = f.view.row(rule);
            return row.visibleRegion().boundingRect() == row.rect();
        };

        f.seekToLast(RuleCase::RaftStartsElection);
        QTRY_VERIFY(isInView(Rule::RaftTimeout) && !isInView(Rule::RaftFollowCommit));
        f.seekToLast(RuleCase::RaftFollowsCommit);
        QTRY_VERIFY(isInView(Rule::RaftFollowCommit));
    }

    /// Stepping and slow motion skip heartbeats, but would stop at each RuleApplied record.
    void idleEnsembleAppliesNoRule() {
        for (const Protocol protocol : {Protocol::Zab, Protocol::MultiPaxos, Protocol::Raft}) {
            SimulatedRun f(configOf(protocol));
            f.pass(10'000);
            const RuleStep before = latestRuleStep(f.index.records(), f.index.records().lastSeq());
            f.pass(10'000);
            QVERIFY(!before.uses.empty());
            QVERIFY(latestRuleStep(f.index.records(), f.index.records().lastSeq()).uses == before.uses);
        }
    }

    void searchIsBounded() {
        test::Batches batches;
        batches.add({}, 1, trace::applied(RuleCase::ZabProposes, 2, 1));
        for (std::uint64_t i = 0; i <= MaxRuleLookback; ++i)
            batches.add(VirtualTime::ofMs(1), 1, trace::TimerFired{});
        RecordStore records;
        records.append(batches.take());

        QVERIFY(latestRuleStep(records, records.lastSeq() - 1).isLatest);
        QVERIFY(latestRuleStep(records, records.lastSeq()).uses.empty());
    }

    void apacheReportsNoRules() {
        PanelFixture f({.membership = Membership::ofSize(3, 0), .coverage = trace::ProxyCoverage});
        QVERIFY(f.stepText().startsWith(u"Apache ZooKeeper does not report"));
    }

    void apStoreShowsOnlyInvariants() {
        PanelFixture f({.membership = Membership::ofSize(3, 0), .protocol = Protocol::Eventual});
        trace::Batch batch;
        batch.checkerStatuses = {{"A-05", "Durable writes", "A write stays on disk."}};
        f.run.append(batch);

        QTRY_VERIFY(f.panel.findChild<InvariantRow*>()->isVisible());
        QVERIFY(!f.panel.findChild<RuleRow*>());
        QVERIFY(!f.panel.findChild<QLabel*>(u"ruleStep"_s)->isVisible());
    }

    void namesViolationThatHappenedWhileClosed() {
        PanelFixture f({Membership::ofSize(3, 0)});
        f.panel.hide();
        trace::Batch batch;
        batch.checkerStatuses = {{"Z-21", "Message legality", "Every message is valid.", 1, 1, 1}};
        batch.violations = {{"Z-21", 41, "a message was rejected"}};
        f.run.append(batch);
        f.panel.show();

        QCOMPARE(f.panel.findChild<QLabel*>(u"violatedInvariants"_s)->text(), u"Violated: Message legality"_s);
        QCOMPARE(f.text(u"invariantMessage"_s), u"a message was rejected"_s);
    }

    void checkboxOnlyRequestsTheSwitch() {
        PanelFixture f({Membership::ofSize(3, 0)});
        std::vector<std::pair<Rule, bool>> requests;
        connect(&f.panel, &RulesPanel::ruleSwitchRequested, this,
                [&](Rule rule, bool isOn) { requests.emplace_back(rule, isOn); });
        auto* box = f.row(Rule::ZabCommitQuorum).findChild<QCheckBox*>();

        box->click();
        QVERIFY(requests == (std::vector{std::pair(Rule::ZabCommitQuorum, false)}));
        QVERIFY(box->isChecked());
        QVERIFY(!f.row(Rule::ZabPropose).findChild<QCheckBox*>());
    }

    void checkboxIsDisabledOutsideSimulator() {
        PanelFixture f({Membership::ofSize(3, 0)});
        const auto* box = f.row(Rule::ZabCommitQuorum).findChild<QCheckBox*>();
        QVERIFY(box->isEnabled());

        f.live.setCapabilities({.runsInBackground = true});
        QVERIFY(!box->isEnabled() && box->toolTip().contains(u"simulator"));
        f.live.setCapabilities({.isReadOnly = true});
        QVERIFY(!box->isEnabled() && box->toolTip().contains(u"recording"));
    }

    void leaderCommitsAloneWithoutItsRule() {
        SimulatedRun f(configOf(Protocol::Zab, {Rule::ZabCommitQuorum}));
        f.execute({"client amy at 3", "cut 3<->all", "client amy: create /x v"});
        const RuleRow& row = f.view.row(Rule::ZabCommitQuorum);
        QVERIFY(row.findChild<QLabel*>(u"ruleText"_s)->font().strikeOut());
        QVERIFY(row.findChild<QLabel*>(u"ruleTextWhenOff"_s)->isVisible());
        QVERIFY(!row.findChild<QCheckBox*>()->isChecked());

        f.seekToLast(RuleCase::ZabCommitsEarly);
        QCOMPARE(f.view.stepText(), u"Rule 9: Node 3 commits 1:2 with 1 of 3 ACKs, which is not a quorum."_s);
        QVERIFY(partitionSides(f.index.shownState()).back().status == SideStatus::CommitsAlone);

        const QString captions = f.captions();
        QVERIFY2(captions.contains(u"Node 3 commits 1:2 alone: Rule 9 would have made it wait"), qPrintable(captions));
        QVERIFY2(!captions.contains(u"cannot commit"), qPrintable(captions));
    }

    void captionsDoNotClaimTruncation() {
        SimulatedRun f(configOf(Protocol::Zab, {Rule::ZabTruncate}));
        f.execute({"client amy at 3", "cut 3<->all", "client amy: create /x v", "kill 3"});
        f.pass(3000);
        f.execute({"heal all", "restart 3"});
        f.pass(3000);

        const QString captions = f.captions();
        QVERIFY2(captions.contains(u"Node 3 is asked to truncate"), qPrintable(captions.right(800)));
        QVERIFY2(!captions.contains(u"truncates") && !captions.contains(u"discarded."), qPrintable(captions));
    }

    void captionsDoNotClaimThatNothingWasReported() {
        SimulatedRun f(configOf(Protocol::Paxos, {Rule::PaxosAdoptValue}));
        f.execute({"cut P2<->all", "propose P1 tea", "heal all", "propose P2 coffee"});

        const QString captions = f.captions();
        QVERIFY2(captions.contains(u"P2 proposes coffee: Rule 3 is off"), qPrintable(captions));
    }

    void captionsDoNotClaimThatPromisesAreKept() {
        SimulatedRun f(configOf(Protocol::Paxos, {Rule::PaxosKeepPromise}));
        f.execute({"hold ACCEPT P1->all", "propose P1 tea", "propose P2 coffee", "release ACCEPT P1->all"});
        f.seekToLast(RuleCase::PaxosBreaksPromise);

        const QString captions = f.captions();
        for (const QString& claim :
             {u"reject tea"_s, u"rejects tea"_s, u"will reject"_s, u"not promised"_s, u"Only "_s})
            QVERIFY2(!captions.contains(claim), qPrintable(captions));
    }

    void namesVariantsByTheirRules() {
        const auto nameWithout = [](std::initializer_list<Rule> rules) {
            return BranchState::nameOf({typeOf(*rules.begin()).protocol, ProtocolVariant::without(rules)});
        };
        QCOMPARE(nameWithout({Rule::ZabTruncate, Rule::ZabCommitQuorum}), u"ZAB without rule 5 and rule 9"_s);
        QCOMPARE(nameWithout({Rule::ZabLogDiff}), u"ZAB without rule 12 (ZOOKEEPER-3911)"_s);
        QCOMPARE(nameWithout({Rule::RaftPreVote}), u"Raft without PreVote"_s);
    }
};

QTEST_MAIN(TstRulesPanel)

}  // namespace tst_rules_panel

#include "tst_rules_panel.moc"
