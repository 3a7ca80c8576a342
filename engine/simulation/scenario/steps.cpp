// The steps of a scenario that do something: one attempt() for each kind.
#include "engine/simulation/scenario/report.h"
#include "engine/simulation/scenario/runner.h"
#include "engine/simulation/simulator/lab_bounds.h"

namespace qs::scenario {

Runner::Progress Runner::refused(std::string text) {
    fail(std::move(text));
    return Progress::Done;
}

// --- Actions -------------------------------------------------------------------------------------------------------

Runner::Progress Runner::attempt(const Delay& s) {
    const VirtualTime due = s.absolute ? s.time : m_stepStart + s.time;
    if (due > sim::bounds::LongestRun) return refused("a run lasts at most " + formatDuration(sim::bounds::LongestRun));
    if (s.absolute && m_stepStart > due) return refused("at " + formatDuration(due) + " is in the past");
    // Events due at the end of the delay come first: a replay of the recorded commands must find the same order.
    const auto next = m_lab.nextEventAt();
    return m_lab.now() >= due && !(next && *next <= due) ? Progress::Done : Progress::Waiting;
}

Runner::Progress Runner::attempt(const Do& s) {
    for (int i = 0; i < s.times && execute(s.text); ++i) {
    }
    return Progress::Done;
}

/// Executes a command as it is written in the scenario. Returns false if the run has failed.
bool Runner::execute(const std::string& text) {
    const auto command = command::parse(text, m_judge.names());
    if (!command) fail(text + ": " + command.error().message());
    if (!command) return false;
    m_commands.push_back(placed(m_lab, *command, m_source));
    noteNodesBefore();
    const command::Command meant = withNumbers(*command, m_lab);
    const auto answer = m_lab.execute(*command, m_source);
    collect();
    if (!answer) {
        m_commands.pop_back();
        fail(withoutPassword(text) + ": " + answer.error().message());
        return false;
    }
    note(meant);
    return !m_failure;
}

Runner::Progress Runner::attempt(const HandleEvents& s) {
    if (s.events == 0) {
        noteNodesBefore();
        m_commands.push_back(placed(m_lab, command::HealAll{}, m_source));
        m_commands.back().settles = true;
        if (!m_lab.settle()) m_commands.pop_back();
        collect();
        return Progress::Done;
    }
    if (m_lab.eventsHandled() - m_stepStartEvents >= s.events) return Progress::Done;
    return m_lab.nextEventAt() ? Progress::Waiting : refused("nothing is pending");
}

Runner::Progress Runner::attempt(const By& s) {
    m_source = s.source;
    return Progress::Done;
}

Runner::Progress Runner::attempt(const Say& s) {
    tell(s.words);
    m_transcript.line(m_lab.now(), "says: " + s.words.text);
    return Progress::Done;
}

// --- Steps that wait ---------------------------------------------------------------------------------------------

/// The first `on` step that can be completed by what the next event or command brings about.
const On* Runner::nextOn() const {
    for (std::size_t i = m_next; i < m_scenario.steps.size(); ++i) {
        const Action& action = m_scenario.steps[i].action;
        if (const auto* on = std::get_if<On>(&action)) return on;
        const bool passes = std::holds_alternative<By>(action) || std::holds_alternative<Say>(action);
        if (!passes && i != m_next) return nullptr;
    }
    return nullptr;
}

/// Must be called before each event and each command.
void Runner::noteNodesBefore() {
    m_judge.noteNodesBefore(nextOn(), LabWitness(m_lab));
}

/// Whether the step that waits is done.
Runner::Progress Runner::look(const Action& action) {
    const auto done = m_judge.isDone(action, LabWitness(m_lab), m_suite.statuses());
    if (!done) return refused(done.error().text.english);
    return *done ? Progress::Done : Progress::Waiting;
}

}  // namespace qs::scenario
