#include "app/shell/print_worksheet.h"

#include "app/ensemble/scenario_file.h"
#include "app/headless/diagnostic.h"
#include "app/learn/worksheet.h"
#include "app/shell/language_choice.h"

namespace qs::app {

namespace {

int refuse(int status, const QString& line) {
    printError(line.toStdString());
    return status;
}

}  // namespace

int printWorksheet(const Options& options) {
    const LanguageChoice language(options.language);
    const auto scenario = readScenario(options.scenario, files::Pipes::Allow);
    if (!scenario) {
        printError(scenario.error().message());
        return 2;
    }
    const Lesson lesson{options.scenario, scenario->name, lessonPages(*scenario)};
    if (lesson.pages.empty())
        return refuse(2, options.scenario + QStringLiteral(": it asks no questions, so it has no worksheet"));
    const QString problem = saveWorksheet(lesson, options.worksheet);
    return problem.isEmpty() ? 0 : refuse(1, problem);
}

}  // namespace qs::app
