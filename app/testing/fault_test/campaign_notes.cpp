#include "app/testing/fault_test/campaign_notes.h"

#include <QRegularExpression>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/printable.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

QString CampaignNotes::aboutFailureWithoutFaults(const RunResult& result, bool isFirst) const {
    using enum RunResult::Ending;
    if (result.ending == TooLarge)
        return tr("the program is too busy to be repeated for every fault: %1; give it less work").arg(result.message);
    if (const QString problem = aboutInstances(result); !problem.isEmpty() && isFirst) return problem;

    if (isFirst && result.history.events.empty()) {
        if (result.ending != Failed)
            return tr("the program never connected; it must use the servers in ZOOKEEPER_HOSTS");
        return tr("the program ended before it connected to the servers in ZOOKEEPER_HOSTS: %1").arg(result.message);
    }

    const auto requests =
        static_cast<int>(std::ranges::count(result.history.events, ProgramEvent::Kind::Request, &ProgramEvent::kind));
    if (result.ending == TimedOut) {
        const QString advice = m_options.usesFixture
                                   ? tr("raise timeout=")
                                   : tr("raise --timeout, or test it as a service with --ready or --znode");
        return tr("without faults, the program was still running after %1 and %n request(s); %2", nullptr, requests)
            .arg(durationText(TrialSteps(m_options, m_profile).limitFor(std::nullopt)), advice);
    }

    if (isFirst) return tr("the program fails without faults: %1").arg(result.message);
    return tr("the program passed at first, but then failed without faults: %1").arg(result.message);
}

/// Returns an empty string unless the failure looks like a mistake in the setup of the instances or their probes.
QString CampaignNotes::aboutInstances(const RunResult& result) const {
    using enum RunResult::Ending;
    static const QRegularExpression portInUse(u"address (already )?in use|EADDRINUSE"_s,
                                              QRegularExpression::CaseInsensitiveOption);
    if (m_options.instanceCount > 1 && result.output().contains(portInUse))
        return tr("the instances seem to collide on a port; give each its own, such as 800$QUORUMSCOPE_INSTANCE");

    const bool awaitedLeader = result.ending == ConditionFailed && result.failedProbeStep() == Probe::IsLeader;
    if (result.ending == TwoLeaders || (awaitedLeader && result.instances.leaders.size() > 1)) {
        return tr("the --is-leader command succeeds for instances %1 and %2 at the same time, even without faults; "
                  "either both lead, or the command does not ask only the instance in QUORUMSCOPE_INSTANCE")
            .arg(result.instances.leaders.at(0))
            .arg(result.instances.leaders.at(1));
    }

    if (result.ending == InvariantFailed)
        return tr(
            "the --invariant command fails even without faults; if it cannot tell yet, it must exit with code 125");

    return awaitedLeader && !result.history.events.empty() ? aboutMissingLeader() : QString();
}

QString CampaignNotes::aboutUnknownInstances() {
    return tr(
        "a daemon starts the instances, and their processes are not visible, so each must have exactly one session");
}

QString CampaignNotes::aboutMissingLeader() {
    return tr(
        "the --is-leader command never succeeds, even without faults; it must exit with code 0 if the instance in "
        "QUORUMSCOPE_INSTANCE leads");
}

QStringList CampaignNotes::aboutInapplicableFaults(const std::vector<PlannedRun>& plans,
                                                   const ProgramTraits& traits) const {
    std::map<QString, QStringList> faultsByReason;
    for (const RequestFault fault : AllRequestFaults) {
        const auto hasFault = [fault](const PlannedRun& each) { return each.inject.fault == fault; };
        if (!m_options.selects(fault) || std::ranges::any_of(plans, hasFault)) continue;

        faultsByReason[reasonAgainst(fault, traits)] << toQString(fault);
    }

    QStringList out;
    for (const auto& [reason, faults] : faultsByReason)
        out << tr("Not tested: %1, because %2.").arg(faults.join(u", "), reason);

    if (m_options.hasLeader() && !traits.hasKnownInstances)
        out << tr("Not tested: %1, because %2.").arg(u"leader, standby"_s, aboutUnknownInstances());

    const bool isPartlyRepeatable = traits.unrepeatableInstances.size() < m_options.instanceCount;
    if (!isPartlyRepeatable) return out;

    for (const std::size_t instance : traits.unrepeatableInstances)
        out << tr("Not tested: crash of instance %1, because it fails when it runs a second time.").arg(instance);
    return out;
}

QString CampaignNotes::reasonAgainst(RequestFault fault, const ProgramTraits& traits) const {
    using enum RequestFault;
    if (needsSignals(fault) && m_options.usesFixture) return tr("the test runs inside pytest, which cannot be stopped");
    if (needsSignals(fault) && !traits.acceptsSignals)
        return tr("the run has not started the process of each session, and cannot signal it (as for a container)");

    if (killsInstance(fault) && !traits.unrepeatableInstances.empty())
        return tr("the program or its check fails when the program runs a second time");
    if (fault == Restart && !traits.usesEphemerals) return tr("the program creates no ephemeral znode");
    if (fault == Restart && traits.mayGiveUp) return tr("a program that exits may rightly skip its work in that case");
    if (fault == SlowResponse || fault == StaleRead) return tr("no session reads what another one writes");
    if (fault == Disconnect) return tr("no watch fires");
    if (!disablesInstance(fault)) return tr("the program sends no requests");

    if (killsInstance(fault) || traits.hasRivals) return tr("the program writes nothing");
    return m_options.usesFixture ? tr("the test has only one session")
                                 : tr("there is no second instance (--instances)");
}

QStringList CampaignNotes::aboutDoubtfulWatches(const std::set<WatchTarget>& watches) {
    QStringList paths;
    for (const WatchTarget& watch : watches)
        paths << abbreviated(toQString(toPrintable(watch.path)));

    if (paths.isEmpty()) return {};
    return {tr("Not tested: whether the service regains its watches of exists on %1. The test saw no reaction to their "
               "events, so they may be left over from a wait.")
                .arg(joinedForNote(paths))};
}

QStringList CampaignNotes::aboutLimits(const Baseline& baseline, const RestartBaselines& restarts, bool hasLongOutput,
                                       const ProtectedData& secrets) const {
    QStringList out;
    if (m_profile.sessionTimeout == m_options.maxSessionTimeout()) {
        const QString limit = toQString(formatDuration(m_options.maxSessionTimeout()));
        out << (m_options.usesFixture ? tr("Session timeouts were limited to %1.")
                                      : tr("Session timeouts were limited to %1 (--session-timeout)."))
                   .arg(limit);
    }

    if (m_options.hasLeader()) {
        const std::string time = formatDuration(m_options.stepDownTime.value_or(m_profile.sessionTimeout));
        out << tr("After a pause, a restart or a forced expiry, an instance had %1 to step down (--step-down).")
                   .arg(toQString(time));
    }
    if (m_options.instanceCount > 1 && !m_options.probes.contains(Probe::Invariant))
        out << tr("Without --invariant, the test cannot show whether a former leader or lock holder is fenced off.");

    if (m_options.isService()) {
        if (m_options.probes.contains(Probe::Check)) return out;
        return out << tr("The data and the output of a service are not compared. Use --check to examine them.");
    }

    const auto addNote = [&out](const QString& text, const auto& patterns) {
        QStringList items;
        for (const std::string& pattern : patterns)
            items << abbreviated(shownPattern(pattern));
        if (!items.isEmpty()) out << text.arg(joinedForNote(items));
    };

    const OutputBaseline& output = baseline.output();
    addNote(tr("These znodes vary even without faults, so at most their shape was compared: %1"),
            baseline.variablePaths());
    const auto addNoteOfLines = [&](const QString& text, const auto& lines) {
        if (secrets.isEmpty()) return addNote(text, lines);
        if (!lines.empty()) out << text.arg(QLatin1StringView(HiddenValue));
    };
    addNoteOfLines(tr("These lines vary even without faults, so at most their shape was compared: %1"),
                   output.variableLines());
    addNoteOfLines(tr("These lines look like a log, so they were not compared: %1"), output.logLines());
    if (hasLongOutput) out << tr("The output of some runs was too long to be compared.");

    std::set<std::string> unfinished;
    for (const auto& [instance, restart] : restarts)
        unfinished.insert(restart.unfinishedPaths().begin(), restart.unfinishedPaths().end());
    addNote(tr("These znodes change several times in a run, so only --check or --invariant can judge them after a "
               "crash: %1"),
            unfinished);
    return out;
}

QStringList CampaignNotes::aboutAcceptances(const QStringList& accepted, const std::vector<FaultRun>& runs) {
    QStringList obsolete;
    for (const QString& line : accepted) {
        std::set<FaultOutcome> outcomes;
        QString place;
        const QString afterSymptom = line.section(u' ', 1) + u' ';
        for (const FaultRun& run : runs) {
            if (!afterSymptom.startsWith(run.place() + u' ')) continue;
            outcomes.insert(run.judgment.outcome);
            place = run.place();
        }
        if (outcomes == std::set{FaultOutcome::Passed}) obsolete << line.section(u' ', 0, 0) + u' ' + place;
    }

    if (obsolete.isEmpty()) return {};
    return {tr("These accepted findings did not occur: %1").arg(joinedForNote(obsolete))};
}

}  // namespace qs::testing
