#include "app/views/playback/narrator.h"

#include <QAction>
#include <QCoreApplication>
#include <QKeyEvent>
#include <algorithm>

#include "app/common/slow_motion.h"
#include "app/model/clients/client_info.h"
#include "app/model/history/caption_causes.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/text.h"
#include "app/model/text/caption_text.h"
#include "app/model/text/paxos_text.h"
#include "app/ui/style/icons.h"
#include "engine/trace/command/command.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// Minimum interval between updates during a run. Without it, captions would change too quickly to read.
constexpr int CaptionRefreshMs = 400;
/// Minimum display time of a notice: a base time plus a time per character.
constexpr int MinNoticeMs = 4000;
constexpr int NoticeMsPerChar = 100;
/// Minimum display time of an event: a base time plus a time per character, which is longer for Chinese.
constexpr int MinEventMs = 800;
constexpr int EventMsPerChar = 30;
constexpr int EventMsPerCjkChar = 90;
constexpr int MaxEventMs = 8000;
constexpr int SameActionMs = 500;  ///< Responses to commands that were submitted together arrive within this time.

}  // namespace

Narrator::Narrator(const ViewContext& context, QObject* parent)
    : QObject(parent),
      m_index(context.run.index),
      m_requests(context.run.clients.requests),
      m_state(context.run.viewState),
      m_live(context.live),
      m_backAction(
          makeAction(tr("&Back to previous caption"), tr("Back"), QKeySequence(u"Alt+Left"_s), &Narrator::goBack)),
      m_forwardAction(makeAction(tr("&Forward to next caption"), tr("Forward"), QKeySequence(u"Alt+Right"_s),
                                 &Narrator::goForward)),
      m_whyAction(makeAction(tr("&Why? Go to cause"), tr("Why?"), QKeySequence(u"Ctrl+Left"_s), &Narrator::goToCause)),
      m_goToLiveAction(
          makeAction(tr("&Go to live"), tr("Go to live"), QKeySequence(u"Ctrl+End"_s), &Narrator::goToLive)),
      m_wasPaused(context.live.speedSetting().paused) {
    m_backAction->setIcon(lineIcon(Icon::Back));
    m_forwardAction->setIcon(lineIcon(Icon::Forward));
    m_whyAction->setIcon(lineIcon(Icon::Cause));
    m_backAction->setToolTip(tr("Go to the previous caption (Alt+Left)"));
    m_goToLiveAction->setToolTip(tr("Return to the live view and follow new events (Ctrl+End)"));
    m_timer.setSingleShot(true);
    m_noticeTimer.setSingleShot(true);
    m_noticeTimer.setTimerType(Qt::PreciseTimer);  // the notice's age is derived from the remaining time
    connect(&m_timer, &QTimer::timeout, this, &Narrator::refreshWhenRead);
    connect(&m_noticeTimer, &QTimer::timeout, this, &Narrator::refreshNow);
    connect(&m_index, &TraceIndex::updated, this, &Narrator::refreshLater);
    connect(&m_index, &TraceIndex::cursorChanged, this, &Narrator::refreshNow);
    connect(&context.live, &LiveStatus::noticePosted, this, &Narrator::showNotice);
    connect(&context.live, &LiveStatus::commandFinished, this, &Narrator::onCommandFinished);
    connect(&context.live, &LiveStatus::playbackChanged, this, &Narrator::dismissOnPauseChange);
    connect(&context.live, &LiveStatus::playbackChanged, this, &Narrator::refreshForward);
    connect(&context.live, &LiveStatus::failed, this, &Narrator::refreshNow);
    connect(&context.live, &LiveStatus::refreshRequested, this, &Narrator::refreshNow);
    refreshNow();
}

QAction* Narrator::makeAction(const QString& text, const QString& shortText, const QKeySequence& keys,
                              void (Narrator::*handler)()) {
    auto* action = new QAction(text, this);
    action->setIconText(shortText);
    action->setShortcut(keys);
    connect(action, &QAction::triggered, this, handler);
    return action;
}

void Narrator::refreshLater() {
    if (m_index.isLive() && !m_timer.isActive()) m_timer.start(CaptionRefreshMs);
}

/// An unchanged explanation adds no reading time. Consecutive events often share the same explanation.
int Narrator::readingTimeMs(const CaptionParts& newText, const CaptionParts& before) {
    int out = MinEventMs;
    for (const QChar character : newText.title + newText.description +
                                     (newText.explanation == before.explanation ? QString() : newText.explanation))
        out += character.unicode() > 0x2E80 ? EventMsPerCjkChar : EventMsPerChar;
    return std::min(out, MaxEventMs);
}

/// Keeps the text on screen long enough to be read, then skips to the newest event. Scenario narration and the result
/// of a user command are shown immediately. So is the caption of a proposer adopting a value, because playback pauses
/// for it.
void Narrator::refreshWhenRead() {
    const quint64 seq = m_index.shownState().seq();
    const Caption* caption = m_index.captions().captionAt(seq);
    const bool isUrgent =
        m_index.captions().narrationAt(seq) || (caption && slow_motion::isValueAdopted(caption->record));
    const qint64 left =
        m_textAge.isValid() && !isUrgent && !m_live.speedSetting().paused ? m_readingTimeMs - m_textAge.elapsed() : 0;
    if (left > 0) return m_timer.start(static_cast<int>(std::min<qint64>(left, CaptionRefreshMs)));
    refreshNow();
}

void Narrator::refreshNow() {
    const CaptionLog& log = m_index.captions();
    const quint64 seq = m_index.shownState().seq();
    const Caption* caption = log.captionAt(seq);
    const bool isNewCaption = caption && caption->record.seq != m_noticeCaptionSeq;
    if (isNewCaption && !m_noticeTimer.isActive()) dismissNotice();
    m_backAction->setEnabled(log.previousCaptionCursor(seq).has_value());
    refreshForward();
    m_goToLiveAction->setEnabled(!m_index.isLive());
    const bool caused = displayedCause() != 0;
    m_whyAction->setEnabled(caused);
    m_whyAction->setToolTip(caused ? tr("Go to the event that caused this one (Ctrl+Left)")
                                   : tr("No earlier event caused this one."));
    const CaptionParts newText = currentText();
    if (newText == m_captionText) return;
    m_readingTimeMs = readingTimeMs(newText, m_captionText);
    m_captionText = newText;
    if (caption || displayedCommand()) {
        m_textAge.start();
    } else {
        m_textAge.invalidate();  // the placeholder text needs no reading time
    }
    emit changed();
}

/// In the live view, Forward runs the ensemble until the next caption.
void Narrator::refreshForward() {
    const bool live = m_index.isLive();
    m_forwardAction->setEnabled(!live || (m_live.capabilities().hasTimeControl && m_live.failureReason().isEmpty()));
    m_forwardAction->setToolTip(live ? tr("Run until the next caption, then pause (Alt+Right)")
                                     : tr("Go to the next caption, or go live after the last caption (Alt+Right)"));
}

Narrator::CaptionParts Narrator::currentText() const {
    const quint64 seq = m_index.shownState().seq();
    if (m_index.isLive() && !m_live.failureReason().isEmpty())
        return {tr("The ensemble has stopped."), asSentence(m_live.failureReason()), {}};
    CaptionParts event = eventText(seq);
    const QString brief = (event.title + u' ' + event.description).trimmed();
    if (const trace::Narration* narration = m_index.captions().narrationAt(seq))
        return {{}, tr("\u201c%1\u201d").arg(translated(narration->message)), brief};
    return event;
}

Narrator::CaptionParts Narrator::eventText(quint64 seq) const {
    if (const auto* command = displayedCommand()) return describeCommand(*command);
    const Caption* caption = m_index.captions().captionAt(seq);
    if (!caption) return {{}, tr("Nothing has happened yet."), {}};
    const CaptionText text = app::captionText(*caption, m_index, m_requests);
    const QString violationText = latestViolationText(seq);
    // The Paxos view already shows this sentence as its headline.
    const bool isHeadline =
        m_index.settings().protocol == Protocol::Paxos && text.explanation == ensembleStatusText(m_index);
    const QString why = isHeadline ? QString() : text.explanation;
    return {tr("%1.", "a title before its sentence").arg(text.title), text.summary,
            violationText.isEmpty() ? why : violationText};
}

/// Describes the latest violation up to record `seq`. Returns an empty string if all invariants hold.
QString Narrator::latestViolationText(quint64 seq) const {
    const std::vector<trace::Violation>& all = m_index.violations();
    const auto newest =
        std::find_if(all.rbegin(), all.rend(), [seq](const trace::Violation& each) { return each.recordSeq <= seq; });
    if (newest == all.rend()) return {};
    // Paxos lessons refer to the invariants as safety rules.
    const bool isPaxos = m_index.settings().protocol == Protocol::Paxos;
    return asSentence(
        (isPaxos ? tr("Safety violated: %1") : tr("Invariant violated: %1")).arg(translated(newest->text)));
}

/// Describes a command. Commands are the root cause of most events.
Narrator::CaptionParts Narrator::describeCommand(const trace::CommandIssued& command) const {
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
    const std::string& text = m_index.tables().text(command.text);
    const QString effect = effectOf(text);
    const QString brief = elidedCommandText(toQString(text));
    if (effect.isEmpty()) return {title(), brief, tr("No event in the ensemble caused this command.")};
    return {title(), effect, tr("Command: %1").arg(brief)};
}

/// Describes the effect of the command `text`: a client request, or the first event that the command caused. Returns an
/// empty string if the command caused no event with a caption.
QString Narrator::effectOf(const std::string& text) const {
    const Result<command::Command> parsed = command::parse(text);
    const auto* request = parsed ? std::get_if<command::ClientRequest>(&*parsed) : nullptr;
    if (request) return tr("%1 sent this request.").arg(capitalizedClientName(request->client));
    constexpr int MaxLookahead = 8;  // a command takes effect within a few captions
    const CaptionLog& log = m_index.captions();
    const quint64 seq = m_index.shownState().seq();
    auto each = std::ranges::upper_bound(log.captions(), seq, {}, [](const Caption& c) { return c.record.seq; });
    for (int i = 0; i < MaxLookahead && each != log.captions().end(); ++i, ++each)
        if (causeOf(*each, log, m_index.records()) == seq)
            return asSentence(app::captionText(*each, m_index, m_requests).title);
    return {};
}

void Narrator::showNotice(const QString& notice) {
    const Caption* caption = m_index.captions().captionAt(m_index.shownState().seq());
    m_notice = asSentence(notice);
    m_noticeCaptionSeq = caption ? caption->record.seq : 0;
    m_noticeTimer.start(MinNoticeMs + NoticeMsPerChar * static_cast<int>(m_notice.size()));
    QCoreApplication::instance()->installEventFilter(this);
    emit noticeChanged();
}

void Narrator::dismissNotice() {
    if (m_notice.isEmpty()) return;
    m_notice.clear();
    QCoreApplication::instance()->removeEventFilter(this);
    emit noticeChanged();
}

/// If one command in a batch is rejected, the other commands do not dismiss the rejection notice.
void Narrator::onCommandFinished() {
    m_textAge.invalidate();
    dismissStaleNotice();
}

void Narrator::dismissStaleNotice() {
    if (m_noticeTimer.interval() - m_noticeTimer.remainingTime() > SameActionMs) dismissNotice();
}

/// Pausing or resuming dismisses the notice, since the user has read it by then.
void Narrator::dismissOnPauseChange() {
    const bool paused = m_live.speedSetting().paused;
    if (std::exchange(m_wasPaused, paused) != paused) dismissNotice();
}

/// Dismisses the notice on Esc. The key event is still delivered to the focused view.
bool Narrator::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::KeyPress && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Escape) dismissNotice();
    return QObject::eventFilter(watched, event);
}

const trace::CommandIssued* Narrator::displayedCommand() const {
    const quint64 seq = m_index.shownState().seq();
    if (m_index.isLive() || !m_index.records().contains(seq)) return nullptr;
    return trace::as<trace::CommandIssued>(m_index.records().at(seq));
}

quint64 Narrator::displayedCause() const {
    const Caption* shown = displayedCommand() ? nullptr : m_index.captions().captionAt(m_index.shownState().seq());
    return shown ? causeOf(*shown, m_index.captions(), m_index.records()) : 0;
}

/// Selects the event that the caption describes, rather than the messages sent after it.
void Narrator::goTo(const Cursor& cursor) {
    dismissNotice();
    const Caption* caption = m_index.captions().captionAt(cursor.recordSeq);
    m_state.selectRecord(caption && caption->lastSeq == cursor.recordSeq ? caption->record.seq : cursor.recordSeq);
    m_state.setCursor(cursor);
}

void Narrator::goBack() {
    if (const auto cursor = m_index.captions().previousCaptionCursor(m_index.shownState().seq())) goTo(*cursor);
}

void Narrator::goForward() {
    if (m_index.isLive()) {
        dismissNotice();
        return emit m_live.nextCaptionRequested();
    }
    if (const auto cursor = m_index.captions().nextCaptionCursor(m_index.shownState().seq())) {
        goTo(*cursor);
    } else {
        goToLive();
    }
}

void Narrator::goToCause() {
    const quint64 cause = displayedCause();
    if (cause == 0) return;
    const Caption* caption = m_index.captions().captionAt(cause);
    const bool hasCaption = caption && caption->record.seq == cause;
    goTo(hasCaption ? m_index.captions().cursorFor(*caption) : Cursor{m_index.records().at(cause).at, cause});
}

void Narrator::goToLive() {
    dismissNotice();
    m_state.setCursor({});
}

}  // namespace qs::app

#include "moc_narrator.cpp"
