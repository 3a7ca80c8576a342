#include "app/gui/views/playback/caption_controller.h"

#include <QAction>
#include <QCoreApplication>
#include <QKeyEvent>
#include <algorithm>

#include "app/common/slow_motion.h"
#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/views/common/message_style.h"
#include "app/model/clients/client_info.h"
#include "app/model/index/caption_causes.h"
#include "app/model/run/branch_comparison.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/replay.h"
#include "app/model/text/caption_text.h"
#include "app/model/text/protocol_presenter.h"
#include "engine/base/containers.h"
#include "engine/base/overload.h"
#include "engine/trace/command/command.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// Minimum interval between caption updates while the ensemble runs. In slow motion, events are further apart than
/// this.
constexpr int CaptionRefreshMs = 100;
/// Base display time of a status message. An additional time per character is added.
constexpr int MinNoticeMs = 4000;
constexpr int NoticeMsPerChar = 100;
constexpr int SameActionMs = 500;  ///< Responses to commands that were submitted together arrive within this time.

/// Returns the recipe whose client the caption is about, or nullopt if there is none.
std::optional<command::Recipe> recipeOf(const model::Caption& caption, const model::TraceIndex& index) {
    const model::RecipeTracker& recipes = index.shownState().recipes();
    const SessionId session = sessionOf(caption);
    const model::RecipeClient* client = session ? recipes.clientOf(session) : nullptr;
    const auto nameIn = []<class E>(const E& event) {
        if constexpr (requires { event.client.index; }) return event.client;
        if constexpr (std::is_same_v<E, trace::FaultChanged>) return event.text;
        return trace::TextRef();
    };
    auto* named = findValue(recipes.clients(), index.tables().text(std::visit(nameIn, caption.record.event)));
    if (named) client = named;
    return client && client->session ? std::optional(client->recipe) : std::nullopt;
}

/// Returns whether the same thing has happened twice in a row, such as a read that returned the same value.
bool repeatsPreviousCaption(const model::Caption& caption, const model::CaptionText& text,
                            const model::TraceIndex& index, const analysis::RequestTracker& requests) {
    // The text of an earlier step of Multi-Paxos or Raft describes the displayed state, and may match for that reason.
    if (caption.is<model::caption::SlotStep>() || caption.recordCount > 1) return false;

    const model::Caption* previous = index.captions().captionAt(caption.record.seq - 1);
    if (!previous || previous->details.index() != caption.details.index()) return false;

    const model::CaptionText before = model::captionText(*previous, index, requests);
    return before.title == text.title && before.summary == text.summary && before.explanation == text.explanation;
}

}  // namespace

CaptionController::CaptionController(const model::ViewContext& context, QObject* parent, Scope scope)
    : QObject(parent),
      m_index(context.run.index),
      m_requests(context.run.clients.requests),
      m_state(context.run.viewState),
      m_live(context.live),
      m_scope(scope),
      m_backAction(makeAction(tr("&Back to previous caption"), tr("Back"), QKeySequence(u"Alt+Left"_s),
                              &CaptionController::goBack)),
      m_forwardAction(makeAction(tr("&Forward to next caption"), tr("Forward"), QKeySequence(u"Alt+Right"_s),
                                 &CaptionController::goForward)),
      m_whyAction(
          makeAction(tr("&Why? Go to cause"), tr("Why?"), QKeySequence(u"Ctrl+Left"_s), &CaptionController::goToCause)),
      m_goToLiveAction(
          makeAction(tr("&Go to live"), tr("Go to live"), QKeySequence(u"Ctrl+End"_s), &CaptionController::goToLive)),
      m_wasPaused(context.live.speedSetting().paused) {
    // Presentation remotes send these keys.
    m_backAction->setShortcuts({m_backAction->shortcut(), Qt::Key_PageUp});
    m_forwardAction->setShortcuts({m_forwardAction->shortcut(), Qt::Key_PageDown});
    m_backAction->setIcon(ui::lineIcon(ui::Icon::Back));
    m_forwardAction->setIcon(ui::lineIcon(ui::Icon::Forward));
    m_whyAction->setIcon(ui::lineIcon(ui::Icon::Cause));
    m_backAction->setToolTip(tr("Go to the previous caption (Alt+Left)"));
    m_goToLiveAction->setToolTip(tr("Return to the live view and follow new events (Ctrl+End)"));
    m_sameActionTimer.setObjectName(u"sameActionTimer"_s);
    m_sameActionTimer.setSingleShot(true);
    m_timer.setObjectName(u"captionTimer"_s);
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, [this] {
        if (m_isStale) refreshThrottled();
    });
    connect(&m_index, &model::TraceIndex::updated, this, &CaptionController::refreshThrottled);
    connect(&m_state, &model::ViewState::selectionChanged, this, &CaptionController::refreshNow);
    connect(&m_state, &model::ViewState::playingChanged, this, &CaptionController::refreshNow);
    connect(&m_state, &model::ViewState::mainViewChanged, this, &CaptionController::refreshNow);
    connect(&m_state, &model::ViewState::pinnedCaptionChanged, this, &CaptionController::refreshNow);
    connect(&m_index, &model::TraceIndex::cursorChanged, this, &CaptionController::refreshNow);
    connect(&context.live, &model::LiveStatus::noticePosted, this, &CaptionController::showNotice);
    connect(&context.live, &model::LiveStatus::commandFinished, this, &CaptionController::dismissStaleNotice);
    connect(&context.live, &model::LiveStatus::playbackChanged, this, &CaptionController::dismissOnPauseChange);
    connect(&context.live, &model::LiveStatus::playbackChanged, this, &CaptionController::refreshForward);
    connect(&context.live, &model::LiveStatus::ensembleFailed, this, &CaptionController::refreshNow);
    connect(&context.live, &model::LiveStatus::refreshRequested, this, &CaptionController::refreshNow);
    connect(&m_live.branches(), &model::BranchState::comparisonChanged, this, &CaptionController::followComparison);
    followComparison();
}

void CaptionController::followComparison() {
    if (const model::BranchComparison* comparison = m_live.branches().comparison())
        connect(comparison, &model::BranchComparison::changed, this, [this] {
            stopAtCaptionOfOtherRun();
            if (m_index.isLive()) {
                refreshThrottled();
            } else {
                refreshNow();
            }
        });
    refreshNow();
}

/// The other run trails the live one, so its caption is already history when it appears.
void CaptionController::stopAtCaptionOfOtherRun() {
    const std::optional<VirtualTime> from = std::exchange(m_runningFrom, std::nullopt);
    if (!from || !m_index.isLive()) return;
    const model::TraceIndex& other = m_live.branches().comparison()->context().run.index;
    const auto next = other.captions().nextCaptionCursor(other.records().lastSeqAt(*from));
    if (next && next->time < m_index.now()) return goTo({next->time});
    if (!m_live.speedSetting().paused || other.liveState().now() < m_index.now()) m_runningFrom = from;
}

QAction* CaptionController::makeAction(const QString& text, const QString& shortText, const QKeySequence& keys,
                                       void (CaptionController::*handler)()) {
    auto* action = new QAction(text, this);
    action->setIconText(shortText);
    action->setShortcut(keys);
    connect(action, &QAction::triggered, this, handler);
    return action;
}

/// The caption must describe the state that is drawn, so it never waits for the user to finish reading.
void CaptionController::refreshThrottled() {
    m_isStale = m_index.isLive();
    if (!m_isStale || (m_timer.isActive() && !m_live.speedSetting().paused)) return;
    refreshNow();
    m_timer.start(CaptionRefreshMs);
}

void CaptionController::refreshNow() {
    m_isStale = false;
    const model::CaptionLog& log = m_index.captions();
    const quint64 seq = m_index.shownState().seq();
    const model::Caption* caption = log.captionAt(seq);
    const bool isNewCaption = caption && caption->record.seq != m_noticeCaptionSeq;
    if (isNewCaption && !m_noticeTimer.isActive()) dismissNotice();
    m_backAction->setEnabled(log.previousCaptionCursor(seq).has_value());
    refreshForward();
    if (m_live.capabilities().isReadOnly) {
        m_goToLiveAction->setText(tr("&Go to end"));
        m_goToLiveAction->setIconText(tr("Go to end"));
        m_goToLiveAction->setToolTip(tr("Go to the end of the recording (Ctrl+End)"));
    }
    const bool returnsByItself = m_state.isReplayingAutomatically() && m_state.isPlaying();
    m_goToLiveAction->setEnabled(!m_index.isLive() && !returnsByItself);
    const bool isExplained = subjectToExplain().has_value();
    if (!m_readyCaptionSeq && isEnsembleReady()) m_readyCaptionSeq = liveCaptionSeq();
    const bool showsEvent =
        !awaitsFirstAction() && !awaitsNextEvent() && !(m_index.isLive() && m_live.hasClusterStopped());
    m_whyAction->setEnabled(showsEvent && (isExplained || displayedCause() != 0));
    if (!m_whyAction->isEnabled()) {
        m_whyAction->setToolTip(tr("No earlier event caused this one."));
    } else if (isExplained) {
        m_whyAction->setToolTip(tr("Show the explanation on the Debug tab (Ctrl+Left)"));
    } else {
        m_whyAction->setToolTip(tr("Go to the event that caused this one (Ctrl+Left)"));
    }
    const CaptionParts newText = currentText();
    if (newText == m_captionText) return;
    m_captionText = newText;
    emit changed();
}

/// Updates the Forward action. In the live view, this action runs the ensemble until the next caption.
void CaptionController::refreshForward() {
    const bool live = m_index.isLive();
    const bool canGoOn = m_live.capabilities().hasTimeControl || awaitsClicker();
    m_forwardAction->setEnabled(!live || (canGoOn && m_live.failureReason().isEmpty()));
    m_forwardAction->setToolTip(live ? tr("Run until the next caption, then pause (Alt+Right)")
                                     : tr("Go to the next caption, or go live after the last caption (Alt+Right)"));
}

const model::Caption* CaptionController::shownCaption(quint64 seq) const {
    constexpr int MaxSkipped = 200;
    const model::Caption* caption = m_scope == Scope::Window ? m_state.pinnedCaption() : nullptr;
    if (!caption) caption = m_index.captions().unmergedCaptionAt(seq);
    for (int i = 0; caption && m_state.shownRecipe() && i < MaxSkipped; ++i) {
        const std::optional<command::Recipe> recipe = recipeOf(*caption, m_index);
        if (!recipe || recipe == m_state.shownRecipe()) break;
        caption = m_index.captions().captionAt(caption->record.seq - 1);
    }
    return caption;
}

void CaptionController::setSuggestsFirstAction(bool suggests) {
    if (std::exchange(m_suggestsFirstAction, suggests) != suggests) refreshNow();
}

quint64 CaptionController::liveCaptionSeq() const {
    const auto& captions = m_index.captions().captions();
    return captions.empty() ? 0 : captions.back().firstSeq;
}

bool CaptionController::isEnsembleReady() const {
    const bool hasLeader = m_index.traits().hasLeader;
    return std::ranges::all_of(m_index.liveState().nodes(), [hasLeader](const auto& each) {
        return hasLeader ? each.second.isServing : each.second.isAlive;
    });
}

bool CaptionController::awaitsFirstAction() const {
    if (!m_suggestsFirstAction || !m_index.isLive() || m_live.branches().comparison()) return false;

    // While the captions set the pace, the suggestion stays until the action has a caption of its own.
    const bool hasUserActed = m_index.captions().isLastCommandFromUser(m_index.liveState().seq());
    return (!hasUserActed || m_state.pinnedCaption()) && m_readyCaptionSeq == liveCaptionSeq();
}

bool CaptionController::awaitsNextEvent() const {
    constexpr VirtualTime MinWait = VirtualTime::ofMs(500);  // Longer than any pause within an election.
    const SpeedSettings& speed = m_live.speedSetting();
    const bool isRunningForward = m_index.isLive() && speed.pausesAtCaptions && !speed.paused;
    return isRunningForward && !m_forwardTime.isNever() && m_index.now() - m_forwardTime >= MinWait;
}

bool CaptionController::awaitsClicker() const {
    if (!m_suggestsFirstAction || !m_state.isPresenting() || !m_index.isLive()) return false;

    // A silent fault has no effect until a timeout.
    const bool expectsTimeout = !m_index.cutLinks().empty() || (m_index.traits().hasLeader && !m_index.leader());
    return !expectsTimeout && (!m_live.capabilities().hasTimeControl || awaitsFirstAction() || awaitsNextEvent());
}

CaptionController::CaptionParts CaptionController::firstActionText() const {
    if (m_state.isPresenting())
        return {tr("Press Page Down to begin."), tr("Each press shows the next step."),
                tr("Press ? for the keys that write and inject faults.")};
    if (!m_index.traits().hasZnodes && m_live.speedSetting().paused)
        return {
            tr("The run is paused."), tr("Press Space to let it continue, or click Propose to suggest a value."), {}};
    if (!m_index.traits().hasZnodes)
        return {tr("Click Propose to suggest a value."), tr("Watch how the nodes agree on it."),
                tr("Then suggest another value, and see which one they keep.")};

    return {tr("Click Write to change the data."), tr("Watch how the change reaches every node."),
            tr("Then crash a node or cut the network, and write again.")};
}

CaptionController::CaptionParts CaptionController::currentText() const {
    const quint64 seq = m_index.shownState().seq();
    if (m_index.isLive() && !m_live.failureReason().isEmpty())
        return {tr("The ensemble has stopped."), asSentence(m_live.failureReason()), {}};
    if (m_state.isReplayingAction()) return replayText(*m_state.replay());
    if (m_scope == Scope::Pane) return eventText(seq);
    if (awaitsNextEvent()) {
        return {tr("Waiting for the next event."),
                awaitsClicker() ? tr("Press Page Down to go on.") : tr("The clock is running."),
                model::presenterOf(m_index).statusText(m_index)};
    }
    if (awaitsFirstAction()) return firstActionText();

    const model::BranchComparison* comparison = m_live.branches().comparison();
    CaptionParts event = comparison ? CaptionParts{{}, comparison->outcome(), comparison->summary()} : eventText(seq);
    const trace::Narration* narration = m_index.captions().narrationAt(seq);
    if (!narration) return event;

    // A long narration fills both lines, and would hide the later event at which the user has stopped.
    const QString quote = tr("\u201c%1\u201d").arg(translated(narration->message));
    const model::Caption* caption = shownCaption(seq);
    const bool isAtLaterEvent = caption && caption->record.seq > narration->precedingSeq &&
                                m_index.captions().cursorFor(*caption).time == m_index.now();
    if (isAtLaterEvent && isStopped() && !comparison) return {event.title, event.description, quote};
    return {{}, quote, joinSentences({event.title, event.description}).trimmed()};
}

CaptionController::CaptionParts CaptionController::eventText(quint64 seq) const {
    if (const auto* command = displayedCommand()) return describeCommand(*command);
    const model::Caption* caption = shownCaption(seq);
    if (!caption)
        return {{},
                m_index.records().firstSeq() > 1 ? model::presenterOf(m_index).statusText(m_index)
                                                 : tr("Nothing has happened yet."),
                {}};
    const model::CaptionText text = model::captionText(*caption, m_index, m_requests);
    const QString violationText = latestViolationText(seq);
    QString title = tr("%1.", "a title before its sentence").arg(text.title);
    if (repeatsPreviousCaption(*caption, text, m_index, m_requests))
        title = tr("%1 (again at %2).").arg(text.title, timeText(caption->record.at, 0));
    if (CaptionParts step = stepText(*caption); !step.title.isEmpty()) {
        // An old caption may describe an earlier term or epoch, and would read as the cause of this step.
        constexpr VirtualTime MaxCaptionAge = VirtualTime::ofMs(2000);
        const bool isRecent = m_index.now() - caption->record.at <= MaxCaptionAge;
        step.explanation = isRecent ? tr("Before that: %1 %2").arg(title, text.summary) : QString();
        if (!violationText.isEmpty()) step.explanation = violationText;
        return step;
    }
    // Omit the explanation if the Paxos view already shows the same text as its headline.
    const bool isHeadline =
        m_index.traits().hasRoles && text.explanation == model::presenterOf(m_index).statusText(m_index);
    const QString why = isHeadline || m_state.isAwaitingPrediction() ? QString() : text.explanation;
    return {title, text.summary, violationText.isEmpty() ? why : violationText};
}

CaptionController::CaptionParts CaptionController::stepText(const model::Caption& latest) const {
    const model::RecordStore& records = m_index.records();
    const quint64 last = m_index.shownState().seq();
    const bool showsHeadline = m_index.isLive() && m_state.pinnedCaption();
    if (showsHeadline || !isStopped() || records.at(last).at != m_index.now() || m_state.shownRecipe() ||
        m_index.traits().hasRoles)
        return {};
    const trace::Record& input = records.at(records.startOfStep(last));
    if (input.seq <= latest.lastSeq || slow_motion::isHeartbeatOrTimerRecord(input)) return {};
    return describeStep();
}

CaptionController::CaptionParts CaptionController::describeStep() const {
    const model::RecordStore& records = m_index.records();
    const quint64 last = m_index.shownState().seq();
    quint64 first = records.startOfStep(last);
    // Under load, the inputs of a real server can share a timestamp, and then look like one step.
    if (const model::Replay* replay = m_state.replay(); replay && first < replay->callSeq && replay->callSeq <= last)
        first = replay->callSeq;
    const trace::Record& input = records.at(first);

    CaptionParts out;
    const QString node = toQString(input.node);
    if (const auto* received = trace::as<trace::MessageReceived>(input)) {
        const auto* sent = trace::as<trace::MessageSent>(records.at(received->sent));
        out.title = tr("Node %1 receives %2 from node %3.")
                        .arg(node, sent ? messageLabel(*sent) : messageName(received->kind), toQString(received->from));
    } else if (isOneOf<trace::Persisted, trace::SlotAccepted, trace::VoteSaved, trace::VersionStored>(input.event)) {
        out.title = tr("Node %1 finishes a disk write.").arg(node);
    } else if (trace::as<trace::ClientCall>(input)) {
        out.title = tr("Node %1 receives a client's request.").arg(node);
    } else if (trace::as<trace::ResponseReceived>(input)) {
        out.title = tr("The client receives the response.");
    }
    for (quint64 seq = input.seq + 1; seq <= last; ++seq) {
        const trace::Record& effect = records.at(seq);
        if (const auto* sent = trace::as<trace::MessageSent>(effect))
            out.description = tr("It sends %1.").arg(messageLabel(*sent));
        if (trace::as<trace::TxnLogged>(effect)) out.description = tr("It appends the transaction to its log.");
        if (trace::as<trace::Applied>(effect)) out.description = tr("It applies the transaction.");
        if (trace::as<trace::ClientReturn>(effect)) out.description = tr("It responds to the client.");
    }
    return out;
}

CaptionController::CaptionParts CaptionController::replayText(const model::Replay& replay) const {
    const bool isAuto = m_live.speedSetting().pace == Pace::Auto;
    if (isAuto && replay.occasion == model::Replay::Occasion::Startup && m_state.isPlaying())
        return {tr("The nodes elect a leader."), tr("It will put all writes in order."), replayNote(replay)};

    // In Auto, the previous headline stays until the request has its own. A sample may have skipped later writes.
    const quint64 seq = m_index.shownState().seq();
    const model::Caption* caption = shownCaption(seq);
    const bool keepsHeadline =
        isAuto && replay.occasion == model::Replay::Occasion::Action && !replay.captionSeqs.empty();
    const bool isOwn =
        caption && caption->record.seq > replay.callSeq && (replay.callSeq == 0 || m_state.pinnedCaption());

    CaptionParts out;
    if (isOwn || (keepsHeadline && m_state.pinnedCaption())) {
        out = eventText(seq);
    } else if (seq >= replay.callSeq && !(isAuto && m_state.isPlaying())) {
        out = describeStep();
    }

    const trace::Record& request = m_index.records().at(replay.callSeq);
    if (const auto* call = trace::as<trace::ClientCall>(request); call && out.title.isEmpty()) {
        out.title = tr("A request is sent to node %1.").arg(toQString(request.node));
        out.description = model::elidedCommandText(toQString(trace::opcodeName(call->opcode) + ' ' + replay.path));
    }

    out.explanation = latestViolationText(seq);
    if (out.explanation.isEmpty()) out.explanation = replayNote(replay);
    return out;
}

QString CaptionController::replayNote(const model::Replay& replay) const {
    if (replay.occasion == model::Replay::Occasion::Sample && replay.otherRequestCount > 0)
        return tr("This is a slow replay of a sample. It leaves out at least %n other write(s).", nullptr,
                  replay.otherRequestCount);

    const QString duration = durationText(replay.realDuration);
    QString what = tr("This is a slow replay of events that took %1.").arg(duration);
    if (replay.realDuration.us == 0 || (replay.realDuration.isNever() && !replay.isComplete)) {
        what = tr("This is a slow replay.");
    } else if (replay.realDuration.isNever()) {
        what = tr("This is a slow replay of a request. No response arrives during the replay.");
    } else if (replay.kind == model::Replay::Kind::Request) {
        what = tr("This is a slow replay of a request that took %1.").arg(duration);
    }

    if (replay.otherRequestCount > 0)
        return joinSentences({what, tr("It leaves out %n other request(s).", nullptr, replay.otherRequestCount)});
    const bool hasServers = m_live.capabilities().runsInBackground && !m_live.hasClusterStopped();
    return hasServers ? joinSentences({what, tr("The servers are still running at full speed.")}) : what;
}

/// Describes the latest violation up to record `seq`. Returns an empty string if all invariants hold.
QString CaptionController::latestViolationText(quint64 seq) const {
    const std::vector<trace::Violation>& all = m_index.violations();
    const auto newest =
        std::find_if(all.rbegin(), all.rend(), [seq](const trace::Violation& each) { return each.recordSeq <= seq; });
    if (newest == all.rend()) return {};
    // Paxos lessons refer to the invariants as safety rules.
    const bool hasRoles = m_index.traits().hasRoles;
    return asSentence(
        (hasRoles ? tr("Safety violated: %1") : tr("Invariant violated: %1")).arg(translated(newest->text)));
}

/// Describes a command. Commands are the root cause of most events.
CaptionController::CaptionParts CaptionController::describeCommand(const trace::CommandIssued& command) const {
    const auto title = [&] {
        switch (command.source) {
            case trace::CommandSource::User:
                return tr("Your command.");
            case trace::CommandSource::Scenario:
                return tr("Scenario command.");
            case trace::CommandSource::ExternalClient:
                return tr("External client request.");
            case trace::CommandSource::Campaign:
                break;
        }
        return tr("Fuzzer command.");
    };
    const QString brief = model::elidedCommandText(m_index.textOf(command.text));
    const bool isInjection = std::get_if<command::Inject>(m_index.tables().command(command)) != nullptr;
    if (isInjection && command.source == trace::CommandSource::ExternalClient)
        return {tr("Fault injected."), brief, {}};

    const QString effect = effectOf(command);
    if (effect.isEmpty()) return {title(), brief, tr("No event in the ensemble caused this command.")};
    return {title(), effect, tr("Command: %1").arg(brief)};
}

/// Describes the effect of the command: a client request, or the first event that the command caused. Returns an
/// empty string if the command caused no event with a caption.
QString CaptionController::effectOf(const trace::CommandIssued& command) const {
    const auto* request = std::get_if<command::ClientRequest>(m_index.tables().command(command));
    if (request) return tr("%1 sent this request.").arg(model::capitalizedClientName(request->client));
    constexpr int MaxLookahead = 8;  // a command takes effect within a few captions
    const model::CaptionLog& log = m_index.captions();
    const quint64 seq = m_index.shownState().seq();
    auto each = std::ranges::upper_bound(log.captions(), seq, {}, [](const model::Caption& c) { return c.record.seq; });
    for (int i = 0; i < MaxLookahead && each != log.captions().end(); ++i, ++each)
        if (model::causeSeqOf(*each, m_index) == seq)
            return asSentence(model::captionText(*each, m_index, m_requests).title);
    return {};
}

void CaptionController::showNotice(const QString& notice) {
    const model::Caption* caption = m_index.captions().captionAt(m_index.shownState().seq());
    m_notice = asSentence(notice);
    m_noticeCaptionSeq = caption ? caption->record.seq : 0;
    m_noticeTimer.start(MinNoticeMs + NoticeMsPerChar * static_cast<int>(m_notice.size()));
    m_sameActionTimer.start(SameActionMs);
    QCoreApplication::instance()->installEventFilter(this);
    emit noticeChanged();
}

void CaptionController::dismissNotice() {
    if (m_notice.isEmpty()) return;
    m_notice.clear();
    QCoreApplication::instance()->removeEventFilter(this);
    emit noticeChanged();
}

void CaptionController::dismissStaleNotice() {
    if (!m_sameActionTimer.isActive()) dismissNotice();
}

/// Dismisses the status message when the user pauses or resumes the run.
void CaptionController::dismissOnPauseChange() {
    const bool paused = m_live.speedSetting().paused;
    if (paused) m_forwardTime = VirtualTime::never();
    if (std::exchange(m_wasPaused, paused) != paused) dismissNotice();
}

/// Dismisses the notice on Esc. The key event is still delivered to the focused view.
bool CaptionController::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::KeyPress && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Escape) dismissNotice();
    return QObject::eventFilter(watched, event);
}

bool CaptionController::isStopped() const {
    if (m_state.replay()) return !m_state.isPlaying();
    return m_index.isLive() ? m_live.speedSetting().paused : m_state.cursor().value_or(Cursor()).recordSeq != 0;
}

const trace::CommandIssued* CaptionController::displayedCommand() const {
    const quint64 seq = m_index.shownState().seq();
    if (m_index.isLive() || m_state.isPlaying() || !m_index.records().contains(seq)) return nullptr;
    return trace::as<trace::CommandIssued>(m_index.records().at(seq));
}

quint64 CaptionController::displayedCause() const {
    const model::Caption* shown = displayedCommand() ? nullptr : shownCaption(m_index.shownState().seq());
    const model::RecordStore& records = m_index.records();
    while (shown) {
        // A caption in the same step has no position of its own, so continue with its cause.
        const quint64 cause = model::causeSeqOf(*shown, m_index);
        const model::Caption* earlier = m_index.captions().unmergedCaptionAt(cause);
        if (!earlier || earlier == shown || earlier->record.seq != cause ||
            records.endOfStep(cause) < shown->record.seq)
            return cause;
        shown = earlier;
    }
    return 0;
}

void CaptionController::setExplainer(Explainer explainer) {
    m_explainer = std::move(explainer);
    refreshNow();
}

std::optional<model::CaptionSubject> CaptionController::subjectToExplain() const {
    if (!m_explainer || displayedCommand()) return std::nullopt;

    // A request that the user has opened may have no caption of its own.
    const trace::Record& selected = m_index.records().at(m_state.selectedRecord());
    if (!m_index.isLive() && trace::as<trace::ClientCall>(selected))
        return model::CaptionSubject{.time = selected.at, .callSeq = selected.seq};

    const model::Caption* shown = shownCaption(m_index.shownState().seq());
    if (!shown || displayedCause() != 0) return std::nullopt;
    return model::subjectOf(*shown, m_index.records());
}

/// Moves to `cursor` and selects the event that the caption there describes, rather than the messages sent after the
/// event.
void CaptionController::goTo(const Cursor& cursor) {
    dismissNotice();
    const model::Caption* caption = m_index.captions().captionAt(cursor.recordSeq);
    const bool isAtCaption = caption && m_index.captions().cursorFor(*caption) == cursor;
    const std::uint64_t seq = isAtCaption ? caption->record.seq : cursor.recordSeq;
    m_state.selectRecord(m_state.isPresenting() ? 0 : seq);
    m_state.setCursor(cursor);
}

void CaptionController::goBack() {
    std::optional<Cursor> cursor = m_index.captions().previousCaptionCursor(m_index.shownState().seq());
    if (model::BranchComparison* comparison = m_live.branches().comparison(); comparison && cursor) {
        // Two runs share only the time, so go to the latest caption of either one before the playhead.
        for (const model::TraceIndex* index : {&m_index, &std::as_const(comparison->context().run.index)}) {
            const auto stop = index->captions().lastStop(index->records().lastSeqAt(m_index.now() - VirtualTime{1}));
            if (stop && stop->time > cursor->time && stop->time < m_index.now())
                cursor = index == &m_index ? *stop : Cursor{stop->time};
        }
    }
    if (cursor) goTo(*cursor);
}

void CaptionController::goForward() {
    if (m_index.isLive()) {
        dismissNotice();
        if (m_live.branches().comparison() && !m_runningFrom) m_runningFrom = m_index.now();
        const bool acts = awaitsClicker();
        if (acts || !awaitsNextEvent()) m_forwardTime = m_index.now();
        if (acts) emit nextActionRequested();
        return emit m_live.nextCaptionRequested();
    }
    std::optional<Cursor> cursor = m_index.captions().nextCaptionCursor(m_index.shownState().seq());
    if (model::BranchComparison* comparison = m_live.branches().comparison()) {
        const model::TraceIndex& other = comparison->context().run.index;
        const auto next = other.captions().nextCaptionCursor(other.records().lastSeqAt(m_index.now()));
        if (next && next->time < (cursor ? cursor->time : m_index.liveState().now())) cursor = Cursor{next->time};
        // The live state is only slightly ahead of the other run's last caption, so do not stop there.
        if (!next && !cursor) goToLive();
        if (m_index.isLive()) return goForward();
    }
    if (cursor) return goTo(*cursor);

    // The live view usually still has the last caption, so the same press runs on to the next one.
    const CaptionParts last = m_captionText;
    goToLive();
    const bool showsNothingNew = m_captionText.title == last.title && m_captionText.description == last.description;
    if (showsNothingNew && m_index.isLive() && m_forwardAction->isEnabled()) goForward();
}

void CaptionController::goToCause() {
    if (const auto subject = subjectToExplain()) return m_explainer(*subject);

    const quint64 cause = displayedCause();
    if (cause == 0) return;
    const model::Caption* caption = m_index.captions().captionAt(cause);
    const bool hasCaption = caption && caption->record.seq == cause;
    goTo(hasCaption ? m_index.captions().cursorFor(*caption) : Cursor{m_index.records().at(cause).at, cause});
}

void CaptionController::goToLive() {
    dismissNotice();
    m_state.setCursor({});
}

}  // namespace qs::views

#include "moc_caption_controller.cpp"
