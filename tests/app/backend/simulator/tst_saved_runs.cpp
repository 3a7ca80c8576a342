// Generates random sequences of commands, manual steps and external client bytes. Each run is saved to a file and
// replayed, and the traces must match. A reopened run can be saved again.
//
// QS_RUN_SEED sets the seed of the first sequence (default 1). QS_RUNS sets the number of sequences (default 300).
#include <QTemporaryDir>
#include <QTest>

#include "app/backend/api/branch_tree.h"
#include "app/backend/simulator/run_checkpoints.h"
#include "app/backend/simulator/scenario_file.h"
#include "engine/trace/recording/trace_window.h"
#include "engine/trace/stream/stream_hash.h"
#include "engine/trace/stream/stream_writer.h"
#include "tests/support/driven_run.h"
#include "tests/support/random_run.h"

namespace tst_saved_runs {

using namespace qs;
using namespace qs::backend;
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

/// Performs random actions in a random tree of branches, and remembers the trace that each branch had when it was live.
class RandomTree {
public:
    explicit RandomTree(std::uint64_t seed) : m_rng(seed), m_live(std::in_place, seed) {
        m_tree.rename(0, {"original"});
        while (auto batch = m_live->advance())
            append(m_trace, std::move(*batch));
    }

    /// Forks, switches or removes a branch. Returns a description of any fault.
    QString change() {
        const std::size_t other = m_rng.uniformBelow(m_traces.size());
        const scenario::Scenario previous = m_live->run.toScenario().value();
        m_traces[m_tree.current()] = bytes();
        if (other == m_tree.current() || m_rng.withProbability(1, 3)) return fork(previous);
        if (m_rng.withProbability(1, 4)) {
            m_tree.remove(other);
            m_traces.erase(m_traces.begin() + static_cast<std::ptrdiff_t>(other));
            return {};
        }
        m_tree.switchTo(other, previous);
        replay(m_tree.runOf(other));
        if (bytes() != m_traces[other]) return u"a branch has changed while another one was current"_s;
        work();
        return {};
    }

    /// Saves the tree as text, reads it, and compares every branch.
    QString reopen() {
        m_traces[m_tree.current()] = bytes();
        const std::string text = scenario::format(m_tree.toScenario(m_live->run.toScenario().value()));
        const auto file = scenario::parse(text, "saved");
        if (!file) return QString::fromStdString(file.error().message() + '\n' + text);
        const BranchTree reopened(*file, 0);
        if (reopened.headers() != m_tree.headers()) return u"the names or origins differ"_s;
        for (std::size_t i = 0; i < m_traces.size(); ++i) {
            replay(reopened.runOf(i));
            if (bytes() != m_traces[i]) return u"branch %1 differs:\n"_s.arg(i) + QString::fromStdString(text);
        }
        return {};
    }

private:
    QString fork(const scenario::Scenario& parent) {
        const std::vector<trace::Record> before = m_trace.records;
        const std::size_t count = 1 + m_rng.uniformBelow(before.size());
        // The position is either at a record, or halfway to the next one.
        const VirtualTime gap = (count < before.size() ? before[count].at : m_trace.endTime) - before[count - 1].at;
        const Cursor end{before[count - 1].at + VirtualTime{m_rng.withProbability(1, 2) ? gap.us / 2 : 0}, count};
        m_tree.fork(parent, end.time, {"a \"$name\" # \xe5\x88\x86\xe6\x94\xaf"});
        m_traces.emplace_back();
        replay(parent, end);
        const std::vector<trace::Record>& after = m_trace.records;
        if (m_trace.endTime != end.time || after.size() < count || after.size() > before.size())
            return u"the child does not end at the fork"_s;
        for (std::size_t i = 0; i < after.size(); ++i) {
            if (after[i].at != before[i].at || after[i].event.index() != before[i].event.index())
                return u"the child differs from its parent before the fork"_s;
            if (i >= count && trace::as<trace::CommandIssued>(after[i])) return u"the child has a later command"_s;
        }
        work();
        return {};
    }

    void replay(const scenario::Scenario& run, const std::optional<Cursor>& end = {}) {
        m_live.emplace(m_rng.next() % 1'000'000);
        std::destroy_at(&m_live->run);
        std::construct_at(&m_live->run, run, end);
        while (m_live->run.isPlayingScenario())
            m_live->run.step();
        m_trace = m_live->run.takeBatch();
    }

    void work() {
        constexpr int MaxActions = 15;
        for (int i = 0; i < MaxActions; ++i)
            if (auto batch = m_live->advance()) {
                append(m_trace, std::move(*batch));
            } else {
                return;
            }
    }

    std::string bytes() const {
        std::string out;
        trace::StreamWriter(out, m_live->run.simulator().ensembleSettings()).write(m_trace);
        return out;
    }

    Rng m_rng;
    std::optional<test::RandomRun> m_live;
    trace::Batch m_trace;  ///< The whole trace of the current branch.
    BranchTree m_tree;
    std::vector<std::string> m_traces{1};
};

/// Records a trace in memory. Its segments are so short that most truncations must read one back from a file.
class MemoryStore : public TraceStore {
public:
    explicit MemoryStore(const trace::EnsembleSettings& settings) : m_header{settings} { clear(); }

    void append(const trace::Batch& batch) { m_recorder->append(batch); }
    trace::Recorder::Mark mark() const override { return m_recorder->mark(); }
    bool beginRun(const trace::Recorder::Mark* shared) override {
        if (shared && m_recorder->truncate(*shared)) return true;
        clear();
        return false;
    }
    /// Returns the trace and the results of the checkers, as a user who saves and opens the recording would get them.
    std::string contents() const {
        const trace::RecordingFilePtr file = trace::makeMemoryFile();
        for (const auto ranges = m_recording->contents(); const trace::FileRange& range : *ranges)
            (void)file->append(range.file->read(range.offset, range.size).value());
        auto saved = trace::Recording::open({file}, invariants::initialStatuses(m_header.settings.protocol)).value();
        std::string out;
        const trace::Batch all = trace::TraceWindow(saved, 0).read(SIZE_MAX).batch;
        trace::StreamWriter(out, m_header.settings).write(all);
        out += digest(all, m_header.settings).toStdString() + std::to_string(saved.violations().size());
        for (const trace::CheckerStatus& status : mark().checkerStatuses)
            out += ' ' + std::to_string(status.evaluationCount);
        return out;
    }

private:
    void clear() {
        constexpr std::size_t SegmentRecords = 100;
        m_recording.emplace(
            m_header, [] { return Result<trace::RecordingFilePtr>(trace::makeMemoryFile()); }, UINT64_MAX);
        m_recorder.emplace(*m_recording, SegmentRecords);
    }

    trace::RecordingHeader m_header;
    std::optional<trace::Recording> m_recording;
    std::optional<trace::Recorder> m_recorder;
};

/// Sanitizers make the simulator about twenty times slower.
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr std::uint64_t PropertyRuns = 25;
#else
constexpr std::uint64_t PropertyRuns = 500;
#endif

}  // namespace

class TestSavedRuns : public QObject {
    Q_OBJECT

    /// Saves the run, reopens the file and replays it. Returns the difference, or an empty string if there is none.
    QString replayDifference(SimulatorRun& run, const QString& live) {
        const QString file = m_directory.filePath(u"run.scenario"_s);
        const QString saved = QString::fromStdString(run.commandLog().toScenarioText({"run"}, run.currentPosition()));
        if (const auto problem = writeScenario(file, saved).failure())
            return QString::fromStdString(problem->message());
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
    void savedRunIsPrivate() {
        const QString file = m_directory.filePath(u"private.scenario"_s);
        QVERIFY(writeScenario(file, u"client ada: create /diary Monday auth::cdrwa\n"_s).ok());
        QVERIFY(!QFile::permissions(file).testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
    }

    /// A client that authenticated still has access in the replay, although neither the trace nor the file contains the
    /// password.
    void savedRunContainsNoPassword() {
        test::DrivenRun run;
        for (const char* line : {"client ada at all", "client eve at all", "client ada: auth digest ada:secret",
                                 "client ada: create /diary Monday auth::cdrwa", "client eve: get /diary",
                                 "client eve: auth digest ada:secret", "client eve: get /diary"}) {
            run.pass(2s);
            run.execute(line);
        }
        run.pass(2s);

        const trace::Batch all = run.takeBatch();
        std::vector<tree::ErrorCode> reads;
        for (const trace::Record& each : all.records) {
            const auto* response = trace::as<trace::ClientReturn>(each);
            if (response && response->opcode == 4) reads.push_back(response->error);
        }
        QVERIFY((reads == std::vector{tree::ErrorCode::NoAuth, tree::ErrorCode::Ok}));

        for (const Text& text : all.texts)
            QVERIFY2(!text.english.contains("secret"), text.english.c_str());

        const QString difference = replayDifference(run, digest(all, run.simulator().ensembleSettings()));
        QVERIFY2(difference.isEmpty(), qPrintable(difference));
        QFile saved(m_directory.filePath(u"run.scenario"_s));
        QVERIFY(saved.open(QIODevice::ReadOnly));
        const QByteArray text = saved.readAll();
        QVERIFY(text.contains("auth hashed"));
        QVERIFY(!text.contains("secret"));
    }

    void branchesAreIndependentAndReopenUnchanged() {
        for (std::uint64_t seed = 1; seed <= PropertyRuns; ++seed) {
            RandomTree tree(seed);
            QString fault;
            for (int i = 0; i < 5 && fault.isEmpty(); ++i)
                fault = tree.change();
            if (fault.isEmpty()) fault = tree.reopen();
            QVERIFY2(fault.isEmpty(), qPrintable(u"seed %1: %2"_s.arg(seed).arg(fault)));
        }
    }

    /// Forks each run three times. A branch that starts from a checkpoint must have the same trace and the same command
    /// log as a branch that is replayed from the start.
    void checkpointsDoNotChangeBranches() {
        std::uint64_t resumedCount = 0;
        for (std::uint64_t seed = 1; seed <= PropertyRuns / 2; ++seed) {
            Rng rng(seed);
            std::optional<test::RandomRun> live(seed);
            const trace::EnsembleSettings settings = live->run.simulator().ensembleSettings();
            MemoryStore store(settings);
            RunCheckpoints checkpoints(store, 1 + rng.uniformBelow(100));
            std::vector<VirtualTime> times;  // of each record
            const auto record = [&](const trace::Batch& batch, SimulatorRun& run) {
                store.append(batch);
                for (const trace::Record& each : batch.records)
                    times.push_back(each.at);
                checkpoints.update(run);
            };

            for (int fork = 0; fork < 3; ++fork) {
                while (const auto batch = live->advance())
                    record(*batch, live->run);

                const std::size_t seq = times.size() - rng.uniformBelow(times.size() / 2);
                const Cursor end{times[seq - 1], seq};
                const scenario::Scenario parent = live->run.toScenario().value();
                const SimulatorRun::Checkpoint* start = checkpoints.rewind(seq);
                times.resize(start ? start->state.lastSeq : 0);
                resumedCount += start ? 1 : 0;
                SimulatorRun child = start ? SimulatorRun(parent, end, *start, std::move(live->run.commandLog()))
                                           : SimulatorRun(parent, end);
                do {
                    for (std::uint64_t i = rng.uniformBelow(30); i > 0 && child.isPlayingScenario(); --i)
                        child.step();
                    record(child.takeBatch(), child);
                } while (child.isPlayingScenario());
                record(child.takeBatch(), child);

                SimulatorRun expected(parent, end);
                while (expected.isPlayingScenario())
                    expected.step();
                MemoryStore expectedStore(settings);
                expectedStore.append(expected.takeBatch());

                const QString where = u"seed %1, fork %2"_s.arg(seed).arg(fork);
                QVERIFY2(store.contents() == expectedStore.contents(), qPrintable(where));
                QVERIFY2(child.toScenario()->steps == expected.toScenario()->steps, qPrintable(where));

                live.emplace(rng.next() % 1'000'000);
                std::destroy_at(&live->run);
                std::construct_at(&live->run, std::move(child));
            }
        }
        QVERIFY2(resumedCount > PropertyRuns / 2, "too few branches started from a checkpoint");
    }

    /// The parser limits the text that shared steps add, but that must not limit the size of a saved tree.
    void largeTreeReopens() {
        scenario::Scenario run;
        for (int i = 0; i < 12; ++i)
            run.steps.add(scenario::ShowCaption{{std::string(1U << 20U, 'x')}});
        const scenario::Scenario tree = scenario::joinBranches({run, run, run}, {{{"a"}}, {{"b"}}, {{"c"}}});
        const auto reopened = scenario::parse(scenario::format(tree), "f");
        QVERIFY2(reopened.ok(), reopened ? "" : reopened.error().message().c_str());
        QVERIFY(scenario::selectBranch(*reopened, 2).steps == run.steps);
    }

    void viewLineReportsUnknownBranch() {
        const auto parsed = scenario::parse("branch a\n  kill 1\nview branch a beside b\n", "f");
        QVERIFY(!parsed.ok());
        QVERIFY2(parsed.error().message().starts_with("f:3:22: expected the name of an earlier branch"),
                 parsed.error().message().c_str());
    }

    void viewLineKeepsRecipe() {
        for (const std::string view : {"view tab recipes\n", "view tab recipes recipe config\n",
                                       "view tab recipes recipe lock \"root=/my jobs\" sequence path=/a\n"}) {
            const scenario::Scenario parsed = scenario::parse("kill 1\n" + view, "f").value();
            QCOMPARE(parsed.view->recipe.has_value(), view.contains("recipe "));
            QVERIFY(scenario::parse(scenario::format(parsed), "f")->view == parsed.view);
        }

        for (const char* view : {"view tab recipes recipe queue", "view tab recipes recipe lock root=jobs",
                                 "view tab recipes recipe", "view tab explore recipe lock"})
            QVERIFY2(!scenario::parse("kill 1\n" + std::string(view), "f").ok(), view);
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

QTEST_GUILESS_MAIN(TestSavedRuns)

}  // namespace tst_saved_runs

#include "tst_saved_runs.moc"
