// Runs all built-in scenarios and those in this directory. Each must succeed and match its transcript in tests/golden.
// QS_UPDATE_GOLDEN=1 rewrites the transcripts; review the diff before you commit.
#include <QDir>
#include <QRegularExpression>
#include <QTest>

#include "engine/simulation/scenario/scenario_runner.h"

using namespace qs;

namespace {

const QString Source = QStringLiteral(QS_SOURCE_DIR);

QByteArray readAll(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// Describes the first differing line as "line 12:\n  want ...\n  got  ...". Returns an empty string if there is none.
QByteArray firstDifference(const QByteArray& want, const QByteArray& got) {
    const auto wanted = want.split('\n');
    const auto gotten = got.split('\n');
    for (qsizetype i = 0; i < std::max(wanted.size(), gotten.size()); ++i) {
        const QByteArray w = i < wanted.size() ? wanted[i] : QByteArray("(nothing)");
        const QByteArray g = i < gotten.size() ? gotten[i] : QByteArray("(nothing)");
        if (w != g) return "line " + QByteArray::number(i + 1) + ":\n  want " + w + "\n  got  " + g;
    }
    return {};
}

/// Returns true if the record needs no cause. This holds only for commands and the first start of each node.
bool needsNoCause(const trace::Record& r) {
    const auto* started = trace::as<trace::NodeStarted>(r);
    return r.seq == 1 || trace::as<trace::CommandIssued>(r) || (started && started->incarnation == 1);
}

/// Returns a scenario that gives the commands of `run` to another protocol or variant at the same times, as the
/// side-by-side view does.
scenario::Scenario withSameCommands(const trace::Batch& run, const trace::Tables& tables,
                                    const simulator::SimulatorConfig& config) {
    scenario::Scenario out;
    out.config = config;
    const auto add = [&out](scenario::StepAction action) {
        out.steps.detach().push_back({.action = std::move(action)});
    };
    const auto waitUntil = [&add](VirtualTime time) {
        scenario::DelayStep step;
        step.time = time;
        step.isAbsolute = true;
        add(step);
    };
    for (const trace::Record& r : run.records) {
        const auto* issued = trace::as<trace::CommandIssued>(r);
        if (!issued) continue;
        waitUntil(r.at);
        add(scenario::RunCommand{tables.text(issued->text)});
    }
    waitUntil(run.endTime);
    return out;
}

/// Executes a command as a student would.
void executeAsStudent(scenario::ScenarioRunner& runner, const std::string& text) {
    const auto command = command::parse(text);
    const command::Command resolved = scenario::resolveSelectors(*command, runner.simulator());
    QVERIFY2(!runner.isUnplanned(resolved), text.c_str());
    QVERIFY2(runner.simulator().execute(*command, trace::CommandSource::User).ok(), text.c_str());
    runner.collectTrace();
    runner.onUserCommand(resolved);
}

}  // namespace

class TestScenarios : public QObject {
    Q_OBJECT
    static void rows() {
        QTest::addColumn<QString>("file");
        for (const QString& directory : {Source + "/resources/scenarios", Source + "/tests/scenarios"}) {
            const auto names = QDir(directory).entryList({"*.scenario"}, QDir::Files, QDir::Name);
            QVERIFY2(!names.isEmpty(), qPrintable(directory));
            for (const QString& name : names) {
                QTest::newRow(qPrintable(QFileInfo(name).completeBaseName())) << directory + "/" + name;
            }
        }
    }
    static scenario::Scenario read(const QString& file) {
        auto parsed = scenario::parse(readAll(file).toStdString(), QFileInfo(file).fileName().toStdString());
        if (!parsed) qFatal("%s", parsed.error().message().c_str());
        return std::move(parsed).value();
    }

private slots:
    void matchesGoldenTranscript_data() { rows(); }
    void matchesGoldenTranscript() {
        QFETCH(QString, file);
        const scenario::Scenario s = read(file);
        QByteArray got;
        for (const scenario::Scenario& branch : scenario::expandBranches(s)) {
            if (!s.branches.empty()) got += "=== " + QByteArray::fromStdString(branch.name.text) + "\n";
            scenario::ScenarioRunner runner(branch);
            runner.run();
            QVERIFY2(!runner.failure(), runner.failure() ? runner.failure()->message().c_str() : "");
            QCOMPARE(runner.report().exitCode(), 0);
            got += QByteArray::fromStdString(runner.transcript());

            bool established = false;  // a ZAB epoch, a Paxos ballot, or a started AP store server
            bool committed = false;    // a transaction, an accepted value, or a znode version
            const trace::Batch batch = runner.takeBatch();
            for (const trace::Record& r : batch.records) {
                established = established || trace::establishesLeader(r) || trace::as<trace::BallotStarted>(r) ||
                              trace::as<trace::VersionsRead>(r);
                committed = committed || trace::as<trace::Committed>(r) || trace::as<trace::ValueAccepted>(r) ||
                            trace::as<trace::VersionStored>(r);
                QVERIFY2(r.cause < r.seq, qPrintable(QString::number(r.seq)));
                QVERIFY2(r.cause != 0 || needsNoCause(r), qPrintable(QString::number(r.seq)));
            }
            QVERIFY(established);
            QVERIFY(committed);

            if (!s.view || !s.view->rival) continue;
            // The other side must accept every command, and must not show the violation that a bug causes.
            scenario::ScenarioRunner other(
                withSameCommands(batch, runner.simulator().tables(), scenario::withProtocol(s.config, *s.view->rival)));
            other.run();
            QVERIFY2(other.report().exitCode() == 0, other.transcript().c_str());
            QCOMPARE(got.contains("VIOLATION"), s.config.variant.isUnsafe());
            got += "=== versus\n" + QByteArray::fromStdString(other.transcript());
        }

        const QString golden = Source + "/tests/golden/" + QFileInfo(file).completeBaseName() + ".transcript";
        if (qEnvironmentVariableIntValue("QS_UPDATE_GOLDEN") == 1) {
            QFile out(golden);
            QVERIFY2(out.open(QIODevice::WriteOnly), qPrintable(golden));
            QVERIFY2(out.write(got) == got.size(), qPrintable(golden));
            return;
        }
        QVERIFY2(QFile::exists(golden), qPrintable(golden + " is missing; QS_UPDATE_GOLDEN=1 writes it"));
        const QByteArray difference = firstDifference(readAll(golden), got);
        QVERIFY2(difference.isEmpty(), (golden.toUtf8() + " differs, " + difference).constData());
    }

    void formatRoundTrips_data() { rows(); }
    void formatRoundTrips() {
        QFETCH(QString, file);
        const scenario::Scenario s = read(file);
        const auto again = scenario::parse(scenario::format(s), "formatted");
        QVERIFY2(again.ok(), again.ok() ? "" : again.error().message().c_str());
        QVERIFY(again->steps == s.steps);
        QVERIFY(again->name == s.name);
        QVERIFY(again->question == s.question);
        QVERIFY(again->branches == s.branches);
        QCOMPARE(scenario::format(*again), scenario::format(s));
    }

    /// Follows a lesson starting from each of its pages. The first pass uses the student's commands, and the others use
    /// "Do it for me".
    void lessonsCanBeFollowed_data() { rows(); }
    void lessonsCanBeFollowed() {
        using Stage = LessonPosition::Stage;
        QFETCH(QString, file);
        const scenario::Scenario s = read(file);
        const std::size_t pages = scenario::lessonPages(s).size();
        for (std::size_t first = 1; first <= pages; ++first) {
            scenario::ScenarioRunner runner(s, scenario::ScenarioRunner::TranscriptMode::Narration);
            runner.startLesson(first);
            std::size_t explained = 0;
            while (!runner.finished()) {
                const LessonPosition position = runner.lessonPosition();
                if (position.stage == Stage::Playing) {
                    QVERIFY(runner.step());
                } else if (position.stage != Stage::Task) {
                    explained += position.stage == Stage::Explanation ? 1 : 0;
                    runner.continueLesson();
                } else if (first > 1 || position.attempt != LessonPosition::Attempt::None) {
                    runner.completeTaskForStudent();
                } else {
                    for (const std::string& text : position.taskCommands)
                        executeAsStudent(runner, text);
                    QVERIFY2(runner.lessonPosition().stage == Stage::Playing, "task completion was not detected");
                }
            }
            QVERIFY2(!runner.failure(), runner.failure() ? runner.failure()->message().c_str() : "");
            QCOMPARE(explained, pages - first + 1);
        }
    }

    /// Each element of `moves` has the commands for one task with a goal or with `any`, separated by semicolons.
    void lessonsAcceptAnyNodes_data() {
        QTest::addColumn<QString>("lesson");
        QTest::addColumn<QStringList>("moves");
        QTest::addColumn<int>("pauseMs");
        const auto add = [](const char* lesson, const QStringList& moves) {
            // A slow student lets the ensemble elect another leader between two moves.
            for (const int pauseMs : {0, 6000})
                QTest::addRow("%s: %s, %d ms", lesson, qPrintable(moves.join(", ")), pauseMs)
                    << QString(lesson) << moves << pauseMs;
        };

        for (int first = 1; first <= 4; ++first) {
            for (int second = 1; second <= 4; ++second) {
                if (first == second) continue;

                const QStringList kills{QString("kill %1").arg(first), QString("kill %1").arg(second)};
                add("why_not_four", {kills.join(';')});
                add("changing_the_membership", {kills.join(';')});
                if (first == 4 || second == 4) continue;

                add("observer_joins", {kills.join(';')});
                for (const int restarted : {first, second})
                    add("two_of_three", kills + QStringList{QString("restart %1").arg(restarted)});
            }
        }
    }
    void lessonsAcceptAnyNodes() {
        using Stage = LessonPosition::Stage;
        QFETCH(QString, lesson);
        QFETCH(QStringList, moves);
        QFETCH(int, pauseMs);
        scenario::ScenarioRunner runner(read(Source + "/resources/scenarios/" + lesson + ".scenario"));
        runner.startLesson(1);

        std::size_t attemptedPage = 0;
        while (!runner.finished()) {
            QVERIFY2(runner.simulator().now() < VirtualTime::ofMs(120'000), "the goal was not reached");
            const LessonPosition position = runner.lessonPosition();
            const bool hasGoal = position.attempt != LessonPosition::Attempt::None;
            const bool offersChoice = std::ranges::any_of(
                position.taskCommands, [](const std::string& text) { return text.contains(" any "); });
            if (position.stage == Stage::Question || position.stage == Stage::Explanation) {
                runner.continueLesson();
            } else if (position.stage == Stage::Playing || position.pageNumber == attemptedPage) {
                QVERIFY(runner.step());
            } else if (!hasGoal && !offersChoice) {
                runner.completeTaskForStudent();
            } else {
                QVERIFY(!moves.isEmpty());
                attemptedPage = position.pageNumber;
                for (const QString& move : moves.takeFirst().split(';')) {
                    runner.runUntil(runner.simulator().now() + VirtualTime::ofMs(pauseMs));
                    QCOMPARE(runner.lessonPosition().stage, Stage::Task);
                    executeAsStudent(runner, move.toStdString());
                }
            }
        }

        QVERIFY2(!runner.failure(), runner.failure() ? runner.failure()->message().c_str() : "");
        QCOMPARE(runner.report().exitCode(), 0);
        QVERIFY(moves.isEmpty());
    }

    /// A student who always picks the same option must be wrong at least 40% of the time.
    void correctAnswersAreSpreadAcrossPositions() {
        std::array<int, 4> rightAt{};
        int pages = 0;
        for (const QFileInfo& file : QDir(Source + "/resources/scenarios").entryInfoList({"*.scenario"})) {
            for (const LessonPage& page : scenario::lessonPages(read(file.filePath()))) {
                if (page.isExercise()) continue;
                const auto right = std::ranges::find_if(page.choices, &LessonChoice::isCorrect);
                ++rightAt.at(static_cast<std::size_t>(right - page.choices.begin()));
                ++pages;
            }
        }
        QVERIFY(std::ranges::max(rightAt) * 10 <= pages * 6);
    }

    /// Without an expectation, nothing would verify that the run shows the answer.
    void everyPageChecksItsAnswer_data() { rows(); }
    void everyPageChecksItsAnswer() {
        QFETCH(QString, file);
        const scenario::Scenario lesson = read(file);
        bool isChecked = false;
        for (const scenario::ScenarioStep& step : lesson.steps) {
            const std::string text = scenario::format(step.action);
            if (text.starts_with("ask ")) isChecked = false;
            if (text.starts_with("expect ") || text.starts_with("goal ")) isChecked = true;
            if (text.starts_with("explain ")) QVERIFY2(std::exchange(isChecked, false), text.c_str());
        }
    }

    void everyGoldenTranscriptHasItsScenario() {
        for (const QString& name : QDir(Source + "/tests/golden").entryList({"*.transcript"}, QDir::Files)) {
            const QString base = QFileInfo(name).completeBaseName() + ".scenario";
            QVERIFY2(QFile::exists(Source + "/resources/scenarios/" + base) ||
                         QFile::exists(Source + "/tests/scenarios/" + base),
                     qPrintable(name));
        }
    }

    void builtInScenariosAreListedInOrderFile() {
        const QString directory = Source + "/resources/scenarios";
        QStringList listed;
        for (const QByteArray& line : readAll(directory + "/order.txt").split('\n'))
            if (!line.isEmpty() && !line.startsWith('#') && !line.startsWith('[')) listed << line + ".scenario";
        listed.sort();
        QCOMPARE(listed, QDir(directory).entryList({"*.scenario"}, QDir::Files, QDir::Name));
    }

    void builtInScenariosAreFullyNarrated_data() { rows(); }
    void builtInScenariosAreFullyNarrated() {
        QFETCH(QString, file);
        if (!file.contains("/resources/")) return;
        const scenario::Scenario s = read(file);
        std::vector<BilingualText> texts{s.name, s.question};
        for (const BranchHeader& branch : s.branches)
            texts.push_back(branch.name);
        std::size_t textCount = 0;
        for (const scenario::ScenarioStep& step : s.steps) {
            const auto* say = std::get_if<scenario::ShowCaption>(&step.action);
            if (!say) continue;
            texts.push_back(say->text);
            ++textCount;
        }
        for (const LessonPage& page : scenario::lessonPages(s)) {
            texts.push_back(page.explanation);
            if (!page.isExercise()) texts.push_back(page.question);
            if (page.goalOptions) {
                texts.insert(texts.end(), page.goalOptions->hints.begin(), page.goalOptions->hints.end());
                textCount += page.goalOptions->hints.size();
            }
            if (!page.task.text.empty()) texts.push_back(page.task);
            for (const LessonChoice& each : page.choices) {
                texts.push_back(each.label);
                if (!each.isCorrect()) texts.push_back(each.feedback);
            }
            textCount += 2;  // question and explanation
        }
        if (!scenario::lessonPages(s).empty()) {
            QVERIFY2(!s.recap.terms.empty(), "no terms or no source");
            QVERIFY2(!s.recap.source.text.empty(), "no terms or no source");
            texts.push_back(s.recap.summary);
            for (const LessonTerm& term : s.recap.terms)
                texts.push_back(term.definition);
        }
        QVERIFY2(textCount >= 3, "fewer than three texts");
        for (const BilingualText& each : texts) {
            QVERIFY2(!each.text.empty(), "no name or no question");
            static const QRegularExpression chinese("[\\x{4e00}-\\x{9fff}]");
            QVERIFY2(QString::fromStdString(each.chinese).contains(chinese), each.text.c_str());

            // A text uses the name of an invariant, not its ID.
            static const QRegularExpression invariantId("[A-Z]-[0-9]{2}(?![0-9])");
            QVERIFY2(!QString::fromStdString(each.text + each.chinese).contains(invariantId), each.text.c_str());
        }
        if (s.config.protocol == Protocol::Paxos) {  // so that a search for "Paxos" on the Learn tab finds it
            QVERIFY((s.name.text + s.question.text).contains("Paxos"));
            QVERIFY((s.name.chinese + s.question.chinese).contains("Paxos"));
        }
        const bool verified = std::any_of(s.steps.begin(), s.steps.end(), [](const auto& step) {
            return std::holds_alternative<scenario::VerifyInvariants>(step.action);
        });
        QVERIFY2(verified, "no verify");
    }
};

QTEST_APPLESS_MAIN(TestScenarios)
#include "tst_scenarios.moc"
