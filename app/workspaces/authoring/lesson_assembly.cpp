#include "app/workspaces/authoring/lesson_assembly.h"

#include <QCoreApplication>

#include "app/common/plain_error.h"
#include "app/model/store/text.h"
#include "app/workspaces/authoring/goal_starts.h"
#include "engine/simulation/scenario/record_number.h"
#include "engine/simulation/scenario/scenario_bounds.h"

namespace qs::workspaces {

namespace {

using backend::RunPoint;
using Stage = LessonPosition::Stage;

struct LessonAssembly {
    Q_DECLARE_TR_FUNCTIONS(LessonAssembly)
};

/// A stale read counts when the server responds. The response then needs a moment to reach the client.
constexpr VirtualTime ResponseTime = VirtualTime::ofMs(5);
/// A student may reach a goal while an election is still ending.
constexpr VirtualTime RoleTimeout = VirtualTime::ofMs(1000);
/// A goal must not be reached by waiting this long. It exceeds the default timeouts of nodes and sessions.
constexpr VirtualTime IdleTime = VirtualTime::ofMs(30'000);

/// Writes the steps of a lesson while it replays the run.
class LessonWriter {
public:
    explicit LessonWriter(const backend::RunActions& run) : m_run(run), m_replay(run) {}

    /// `next` is the following page, or null.
    void addPage(const DraftPage& page, const DraftPage* next) {
        m_replay.advanceTo(page.start());
        m_replay.markActivity();
        copyUpTo(m_replay.point());

        if (const DraftGoal* goal = page.goal()) {
            addTask(*goal, page.moment);
        } else {
            addQuestion(std::get<scenario::AskQuestion>(page.content), next);
        }

        add(scenario::ShowExplanation{page.explanation});
        if (page.goal() && next) expectCurrentRoles();
    }

    const scenario::StepList& steps() const { return m_steps; }

private:
    void addQuestion(const scenario::AskQuestion& question, const DraftPage* next) {
        add(question);
        if (next) {
            m_replay.advanceTo(next->start());
        } else {
            m_replay.advanceToAction(m_run.list.size());
        }
        copyUpTo(m_replay.quietPoint());
    }

    void addTask(const DraftGoal& goal, const Cursor& moment) {
        // A student skips the solution, so it must not change the source of later commands.
        setSource(trace::CommandSource::Scenario);
        add(goal.task);

        ++m_depth;
        m_replay.advanceTo(moment);
        copyUpTo(m_replay.quietPoint());
        setSource(trace::CommandSource::Scenario);
        --m_depth;

        const VirtualTime remaining = m_replay.point().time - m_position.time;
        add(scenario::ReachGoal{goal.conditions, remaining + scenario::DefaultTimeout});
        const auto isStaleRead = [](const auto& each) { return isOneOf<scenario::ExpectStaleRead>(each); };
        if (std::ranges::any_of(goal.conditions, isStaleRead))
            add(scenario::DelayStep{.isAbsolute = false, .time = ResponseTime});
        m_isExact = false;
    }

    void expectCurrentRoles() {
        const simulator::Simulator& simulator = m_replay.simulator();
        for (const NodeId node : simulator.membership().allMembers().nodes()) {
            scenario::ExpectRole expected{std::to_string(node.value), simulator.role(node), {}};
            if (!isValidFor(m_run.config, expected) || !m_replay.holds(expected)) continue;

            expected.timeout = RoleTimeout;
            add(expected);
        }
    }

    void copyUpTo(const RunPoint& end) {
        while (m_position.actionCount < end.actionCount) {
            const scenario::ExecutedCommand& action = m_run.list[m_position.actionCount];
            waitFor({.actionCount = m_position.actionCount + 1,
                     .time = action.executionTime,
                     .eventCount = action.handledEventCount,
                     .hasSimultaneousEvents = action.hasSimultaneousEvents});
            addAction(action);
        }
        waitFor(end);
    }

    /// `wait` handles all events that are due, so only an event count can stop between simultaneous ones.
    void waitFor(const RunPoint& point) {
        const std::uint64_t eventCount = point.eventCount - m_position.eventCount;
        const VirtualTime duration = point.time - m_position.time;
        m_position = point;
        if (eventCount == 0 && duration == VirtualTime()) return;

        if (m_isExact && point.hasSimultaneousEvents) {
            add(scenario::HandleEvents{eventCount});
        } else {
            add(scenario::DelayStep{.isAbsolute = false, .time = duration});
        }
    }

    void addAction(const scenario::ExecutedCommand& action) {
        if (action.isSettle) return add(scenario::HandleEvents{0});
        if (!action.narration.text.empty()) return add(scenario::ShowCaption{action.narration});

        // In a lesson, the user is the student.
        setSource(action.source == trace::CommandSource::User ? trace::CommandSource::Scenario : action.source);

        const auto* fault = std::get_if<command::SetFault>(&action.command);
        if (fault && fault->fault.kind == FaultKind::Hold) m_hasHeldMessages = true;

        // Without a record number, `deliver` selects only held messages.
        const bool needsNumber = m_isExact || (isOneOf<command::Deliver>(action.command) && !m_hasHeldMessages);
        command::Command command = action.command;
        if (!needsNumber) scenario::forgetRecordNumber(command);
        add(scenario::RunCommand{command::formatRedacted(command)});
    }

    void setSource(trace::CommandSource source) {
        if (std::exchange(m_source, source) != source) add(scenario::SetCommandSource{source});
    }

    void add(scenario::StepAction action) { m_steps.push_back({.nestingDepth = m_depth, .action = std::move(action)}); }

    const backend::RunActions& m_run;
    backend::RunReplay m_replay;
    scenario::StepList m_steps;
    RunPoint m_position;  ///< The point that the steps have reached. The replay may be ahead of it.
    int m_depth = 0;
    trace::CommandSource m_source = trace::CommandSource::Scenario;
    bool m_hasHeldMessages = false;
    bool m_isExact = true;  ///< No goal has been passed, so every student has the same run as the author.
};

Result<void> checkOrder(const std::vector<DraftPage>& pages) {
    for (std::size_t i = 1; i < pages.size(); ++i) {
        if (!isEarlier(pages[i].start(), pages[i - 1].moment)) continue;

        return plainError(LessonAssembly::tr("A step cannot begin between %1 and %2, where the student works on a "
                                             "goal. Choose another moment, or let that goal start later.")
                              .arg(model::toQString(pages[i - 1].start().time))
                              .arg(model::toQString(pages[i - 1].moment.time)));
    }
    return {};
}

bool isReachedByWaiting(scenario::ScenarioRunner runner) {
    runner.runUntil(runner.simulator().now() + IdleTime);
    return runner.lessonPosition().attempt == LessonPosition::Attempt::Reached;
}

Result<void> playAsStudent(const scenario::Scenario& lesson) {
    scenario::ScenarioRunner runner(lesson, scenario::ScenarioRunner::TranscriptMode::Narration);
    // A student can start at any page, and then skips all earlier ones at once.
    runner.setTraceLimit(scenario::MaxSkippedRecords, "for a lesson");
    runner.startLesson(1);

    while (!runner.finished()) {
        runner.takeBatch();
        const LessonPosition& position = runner.lessonPosition();
        if (position.stage == Stage::Playing) {
            runner.step();
        } else if (position.stage != Stage::Task) {
            runner.continueLesson();
        } else if (isReachedByWaiting(runner)) {
            return plainError(LessonAssembly::tr("In step %1, a student would reach the goal just by waiting. Start "
                                                 "from an earlier action, or select other conditions.")
                                  .arg(position.pageNumber));
        } else {
            runner.completeTaskForStudent();
        }
    }
    if (!runner.failure()) return {};

    const std::size_t page = std::max<std::size_t>(runner.lessonPosition().pageNumber, 1);
    return plainError(LessonAssembly::tr("A student could not finish step %1: %2")
                          .arg(page)
                          .arg(model::translated(runner.failure()->text)));
}

}  // namespace

Result<backend::RunActions> readRun(const std::string& scenarioText) {
    const Result<scenario::Scenario> run = scenario::parse(scenarioText, {});
    Result<backend::RunActions> actions = run ? backend::actionsOf(*run, scenario::MaxSkippedRecords) : run.error();
    if (actions) return actions;

    return plainError(
        LessonAssembly::tr("This run cannot become a lesson: %1").arg(model::translated(actions.error().text)));
}

Result<std::string> assembleLesson(const backend::RunActions& run, const std::string& title, const std::string& recap,
                                   const std::vector<DraftPage>& pages) {
    QS_TRY(checkOrder(pages));

    LessonWriter writer(run);
    for (std::size_t i = 0; i < pages.size(); ++i)
        writer.addPage(pages[i], i + 1 < pages.size() ? &pages[i + 1] : nullptr);

    scenario::Scenario lesson;
    lesson.name = {title};
    lesson.recap.summary = {recap};
    lesson.config = run.config;
    lesson.steps = writer.steps();
    std::string text = scenario::format(lesson);

    const Result<scenario::Scenario> parsed = scenario::parse(text, {});
    if (!parsed)
        return plainError(LessonAssembly::tr("The lesson is invalid: %1").arg(model::translated(parsed.error().text)));

    QS_TRY(playAsStudent(*parsed));
    return text;
}

}  // namespace qs::workspaces
