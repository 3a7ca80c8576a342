#include "app/testing/test_run/hidden_values.h"

#include <QFileInfo>

#include "app/common/save_file.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/format.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

bool isFailedStep(std::size_t index, const scenario::ScenarioReport& report) {
    return report.failure && index == report.completedStepCount;
}

/// A report names a command only if it has failed.
bool isReportedStep(const scenario::Scenario& played, std::size_t index, const scenario::ScenarioReport& report) {
    return isFailedStep(index, report) || !std::holds_alternative<scenario::RunCommand>(played.steps[index].action);
}

std::string hiddenFailureOf(const scenario::StepAction& step, const scenario::StepAction& hidden,
                            const std::string& message) {
    const auto* run = std::get_if<scenario::RunCommand>(&step);
    if (!run) return scenario::format(hidden) + " failed; the values may be protected, so see the recording for them";

    // The reason for a refusal has no values, but the message also quotes the command.
    const QString replacement = toQString(std::get<scenario::RunCommand>(hidden).text);
    QString out = toQString(message).replace(toQString(run->text), replacement);
    return out.replace(toQString(command::formatRedacted(*command::parse(run->text))), replacement).toStdString();
}

}  // namespace

bool quotesValues(const scenario::Scenario& played, const scenario::ScenarioReport& report) {
    const ProtectedData everything = ProtectedData::everything();
    for (std::size_t i = 0; i < played.steps.size(); ++i)
        if (isReportedStep(played, i, report) && everything.hideValuesOf(played.steps[i].action)) return true;
    return false;
}

void hideValues(scenario::ScenarioResult& result, const ProtectedData& secrets) {
    auto& [played, report] = result;
    for (std::size_t i = 0; i < played.steps.size(); ++i) {
        if (!isReportedStep(played, i, report)) continue;

        const std::optional<scenario::StepAction> hidden = secrets.hideValuesOf(played.steps[i].action);
        if (!hidden) continue;

        if (isFailedStep(i, report))
            report.failure->text = hiddenFailureOf(played.steps[i].action, *hidden, report.failure->text.english);
        played.steps.detach()[i].action = *hidden;
    }
}

void hideProbeOutputs(std::map<Probe, QString>& outputs, const QString& recording) {
    for (auto& [probe, output] : outputs) {
        if (output.isEmpty()) continue;

        const QString file = probeOutputFile(recording, probe);
        const bool isSaved =
            QFileInfo(recording).isFile() && saveFile(file, output.toUtf8(), io::FileAccess::OwnerOnly).ok();
        output = QString::fromLatin1(HiddenValue);
        if (isSaved) output += u"\nThe output may have protected values, so it is only in "_s + file;
    }
}

}  // namespace qs::testing
