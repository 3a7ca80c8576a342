// Finds the words for the sentence bar: the newest notable event up to the shown moment, or what the scenario says
// there. The actions walk from event to event: back, forward, to the cause, and to the present. In the present, forward
// lets the run go on to its next event. The narrator also keeps the notice to the user, which goes with the next act of
// the user, on Esc, and once it was read with the next event.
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
    /// Three parts of what there is to say: the event in a few words, in a sentence, and the reason. Each may be empty.
    struct Text {
        QString title;
        QString description;
        QString explanation;
        bool operator==(const Text&) const = default;
    };

    explicit Narrator(const Context& context, QObject* parent = nullptr);

    /// Time in milliseconds for which `words` stand after `before`, so that they can be read.
    static int readingMs(const Text& newText, const Text& before);

    const Text& captionText() const { return m_captionText; }
    /// A sentence that is about no event of the run; empty: there is none.
    const QString& notice() const { return m_notice; }
    QAction* backAction() const { return m_backAction; }
    QAction* forwardAction() const { return m_forwardAction; }
    QAction* whyAction() const { return m_whyAction; }
    QAction* goToLiveAction() const { return m_goToLiveAction; }
    void refreshNow();
    void dismissNotice();
    /// Drops a notice that is not about the deed just done.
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
    /// The command, if the past is shown right after one; else null.
    const trace::CommandIssued* displayedCommand() const;
    /// Seq of the record that caused the shown event; 0: there is none.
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
    int m_readingMs = 0;      ///< time that it takes to read m_captionText
    QElapsedTimer m_textAge;  ///< since m_captionText changed; not valid: they may change at once
    QString m_notice;
    quint64 m_noticeCaptionSeq = 0;  ///< record of the caption at which the notice came
    QTimer m_noticeTimer;  ///< runs while the notice is too new to give way to an event that the user did not cause
    bool m_wasPaused;
    QTimer m_timer;
};

}  // namespace qs::app
