#include "app/testing/fault_test/fault_report.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/junit_xml.h"
#include "engine/trace/command/tokens.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

/// Returns an empty string for a selected run.
QString excludingOption(const FaultRun& run) {
    return run.plan.isSelected() ? QString() : u"--"_s + toQString(run.plan.exclusion);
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

/// Returns true if the requests are the same, or do the same to two children of one znode other than the root.
bool mayBeOneLoop(const RequestPattern& a, const RequestPattern& b) {
    if (a == b) return true;
    if (a.operation != b.operation || tree::pathDepth(a.path) < 2 || tree::pathDepth(b.path) < 2) return false;
    return tree::parentPath(a.path) == tree::parentPath(b.path);
}

bool haveSameCause(const FaultRun& a, const FaultRun& b) {
    const Judgment& first = a.judgment;
    const Judgment& second = b.judgment;
    const bool haveSameSymptom = first.symptom == second.symptom;
    if (haveSameSymptom && first.cause == second.cause) return true;

    // The first probe that notices a violation ends the run.
    if (first.outcome == FaultOutcome::Unsafe || second.outcome == FaultOutcome::Unsafe)
        return first.outcome == second.outcome && a.plan.inject.fault == b.plan.inject.fault;

    // An error message is the better evidence.
    const bool areErrors = first.outcome == FaultOutcome::Error && second.outcome == FaultOutcome::Error;
    if (areErrors) return !first.cause.empty() && first.cause == second.cause;

    // In a loop, each occurrence of a request damages another item, and the last one often has another symptom.
    const bool hasError = first.outcome == FaultOutcome::Error || second.outcome == FaultOutcome::Error;
    if (hasError) return false;

    const command::Inject& one = a.plan.inject;
    const command::Inject& other = b.plan.inject;
    if (one.request == other.request && one.fault == other.fault) return true;

    const bool haveDroppedRequests = first.hasDroppedRequest && second.hasDroppedRequest;
    if (haveDroppedRequests && one.request.operation == other.request.operation) return true;
    return haveSameSymptom && first.symptom != Symptom::NotRecovered && mayBeOneLoop(one.request, other.request);
}

/// Returns a lower key for the run that represents a finding better. An outage is expensive to repeat, and a fault of
/// an idle service is the easiest to understand.
auto rankInFinding(const FaultRun* run) {
    const command::Inject& inject = run->plan.inject;
    return std::tuple(-run->attemptCount, run->judgment.outcome, inject.fault == RequestFault::Outage,
                      !inject.request.operation.empty(), run->plan.priority);
}

auto rankOfFinding(const FaultReport::Finding& finding) {
    const Judgment& judgment = finding.front()->judgment;
    return std::pair(judgment.symptom == Symptom::LostConnection, judgment.outcome);
}

}  // namespace

QString FaultRun::title() const {
    return toQString(plan.inject.fault) + u" at "_s + requestTitle(plan.inject);
}

QString FaultRun::place() const {
    const RequestPattern& request = plan.inject.request;
    std::string moment(momentOf(plan.inject));
    if (moment.empty()) moment = request.operation + ' ' + command::quoteIfNeeded(request.path);
    return toQString(plan.inject.fault) + u' ' + toQString(moment);
}

QString FaultRun::acceptanceLine() const {
    constexpr std::size_t MaxDamageBytes = 200;
    constexpr qsizetype HashDigits = 8;
    QString line = toQString(judgment.symptom) + u' ' + place();
    if (judgment.damage.empty()) return line;

    std::string damage = judgment.damage;
    if (damage.size() > MaxDamageBytes) {
        const QByteArray hash = QCryptographicHash::hash(QByteArray::fromStdString(damage), QCryptographicHash::Sha256);
        damage = damage.substr(0, MaxDamageBytes) + "... " + hash.toHex().left(HashDigits).toStdString();
    }
    return line + u' ' + toQString(command::quoteIfNeeded(damage));
}

bool FaultReport::counts(const FaultRun& run) const {
    const FaultOutcome outcome = run.judgment.outcome;
    const bool isAllowedError =
        allowsErrors && outcome == FaultOutcome::Error && run.judgment.symptom != Symptom::FailedBeforeFault;
    return isFailure(outcome) && !run.isAccepted && !isAllowedError;
}

std::vector<FaultReport::Finding> FaultReport::findings() const {
    std::vector<Finding> out;
    for (const FaultRun& run : runs) {
        if (!counts(run)) continue;

        // The run can connect findings that had nothing in common so far.
        Finding merged;
        const auto sharesCause = [&run](const FaultRun* other) { return haveSameCause(run, *other); };
        for (Finding& finding : out) {
            if (std::ranges::none_of(finding, sharesCause)) continue;
            merged.append_range(finding);
            finding.clear();
        }

        merged.push_back(&run);
        std::erase(out, Finding());
        out.push_back(std::move(merged));
    }

    for (Finding& finding : out)
        std::ranges::sort(finding, {}, rankInFinding);
    std::ranges::sort(out, {}, [](const Finding& each) { return std::pair(rankOfFinding(each), each.front()); });
    return out;
}

bool FaultReport::hasReachedEnough() const {
    constexpr int RunsPerToleratedMiss = 5;
    const int missed = countOf(FaultOutcome::NotReached) + countOf(FaultOutcome::NotTested);
    return RunsPerToleratedMiss * missed <= attemptedCount();
}

int FaultReport::attemptedCount() const {
    return static_cast<int>(runs.size()) - countOf(FaultOutcome::NotRun);
}

std::vector<std::size_t> FaultReport::selectedRuns() const {
    std::vector<std::size_t> out;
    for (const FaultRun& run : runs)
        if (run.plan.isSelected()) out.push_back(indexOf(run));
    std::ranges::sort(out, {}, [this](std::size_t index) { return runs[index].plan.priority; });
    return out;
}

int FaultReport::countOf(FaultOutcome outcome) const {
    return static_cast<int>(
        std::ranges::count(runs, outcome, [](const FaultRun& run) { return run.judgment.outcome; }));
}

QString FaultReport::headline() const {
    if (dryRunEstimate) {
        return tr("%n run(s) would take about %1, or longer if there are findings", nullptr,
                  static_cast<int>(selectedRuns().size()))
            .arg(durationText(*dryRunEstimate, SmallestUnit::Second));
    }

    const auto findingCount = static_cast<int>(findings().size());
    QString found = tr("%n finding(s)", nullptr, findingCount);
    if (findingCount == 0)
        found = std::ranges::any_of(runs, &FaultRun::isAccepted) ? tr("No new findings") : tr("No findings");

    const QString format = error.isEmpty() ? tr("%1 in %2", "findings in runs") : tr("Incomplete: %1 in %2");
    return format.arg(found, tr("%n run(s)", nullptr, attemptedCount()));
}

QString FaultReport::caveat() const {
    if (!comparesNothing || !error.isEmpty() || !findings().empty()) return {};
    return usesFixture ? tr("Only the test's own assertions were checked, because it left no znode to compare.")
                       : tr("Only the exit code was checked, because the program left no znode and no output to "
                            "compare. Use --check.");
}

QString FaultReport::summary() const {
    QStringList totals;
    for (int i = 0; i < static_cast<int>(FaultOutcome::NotRun); ++i) {
        const auto outcome = static_cast<FaultOutcome>(i);
        if (const int count = countOf(outcome)) totals << u"%1: %2"_s.arg(outcomeTitle(outcome).toLower()).arg(count);
    }
    const QString out = totals.isEmpty() ? headline() : u"%1 (%2)"_s.arg(headline(), totals.join(u", "));
    return caveat().isEmpty() ? out : joinSentences({asSentence(out), caveat()});
}

QStringList FaultReport::allNotes() const {
    QStringList missed;
    QStringList skipping;
    QStringList unraced;
    QStringList interrupted;
    QStringList undecided;
    QStringList unanswered;
    std::map<QString, QStringList> stopped;  // By the reason.
    std::map<Exclusion, int> excluded;
    std::map<QString, int> tolerated;  // By the name of the option.
    for (const FaultRun& run : runs) {
        if (run.judgment.outcome == FaultOutcome::NotReached) missed << run.title();
        if (run.judgment.outcome == FaultOutcome::NotTested) stopped[run.explanation.description] << run.title();
        if (run.judgment.hasSkippedSequenceNumber) skipping << run.title();
        if (run.judgment.lacksRace) unraced << run.title();
        if (run.wasWorkloadInterrupted) interrupted << run.title();
        if (run.undecidedProbes.contains(Probe::Invariant)) undecided << run.title();
        if (run.undecidedProbes.contains(Probe::IsLeader)) unanswered << run.title();
        if (!run.plan.isSelected()) ++excluded[run.plan.exclusion];
        if (isFailure(run.judgment.outcome) && !counts(run))
            ++tolerated[run.isAccepted ? u"accepted"_s : u"allow-errors"_s];
    }

    QStringList out = notes;
    if (!missed.isEmpty())
        out << tr("%n fault(s) could not be injected: %1", nullptr, static_cast<int>(missed.size()))
                   .arg(joinedForNote(missed));
    for (const auto& [reason, titles] : stopped)
        out << joinSentences({tr("Not tested: %1.").arg(joinedForNote(titles)), reason});
    if (!skipping.isEmpty())
        out << tr("These runs skipped a sequence number, which is not a finding: %1").arg(joinedForNote(skipping));
    if (!unraced.isEmpty()) {
        out << tr("In these runs, nothing changed between the delayed read and the next request, so they cannot show "
                  "whether the program would miss a change: %1")
                   .arg(joinedForNote(unraced));
    }
    if (!interrupted.isEmpty() && !allowsErrors) {
        out << tr("In these runs, the workload failed while an instance was down, so --check was skipped. Make the "
                  "workload retry, or use --allow-errors: %1")
                   .arg(joinedForNote(interrupted));
    }

    if (!unanswered.isEmpty())
        out << tr("In these runs, the --is-leader command did not always answer, so two leaders may have gone unseen: "
                  "%1")
                   .arg(joinedForNote(unanswered));
    if (!undecided.isEmpty())
        out << tr("At the end of these runs, the --invariant command could not tell: %1").arg(joinedForNote(undecided));

    for (const auto& [exclusion, count] : excluded)
        out << tr("%1 left out %n run(s).", nullptr, count).arg(spellOption(toQString(exclusion), usesFixture));
    for (const auto& [option, count] : tolerated)
        out << tr("%1 covers %n failed run(s).", nullptr, count).arg(spellOption(option, usesFixture));
    return out;
}

QString FaultReport::describe(const Finding& finding) {
    const FaultRun& first = *finding.front();
    QStringList out{first.explanation.description};
    for (const QStringList& row : first.explanation.data)
        out << u"  "_s + tr("%1: %2 without faults, %3 with this fault").arg(row[0], row[1], row[2]);

    const Lanes& lanes = first.explanation.lanes;
    if (!lanes.isEmpty()) out << u"  "_s + lanes.toText().replace(u'\n', u"\n  "_s);

    constexpr qsizetype MaxListedRuns = 5;
    QStringList runs;
    for (const FaultRun* run : finding) {
        const bool isAlike = run->judgment.symptom == first.judgment.symptom;
        runs << (isAlike ? run->title() : u"%1 (%2)"_s.arg(run->title(), run->explanation.title));
    }

    if (first.attemptCount > 1) {
        runs.first() =
            tr("%1, failed %2 of %3 times")
                .arg(first.title(), QString::number(first.failureCount), QString::number(first.attemptCount));
    } else {
        runs.first() = tr("%1, failed in its only attempt").arg(first.title());
    }

    if (runs.size() > MaxListedRuns + 1)
        runs = runs.first(MaxListedRuns) << tr("and %n more", nullptr, static_cast<int>(runs.size() - MaxListedRuns));
    out << tr("Faults:") << u"  "_s + runs.join(u"\n  ");

    if (!first.reproduction.isEmpty()) out << tr("Reproduce: %1").arg(first.reproduction);
    if (!first.recordingFile.isEmpty())
        out << tr("Recording: %1").arg(shellCommand({u"quorumscope"_s, first.recordingFile}));
    if (!first.outputFile.isEmpty()) out << tr("Output:    %1").arg(first.outputFile);
    if (!first.explanation.lesson.isEmpty())
        out << tr("Lesson:    %1").arg(shellCommand({u"quorumscope"_s, first.explanation.lesson}));
    return out.join(u'\n');
}

QString FaultReport::listPlan() const {
    QStringList lines;
    for (const std::size_t index : selectedRuns())
        lines << tr("%1, about %2").arg(runs[index].title(), durationText(runs[index].duration, SmallestUnit::Second));
    return (lines << allNotes() << headline()).join(u'\n');
}

QString FaultReport::toText() const {
    if (dryRunEstimate) return listPlan();

    QString out;
    for (int number = 0; const Finding& finding : findings()) {
        const FaultRun& first = *finding.front();
        QString outcome = outcomeTitle(first.judgment.outcome);
        if (first.isFlaky()) outcome = tr("%1 (flaky)").arg(outcome);

        const QString details = describe(finding).replace(u'\n', u"\n   "_s);
        out += u"%1. %2: %3\n   %4\n\n"_s.arg(QString::number(++number), outcome, first.explanation.title, details);
    }

    QStringList lines;
    if (!out.isEmpty()) {
        lines << (usesFixture ? tr("If a finding is harmless, use accepted=, ignore= or timeout=.")
                              : tr("If a finding is harmless, use --accepted, --ignore, --ignore-output, "
                                   "--allow-errors or --timeout."));
    }
    lines << allNotes() << summary();
    return out + lines.join(u'\n');
}

QJsonObject FaultReport::toJson(const FaultRun& run) const {
    const Judgment& judgment = run.judgment;
    QJsonObject out{{u"index"_s, static_cast<int>(indexOf(run))},
                    {u"point"_s, static_cast<int>(run.plan.point)},
                    {u"request"_s, requestTitle(run.plan.inject)},
                    {u"fault"_s, toQString(run.plan.inject.fault)},
                    {u"command"_s, toQString(command::format(run.plan.inject))},
                    {u"outcome"_s, toQString(judgment.outcome)}};
    if (!run.plan.isSelected()) out.insert(u"excludedBy", excludingOption(run));
    out.insert(u"seconds", static_cast<double>(run.duration.ms()) / 1000);
    if (judgment.outcome == FaultOutcome::NotRun) return out;

    out.insert(u"description", run.explanation.description);
    out.insert(u"events", rowsAsJson(run.explanation.events, {u"time"_s, u"client"_s, u"event"_s, u"result"_s}));
    out.insert(u"faultEvent", run.explanation.faultRow);
    out.insert(u"lanes", run.explanation.lanes.toJson());
    out.insert(u"output", run.output);
    if (!isFailure(judgment.outcome)) return out;

    out.insert(u"title", run.explanation.title);
    out.insert(u"symptom", toQString(judgment.symptom));
    out.insert(u"lesson", run.explanation.lesson);
    out.insert(u"data", rowsAsJson(run.explanation.data, {u"path"_s, u"expected"_s, u"actual"_s}));
    out.insert(u"attempts", run.attemptCount);
    out.insert(u"failures", run.failureCount);
    out.insert(u"flaky", run.isFlaky());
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
        const FaultRun& first = *finding.front();
        list << QJsonObject{{u"outcome"_s, toQString(first.judgment.outcome)},
                            {u"title"_s, first.explanation.title},
                            {u"flaky"_s, first.isFlaky()},
                            {u"runs"_s, members}};
    }

    QJsonObject totals;
    for (int i = 0; i <= static_cast<int>(FaultOutcome::NotRun); ++i)
        totals.insert(toQString(static_cast<FaultOutcome>(i)), countOf(static_cast<FaultOutcome>(i)));

    QStringList remarks = allNotes();
    if (!caveat().isEmpty()) remarks.prepend(caveat());
    return {{u"summary"_s, headline()},
            {u"findings"_s, list},
            {u"counts"_s, totals},
            {u"notes"_s, QJsonArray::fromStringList(remarks)},
            {u"error"_s, error}};
}

QByteArray FaultReport::toJunitXml(const QString& suiteName) const {
    junit::TestSuite suite{.name = suiteName.toStdString()};
    for (const FaultRun& run : runs) {
        const FaultOutcome outcome = run.judgment.outcome;
        junit::TestCase& test = suite.cases.emplace_back(junit::TestCase{.name = run.title().toStdString()});
        if (outcome == FaultOutcome::Passed) continue;

        test.outcome = counts(run) ? junit::Outcome::Failure : junit::Outcome::Skipped;
        test.message = (isFailure(outcome) ? run.explanation.title : outcomeTitle(outcome)).toStdString();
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
