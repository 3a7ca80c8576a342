// An ensemble of server processes that survives this process, because a background process runs it: the keeper, which
// is `quorumscope --headless --keep-running`. start() connects to the keeper of the ensemble, or starts one if there is
// none. The whole trace since the ensemble's start is read from the keeper.
#pragma once

#include <QLocalSocket>
#include <QQueue>
#include <QTimer>
#include <optional>

#include "app/backend/daemon/daemon_protocol.h"
#include "app/backend/local/local_ensemble.h"
#include "engine/trace/stream/stream_reader.h"

namespace qs::app {

class DaemonBackend : public Backend, public DaemonControl {
    Q_OBJECT
public:
    explicit DaemonBackend(const LocalEnsembleOptions& options);
    ~DaemonBackend() override;

    void start() override;
    /// Disconnects; the ensemble goes on. After end(), waits up to 5 s for the end of the servers before it
    /// disconnects.
    void stop() override;
    void end() override;
    void execute(const qs::command::Command& command, qs::trace::CommandSource source) override;
    Text unsupportedReason(const qs::command::Command& command) const override { return localRefusal(command); }
    void reportStatus() override;

private:
    /// Searching: no keeper accepts a connection yet. Connected: the keeper's Hello has not come yet. Greeted: Hello
    /// has come. Ending: the keeper was told to end, and still runs. Ended: nothing more is read.
    enum class Stage : quint8 { Searching, Connected, Greeted, Ending, Ended };

    bool isConnected() const { return m_stage != Stage::Searching && m_stage != Stage::Ended; }
    void connectOnce();
    void launchDaemon();
    void onConnected();
    void onRefused();
    void onDisconnected();
    void read();
    bool readOnce();
    void completeNextRequest(bool ok, const Text& text);
    void failPendingRequests();
    bool take(const daemon_protocol::Message& message);
    bool takeTrace(const daemon_protocol::Trace& message);
    void sendUpTrace();
    struct PendingRequest {
        QString command;  ///< empty: a request for the status
        QString shown;    ///< the same without a password
    };

    void sendRequest(const PendingRequest& request);
    void giveUp(const Text& why);
    QString daemonLogPath() const;

    const LocalEnsembleOptions m_options;
    std::unique_ptr<QLocalSocket> m_socket;
    std::unique_ptr<QTimer> m_again;  ///< timer for the next attempt to connect or to read
    qint64 m_daemonPid = 0;           ///< process id of the keeper that this object started; 0: none
    qint64 m_logBegin = 0;            ///< length of the file daemonLogPath() before the process m_daemonPid started
    qint64 m_tries = 0;               ///< number of refused connections
    qint64 m_triesAfterAll = 0;       ///< number of refused connections since the process m_daemonPid has ended
    Stage m_stage = Stage::Searching;
    daemon_protocol::Decoder m_said;
    std::string m_pieces;  ///< the trace sections that m_reader reads
    std::optional<trace::StreamReader> m_reader;
    trace::Batch m_read;  ///< the trace that was read and not sent up yet
    VirtualTime m_sentUpTo;
    trace::Tables m_tables;
    check::Suite m_suite;
    QQueue<PendingRequest> m_pending;  ///< those without an answer yet
};

}  // namespace qs::app
