// Tests the New Ensemble dialog: its fields, their limits, and the scenario line and command line that it shows.
#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSettings>
#include <QSpinBox>
#include <QTabWidget>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

#include "app/gui/tabs/start/duration_spin_box.h"
#include "app/gui/tabs/start/new_ensemble_dialog.h"
#include "engine/simulation/scenario/ensemble_line.h"
#include "tests/support/results.h"
#include "tests/support/widgets.h"

namespace tst_new_ensemble {

using namespace qs;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

class TestNewEnsemble : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_dialog = std::make_unique<NewEnsembleDialog>(EnsembleOptions{});
        test::showWindow(*m_dialog);
    }

    void votersFieldHasInitialFocus() {
        QTest::keyClicks(m_dialog->focusWidget(), u"7"_s);
        QCOMPARE(m_dialog->options().simulatorConfig.voterCount, 7);
    }

    void showsOnlySupportedSettingsOnRequest() {
        const auto shown = [this] {
            QStringList names = u"Voters Seed Port Tick ReadOnly Retry Grace"_s.split(u' ');
            QTabWidget& groups = *m_dialog->findChild<QTabWidget*>();
            names.removeIf([&](const QString& name) {
                const QWidget& setting = field(qPrintable(u"new"_s + name));
                if (groups.isAncestorOf(&setting)) groups.setCurrentWidget(setting.parentWidget());
                return !setting.isVisible();
            });
            return names.join(u' ');
        };
        QCOMPARE(shown(), u"Voters"_s);

        field<QAbstractButton>("newMore").click();
        QCOMPARE(shown(), u"Voters Seed Port Tick ReadOnly"_s);

        type("newFinalizeWait", u"invalid"_s);
        for (const auto& [protocol, fields] : {std::pair(u"multipaxos"_s, u"Voters Seed Port Tick"_s),
                                               {u"paxos"_s, u"Voters Seed Retry"_s},
                                               {u"eventual"_s, u"Voters Seed Port Grace"_s}}) {
            field<QPushButton>(qPrintable(u"newProtocol-"_s + protocol)).click();
            QCOMPARE(shown(), fields);
            QVERIFY(scenarioLine().startsWith(u"ensemble "_s + protocol));
        }
    }

    void unfoldsRememberedSettings() {
        EnsembleOptions options;
        options.simulatorConfig.voterCount = 5;
        QVERIFY(!test::child<QAbstractButton>(NewEnsembleDialog(options), "newMore").isChecked());
        options.simulatorConfig.seed = 7;
        QVERIFY(test::child<QAbstractButton>(NewEnsembleDialog(options), "newMore").isChecked());
    }

    void previewsMatchFields() {
        QCOMPARE(scenarioLine(), QString::fromStdString(scenario::formatEnsembleLine({})));
        QCOMPARE(commandLine(), u"quorumscope --servers 3 --observers 0 --seed 1 --port 2181"_s);

        type("newVoters", u"5"_s);
        type("newObservers", u"2"_s);
        type("newSeed", u"42"_s);
        type("newPort", u"3000"_s);
        QTest::keyClick(&field("newPaused"), Qt::Key_Space);
        QCOMPARE(commandLine(), u"quorumscope --servers 5 --observers 2 --seed 42 --port 3000 --paused"_s);
        QVERIFY(scenarioLine().startsWith(u"ensemble zab replicas=5 observers=2 seed=42 "_s));

        type("newTick", u"200ms"_s);
        QVERIFY(scenarioLine().contains(u" tick=200ms "_s));
        QVERIFY(commandLine().isEmpty());  // no command line option sets the tick
    }

    /// Parsing the scenario line that the dialog shows must yield the dialog's configuration.
    void appliesEverySetting() {
        const std::initializer_list<std::pair<const char*, QString>> values{
            {"newVoters", u"5"_s},
            {"newObservers", u"1"_s},
            {"newSeed", u"18446744073709551615"_s},
            {"newLatency", u"7ms"_s},
            {"newFsync", u"40us"_s},
            {"newTick", u"2s"_s},
            {"newInitLimit", u"6"_s},
            {"newSyncLimit", u"3"_s},
            {"newFinalizeWait", u"0ms"_s},
            {"newSnapCount", u"50"_s},
            {"newWindow", u"20"_s},
            {"newStartCounter", u"4294967290"_s},
            {"newFirstSequence", u"2147483600"_s},
            {"newWeights", u"1:2, 3:0"_s},
            {"newGroups", u"1,2|3,4,5"_s},
        };

        for (const auto& [name, text] : values)
            type(name, text);
        field<QCheckBox>("newReadOnly").click();

        QCOMPARE(problem(), QString());
        QCOMPARE(scenarioLine(),
                 u"ensemble zab replicas=5 observers=1 seed=18446744073709551615 latency=7ms fsync=40us"
                 u" tick=2s initLimit=6 syncLimit=3 snapCount=50 commitLogCount=20 "
                 u"startCounter=4294967290 firstSequence=2147483600 finalizeWait=0s readonly=on "
                 u"weights=1:2,3:0 groups=1,2|3,4,5"_s);

        const auto read = scenario::parseEnsembleLine(scenarioLine().toStdString());
        QCOMPARE(test::messageOf(read), "");
        QCOMPARE(scenario::formatEnsembleLine(*read),
                 scenario::formatEnsembleLine(m_dialog->options().simulatorConfig));
    }

    void appliesPaxosSettings() {
        field<QPushButton>("newProtocol-paxos").click();
        QVERIFY(scenarioLine().startsWith(u"ensemble paxos proposers=2 acceptors=3 learners=1 seed=1 "_s));

        type("newProposers", u"3"_s);
        type("newVoters", u"5"_s);
        type("newRetry", u"70ms"_s);
        type("newSeed", u"42"_s);

        const simulator::SimulatorConfig chosen = m_dialog->options().simulatorConfig;
        QVERIFY(chosen.paxosSettings.rules == PaxosRules::withSeparateRoles(3, 5, 1));
        QCOMPARE(chosen.seed, std::uint64_t{42});
        const auto read = scenario::parseEnsembleLine(scenarioLine().toStdString());
        QVERIFY(read.ok());
        QVERIFY(read->paxosSettings == chosen.paxosSettings);

        restoreDefaults();
        QVERIFY(scenarioLine().startsWith(u"ensemble paxos proposers=2 "_s));
    }

    void appliesApStoreSettings() {
        field<QPushButton>("newProtocol-eventual").click();
        QVERIFY(scenarioLine().startsWith(u"ensemble eventual replicas=3 seed=1 "_s));

        type("newVoters", u"5"_s);
        type("newEntropy", u"300ms"_s);
        type("newGrace", u"2s"_s);
        field<QCheckBox>("newHandoff").click();
        type("newReads", u"2"_s);
        type("newWrites", u"3"_s);
        field<QComboBox>("newConflicts").setCurrentIndex(1);

        const simulator::SimulatorConfig chosen = m_dialog->options().simulatorConfig;
        QCOMPARE(m_dialog->options().clientPort, quint16(2181));
        const auto read = scenario::parseEnsembleLine(scenarioLine().toStdString());
        QVERIFY(read.ok());
        QVERIFY(read->eventualSettings == chosen.eventualSettings);
        QCOMPARE(read->voterCount, 5);
        QVERIFY(chosen.eventualSettings.antiEntropyInterval == VirtualTime::ofMs(300));
        QVERIFY(!chosen.eventualSettings.hintedHandoff);
        QVERIFY((chosen.eventualSettings.rules == StoreRules{2, 3, true}));

        type("newWrites", u"6"_s);
        QVERIFY(problem().contains(u"cannot exceed the number of nodes"_s));

        type("newWrites", u"1"_s);
        type("newGrace", u"2 days"_s);
        QVERIFY(problem().contains(u"Tombstone grace period"_s));
    }

    void reportsInvalidFieldAndDisablesStart_data() {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("error");
        const auto row = [](const char* tag, const QString& name, const QString& text, const QString& error) {
            QTest::newRow(tag) << name << text << error;
        };
        row("seed", u"newSeed"_s, u"18446744073709551616"_s, u"Seed: enter a whole number from 0 to"_s);
        row("no seed", u"newSeed"_s, {}, u"Seed"_s);
        row("latency", u"newLatency"_s, u"fast"_s, u"Link delay: enter a duration from"_s);
        row("latency zero", u"newLatency"_s, u"0ms"_s, u"Link delay"_s);
        row("tick", u"newTick"_s, u"500"_s, u"tickTime"_s);
        row("wait", u"newFinalizeWait"_s, u"61s"_s,
            u"Finalize wait: enter a duration from 0s to 60s, such as 10ms or 2s"_s);
        row("counter", u"newStartCounter"_s, u"4294967295"_s, u"Initial zxid counter"_s);
        row("weights", u"newWeights"_s, u"1=2"_s, u"Voter weights: enter a value such as 1:2,3:0"_s);
        row("weight", u"newWeights"_s, u"1:1001"_s, u"Voter weights"_s);
        row("weight of a non-voter", u"newWeights"_s, u"4:1"_s, u"server 4 has a weight but is not a voter"_s);
        row("groups", u"newGroups"_s, u"1|2"_s, u"a voter is not in any group"_s);
        row("port", u"newPort"_s, u"65534"_s, u"First client port: not enough ports below 65536 for 3 node"_s);
    }
    void reportsInvalidFieldAndDisablesStart() {
        QFETCH(QString, name);
        QFETCH(QString, text);
        QFETCH(QString, error);
        type(qPrintable(name), text);
        QVERIFY2(problem().contains(error), qPrintable(problem()));
        QVERIFY(!canStart());
        QVERIFY(scenarioLine().isEmpty());

        QTest::keyClick(m_dialog.get(), Qt::Key_Return);
        QVERIFY(m_dialog->isVisible());

        restoreDefaults();
        QCOMPARE(problem(), QString());
        QVERIFY(canStart());
    }

    /// Each spin box has the same limits as its key in the ensemble line of a scenario.
    void numbersAreBoundedAsInScenarios_data() {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("key");
        for (const auto& [name, key] : {std::pair(u"newVoters"_s, u"replicas"_s),
                                        {u"newObservers"_s, u"observers"_s},
                                        {u"newInitLimit"_s, u"initLimit"_s},
                                        {u"newSyncLimit"_s, u"syncLimit"_s},
                                        {u"newSnapCount"_s, u"snapCount"_s},
                                        {u"newWindow"_s, u"commitLogCount"_s},
                                        {u"newFirstSequence"_s, u"firstSequence"_s}})
            QTest::newRow(qPrintable(key)) << name << key;
    }
    void numbersAreBoundedAsInScenarios() {
        QFETCH(QString, name);
        QFETCH(QString, key);
        const auto& box = field<QSpinBox>(qPrintable(name));
        const auto accepts = [&](qint64 value) {
            return scenario::parseEnsembleLine(u"ensemble zab %1=%2"_s.arg(key).arg(value).toStdString()).ok();
        };
        QVERIFY(accepts(box.minimum()));
        QVERIFY(accepts(box.maximum()));
        QVERIFY(!accepts(qint64{box.minimum()} - 1));
        QVERIFY(!accepts(qint64{box.maximum()} + 1));
    }

    void diceButtonGeneratesRandomSeed() {
        auto& dice = field<QToolButton>("newSeedDice");
        QSet<QString> drawn;
        for (int i = 0; i < 8; ++i) {
            QTest::keyClick(&dice, Qt::Key_Space);
            drawn.insert(field<QLineEdit>("newSeed").text());
        }
        QVERIFY(drawn.size() > 1);
        QCOMPARE(problem(), QString());
    }

    void disablingExternalClientsDisablesPort() {
        QTest::keyClick(&field("newExternal"), Qt::Key_Space);
        QVERIFY(!field<QSpinBox>("newPort").isEnabled());
        QCOMPARE(m_dialog->options().clientPort, quint16(0));
        QVERIFY(commandLine().isEmpty());
    }

    void durationBoxStepsFromTypedValue() {
        auto& box = field<DurationSpinBox>("newLatency");
        for (const auto& [key, expected] : {std::pair(Qt::Key_Up, u"20ms"_s),
                                            {Qt::Key_Up, u"50ms"_s},
                                            {Qt::Key_Down, u"20ms"_s},
                                            {Qt::Key_Down, u"10ms"_s}}) {
            QTest::keyClick(&box, key);
            QCOMPARE(box.text(), expected);
        }

        type("newLatency", u"3ms"_s);
        QTest::keyClick(&box, Qt::Key_Down);
        QCOMPARE(box.text(), u"2ms"_s);

        type("newLatency", u"1us"_s);
        QTest::keyClick(&box, Qt::Key_Down);
        QCOMPARE(box.text(), u"1us"_s);

        type("newFinalizeWait", u"50s"_s);
        QTest::keyClick(&field("newFinalizeWait"), Qt::Key_Up);
        QCOMPARE(field<DurationSpinBox>("newFinalizeWait").text(), u"60s"_s);
    }

    void copiesPreviews() {
        field<QAbstractButton>("newMore").click();
        test::click(field<QToolButton>("newScenarioLineCopy"));
        QCOMPARE(QGuiApplication::clipboard()->text(), scenarioLine());
        test::click(field<QToolButton>("newCommandLineCopy"));
        QCOMPARE(QGuiApplication::clipboard()->text(), commandLine());
    }

    void remembersLastEnsemble() {
        const QTemporaryDir folder;
        QSettings settings(folder.filePath(u"some.ini"_s), QSettings::IniFormat);
        QCOMPARE(scenarioEnsembleLine(loadEnsembleOptions(settings)), scenarioEnsembleLine({}));

        EnsembleOptions wanted;
        wanted.simulatorConfig.voterCount = 7;
        wanted.simulatorConfig.tickTime = VirtualTime::ofMs(50);
        wanted.simulatorConfig.weights[NodeId{2}] = 3;
        wanted.clientPort = 0;
        wanted.startsPaused = true;
        saveEnsembleOptions(settings, wanted);
        const EnsembleOptions last = loadEnsembleOptions(settings);
        QCOMPARE(scenarioEnsembleLine(last), scenarioEnsembleLine(wanted));
        QCOMPARE(last.clientPort, quint16(0));
        QVERIFY(last.startsPaused);

        wanted.clientPort = 2181;
        saveEnsembleOptions(settings, wanted);
        EnsembleOptions paxos;
        paxos.simulatorConfig.protocol = Protocol::Paxos;
        paxos.clientPort = 0;
        saveEnsembleOptions(settings, paxos);
        QVERIFY(loadEnsembleOptions(settings).clientPort != 0);

        settings.setValue(u"newEnsemble/line"_s, u"ensemble zab replicas=99"_s);  // invalid, so it is ignored
        QCOMPARE(loadEnsembleOptions(settings).simulatorConfig.voterCount, 3);
    }

    /// Every field has an accessible name and is reachable with the Tab key.
    void everyFieldHasAName() {
        for (const QWidget* each : m_dialog->findChildren<QWidget*>()) {
            if (!each->objectName().startsWith(u"new"_s) || each->focusPolicy() == Qt::NoFocus) continue;
            const bool hasName = !each->accessibleName().isEmpty() || !each->property("text").toString().isEmpty();
            QVERIFY2(hasName, qPrintable(each->objectName()));
            QVERIFY2(each->focusPolicy() & Qt::TabFocus, qPrintable(each->objectName()));
        }
    }

private:
    template <class T = QWidget>
    T& field(const char* name) const {
        return test::child<T>(*m_dialog, name);
    }
    QString scenarioLine() const { return field<QPlainTextEdit>("newScenarioLine").toPlainText(); }
    QString commandLine() const { return field<QPlainTextEdit>("newCommandLine").toPlainText(); }
    QString problem() const { return field<QLabel>("dialogError").text(); }
    bool canStart() const { return field("newStart").isEnabled(); }
    void restoreDefaults() const { test::click(field<QPushButton>("newDefaults")); }
    /// Types over the text of the field. Pressing Enter would start the ensemble.
    void type(const char* name, const QString& text) const {
        QMetaObject::invokeMethod(&field(name), "selectAll");
        QTest::keyClick(&field(name), Qt::Key_Delete);
        QTest::keyClicks(&field(name), text);
    }

    std::unique_ptr<NewEnsembleDialog> m_dialog;
};

QTEST_MAIN(TestNewEnsemble)

}  // namespace tst_new_ensemble

#include "tst_new_ensemble.moc"
