#include "app/shell/print_worksheet.h"

#include "app/backend/simulator/scenario_file.h"
#include "app/cli/diagnostic.h"
#include "app/shell/language_choice.h"
#include "app/workspaces/learn/worksheet.h"

namespace qs::app {

int printWorksheet(const Options& options) {
    const LanguageChoice language(options.language);
    const auto scenario = readScenario(options.scenario, io::Pipes::Allow);
    if (!scenario) return failWith(scenario.error().message());
    const Lesson lesson{options.scenario, scenario->name, lessonPages(*scenario)};
    if (lesson.pages.empty())
        return failWith(options.scenario.toStdString() + ": it asks no questions, so it has no worksheet");
    const QString problem = saveWorksheet(lesson, options.worksheet);
    return problem.isEmpty() ? 0 : failWith(problem.toStdString(), 1);
}

}  // namespace qs::app
