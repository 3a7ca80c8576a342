// Provides the text of the caption bar: the latest notable event up to the displayed time, or the scenario's narration
// at that point. Its actions navigate to the previous event, the next event, an event's cause and the live state. When
// live, Forward runs to the next event. The narrator also owns the current notice. A notice is dismissed by the user's
// next action, by Esc, or by the next event once there has been time to read it.
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include "app/model/run/context.h"

class QAction;

namespace qs::app {

class Narrator : public QObject {
    Q_OBJECT
public:
    /// The parts of a caption: a short title, a one-sentence description and an explanation. Any of them may be empty.
    struct Text {
        QString title;
        QString description;
        QString explanation;
        bool operator==(const Text&) const = default;
    };

    explicit Narrator(const Context& context, QObject* parent = nullptr);

    /// Returns how long, in milliseconds, `newText` must stay on screen to be read when it replaces `before`.
    static int readingMs(const Text& newText, const Text& before);

    const Text& captionText() const { return m_captionText; }
    /// Returns the current notice, which is a message unrelated to any event, or an empty string.
    const QString& notice() const { return m_notice; }
    QAction* backAction() const { return m_backAction; }
    QAction* forwardAction() const { return m_forwardAction; }
    QAction* whyAction() const { return m_whyAction; }
    QAction* goToLiveAction() const { return m_goToLiveAction; }
    void refreshNow();
    void dismissNotice();
    /// Dismisses the notice unless it concerns the action that was just performed.
    void dismissStaleNotice();

signals:
    void changed();
    void noticeChanged();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QAction* makeAction(const QString& text, const QString& shortText, const QKeySequence& keys,
                        void (Narrator::*handler)());
    void refreshLater();
    void refreshWhenRead();
    void refreshForward();
    Text currentText() const;
    Text eventText(quint64 seq) const;
    QString latestViolationText(quint64 seq) const;
    Text describeCommand(const trace::CommandIssued& command) const;
    QString effectOf(const std::string& text) const;
    /// When viewing history right after a command, returns that command. Otherwise returns null.
    const trace::CommandIssued* displayedCommand() const;
    /// Returns the seq of the record that caused the displayed event, or 0 if there is none.
    quint64 displayedCause() const;
    void showNotice(const QString& notice);
    void onCommandFinished();
    void dismissOnPauseChange();
    void goTo(const Cursor& cursor);
    void goBack();
    void goForward();
    void goToCause();
    void goToLive();

    const TraceIndex& m_index;
    const RequestTracker& m_requests;
    ViewState& m_state;
    LiveStatus& m_live;
    QAction* m_backAction;
    QAction* m_forwardAction;
    QAction* m_whyAction;
    QAction* m_goToLiveAction;
    Text m_captionText;
    int m_readingMs = 0;      ///< Time needed to read the current text.
    QElapsedTimer m_textAge;  ///< Time since the text changed. Invalid if the text may be replaced immediately.
    QString m_notice;
    quint64 m_noticeCaptionSeq = 0;  ///< The record of the caption that was current when the notice appeared.
    QTimer m_noticeTimer;  ///< While this timer runs, events that the user did not cause do not dismiss the notice.
    bool m_wasPaused;
    QTimer m_timer;
};

}  // namespace qs::app
