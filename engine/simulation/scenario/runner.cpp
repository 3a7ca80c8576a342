#include "engine/simulation/scenario/runner.h"

#include <iterator>

#include "engine/base/overload.h"
#include "engine/simulation/simulator/lab_bounds.h"
#include "engine/trace/stream/stream_writer.h"

namespace qs::scenario {

ExecutedCommand placed(const sim::Lab& lab, const command::Command& command, trace::CommandSource source) {
    const auto next = lab.nextEventAt();
    return {lab.now(), lab.eventsHandled(), next && *next <= lab.now(), source, command};
}

Runner::Runner(Scenario scenario, Keeps keeps)
    : m_scenario(std::move(scenario)), m_lab(m_scenario.config), m_suite(m_lab.setting()), m_keeps(keeps) {
    collect();
}

Report Runner::report() const {
    return {m_next, m_failure, m_suite.statuses(), violations(), m_lab.now()};
}

trace::Batch Runner::takeBatch() {
    m_pending.upTo = m_lab.now();
    m_pending.checks = m_suite.statuses();
    return std::exchange(m_pending, {});
}

/// Reads the trace records of the last event or command: lets the checks observe them, keeps them for takeBatch(), and
/// notes what the steps need.
void Runner::collect() {
    trace::Batch batch = m_lab.takeBatch();
    m_suite.observe(batch, m_lab.tables());
    m_judge.take(batch.records, m_lab.tables());
    auto answers = m_lab.takeClientAnswers();
    m_answers.insert(m_answers.end(), answers.begin(), answers.end());
    m_judge.take(std::move(answers));
    if (m_keeps == Keeps::Transcript) m_transcript.add(batch, m_lab.tables());
    if (!batch.records.empty()) m_lastSeq = batch.records.back().seq;
    const auto move = [](auto& from, auto& to) {
        to.insert(to.end(), std::make_move_iterator(from.begin()), std::make_move_iterator(from.end()));
    };
    move(batch.records, m_pending.records);
    move(batch.texts, m_pending.texts);
    move(batch.txns, m_pending.txns);
    move(batch.findings, m_pending.findings);
    enforceLimits();
}

void Runner::limitTrace(std::uint64_t records, std::string purpose) {
    m_traceLimit = {m_lastSeq, records, std::move(purpose)};
}

std::optional<std::string> Runner::exceededLimit() const {
    const auto message = [](std::uint64_t limit, const std::string& what) {
        return "the run exceeds the limit of " + std::to_string(limit) + " " + what;
    };
    if (m_lastSeq - m_traceLimit.fromSeq > m_traceLimit.records)
        return message(m_traceLimit.records, "trace records " + m_traceLimit.purpose);
    if (m_lab.messagesInFlight() > sim::bounds::MaxMessagesInFlight)
        return message(sim::bounds::MaxMessagesInFlight, "messages in flight");
    constexpr std::int64_t MaxPendingRequests = 100'000;
    if (m_judge.observed().totalPending() > MaxPendingRequests) return message(MaxPendingRequests, "pending requests");
    if (m_judge.observed().holdsTooMuchData())
        return message(Observed::MaxResponseBytes >> 20U, "MiB in responses that no step has checked");
    return std::nullopt;
}

void Runner::enforceLimits() {
    if (finished()) return;
    if (m_isCanceled && m_isCanceled()) {
        m_failure = Error{m_scenario.file, "canceled"};
    } else if (auto exceeded = exceededLimit()) {
        fail(std::move(*exceeded));
    }
}

void Runner::stepLab() {
    noteNodesBefore();
    m_lab.step();
    collect();
}

void Runner::runUntil(VirtualTime until) {
    runSteps(until);
    if (m_failure || stands() || until.isNever() || m_lab.now() >= until) return;
    while (m_lab.nextEventAt() && *m_lab.nextEventAt() <= until) {
        if (exceededLimit()) return;
        stepLab();
    }
    m_lab.runUntil(until);
}

void Runner::runSteps(VirtualTime until) {
    for (takeSteps(); !finished() && !stands(); takeSteps())
        if (!waitForEvent(deadlineOf(m_scenario.steps[m_next].action), until)) return;
}

void Runner::waitForReaders(bool on) {
    m_waitsForReaders = on;
    if (!on) m_unread.reset();
}

const BilingualText* Runner::unread() const {
    return m_unread ? &std::get<Say>(m_scenario.steps[*m_unread].action).words : nullptr;
}

bool Runner::stands() const {
    if (finished()) return false;
    if (m_place.stage != LessonPlace::Stage::Playing) return true;
    if (!m_unread) return false;
    const Action& next = m_scenario.steps[m_next].action;
    return std::holds_alternative<Say>(next) || std::holds_alternative<Do>(next);
}

/// Takes steps until one has to wait.
void Runner::takeSteps() {
    while (!finished() && !stands()) {
        const Action& action = m_scenario.steps[m_next].action;
        if (!m_started) {
            m_stepStart = m_lab.now();
            m_stepStartEvents = m_lab.eventsHandled();
        }
        m_started = true;
        if (std::visit([this](const auto& s) { return attempt(s); }, action) == Progress::Waiting || m_failure) return;
        if (m_waitsForReaders && std::holds_alternative<Say>(action)) m_unread = m_next;
        ++m_next;
        m_started = false;
        m_transcript.stepDone();
    }
    if (hasPupil() && m_next >= m_scenario.steps.size()) m_place.stage = LessonPlace::Stage::Over;
}

bool Runner::step() {
    if (stands()) return false;
    if (!finished() && !m_started) {
        takeSteps();
        return true;
    }
    if (!finished()) {
        const bool moved = waitForEvent(deadlineOf(m_scenario.steps[m_next].action), VirtualTime::never());
        takeSteps();
        return moved;
    }
    if (!m_lab.nextEventAt()) return false;
    stepLab();
    return true;
}

std::optional<VirtualTime> Runner::nextAt() const {
    if (stands()) return std::nullopt;
    const auto next = m_lab.nextEventAt();
    if (finished()) return next;
    if (!m_started) return m_lab.now();
    const VirtualTime deadline = deadlineOf(m_scenario.steps[m_next].action);
    return next && *next <= deadline ? *next : deadline;
}

/// Handles the next event, or advances the clock to `deadline` if no event comes before it; the current step then
/// fails, unless it is a Delay. Does nothing and returns false if the earlier of the two is after `until`.
bool Runner::waitForEvent(VirtualTime deadline, VirtualTime until) {
    const auto next = m_lab.nextEventAt();
    const bool eventFirst = next && *next <= deadline;
    if ((eventFirst ? *next : deadline) > until) return false;
    if (eventFirst) {
        stepLab();
        return true;
    }
    m_lab.runUntil(deadline);
    const Action& action = m_scenario.steps[m_next].action;
    if (!std::holds_alternative<Delay>(action)) fail(m_judge.missing(action, LabWitness(m_lab)));
    return true;
}

/// Time at which the step gives up; for a delay, the time at which it ends.
VirtualTime Runner::deadlineOf(const Action& action) const {
    return std::visit(overload{
                          [this](const Delay& s) { return s.absolute ? s.time : m_stepStart + s.time; },
                          [](const HandleEvents&) { return VirtualTime::never(); },
                          [&](const auto&) { return m_stepStart + patienceOf(action); },
                      },
                      action);
}

void Runner::fail(std::string text) {
    const Step& step = m_scenario.steps[m_next];
    const std::string place = m_scenario.file.empty() ? "step " + std::to_string(m_next + 1)
                                                      : m_scenario.file + ":" + std::to_string(step.line);
    m_failure = Error{place, std::move(text)};
    if (m_firstPage != 0)
        m_place = {m_place.page, explainsMore() ? LessonPlace::Stage::Failed : LessonPlace::Stage::Over, {}};
    m_transcript.stepDone();
    tell({m_failure->message()});
    m_transcript.line(m_lab.now(), "FAILED: " + m_failure->text.english);
}

/// Shows the words to the audience.
void Runner::tell(const BilingualText& words) {
    m_pending.sayings.push_back({m_lab.now(), m_lastSeq, words});
    m_commands.push_back(placed(m_lab, command::HealAll{}, m_source));
    m_commands.back().saying = words;
}

Outcome run(const Scenario& scenario) {
    Runner runner(scenario);
    runner.run();
    Outcome out;
    out.exitCode = runner.exitCode();
    out.transcript = runner.transcript();
    trace::StreamWriter(out.trace, runner.lab().setting()).write(runner.takeBatch());
    out.failure = runner.failure();
    out.checks = runner.checks();
    out.end = runner.lab().now();
    return out;
}

}  // namespace qs::scenario
