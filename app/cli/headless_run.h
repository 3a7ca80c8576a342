// One run of an ensemble without a window. Lines of standard input become commands, and each gets one line of answer on
// standard output, in order. The ensemble lives on its own thread.
#pragma once

#include <QByteArray>
#include <QObject>
#include <QQueue>
#include <memory>

#include "app/backend/api/backend_handle.h"
#include "app/backend/backend_kind.h"
#include "app/backend/daemon/daemon_server.h"
#include "app/cli/line_input.h"
#include "app/cli/local_scenario_runner.h"
#include "app/cli/quit_signals.h"
#include "app/cli/trace_file.h"
#include "engine/simulation/scenario/report.h"

namespace qs::app {

class HeadlessRun : public QObject {
    Q_OBJECT
public:
    /// `trace` may be null. `keep`: see runHeadless(). `play`: a scenario that is played in place of commands, and has
    /// no branches; a Lab has it in its options, too.
    HeadlessRun(const BackendKind& kind, std::unique_ptr<TraceFile> trace, bool asDaemon,
                const std::optional<scenario::Scenario>& play = std::nullopt);
    ~HeadlessRun() override;

    void start();
    /// Stops the ensemble, and handles the signals that it has emitted, such as the last batches of the trace.
    void stop();
    /// How the scenario has ended; none: the run has ended before, or played none.
    const std::optional<scenario::Report>& report() const { return m_report; }
    /// Returns true if the trace could not be written. The result is final only after stop().
    bool traceFailed() const { return m_traceFailed; }
    /// Returns true if standard input could not be read or standard output could not be written.
    bool streamFailed() const { return m_streamFailed; }

private:
    static constexpr int MaxWaitingLines = 1000;

    void connectEnsemble();
    void connectInput();
    void playWith(const BackendKind& kind);
    void endPlay(const scenario::Report& report);
    void takeLine(const QByteArray& text);
    /// Handles waiting lines until one has to wait for the ensemble. Nothing is answered before the ensemble serves.
    void proceed();
    void handle(const QByteArray& text);
    CommandDispatcher::ResponseCallback answered();
    void onEndpoints(const QList<Endpoint>& endpoints);
    void serve();
    void onBatch(const trace::BatchPtr& batch);
    void respond(bool ok, const QString& text);
    void print(const QString& line);
    void failStream(const char* what, int error);
    void finish(int status);

    std::unique_ptr<TraceFile> m_trace;
    BackendHandle m_backend;
    CommandDispatcher m_dispatcher;
    std::unique_ptr<DaemonServer> m_daemonServer;  ///< accepts windows; null: windows cannot connect
    const std::optional<scenario::Scenario> m_scenario;
    std::optional<scenario::Report> m_report;
    std::unique_ptr<LocalScenarioRunner>
        m_localRunner;  ///< plays the scenario with server processes; null: a Lab plays it
    LineInput m_input;
    const QString m_host;       ///< address for clients, without the port
    const QString m_warning;    ///< warning that other computers can connect; empty: they cannot
    const bool m_attached;      ///< another process runs the ensemble, and this one only gives commands
    const bool m_isLeaderless;  ///< the ensemble serves without a leader, from the start
    QuitSignals m_quit;
    /// Waiting lines; a null entry is the end of input.
    QQueue<QByteArray> m_lines;
    QStringList m_addresses;       ///< addresses for clients, like "127.0.0.1:2181"
    bool m_hadError = false;       ///< a command was answered with `error`
    bool m_serving = false;        ///< the ensemble has served, and the line `serving` was printed
    bool m_startTimedOut = false;  ///< commands are carried out, though no leader has served
    bool m_busy = false;           ///< a command waits for its answer
    bool m_finished = false;
    bool m_traceFailed = false;
    bool m_streamFailed = false;
};

}  // namespace qs::app
