// Reads, writes and plays scenario files. Saved runs are scenario files, too.
#pragma once

#include <QString>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/io/read_file.h"
#include "engine/base/result.h"
#include "engine/simulation/scenario/scenario.h"
#include "engine/trace/record/batch.h"
#include "engine/trace/record/ensemble_settings.h"

namespace qs::app {

/// A scenario that comes with the program.
struct BuiltInScenario {
    QString file;
    BilingualText name;
    BilingualText question;  ///< question that its run answers
    std::size_t pages = 0;   ///< number of its pages as a lesson; 0: it is none
};
/// The scenarios in the folder builtInScenarioDirectory(), in the order of its file order.txt. Leaves out what cannot
/// be read.
std::vector<BuiltInScenario> listBuiltInScenarios();

/// Whether the scenario asks questions.
bool isLesson(const scenario::Scenario& scenario);

/// Reads a scenario. Errors: "FILE:LINE:COLUMN" and what was expected there, or why the file cannot be read.
/// `onProgress` is called now and then with the part of the file that is read, in percent; if it returns false, the
/// reading ends with some error.
Result<scenario::Scenario> readScenario(const QString& file, io::Pipes pipes = io::Pipes::Refuse,
                                        const std::function<bool(int percent)>& onProgress = {});
/// Reads a scenario that is named on the command line, so the file may be a pipe. Returns one scenario for each of its
/// branches, or the scenario if it has none.
Result<std::vector<scenario::Scenario>> readBranches(const QString& file);
/// Writes the file. An existing file is replaced only if all of `text` could be written. Errors: why the file cannot be
/// written.
std::optional<Error> writeScenario(const QString& file, const QString& text);

/// The saved run up to the last command of the user or, if time has run since, up to the moment when it began to run.
/// Nullopt: there is neither.
std::optional<scenario::Scenario> withoutLastMove(scenario::Scenario run);

struct PlayedScenario {
    BilingualText name;
    BilingualText question;
    std::uint64_t seed = 0;
    trace::EnsembleSettings setting;
    trace::Batch batch;
    std::vector<LessonPage> pages = {};  ///< pages of a lesson that was followed
    LessonPosition position = {};
};
/// Plays a scenario, or the first of its futures, up to `until` in the calling thread, as fast as it can; screenshots
/// use this. If the last step is done earlier, the Lab goes on until then; a step that fails ends the run. Fails like
/// readScenario(), and if the run exceeds a limit.
Result<PlayedScenario> playScenario(const QString& file, VirtualTime until);
/// Follows a lesson to this place, in the same way. Requires: it has such a page, and waits there at such a stage.
Result<PlayedScenario> playLesson(const QString& file, std::size_t page, LessonPosition::Stage stage);

}  // namespace qs::app
