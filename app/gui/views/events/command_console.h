// The console: a command line with completion and history. A log above it shows all commands (typed or clicked) and
// their responses. A command with a syntax error is not sent, and the error is shown below the input.
#pragma once

#include <QPointer>
#include <QStringList>
#include <QWidget>

#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/model/index/trace_index.h"
#include "app/model/run/live_status.h"
#include "app/model/store/command_sink.h"

class QCompleter;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QStringListModel;
class QToolButton;

namespace qs::analysis {
class RequestTracker;
}

namespace qs::views {

class CommandConsole : public QWidget {
    Q_OBJECT
public:
    CommandConsole(const model::TraceIndex& index, model::CommandSink& sink, model::LiveStatus& live,
                   QWidget* parent = nullptr);

    /// Enables tab completion for the names of all clients in the run. `requests` must outlive the console.
    void setRequestTracker(const analysis::RequestTracker& requests) { m_requests = &requests; }
    /// Focuses the input field. Pressing Esc restores the previous focus.
    void focusInput();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void makeLog();
    void makeInput();
    void run();
    void flushLog();
    void showResponse(const QString& response);
    QString statusText() const;
    void showError(const QString& problem);
    bool handleKey(int key);
    bool restoreFocus();
    void navigateHistory(int step);
    void complete();
    void applyCompletion(const QString& word);

    const model::TraceIndex& m_index;
    model::CommandSink& m_sink;
    model::LiveStatus& m_live;
    /// Provides client names for tab completion. If null, only names that the user has typed are completed.
    const analysis::RequestTracker* m_requests = nullptr;
    QLineEdit* m_line;
    QPointer<QWidget> m_previousFocus;  ///< The widget that had focus before focusInput().
    QLabel* m_response;
    QPlainTextEdit* m_log;
    QToolButton* m_logToggle;
    QStringListModel* m_candidates;
    QCompleter* m_completer;
    qsizetype m_completedFrom = 0;
    quint64 m_written = 0;  ///< Number of LiveStatus lines that have been appended to the log or skipped.
    ui::SingleShotTimer m_flushTimer{this, &CommandConsole::flushLog};
    QStringList m_history;
    qsizetype m_historyIndex = 0;  ///< Equals m_history.size() while a new command is being edited.
    QString m_draft;               ///< The new command, saved while the user browses the history.
};

}  // namespace qs::views
