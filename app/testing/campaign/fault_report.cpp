#include "app/testing/campaign/fault_report.h"

#include <QJsonArray>
#include <algorithm>

#include "app/common/plain_text.h"
#include "engine/base/junit_xml.h"
#include "engine/trace/command/tokens.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

QString keywordOf(auto value) {
    return QString::fromUtf8(toString(value));
}

/// Returns an empty string for a selected run.
QString excludingOption(const FaultRun& run) {
    return run.plan.isSelected() ? QString() : u"--"_s + keywordOf(run.plan.exclusion);
}

QJsonArray rowsAsJson(const QList<QStringList>& rows, const QStringList& keys) {
    QJsonArray out;
    for (const QStringList& row : rows) {
        QJsonObject object;
        for (qsizetype i = 0; i < keys.size(); ++i)
            object.insert(keys[i], row[i]);
        out << object;
    }
    return out;
}

}  // namespace

QString joinedForNote(const QStringList& items) {
    constexpr qsizetype MaxItems = 5;
    return items.mid(0, MaxItems).join(u"; ") + (items.size() > MaxItems ? u"; …"_s : QString());
}

QString FaultRun::title() const {
    return keywordOf(plan.inject.fault) + u" at "_s + requestTitle(plan.inject);
}

QString FaultRun::acceptanceLine() const {
    const RequestPattern& request = plan.inject.request;
    const std::string place =
        request.operation.empty() ? "ready" : request.operation + ' ' + command::quoteIfNeeded(request.path);
    return u"%1 %2 %3"_s.arg(keywordOf(judgment.outcome), keywordOf(plan.inject.fault), QString::fromStdString(place));
}

bool FaultReport::counts(const FaultRun& run) const {
    const FaultOutcome outcome = run.judgment.outcome;
    const bool isAllowedError = allowsErrors && outcome == FaultOutcome::Error;
    return isFailure(outcome) && !run.isAccepted && !isAllowedError;
}

std::vector<FaultReport::Finding> FaultReport::findings() const {
    std::vector<Finding> out;
    std::map<std::pair<RequestPattern, Symptom>, std::size_t> indices;
    for (const FaultRun& run : runs) {
        if (!counts(run)) continue;
        const auto [entry, isNew] = indices.try_emplace({run.plan.inject.request, run.judgment.symptom}, out.size());
        if (isNew) out.emplace_back();
        out[entry->second].push_back(&run);
    }

    for (Finding& finding : out)
        std::ranges::stable_sort(finding, std::greater(), &FaultRun::failureCount);
    std::ranges::stable_sort(out, {}, [](const Finding& each) { return each.front()->judgment.outcome; });
    return out;
}

int FaultReport::countOf(FaultOutcome outcome) const {
    return static_cast<int>(
        std::ranges::count(runs, outcome, [](const FaultRun& run) { return run.judgment.outcome; }));
}

QString FaultReport::headline() const {
    const auto findingCount = static_cast<int>(findings().size());
    QString found = tr("%n finding(s)", nullptr, findingCount);
    if (findingCount == 0)
        found = std::ranges::any_of(runs, &FaultRun::isAccepted) ? tr("No new findings") : tr("No findings");

    const int runCount = static_cast<int>(runs.size()) - countOf(FaultOutcome::NotRun);
    const QString format = error.isEmpty() ? tr("%1 in %2", "findings in runs") : tr("Incomplete: %1 in %2");
    return format.arg(found, tr("%n run(s)", nullptr, runCount));
}

QString FaultReport::summary() const {
    QStringList totals;
    for (int i = 0; i < static_cast<int>(FaultOutcome::NotRun); ++i) {
        const auto outcome = static_cast<FaultOutcome>(i);
        if (const int count = countOf(outcome)) totals << u"%1: %2"_s.arg(outcomeTitle(outcome).toLower()).arg(count);
    }
    return totals.isEmpty() ? headline() : u"%1 (%2)"_s.arg(headline(), totals.join(u", "));
}

QString FaultReport::describeMissed(const FaultRun& run) const {
    if (!run.judgment.hasReturnedTooLate) return run.title();
    if (usesFixture) return tr("%1 (the session expired too)").arg(run.title());
    return tr("%1 (the session expired too; raise --session-timeout)").arg(run.title());
}

QStringList FaultReport::allNotes() const {
    QStringList missed;
    std::map<Exclusion, int> excluded;
    std::map<QString, int> tolerated;  // By the name of the option.
    for (const FaultRun& run : runs) {
        if (run.judgment.outcome == FaultOutcome::NotReached) missed << describeMissed(run);
        if (!run.plan.isSelected()) ++excluded[run.plan.exclusion];
        if (isFailure(run.judgment.outcome) && !counts(run))
            ++tolerated[run.isAccepted ? u"accepted"_s : u"allow-errors"_s];
    }

    QStringList out = notes;
    if (!missed.isEmpty()) out << tr("Not reached: %1").arg(joinedForNote(missed));
    for (const auto& [exclusion, count] : excluded)
        out << tr("%1 left out %n run(s).", nullptr, count).arg(spellOption(keywordOf(exclusion), usesFixture));
    for (const auto& [option, count] : tolerated)
        out << tr("%1 covers %n failed run(s).", nullptr, count).arg(spellOption(option, usesFixture));
    return out;
}

QString FaultReport::describe(const Finding& finding) {
    const FaultRun& first = *finding.front();
    QStringList out{first.explanation.description};
    for (const QStringList& row : first.explanation.data)
        out << u"  "_s + tr("%1: %2 without faults, %3 with this fault").arg(row[0], row[1], row[2]);

    out << tr("Faults:");
    for (const FaultRun* run : finding)
        out << u"  "_s + tr("%1, failed %2 of %3 times")
                             .arg(run->title(), QString::number(run->failureCount), QString::number(run->attemptCount));

    if (!first.reproduction.isEmpty()) out << tr("Reproduce: %1").arg(first.reproduction);
    if (!first.recordingFile.isEmpty())
        out << tr("Recording: %1").arg(shellCommand({u"quorumscope"_s, first.recordingFile}));
    if (!first.outputFile.isEmpty()) out << tr("Output:    %1").arg(first.outputFile);
    if (!first.explanation.lesson.isEmpty())
        out << tr("Lesson:    %1").arg(shellCommand({u"quorumscope"_s, first.explanation.lesson}));
    return out.join(u'\n');
}

QString FaultReport::toText() const {
    QString out;
    for (int number = 0; const Finding& finding : findings()) {
        const Judgment& judgment = finding.front()->judgment;
        const QString details = describe(finding).replace(u'\n', u"\n   "_s);
        out += u"%1. %2: %3\n   %4\n\n"_s.arg(QString::number(++number), outcomeTitle(judgment.outcome),
                                              symptomTitle(judgment.symptom), details);
    }

    QStringList lines;
    if (!out.isEmpty()) {
        lines << (usesFixture ? tr("If a finding is harmless, use accepted=, ignore= or timeout=.")
                              : tr("If a finding is harmless, use --accepted, --ignore, --allow-errors or --timeout."));
    }
    lines << allNotes() << summary();
    return out + lines.join(u'\n');
}

QJsonObject FaultReport::toJson(const FaultRun& run) const {
    const Judgment& judgment = run.judgment;
    QJsonObject out{{u"index"_s, static_cast<int>(indexOf(run))},
                    {u"point"_s, static_cast<int>(run.plan.point)},
                    {u"request"_s, requestTitle(run.plan.inject)},
                    {u"fault"_s, keywordOf(run.plan.inject.fault)},
                    {u"command"_s, QString::fromStdString(command::format(run.plan.inject))},
                    {u"outcome"_s, keywordOf(judgment.outcome)}};
    if (!run.plan.isSelected()) out.insert(u"excludedBy", excludingOption(run));
    if (judgment.outcome == FaultOutcome::NotRun) return out;

    out.insert(u"description", run.explanation.description);
    out.insert(u"events", rowsAsJson(run.explanation.events, {u"time"_s, u"client"_s, u"event"_s, u"result"_s}));
    out.insert(u"faultEvent", run.explanation.faultRow);
    out.insert(u"output", run.output);
    if (!isFailure(judgment.outcome)) return out;

    out.insert(u"title", symptomTitle(judgment.symptom));
    out.insert(u"lesson", run.explanation.lesson);
    out.insert(u"data", rowsAsJson(run.explanation.data, {u"path"_s, u"expected"_s, u"actual"_s}));
    out.insert(u"attempts", run.attemptCount);
    out.insert(u"failures", run.failureCount);
    out.insert(u"accepted", run.isAccepted);
    out.insert(u"acceptLine", run.acceptanceLine());
    out.insert(u"scenario", run.scenarioFile);
    out.insert(u"recording", run.recordingFile);
    out.insert(u"outputFile", run.outputFile);
    out.insert(u"reproduce", run.reproduction);
    return out;
}

QJsonObject FaultReport::toJson() const {
    QJsonArray list;
    for (const Finding& finding : findings()) {
        QJsonArray members;
        for (const FaultRun* run : finding)
            members << toJson(*run);
        const Judgment& first = finding.front()->judgment;
        list << QJsonObject{
            {u"outcome"_s, keywordOf(first.outcome)}, {u"title"_s, symptomTitle(first.symptom)}, {u"runs"_s, members}};
    }

    QJsonObject totals;
    for (int i = 0; i <= static_cast<int>(FaultOutcome::NotRun); ++i)
        totals.insert(keywordOf(static_cast<FaultOutcome>(i)), countOf(static_cast<FaultOutcome>(i)));
    return {{u"summary"_s, headline()},
            {u"findings"_s, list},
            {u"counts"_s, totals},
            {u"notes"_s, QJsonArray::fromStringList(allNotes())},
            {u"error"_s, error}};
}

QByteArray FaultReport::toJunitXml(const QString& suiteName) const {
    junit::TestSuite suite{.name = suiteName.toStdString()};
    for (const FaultRun& run : runs) {
        const FaultOutcome outcome = run.judgment.outcome;
        junit::TestCase& test = suite.cases.emplace_back(junit::TestCase{.name = run.title().toStdString()});
        if (outcome == FaultOutcome::Passed) continue;

        test.outcome = counts(run) ? junit::Outcome::Failure : junit::Outcome::Skipped;
        test.message = (isFailure(outcome) ? symptomTitle(run.judgment.symptom) : outcomeTitle(outcome)).toStdString();
        test.details = (isFailure(outcome) ? describe({&run}) : excludingOption(run)).toStdString();
    }

    if (!error.isEmpty()) {
        suite.cases.push_back({.name = "fault-test",
                               .outcome = junit::Outcome::Error,
                               .message = error.section(u'\n', 0, 0).toStdString(),
                               .details = error.toStdString()});
    }
    return QByteArray::fromStdString(junit::toXml({suite}));
}

}  // namespace qs::testing
