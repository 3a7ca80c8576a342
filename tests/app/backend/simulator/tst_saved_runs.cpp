// Generates random sequences of commands, manual steps and external client bytes. Each run is saved to a file and
// replayed, and the traces must match. A reopened run can be saved again.
//
// QS_RUN_SEED sets the seed of the first sequence (default 1). QS_RUNS sets the number of sequences (default 300).
#include <QTemporaryDir>
#include <QTest>

#include "app/backend/simulator/scenario_file.h"
#include "engine/trace/stream/stream_hash.h"
#include "tests/support/random_run.h"

namespace tst_saved_runs {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

/// A run and its full trace as a single batch.
struct LiveRun {
    test::RandomRun random;
    trace::Batch all;

    explicit LiveRun(std::uint64_t seed) : random(seed) {
        while (auto batch = random.advance())
            append(all, std::move(*batch));
    }
};

/// Returns the trace hash, followed by each narration and its position in the trace.
QString digest(const trace::Batch& batch, const trace::EnsembleSettings& setting) {
    trace::StreamHash hash(setting);
    hash.add(batch);
    QString out = QString::number(hash.value());
    for (const trace::Narration& each : batch.narrations)
        out += u" %1 %2 %3"_s.arg(each.at.us).arg(each.precedingSeq).arg(QString::fromStdString(each.message.text));
    return out;
}

}  // namespace

class TstSavedRuns : public QObject {
    Q_OBJECT

    /// Saves the run, reopens the file and replays it. Returns the difference, or an empty string if there is none.
    QString replayDifference(SimulatorRun& run, const QString& live) {
        const QString file = m_directory.filePath(u"run.scenario"_s);
        const QString saved = QString::fromStdString(run.commandLog().toScenarioText({"run"}, run.currentPosition()));
        if (const auto problem = writeScenario(file, saved)) return QString::fromStdString(problem->message());
        const auto opened = readScenario(file);
        if (!opened) return QString::fromStdString(opened.error().message()) + u'\n' + saved;
        scenario::ScenarioRunner runner(*opened);
        runner.run();
        if (runner.failure()) return QString::fromStdString(runner.failure()->message()) + u'\n' + saved;
        const QString played = digest(runner.takeBatch(), runner.simulator().ensembleSettings());
        if (played == live && runner.simulator().now() == run.simulator().now()) return {};
        return u"trace mismatch: got %1, expected %2\n"_s.arg(played, live) + saved;
    }

    QTemporaryDir m_directory;

private slots:
    /// Each call undoes one user command, or the time that has elapsed since the last command.
    void undoesMovesOneAtATime() {
        const auto run =
            scenario::parse("settle\nby user\nkill 1\nsettle\nrestart 1\nsettle\nat 2s\nkill 2\nat 3s\n", "f");
        QVERIFY(run.ok());
        std::vector<std::size_t> left;
        for (auto rest = withoutLastMove(*run); rest; rest = withoutLastMove(*rest))
            left.push_back(rest->steps.size());
        QVERIFY((left == std::vector<std::size_t>{8, 7, 6, 4, 2}));
        QCOMPARE(run->steps.size(), std::size_t{9});
    }

    /// A client that authenticated still has access in the replay, although neither the trace nor the file contains the
    /// password.
    void savedRunContainsNoPassword() {
        SimulatorRun run{sim::SimulatorConfig()};
        for (const char* line : {"client ada at all", "client eve at all", "client ada: auth digest ada:secret",
                                 "client ada: create /diary Monday auth::cdrwa", "client eve: get /diary",
                                 "client eve: auth digest ada:secret", "client eve: get /diary"}) {
            run.runUntil(run.simulator().now() + VirtualTime::ofMs(2000));
            QVERIFY2(run.execute(*command::parse(line), trace::CommandSource::User, false).ok(), line);
        }
        run.runUntil(run.simulator().now() + VirtualTime::ofMs(2000));
        const trace::Batch all = run.takeBatch();
        std::vector<tree::ErrorCode> reads;
        for (const trace::Record& each : all.records) {
            const auto* response = trace::as<trace::ClientReturn>(each);
            if (response && response->opcode == 4) reads.push_back(response->error);
        }
        QVERIFY((reads == std::vector{tree::ErrorCode::NoAuth, tree::ErrorCode::Ok}));
        for (const Text& text : all.texts)
            QVERIFY2(text.english.find("secret") == std::string::npos, text.english.c_str());
        const QString difference = replayDifference(run, digest(all, run.simulator().ensembleSettings()));
        QVERIFY2(difference.isEmpty(), qPrintable(difference));
        QFile saved(m_directory.filePath(u"run.scenario"_s));
        QVERIFY(saved.open(QIODevice::ReadOnly));
        const QByteArray text = saved.readAll();
        QVERIFY(text.contains("auth hashed") && !text.contains("secret"));
    }

    void replayProducesSameTrace() {
        const auto first = static_cast<std::uint64_t>(std::max(qEnvironmentVariableIntValue("QS_RUN_SEED"), 1));
        const int runs = qEnvironmentVariableIsSet("QS_RUNS") ? qEnvironmentVariableIntValue("QS_RUNS") : 300;
        for (std::uint64_t seed = first; seed < first + static_cast<std::uint64_t>(runs); ++seed) {
            LiveRun live(seed);
            const QString trace = digest(live.all, live.random.run.simulator().ensembleSettings());
            QString difference = replayDifference(live.random.run, trace);
            QVERIFY2(difference.isEmpty(), qPrintable(u"QS_RUN_SEED=%1 QS_RUNS=1: %2"_s.arg(seed).arg(difference)));
            SimulatorRun again(*readScenario(m_directory.filePath(u"run.scenario"_s)));
            while (again.isPlayingScenario())
                again.step();
            difference = replayDifference(again, trace);
            QVERIFY2(difference.isEmpty(),
                     qPrintable(u"QS_RUN_SEED=%1 QS_RUNS=1, saved again: %2"_s.arg(seed).arg(difference)));
        }
    }
};

QTEST_GUILESS_MAIN(TstSavedRuns)

}  // namespace tst_saved_runs

#include "tst_saved_runs.moc"
