#include "app/testing/test_run/safety_monitor.h"

#include <QThread>
#include <utility>

#include "app/common/process/quit_signals.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/containers.h"
#include "engine/base/format.h"

namespace qs::testing {

using namespace Qt::StringLiterals;
using Answer = LeaderAnswers::Answer;

namespace {

constexpr int PollIntervalMs = 15;
/// How long two leaders are watched, to tell a late step-down from none.
constexpr VirtualTime MaxOverlap = VirtualTime::ofMs(5000);

/// Returns ": " and the last line, or an empty string if there is no output.
std::string quotedEnd(const QString& output) {
    constexpr qsizetype MaxLength = 200;
    return output.isEmpty() ? std::string() : ": " + output.section(u'\n', -1).left(MaxLength).toStdString();
}

}  // namespace

SafetyMonitor::SafetyMonitor(const RunOptions& options, const RunTrace& trace, const TestedProgram& program,
                             InstanceTracker& instances)
    : m_options(options), m_trace(trace), m_program(program), m_instances(instances) {
    connect(&m_timer, &QTimer::timeout, this, &SafetyMonitor::poll);
}

void SafetyMonitor::start(const analysis::FaultAudit& audit) {
    m_audit = &audit;
    if (auto* command = findValue(m_options.probes, Probe::IsLeader)) {
        for (std::size_t instance = 1; instance <= m_options.instanceCount; ++instance)
            m_leaderProbes.try_emplace(instance, *command, m_program.probeVariables(instance));
    }
    if (auto* command = findValue(m_options.probes, Probe::Invariant))
        m_invariant.emplace(*command, m_program.probeVariables(0));

    if (m_invariant || !m_leaderProbes.empty()) m_timer.start(PollIntervalMs);
}

void SafetyMonitor::stop() {
    m_timer.stop();
    for (auto& [instance, command] : m_leaderProbes)
        command.cancel();
    if (m_invariant) m_invariant->cancel();
}

void SafetyMonitor::finish(bool hasPassed) {
    if (!m_invariant || m_failure || !m_audit->hasConnected()) return;

    m_invariant->hurry();
    while (!pollInvariant() && process::QuitSignals::lastSignalNumber() == 0) {
        QThread::msleep(PollIntervalMs);
        QCoreApplication::processEvents();
    }
    m_invariant->cancel();

    if (!hasPassed || m_hasInvariantEverHeld) return;
    fail(VerdictKind::ProbeUnusable, m_trace.now(),
         "nothing was tested: the --invariant command could never tell (exit code 125 or no answer)",
         m_invariant->output());
}

void SafetyMonitor::poll() {
    for (auto& [instance, command] : m_leaderProbes)
        askInstance(instance, command);

    if (!m_failure) lookForTwoLeaders();

    // Before that, the program has had no chance to set up what the command examines.
    if (m_invariant && m_audit->hasConnected()) pollInvariant();

    const bool wasUndecided = std::exchange(m_isUndecided, mayHaveTwoLeaders());
    const bool isOver = m_failure && !m_isUndecided;
    if (isOver) stop();
    if (isOver || wasUndecided != m_isUndecided) emit stateChanged();
}

// --- Leaders

void SafetyMonitor::lookForTwoLeaders() {
    const VirtualTime now = m_trace.now();
    std::optional<LeaderAnswers::TwoLeaders> proof = m_answers.findTwoLeaders(m_instances, m_trace.endTime());

    // Instances that keep creating ephemeral znodes never yield a proof.
    if (!proof && !m_doubtSince.isNever()) {
        const std::vector<std::size_t> current = claimants();
        const auto isSteppingDown = [&](std::size_t each) { return m_instances.stepDownStart(each, now).has_value(); };
        if (current.size() < 2 || std::ranges::any_of(current, isSteppingDown)) m_doubtSince = now;
        if (now > m_doubtSince + RepeatedCommand::Timeout) proof = {current[0], current[1], m_doubtSince};
    }
    if (!proof) return;

    m_twoLeaders = {proof->first, proof->second};
    const char* hint = m_audit->faults().empty() ? " without any fault; check that the --is-leader command asks "
                                                   "only the instance in QUORUMSCOPE_INSTANCE"
                                                 : "";
    fail(VerdictKind::TwoLeaders, proof->time,
         fmt::format("instances {} and {} led at the same time{}", proof->first, proof->second, hint));
}

bool SafetyMonitor::mayHaveTwoLeaders() const {
    const VirtualTime now = m_trace.now();
    const std::vector<std::size_t> current = claimants();
    if (m_failure) {
        const bool isMeasured = !m_twoLeaders.empty() && !m_audit->faults().empty();
        return isMeasured && current.size() > 1 && now < m_failure->time + MaxOverlap;
    }
    if (current.size() != 1) return current.size() > 1;

    // An instance that has queued again knows about its fault.
    const std::optional<VirtualTime> start = m_instances.stepDownStart(current.front(), now);
    const VirtualTime queueTime = m_instances.queueTime(current.front());
    return start && (queueTime.isNever() || queueTime < *start);
}

bool SafetyMonitor::canAsk(std::size_t instance) const {
    return m_program.hasProcesses(instance) && !m_instances.isKilledOrFrozen(instance);
}

void SafetyMonitor::askInstance(std::size_t instance, RepeatedCommand& command) {
    if (!m_program.hasProcesses(instance)) m_instances.setLeading(instance, false, m_trace.now());
    if (!canAsk(instance)) return command.cancel();

    const auto attempt = command.poll(m_trace.now());
    if (!attempt || rejectUnusable(Probe::IsLeader, command, *attempt)) return;

    Answer answer = Answer::Unknown;
    if (attempt->exitCode) answer = attempt->exitCode == 0 ? Answer::Yes : Answer::No;
    if (answer == Answer::Unknown) m_undecidedProbes.insert(Probe::IsLeader);

    const bool isNewLeader = answer == Answer::Yes && m_answers.latest(instance) != Answer::Yes;
    m_answers.add(instance, answer, attempt->period);
    if (answer != Answer::Unknown) m_instances.setLeading(instance, answer == Answer::Yes, attempt->period.from);
    if (!isNewLeader) return;

    // The old leader may be about to step down.
    for (auto& [other, otherCommand] : m_leaderProbes)
        if (other != instance) otherCommand.hurry();
}

Result<bool> SafetyMonitor::pollSingleLeader(bool isTakeover) {
    if (m_leaderProbes.empty()) return Error{{}, "this step requires the option --is-leader"};
    if (!m_pollingSince) m_pollingSince = m_trace.now();

    for (const auto& [instance, command] : m_leaderProbes)
        if (canAsk(instance) && !m_answers.latest(instance, *m_pollingSince)) return false;

    const std::vector<std::size_t> current = leaders();
    if (current.size() != 1 || m_instances.isIsolated(current.front())) return false;
    if (isTakeover && !m_roles.empty() && m_roles.front() == current.front()) return false;

    if (!isTakeover) assignRoles(current.front());
    stopPolling();
    return true;
}

/// The instances start in a random order, so only their places in the queue mean the same in every run.
void SafetyMonitor::assignRoles(std::size_t leader) {
    m_roles.clear();
    for (const auto& [instance, command] : m_leaderProbes)
        m_roles.push_back(instance);
    std::ranges::stable_sort(m_roles, {},
                             [&](std::size_t each) { return std::pair(each != leader, m_instances.queueTime(each)); });
}

std::vector<std::size_t> SafetyMonitor::leaders() const {
    return m_twoLeaders.empty() ? claimants() : m_twoLeaders;
}

std::vector<std::size_t> SafetyMonitor::claimants() const {
    std::vector<std::size_t> out;
    for (const auto& [instance, command] : m_leaderProbes)
        if (canAsk(instance) && m_answers.latest(instance) == Answer::Yes) out.push_back(instance);
    return out;
}

// --- The invariant

bool SafetyMonitor::pollInvariant() {
    const auto attempt = m_invariant->poll(m_trace.now());
    if (!attempt) return false;
    if (rejectUnusable(Probe::Invariant, *m_invariant, *attempt)) return true;

    m_undecidedProbes.erase(Probe::Invariant);
    if (attempt->exitCode.value_or(UndecidedExitCode) == UndecidedExitCode) {
        m_undecidedProbes.insert(Probe::Invariant);
    } else if (attempt->exitCode == 0) {
        m_hasInvariantEverHeld = true;
    } else {
        fail(VerdictKind::InvariantFailed, attempt->period.from, "the --invariant command failed",
             m_invariant->output());
    }
    return true;
}

// --- Failures

bool SafetyMonitor::rejectUnusable(Probe probe, const RepeatedCommand& command,
                                   const RepeatedCommand::Attempt& attempt) {
    constexpr int CannotExecute = 126;
    constexpr int NotFound = 127;
    const bool cannotRun = attempt.exitCode == CannotExecute || attempt.exitCode == NotFound;
    const bool hangs = !attempt.exitCode && m_audit->faults().empty();
    if (!cannotRun && !hangs) return false;

    const std::string problem =
        cannotRun ? "cannot run"
                  : fmt::format("did not finish within {}; it must answer at once, and is then repeated",
                                formatDuration(RepeatedCommand::Timeout));
    fail(VerdictKind::ProbeUnusable, attempt.period.from, fmt::format("the --{} command {}", toString(probe), problem),
         cannotRun ? command.output() : QString());
    return true;
}

void SafetyMonitor::fail(VerdictKind kind, VirtualTime time, const std::string& message, const QString& output) {
    if (m_failure) return;
    m_failure = {.kind = kind, .time = time, .message = message + quotedEnd(output)};
    m_messageWithoutOutput = message;
}

void SafetyMonitor::hideOutput() {
    if (m_failure) m_failure->message = m_messageWithoutOutput;
}

std::map<Probe, QString> SafetyMonitor::failedProbes(std::optional<Probe> ofFailedStep) const {
    std::map<Probe, QString> out;
    if (m_failure && m_failure->kind == VerdictKind::InvariantFailed) out[Probe::Invariant] = m_invariant->output();
    if (ofFailedStep != Probe::IsLeader || !leaders().empty()) return out;

    QStringList lines;
    for (const auto& [instance, command] : m_leaderProbes) {
        if (canAsk(instance) && !command.output().isEmpty())
            lines << u"instance %1"_s.arg(instance) + toQString(quotedEnd(command.output()));
    }
    out[Probe::IsLeader] = lines.join(u'\n');
    return out;
}

}  // namespace qs::testing

#include "moc_safety_monitor.cpp"
