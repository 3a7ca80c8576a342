// Command line with completion and history. Above it is the log of LiveStatus: the commands that the ensemble answered,
// typed or clicked, with the answers. A command with a syntax error is not sent; the error is shown below the line.
#pragma once

#include <QPointer>
#include <QStringList>
#include <QTimer>
#include <QWidget>

#include "app/model/history/trace_index.h"
#include "app/model/run/live_status.h"
#include "app/model/store/command_sink.h"

class QCompleter;
class QLabel;
class QLineEdit;
class QStringListModel;
class QToolButton;

namespace qs::app {

class LongLineEdit;
class RequestTracker;

class CommandConsole : public QWidget {
    Q_OBJECT
public:
    CommandConsole(const TraceIndex& index, CommandSink& sink, LiveStatus& live, QWidget* parent = nullptr);

    /// Lets Tab complete the names of all clients of the run. Requires: `requests` outlive the console.
    void setClients(const RequestTracker& requests) { m_requests = &requests; }
    /// Takes over the command that was typed into another console and not given.
    void copyInputFrom(const CommandConsole& other);
    /// Moves the keyboard focus to the line. Esc moves it back.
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

    const TraceIndex& m_index;
    CommandSink& m_sink;
    LiveStatus& m_live;
    const RequestTracker* m_requests = nullptr;  ///< null: only the names that were typed are known
    QLineEdit* m_line;
    QPointer<QWidget> m_previousFocus;  ///< widget that had the focus before focusInput()
    QLabel* m_response;
    LongLineEdit* m_log;
    QToolButton* m_more;
    QStringListModel* m_candidates;
    QCompleter* m_completer;
    qsizetype m_completedFrom = 0;
    quint64 m_written = 0;  ///< number of lines of LiveStatus::totalLineCount() that the log shows or has dropped
    QTimer m_flushTimer;
    QStringList m_history;
    qsizetype m_historyIndex = 0;  ///< position in the history; m_history.size(): the new line
    QString m_draft;               ///< text of the new line while the user looks at older ones
};

}  // namespace qs::app
