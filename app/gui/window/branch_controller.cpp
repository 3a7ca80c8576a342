#include "app/gui/window/branch_controller.h"

#include <QPushButton>

#include "app/backend/simulator/simulator_backend.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/model/run/branch_comparison.h"

namespace qs::window {

using namespace Qt::StringLiterals;

std::vector<BranchHeader> namedHeadersOf(const backend::BranchTree& tree) {
    std::vector<BranchHeader> out = tree.headers();
    for (BranchHeader& each : out)
        if (each.name.text.empty()) each.name = {BranchController::tr("original").toStdString()};
    return out;
}

namespace {

using BranchMode = model::BranchState::Mode;

/// Returns the moment that the views show. If they show a command without its effects, it is just before that command.
Cursor displayedMoment(const model::TraceIndex& index) {
    const std::uint64_t seq = index.shownState().seq();
    const model::RecordStore& records = index.records();
    const bool isCommand = records.contains(seq) && trace::as<trace::CommandIssued>(records.at(seq));
    const bool hidesEffects = isCommand && records.endOfStep(seq) != seq;
    return {index.now(), hidesEffects ? seq - 1 : seq};
}

}  // namespace

/// The simulator of the run that is shown beside the current branch.
class BranchController::ComparedRun {
public:
    virtual ~ComparedRun() = default;

    model::BranchComparison& comparison() { return m_comparison; }

protected:
    /// `subject` has the arguments that tell BranchComparison what is compared.
    ComparedRun(BranchController& owner, const backend::SimulatorBackendOptions& options, const auto&... subject)
        : m_owner(owner), m_handle(pausedSimulator(options)), m_comparison(owner.m_run, owner.m_live, subject...) {}

    /// Advances the simulator after the current branch has advanced.
    virtual void follow() = 0;

    static std::unique_ptr<backend::Backend> pausedSimulator(backend::SimulatorBackendOptions options) {
        options.clientPort = 0;
        options.speed.paused = true;
        options.speed.pace = Pace::Fixed;
        return std::make_unique<backend::SimulatorBackend>(options);
    }

    /// Calls follow(), so it must be the last step of the derived constructor.
    void start() {
        model::Run& run = m_comparison.context().run;
        backend::HistoryPagerOptions options = m_owner.m_pagerOptions;
        options.header.settings = run.index.settings();
        m_pager = std::make_unique<backend::HistoryPager>(m_handle.backend(), options);

        connect(m_pager.get(), &backend::HistoryPager::updateReady, &m_comparison,
                [this, &run](const HistoryUpdatePtr& update) {
                    m_handle.backend().post([pager = m_pager.get()] { pager->acknowledge(); });
                    run.apply(*update);
                });
        connect(&run.viewState, &model::ViewState::cursorChanged, &m_comparison, [this, &run] {
            m_handle.backend().post(
                [pager = m_pager.get(), cursor = run.viewState.cursor()] { pager->setCursor(cursor); });
        });

        connect(&m_owner.m_run.index, &model::TraceIndex::updated, &m_comparison, [this] { follow(); });
        m_handle.start();
        follow();
    }

    void runToGoal() { m_handle.call(&backend::TimeControl::runUntil, StopCondition{UntilTime{m_goalTime}}); }

    BranchController& m_owner;
    /// Declared before m_handle, whose destructor stops the pager's thread.
    std::unique_ptr<backend::HistoryPager> m_pager;
    backend::BackendHandle m_handle;
    model::BranchComparison m_comparison;
    VirtualTime m_goalTime;  ///< The time up to which the simulator has been asked to run.
};

/// Plays another branch a little ahead of the current one. After its last command, the branch continues on its own.
class BranchController::ComparedBranch final : public ComparedRun {
public:
    ComparedBranch(BranchController& owner, std::size_t branch)
        : ComparedRun(owner, {.config = {}, .scenario = owner.m_tree.runOf(branch), .speed = {}}, branch) {
        start();
    }

private:
    void follow() override {
        constexpr VirtualTime Lead = VirtualTime::ofMs(1000);
        const VirtualTime end = m_owner.m_run.index.extent().endTime;
        if (m_goalTime >= end + Lead) return;

        // Twice the lead avoids a new request for every update of the current branch.
        m_goalTime = end + Lead + Lead;
        runToGoal();
    }
};

/// Runs another protocol just behind the current branch, with equivalent commands at the same virtual times.
class BranchController::ComparedRival final : public ComparedRun {
public:
    ComparedRival(BranchController& owner, RivalProtocol rival, const backend::SimulatorBackendOptions& options)
        : ComparedRun(owner, options, rival, settingsOf(options)) {
        connect(&m_handle.backend().timeSignals, &backend::TimeSignals::goalReached, &m_comparison, [this] {
            m_phase = Phase::Idle;
            follow();
        });
        connect(&m_handle.backend(), &backend::Backend::commandFinished, &m_comparison,
                [this](const trace::CommandPtr& command, bool ok) {
                    if (!ok) m_comparison.noteRefusal(m_commandTime, model::commandText(*command));
                });
        start();
    }

private:
    enum class Phase {
        Idle,       ///< Waiting for the current branch to advance.
        Running,    ///< Waiting for the simulator to reach m_goalTime.
        Abandoned,  ///< Waiting to be deleted, because the commands to repeat are no longer in memory.
    };

    /// Executes the commands that are due, and then runs to the next one.
    void follow() override {
        const model::TraceIndex& index = m_owner.m_run.index;
        if (m_phase != Phase::Idle || m_owner.m_change) return;

        if (m_nextSeq < index.records().firstSeq()) {
            // Closing the comparison deletes this object, so it must wait for the event loop.
            m_phase = Phase::Abandoned;
            return QTimer::singleShot(0, &m_owner, [&owner = m_owner] {
                owner.show(nullptr);
                emit owner.m_live.noticePosted(
                    BranchController::tr("This run is too long to repeat with another protocol."));
            });
        }

        VirtualTime until = index.liveState().now();
        const VirtualTime reached = m_goalTime;
        bool hasExecuted = false;
        for (; m_nextSeq <= index.records().lastSeq(); ++m_nextSeq) {
            const trace::Record& record = index.records().at(m_nextSeq);
            m_pattern.apply(record, index.tables());
            const auto* issued = trace::as<trace::CommandIssued>(record);
            if (!issued) continue;
            if (record.at > reached) {
                until = record.at;
                break;
            }

            if (const command::Command* command = index.tables().command(*issued)) {
                m_handle.call(&backend::SimulatorBackend::repeat, *command, issued->source, m_pattern);
            } else {
                m_comparison.noteRefusal(reached, index.textOf(issued->text));
            }
            m_commandTime = reached;
            hasExecuted = true;
        }

        m_phase = hasExecuted || until > reached ? Phase::Running : Phase::Idle;
        m_goalTime = std::max(until, reached);
        if (m_phase == Phase::Running) runToGoal();
    }

    backend::FaultPattern m_pattern;  ///< The state of the current branch at m_nextSeq.
    VirtualTime m_commandTime;        ///< The time of the commands that follow() has executed last.
    std::uint64_t m_nextSeq = 1;      ///< The first record of the current branch that follow() has not handled.
    Phase m_phase = Phase::Idle;
};

BranchController::BranchController(backend::BackendHandle& handle, model::Run& run, model::LiveStatus& live,
                                   QWidget& window, backend::BranchTree tree, backend::HistoryPagerOptions pagerOptions)
    : m_handle(handle),
      m_run(run),
      m_live(live),
      m_state(live.branches()),
      m_window(window),
      m_tree(std::move(tree)),
      m_pagerOptions(std::move(pagerOptions)) {
    m_tree.rename(0, namedHeadersOf(m_tree).front().name);

    connect(&m_state, &model::BranchState::forkRequested, this, &BranchController::fork);
    connect(&m_state, &model::BranchState::switchRequested, this, [this](std::size_t index) {
        request({Switch{index}, {m_run.index.isLive() ? VirtualTime::never() : m_run.index.now()}});
    });
    connect(&m_state, &model::BranchState::removeRequested, this, &BranchController::remove);
    connect(&m_state, &model::BranchState::comparisonRequested, this, &BranchController::compareWith);
    connect(&m_state, &model::BranchState::rivalRequested, this, &BranchController::compareWithRival);
    connect(&m_state, &model::BranchState::renameRequested, this, [this](std::size_t index, const QString& name) {
        if (index == m_tree.current()) m_isAwaitingName = false;
        m_tree.rename(index, {name.toStdString()});
        m_run.markModified();
        publish();
    });

    connect(&handle.backend().scenarioSignals, &backend::ScenarioSignals::lessonLeft, this,
            &BranchController::forkFromLesson);
    connect(&handle.backend().runSignals, &backend::RunSignals::runReplaced, this, &BranchController::storePrevious);
    connect(&handle.backend().runSignals, &backend::RunSignals::runNotReplaced, this, [this](const Text& reason) {
        m_change.reset();
        m_state.setMode(BranchMode::Ready);
        emit m_state.replayFinished(false);
        emit m_live.noticePosted(tr("This branch cannot be left: %1").arg(translated(reason)));
    });
    connect(&live, &model::LiveStatus::commandFinished, this, [this](const command::Command& command, bool ok) {
        if (ok && m_isAwaitingName) nameAfterCommand(command);
    });

    // Painting the states that a short replay passes through would flicker, and would triple the replay's duration.
    connect(&m_state, &model::BranchState::changed, this, [this] {
        if (m_state.mode() != BranchMode::Replaying) setPainting(true);
    });
    connect(&live, &model::LiveStatus::ensembleFailed, this, [this] { m_state.setMode(BranchMode::Unavailable); });

    publish();
}

BranchController::~BranchController() {
    m_state.setComparison(nullptr);
    setPainting(true);
}

void BranchController::setPainting(bool on) {
    constexpr int MaxUnpaintedMs = 400;
    if (m_window.updatesEnabled() == on) return;

    m_window.setUpdatesEnabled(on);
    if (!on) return m_paintDelay.start(MaxUnpaintedMs);

    m_paintDelay.stop();
    // If Qt has dropped an update request in the meantime, it posts no other one until the window is repainted.
    QTimer::singleShot(0, &m_window, qOverload<>(&QWidget::repaint));
}

void BranchController::publish() {
    m_state.setBranches(namedHeadersOf(m_tree), m_tree.current(), m_tree.isFull());
}

void BranchController::fork(bool isActionPending) {
    // The views show nothing of a command until its effects follow, so a branch at its record starts without it.
    const model::TraceIndex& index = m_run.index;
    const std::uint64_t seq = index.shownState().seq();
    const bool isAtCommand =
        !index.isLive() && index.records().contains(seq) && trace::as<trace::CommandIssued>(index.records().at(seq));
    request({Fork{isActionPending}, {index.now(), isAtCommand ? seq - 1 : seq}});
}

void BranchController::forkFromLesson(const scenario::Scenario& previous) {
    // The move has already been made, so it cannot be refused as an action in history is.
    if (m_tree.headers().size() >= scenario::MaxBranches) {
        const std::size_t newest = m_tree.headers().size() - 1;
        emit m_live.noticePosted(
            tr("This run has too many branches, so the branch \"%1\" was deleted.").arg(m_state.labelOf(newest)));
        remove(newest);
    }

    const VirtualTime time = m_run.index.liveState().now();
    m_tree.fork(previous, time, {tr("from %1").arg(toQString(time)).toStdString()});
    m_isAwaitingName = true;
    publish();
}

void BranchController::restartLesson(LessonStart start, bool removesCurrent, std::function<void()> onFinished) {
    const bool removesPrevious = removesCurrent && m_tree.current() != LessonBranch;
    request({.kind = Switch{.branch = LessonBranch, .removesPrevious = removesPrevious, .lesson = std::move(start)},
             .position = {VirtualTime::never()},
             .onFinished = std::move(onFinished)});
}

void BranchController::undoLastMove(std::function<void()> onFinished) {
    request({.kind = UndoMove{}, .position = {VirtualTime::never()}, .onFinished = std::move(onFinished)});
}

void BranchController::addCaption(const QString& caption) {
    if (caption.isEmpty()) return;
    m_run.markModified();

    // A replay with the caption would end the lesson.
    if (m_isLessonInProgress && m_tree.current() == LessonBranch) m_run.viewState.setCursor({});
    if (m_run.index.isLive() || m_state.mode() != BranchMode::Ready)
        return m_handle.call(&backend::RunRecorder::showCaption, caption);
    request({InsertCaption{caption}, displayedMoment(m_run.index)});
}

void BranchController::request(const Change& change) {
    if (m_state.mode() != BranchMode::Ready) return;
    if (const Switch* target = change.asSwitch(); target && !target->lesson) {
        if (target->branch == m_tree.current()) return;
        if (m_isLessonInProgress && target->branch == LessonBranch)
            return emit lessonReturnRequested(target->removesPrevious);
    }

    const auto clientCount = static_cast<int>(m_live.externalClients().size());
    if (clientCount == 0) return start(change);

    QPushButton* button =
        ui::askToConfirm(&m_window, u"disconnectClients"_s, tr("Disconnect external clients?"),
                         tr("Changing the branch closes %n external connection(s). Clients will try to "
                            "reconnect, but their sessions and writes may not exist in the other branch. A "
                            "client that has seen a later write is refused until you restart it.\n\nThe "
                            "current branch is kept, with everything that the clients have done.",
                            nullptr, clientCount),
                         tr("&Disconnect and continue"));
    connect(button, &QPushButton::clicked, this, [this, change] { start(change); });
}

void BranchController::start(const Change& change) {
    m_change = change;
    m_isAwaitingName = false;
    m_state.setMode(BranchMode::Replaying);
    setPainting(false);
    emit m_state.replayStarted();

    if (const auto* caption = std::get_if<InsertCaption>(&change.kind))
        return m_handle.call(&backend::BranchControl::insertCaption, change.position, caption->text);
    if (std::holds_alternative<UndoMove>(change.kind)) return m_handle.call(&backend::BranchControl::undoLastMove);

    const Switch* target = change.asSwitch();
    if (!target) return m_handle.call(&backend::BranchControl::rewindTo, change.position);
    if (!target->lesson) return m_handle.call(&backend::BranchControl::switchTo, m_tree.runOf(target->branch));

    show(nullptr);  // The lesson decides what is shown beside each page.
    m_handle.call(&backend::BranchControl::restartLesson, target->lesson->lesson, target->lesson->page,
                  target->lesson->attempt);
}

void BranchController::storePrevious(const scenario::Scenario& previous) {
    m_change->previous = m_tree.current();
    const Switch* target = m_change->asSwitch();
    m_run.markAsReplay(backend::lastExternalConnection(target ? m_tree.runOf(target->branch) : previous));
    m_run.clients.setReplaying(true);

    if (target) {
        m_tree.switchTo(target->branch, previous);
    } else if (m_change->isFork()) {
        const VirtualTime time = m_change->position.time;
        m_tree.fork(previous, time, {tr("from %1").arg(toQString(time)).toStdString()});
        m_run.markModified();
    }
    publish();
}

bool BranchController::finishReplay() {
    if (!m_change || !m_change->previous) return false;

    const Change change = *std::exchange(m_change, std::nullopt);
    const Switch* target = change.asSwitch();
    m_run.clients.setReplaying(false);
    m_isAwaitingName = change.isFork();
    m_state.setMode(BranchMode::Ready);

    if (const model::BranchComparison* comparison = m_state.comparison(); comparison && comparison->rival()) {
        compareWithRival(*comparison->rival());
    } else if (comparison) {
        const bool showsPrevious = change.isFork() || (target && target->branch == comparison->branch());
        compareWith(showsPrevious ? change.previous : comparison->branch());
    }

    const bool isInHistory = change.position.time < m_run.index.extent().endTime;
    const bool showsPosition = target ? isInHistory : std::holds_alternative<InsertCaption>(change.kind);
    if (showsPosition) m_run.viewState.setCursor(change.position);
    if (target && target->removesPrevious) remove(*change.previous);

    const bool isActionPending = change.isFork() && std::get<Fork>(change.kind).isActionPending;
    if (isActionPending) m_run.viewState.setCursor({});  // The user may have moved it during the replay.
    if (change.onFinished) change.onFinished();
    emit m_state.replayFinished(isActionPending);
    return true;
}

void BranchController::nameAfterCommand(const command::Command& command) {
    constexpr qsizetype MaxCommandChars = 32;
    // The GUI starts a client on its own before that client's first request.
    if (isOneOf<command::StartClient>(command)) return;

    m_isAwaitingName = false;
    const QString name =
        tr("%1 at %2")
            .arg(abbreviated(model::commandText(command), MaxCommandChars), toQString(m_run.index.liveState().now()));
    m_tree.rename(m_tree.current(), {name.toStdString()});
    publish();
}

void BranchController::remove(std::size_t index) {
    if (m_state.mode() != BranchMode::Ready) return;
    if (m_isLessonInProgress && index == LessonBranch)
        return emit m_live.noticePosted(tr("This branch is the lesson, so it cannot be deleted."));
    if (index == m_tree.current())
        return request({Switch{.branch = m_state.closestRelative(), .removesPrevious = true}, {VirtualTime::never()}});

    // Removing a branch renumbers the later ones, so a comparison with a branch must be closed and reopened.
    const auto compared = m_state.comparison() ? m_state.comparison()->branch() : std::nullopt;
    if (compared) compareWith(std::nullopt);

    m_tree.remove(index);
    m_run.markModified();
    publish();

    if (compared && *compared != index) compareWith(*compared > index ? *compared - 1 : *compared);
}

void BranchController::offerRivalsOf(const simulator::SimulatorConfig& config) {
    m_config = config;
    std::vector<RivalProtocol> protocols = scenario::rivalsOf(config);
    protocols.insert(protocols.begin(), {config.protocol, config.variant});
    m_state.setProtocols(protocols);
}

void BranchController::compareWith(std::optional<std::size_t> index) {
    show(index ? std::make_unique<ComparedBranch>(*this, *index) : nullptr);
}

void BranchController::compareWithRival(RivalProtocol rival) {
    show(std::make_unique<ComparedRival>(
        *this, rival,
        backend::SimulatorBackendOptions{.config = scenario::withProtocol(m_config, rival), .speed = {}}));
}

void BranchController::show(std::unique_ptr<ComparedRun> next) {
    m_state.setComparison(next ? &next->comparison() : nullptr);
    m_compared = std::move(next);
}

}  // namespace qs::window

#include "moc_branch_controller.cpp"
