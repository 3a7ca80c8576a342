// The steps of a lesson, and the pupil for whom they wait. Without a pupil, the run gives the right answer and does the
// tasks itself.
#include <algorithm>
#include <utility>

#include "engine/simulation/scenario/runner.h"

namespace qs::scenario {

using Stage = LessonPlace::Stage;

void Runner::teach(std::size_t page) {
    m_firstPage = page;
    skipToQuestion();
}

/// Runs without a pause up to the next question or the end. The caller cannot take the trace in between.
void Runner::skipToQuestion() {
    constexpr std::uint64_t MaxRecords = 200'000;
    TraceLimit outer = m_traceLimit;
    limitTrace(MaxRecords, "for the steps before a question");
    runUntil(VirtualTime::never());
    m_traceLimit = std::move(outer);
}

/// Done at once without a pupil; otherwise when goOn() has been called.
Runner::Progress Runner::waitFor(Stage stage) {
    if (!hasPupil()) return Progress::Done;
    m_place.stage = stage;
    return Progress::Waiting;
}

Runner::Progress Runner::attempt(const Ask& s) {
    ++m_place.page;
    m_deeds.clear();
    m_task.clear();
    // The task is often about the leader, and the pupil may crash it before the guess.
    const bool isLast = m_next + 1 == m_scenario.steps.size();
    if (const auto* task = isLast ? nullptr : std::get_if<Task>(&m_scenario.steps[m_next + 1].action))
        if (auto commands = commandsOf(*task)) m_task = std::move(commands).value();
    m_transcript.line(m_lab.now(), "asks: " + s.question.text);
    const auto right = std::ranges::find_if(s.choices, &Choice::isRight);
    m_transcript.line(m_lab.now(), "right: " + right->words.text);
    return waitFor(Stage::Asked);
}

Runner::Progress Runner::attempt(const Explain& s) {
    m_transcript.line(m_lab.now(), "explains: " + s.words.text);
    return waitFor(Stage::Explained);
}

Runner::Progress Runner::attempt(const Task& s) {
    m_transcript.line(m_lab.now(), "task: " + s.words.text);
    if (m_task.empty()) {
        auto commands = commandsOf(s);
        if (!commands) return refused(commands.error().message());
        m_task = std::move(commands).value();
    }
    if (hasPupil()) return waitForTask();
    const bool done = std::ranges::all_of(s.commands, [this](const std::string& text) { return execute(text); });
    if (done && !m_deeds.missing(m_task, m_lab).empty()) return refused("nobody would notice that this task is done");
    return Progress::Done;
}

/// The commands of a task as withNumbers() returns them now. Errors: a name in them is not bound yet.
Result<std::vector<command::Command>> Runner::commandsOf(const Task& task) const {
    std::vector<command::Command> out;
    for (const std::string& text : task.commands) {
        const auto command = command::parse(text, m_judge.names());
        if (!command) return Error{text, command.error().message()};
        out.push_back(withNumbers(*command, m_lab));
    }
    return out;
}

/// Waits for what is missing of the task.
Runner::Progress Runner::waitForTask() {
    m_place.task.clear();
    for (const command::Command& each : m_deeds.missing(m_task, m_lab))
        m_place.task.push_back(command::format(each));
    return m_place.task.empty() ? Progress::Done : waitFor(Stage::Task);
}

/// Ends the step at which the lesson waits.
void Runner::leaveStop() {
    m_place.stage = Stage::Playing;
    m_place.task.clear();
    ++m_next;
    m_started = false;
    m_transcript.stepDone();
}

void Runner::goOn() {
    const Stage before = m_place.stage;
    if (before != Stage::Asked && before != Stage::Explained) return;
    leaveStop();
    if (before == Stage::Asked) return;
    if (m_strayed && explainsMore()) {
        ++m_place.page;  // it begins anew when the lesson is played up to it
        return fail("the ensemble is not as the next page expects it, because of a fault after the explanation");
    }
    skipToQuestion();
}

/// Whether a page is still to be explained.
bool Runner::explainsMore() const {
    for (std::size_t i = m_next; i < m_scenario.steps.size(); ++i)
        if (std::holds_alternative<Explain>(m_scenario.steps[i].action)) return true;
    return false;
}

/// Whether it is known which faults belong to the page: its task is known, or it has none.
bool Runner::knowsFaults() const {
    if (!m_task.empty()) return true;
    for (std::size_t i = m_next; i < m_scenario.steps.size(); ++i) {
        const Action& action = m_scenario.steps[i].action;
        if (std::holds_alternative<Task>(action)) return false;
        if (std::holds_alternative<Explain>(action)) return true;
    }
    return true;
}

void Runner::doTask() {
    if (m_place.stage != Stage::Task) return;
    const std::vector<std::string> commands = m_place.task;
    if (std::ranges::all_of(commands, [this](const std::string& text) { return execute(text); })) leaveStop();
}

/// Keeps what later steps need to know of a command that was carried out.
void Runner::note(const command::Command& done) {
    if (const auto* request = std::get_if<command::ClientRequest>(&done)) m_judge.asked(request->client);
    const auto* act = std::get_if<command::ClientAct>(&done);
    if (act && act->what == command::ClientAct::What::Kill) m_judge.killed(act->client);
    // A saved run has no pages, and may have millions of commands.
    if (m_place.page > 0 || std::holds_alternative<command::ClientStart>(done)) m_deeds.add(done);
}

void Runner::noteDeed(const command::Command& command) {
    const auto left = [this] { return m_deeds.missing(m_task, m_lab).size(); };
    const std::size_t before = hasPupil() ? left() : 0;
    note(command);
    if (!hasPupil() || finished()) return;
    if (const auto* own = std::get_if<command::ClientRequest>(&command); own && left() == before)
        m_judge.setAside(own->client);
    if (m_place.stage == Stage::Explained) {
        m_strayed = m_strayed || isFault(command);
    } else if (knowsFaults() && strays(command, m_task)) {
        fail(command::format(command) + ": this page asks for something else");
    } else if (m_place.stage == Stage::Task && waitForTask() == Progress::Done) {
        leaveStop();
    }
}

}  // namespace qs::scenario
