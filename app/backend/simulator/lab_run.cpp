#include "app/backend/simulator/lab_run.h"

#include <QThread>
#include <algorithm>
#include <iterator>
#include <utility>

namespace qs::app {

void append(trace::Batch& to, trace::Batch from) {
    const auto move = [](auto& source, auto& target) {
        target.insert(target.end(), std::make_move_iterator(source.begin()), std::make_move_iterator(source.end()));
    };
    to.upTo = from.upTo;
    move(from.records, to.records);
    move(from.texts, to.texts);
    move(from.txns, to.txns);
    move(from.findings, to.findings);
    move(from.sayings, to.sayings);
    if (!from.checks.empty()) to.checks = std::move(from.checks);
}

ConnectionId lastOutsideConnection(const scenario::Scenario& scenario) {
    ConnectionId last;
    for (const scenario::Step& step : scenario.steps) {
        const auto* done = std::get_if<scenario::Do>(&step.action);
        if (!done || !done->text.starts_with("conn ") || done->text.find(" open ") == std::string::npos) continue;
        const auto command = command::parse(done->text);
        const auto* open = command ? std::get_if<command::ConnectionOpen>(&*command) : nullptr;
        if (open) last = std::max(last, open->connection);
    }
    return last;
}

LabRun::LabRun(const sim::LabConfig& config) : m_lab(config), m_suite(m_lab->setting()), m_log(config) {}

LabRun::LabRun(const scenario::Scenario& scenario)
    : m_runner(std::in_place, scenario, scenario::Runner::Keeps::Sayings), m_log(scenario.config, scenario.question) {
    m_runner->cancelWhen([] { return QThread::currentThread()->isInterruptionRequested(); });
}

void LabRun::limitReplay() {
    // A run with many commands may have a long trace. A small file must not have one.
    constexpr std::uint64_t MaxIdleRecords = 10'000'000;
    constexpr std::uint64_t MaxRecordsPerStep = 100;
    m_runner->limitTrace(MaxIdleRecords + MaxRecordsPerStep * m_runner->scenario().steps.size(), "for this saved run");
}

void LabRun::takeCommands() {
    if (!m_runner) return;
    for (const scenario::ExecutedCommand& each : m_runner->takeCommands()) {
        m_log.add(each);
        noteRenaming(each.command, each.source);
    }
}

void LabRun::noteRenaming(const command::Command& command, trace::CommandSource source) {
    const auto* named = std::get_if<command::NameClient>(&command);
    if (named && source != trace::CommandSource::OutsideClient) m_renamings.push_back(*named);
}

std::vector<command::NameClient> LabRun::takeRenamings() {
    takeCommands();
    return std::exchange(m_renamings, {});
}

CommandLog& LabRun::log() {
    takeCommands();
    return m_log;
}

/// Takes over the commands and answers of the scenario and, once it has ended, its Lab and checks.
void LabRun::follow() {
    if (!m_runner) return;
    takeCommands();
    auto answers = m_runner->takeAnswers();
    m_answers.insert(m_answers.end(), answers.begin(), answers.end());
    if (m_runner->finished()) letGo();
}

void LabRun::letGo() {
    append(m_batch, m_runner->takeBatch());
    m_failure = m_runner->failure();
    m_report = m_runner->report();
    m_isTakenOver = m_hasGuest && !m_isTaught && (m_failure || !m_runner->finished());
    m_place = m_runner->place();
    auto [lab, suite] = std::move(*m_runner).letGo();
    m_lab.emplace(std::move(lab));
    m_suite.emplace(std::move(suite));
    m_runner.reset();
}

void LabRun::waitForReaders(bool on) {
    if (m_runner) m_runner->waitForReaders(on);
}

void LabRun::read() {
    if (m_runner) m_runner->read();
}

void LabRun::passFirstElection() {
    constexpr VirtualTime Longest = VirtualTime::ofMs(30'000);
    constexpr std::uint64_t MaxEvents = 50'000;
    if (lab().config().protocol != Protocol::Zab) return;
    waitForReaders(true);
    while (playing() && !unread() && !lab().leader() && nextAt().value_or(VirtualTime::never()) <= Longest &&
           lab().eventsHandled() < MaxEvents)
        step();
}

void LabRun::teach(std::size_t page) {
    m_isTaught = true;
    m_runner->teach(page);
    follow();
}

void LabRun::goOnInLesson() {
    if (!m_runner) return;
    m_runner->goOn();
    follow();
}

void LabRun::doTask() {
    if (!m_runner) return;
    m_runner->doTask();
    follow();
}

bool LabRun::deliversBy(VirtualTime latest) const {
    std::optional<scenario::Runner> runner = m_runner;
    std::optional<sim::Lab> alone = m_lab;
    const sim::Lab& ahead = runner ? runner->lab() : *alone;
    const std::uint64_t before = ahead.activity().delivered;
    while ((runner ? runner->nextAt() : ahead.nextEventAt()).value_or(VirtualTime::never()) <= latest) {
        if (!(runner ? runner->step() : alone->step())) return false;
        if (ahead.activity().delivered > before) return true;
    }
    return false;
}

std::optional<VirtualTime> LabRun::nextAt() const {
    return m_runner ? m_runner->nextAt() : m_lab->nextEventAt();
}

void LabRun::runUntil(VirtualTime until) {
    if (m_runner) {
        m_runner->runUntil(until);
        follow();
    }
    if (m_lab) m_lab->runUntil(until);
}

bool LabRun::step() {
    if (!m_runner) return m_lab->step();
    const bool moved = m_runner->step();
    follow();
    return moved;
}

namespace {

/// Whether a client gives the command. The others change nodes, links or timers.
bool isOfClient(const command::Command& command) {
    const auto isOne = [&]<class... Of>() { return (std::holds_alternative<Of>(command) || ...); };
    return isOne.operator()<command::ClientStart, command::ClientRequest, command::ClientAct, command::NameClient,
                            command::RunRecipe, command::Propose>();
}

}  // namespace

Result<Text> LabRun::execute(const command::Command& command, trace::CommandSource source, bool keepAlive) {
    takeCommands();
    // The command is logged before it runs: if it breaks the engine, the report must end with it.
    m_log.add(scenario::placed(lab(), command, source), keepAlive);
    const command::Command meant = m_runner ? scenario::withNumbers(command, lab()) : command::Command();
    auto answer = lab().execute(command, source);
    if (!answer) m_log.dropLast();
    if (answer) noteRenaming(command, source);
    if (!m_runner) return answer;
    m_runner->collect();
    if (!answer) return answer;
    m_runner->noteDeed(meant);
    if (source != trace::CommandSource::User) return answer;
    m_hasGuest = true;
    if (isOfClient(command) || m_isTaught) return answer;
    follow();
    if (m_runner) letGo();
    return answer;
}

void LabRun::logSaying(const std::string& sentence) {
    takeCommands();
    scenario::ExecutedCommand saying = end();
    saying.saying = {sentence};
    m_log.add(saying);
}

bool LabRun::settle() {
    takeCommands();
    scenario::ExecutedCommand settling = end();
    if (!lab().settle()) return false;
    settling.settles = true;
    m_log.add(settling);
    if (m_runner) m_runner->collect();
    return true;
}

trace::Batch LabRun::takeBatch() {
    trace::Batch out = std::exchange(m_batch, {});
    if (m_runner) {
        append(out, m_runner->takeBatch());
        return out;
    }
    trace::Batch fresh = m_lab->takeBatch();
    m_suite->observe(fresh, m_lab->tables());
    append(out, std::move(fresh));
    return out;
}

std::vector<client::NamedAnswer> LabRun::takeAnswers() {
    follow();
    auto out = std::exchange(m_answers, {});
    if (!m_lab) return out;
    auto more = m_lab->takeClientAnswers();
    out.insert(out.end(), std::make_move_iterator(more.begin()), std::make_move_iterator(more.end()));
    return out;
}

}  // namespace qs::app
