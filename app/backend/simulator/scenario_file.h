// Reads, writes and plays scenario files, including saved runs.
#pragma once

#include <QString>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/io/read_file.h"
#include "engine/base/result.h"
#include "engine/simulation/scenario/selection.h"
#include "engine/trace/record/batch.h"
#include "engine/trace/record/ensemble_settings.h"

namespace qs::backend {

/// A scenario that ships with Quorumscope.
struct BuiltInScenario {
    QString file;
    BilingualText name;
    BilingualText question;     ///< the question that the scenario answers
    std::size_t pageCount = 0;  ///< number of lesson pages, or 0 if it is not a lesson
    QString chapter;            ///< the name of its section in order.txt
    std::vector<LessonTerm> terms;
    bool isExercise = false;  ///< It is a lesson without any question.
    ProtocolVariant variant = {};
};
/// Returns the built-in scenarios in the order given by order.txt. Skips unreadable files.
std::vector<BuiltInScenario> listBuiltInScenarios();
/// Returns the file of the built-in exercise in which only this rule is off, or an empty string if there is none.
QString exerciseFileOf(Rule rule);

/// Returns true if the scenario has questions or exercises for a student.
bool isLesson(const scenario::Scenario& scenario);

/// Reads a scenario. Returns a syntax error with its FILE:LINE:COLUMN location, or an I/O error. `onProgress` is called
/// periodically with the percentage read. If it returns false, reading is canceled and an error is returned.
Result<scenario::Scenario> readScenario(const QString& file, io::PipePolicy pipes = io::PipePolicy::Refuse,
                                        const std::function<bool(int percent)>& onProgress = {});
/// Reads a scenario given on the command line, which may be a pipe. Returns one scenario per selected branch, or
/// just the scenario if it has no branches.
Result<std::vector<scenario::Scenario>> readBranches(const QString& file, const scenario::Selection& selection = {});
/// Writes the file. An existing file is replaced only if all of `text` was written.
Result<void> writeScenario(const QString& file, const QString& text);

struct ScenarioPlaybackResult {
    BilingualText name;
    BilingualText question;
    std::uint64_t seed = 0;
    trace::EnsembleSettings settings;
    trace::Batch batch;
    std::vector<LessonPage> pages = {};  ///< the lesson's pages, if it was played as a lesson
    LessonRecap recap = {};
    LessonPosition position = {};
    std::optional<Error> failure = {};  ///< the error of the step that ended the run
};
/// Plays a scenario, or its first branch, up to `until` at full speed on the calling thread. Used for exports.
/// The simulation continues after the last step unless `until` is never(), but a failed step ends the run.
/// Returns an error if the run exceeds a limit.
Result<ScenarioPlaybackResult> playScenario(const scenario::Scenario& scenario, VirtualTime until);
/// Plays each branch of the file, and returns one line for each with its trace::StreamHash and its number of records,
/// or with an error. Every build must return the same text.
std::string traceHashesOf(const QString& file);
/// Executes the commands of the trace `run` in another ensemble, at the same virtual times. Calls `onRefusal` for each
/// command that the ensemble refuses.
trace::Batch repeatCommands(const trace::Batch& run, const trace::Tables& tables,
                            const simulator::SimulatorConfig& config,
                            const std::function<void(VirtualTime, const QString&)>& onRefusal);
/// Reads the file, and plays the branch that was shown when it was saved. Also returns the errors of readScenario().
Result<ScenarioPlaybackResult> playScenario(const QString& file, VirtualTime until);
/// Like playScenario(), but plays a lesson up to the given page and stage. The page must exist, and the lesson must
/// wait at that stage. On a page without a question, Stage::Question means the start of the task.
Result<ScenarioPlaybackResult> playLesson(const QString& file, std::size_t page, LessonPosition::Stage stage);

/// Plays a lesson as a student would, up to the start of page `lastPage`. Calls `onQuestion` at the start of each page
/// with the trace since the previous one. Returns an error if a step fails or the trace becomes too long.
Result<void> playLessonQuestions(const scenario::Scenario& lesson, std::size_t lastPage = SIZE_MAX,
                                 const std::function<void(const trace::Batch&)>& onQuestion = {});

}  // namespace qs::backend
