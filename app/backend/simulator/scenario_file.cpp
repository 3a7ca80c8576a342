#include "app/backend/simulator/scenario_file.h"

#include <fmt/format.h>
#include <QDir>
#include <QFile>
#include <algorithm>

#include "app/backend/simulator/example_tree.h"
#include "app/backend/simulator/fault_pattern.h"
#include "app/backend/simulator/simulator_run.h"
#include "app/common/built_in_scenarios.h"
#include "app/common/save_file.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/io/output_file.h"
#include "engine/base/io/read_text.h"
#include "engine/base/phrases.h"
#include "engine/simulation/scenario/scenario_runner.h"
#include "engine/trace/stream/stream_hash.h"

namespace qs::backend {

namespace {

Result<std::string> readText(const QString& file, io::PipePolicy pipes) {
    if (QFile resource(file); file.startsWith(builtInScenarioDirectory()) && resource.open(QIODevice::ReadOnly))
        return resource.readAll().toStdString();
    return io::readText(file.toStdString(), scenario::MaxScenarioBytes, pipes);
}

}  // namespace

std::vector<BuiltInScenario> listBuiltInScenarios() {
    const QDir directory(builtInScenarioDirectory());
    QFile order(directory.filePath(QStringLiteral("order.txt")));
    std::vector<BuiltInScenario> out;
    if (!order.open(QIODevice::ReadOnly)) return out;

    QString chapter;
    for (const QString& line : QString::fromUtf8(order.readAll()).split(u'\n')) {
        if (line.isEmpty() || line.startsWith(u'#')) continue;
        if (line.startsWith(u'[')) {
            chapter = line.sliced(1).chopped(1);
            continue;
        }

        const QString file = builtInScenarioFile(line);
        const auto scenario = readScenario(file);
        if (!scenario) continue;

        const std::vector<LessonPage> pages = lessonPages(*scenario);
        out.push_back({.file = file,
                       .name = scenario->name,
                       .question = scenario->question,
                       .pageCount = pages.size(),
                       .chapter = chapter,
                       .terms = scenario->recap.terms,
                       .isExercise = !pages.empty() && std::ranges::all_of(pages, &LessonPage::isExercise),
                       .variant = scenario->config.variant});
    }
    return out;
}

QString exerciseFileOf(Rule rule) {
    for (const BuiltInScenario& each : listBuiltInScenarios())
        if (each.isExercise && each.variant.disabledRules() == std::vector{rule}) return each.file;
    return {};
}

bool isLesson(const scenario::Scenario& scenario) {
    return !lessonPages(scenario).empty();
}

Result<scenario::Scenario> readScenario(const QString& file, io::PipePolicy pipes,
                                        const std::function<bool(int percent)>& onProgress) {
    constexpr std::size_t ChunkBytes = 1UZ << 18U;
    const auto text = readText(file, pipes);
    QS_TRY(text);

    const std::string_view view = *text;
    scenario::IncrementalParser parser(view, file.toStdString());
    for (std::size_t done = ChunkBytes; parser.parseMore(ChunkBytes); done += ChunkBytes)
        if (onProgress && !onProgress(static_cast<int>(std::min(done, view.size()) * 100 / view.size())))
            return Error{file.toStdString(), "canceled"};
    return parser.finish();
}

Result<std::vector<scenario::Scenario>> readBranches(const QString& file, const scenario::Selection& selection) {
    const auto text = readText(file, io::PipePolicy::Allow);
    QS_TRY(text);
    return scenario::parseBranches(*text, file.toStdString(), selection);
}

Result<void> writeScenario(const QString& file, const QString& text) {
    const QByteArray bytes = text.toUtf8();
    if (static_cast<std::size_t>(bytes.size()) > scenario::MaxScenarioBytes)
        return Error{file.toStdString(), makeText<Phrase::ScenarioTooLong>(scenario::MaxScenarioBytes >> 20U)};
    // A saved run contains all that its clients have written, whatever the ACLs.
    return io::saveFile(nativePath(file), bytes.toStdString(), io::FileAccess::OwnerOnly);
}

namespace {

constexpr std::uint64_t MaxLessonRecords = 200'000;  ///< The GUI thread waits while the lesson plays.

/// Acts as the student until the lesson reaches `stage` or ends.
void advanceLesson(scenario::ScenarioRunner& runner, LessonPosition::Stage stage) {
    // An exercise has no question, and starts with its task.
    if (stage == LessonPosition::Stage::Question && runner.lessonPosition().stage == LessonPosition::Stage::Task)
        return;

    while (runner.lessonPosition().stage != stage && !runner.finished()) {
        runner.continueLesson();
        runner.completeTaskForStudent();
        runner.step();
    }
}

ScenarioPlaybackResult resultOf(scenario::ScenarioRunner& runner) {
    const scenario::Scenario& scenario = runner.scenario();
    ScenarioPlaybackResult out{scenario.name, scenario.question, scenario.config.seed,
                               runner.simulator().ensembleSettings(), runner.takeBatch()};
    out.failure = runner.failure();
    return out;
}

}  // namespace

Result<ScenarioPlaybackResult> playScenario(const scenario::Scenario& scenario, VirtualTime until) {
    scenario::ScenarioRunner runner(scenario, scenario::ScenarioRunner::TranscriptMode::Narration);
    constexpr std::uint64_t MaxRecords = 2'000'000;
    runner.setTraceLimit(MaxRecords, "for an export");
    runner.runUntil(until);
    if (const auto exceeded = runner.exceededLimit()) return Error{scenario.file, *exceeded};
    return resultOf(runner);
}

Result<ScenarioPlaybackResult> playScenario(const QString& file, VirtualTime until) {
    const auto scenario = readScenario(file, io::PipePolicy::Allow);
    QS_TRY(scenario);
    return playScenario(scenario::selectBranch(*scenario, scenario->view ? scenario->view->branch : 0), until);
}

std::string traceHashesOf(const QString& file) {
    const auto branches = readBranches(file);
    if (!branches) return branches.error().message();

    std::string out;
    for (const scenario::Scenario& each : *branches) {
        const auto played = playScenario(each, VirtualTime::never());
        if (!played) return played.error().message();
        if (played->failure) return played->failure->message();

        trace::StreamHash hash(played->settings);
        hash.add(played->batch);
        out += fmt::format("{:016x} {}\n", hash.value(), played->batch.records.size());
    }
    return out;
}

trace::Batch repeatCommands(const trace::Batch& run, const trace::Tables& tables,
                            const simulator::SimulatorConfig& config,
                            const std::function<void(VirtualTime, const QString&)>& onRefusal) {
    SimulatorRun other(config);
    FaultPattern pattern;
    for (const trace::Record& record : run.records) {
        pattern.apply(record, tables);
        const auto* issued = trace::as<trace::CommandIssued>(record);
        if (!issued) continue;
        other.runUntil(record.at);
        const command::Command* command = tables.command(*issued);
        if (command && isUnsupportedExampleCommand(*command, issued->source, config)) continue;
        if (!command ||
            !other.execute(pattern.equivalentIn(other.simulator(), *command, issued->source), issued->source))
            onRefusal(record.at, toQString(tables.text(issued->text)));
    }
    other.runUntil(run.endTime);
    return other.takeBatch();
}

Result<ScenarioPlaybackResult> playLesson(const QString& file, std::size_t page, LessonPosition::Stage stage) {
    const auto lesson = readScenario(file);
    QS_TRY(lesson);

    scenario::ScenarioRunner runner(*lesson, scenario::ScenarioRunner::TranscriptMode::Narration);
    runner.startLesson(page);
    advanceLesson(runner, stage);

    ScenarioPlaybackResult out = resultOf(runner);
    out.pages = lessonPages(*lesson);
    out.recap = lesson->recap;
    out.position = runner.lessonPosition();
    return out;
}

Result<void> playLessonQuestions(const scenario::Scenario& lesson, std::size_t lastPage,
                                 const std::function<void(const trace::Batch&)>& onQuestion) {
    scenario::ScenarioRunner runner(lesson, scenario::ScenarioRunner::TranscriptMode::Narration);
    runner.setTraceLimit(MaxLessonRecords, "for a worksheet");

    runner.startLesson(1);
    while (!runner.finished()) {
        if (onQuestion) onQuestion(runner.takeBatch());
        if (runner.lessonPosition().pageNumber >= lastPage) break;

        advanceLesson(runner, LessonPosition::Stage::Explanation);
        runner.continueLesson();
    }
    return runner.failure();
}

}  // namespace qs::backend
