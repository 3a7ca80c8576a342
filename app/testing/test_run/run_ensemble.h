// The ensemble of one run: its backend, which runs on its own thread, and what the run knows about its servers.
#pragma once

#include <QElapsedTimer>

#include "app/backend/api/command_dispatcher.h"
#include "app/cluster/backend_factory/any_backend_options.h"

namespace qs::testing {

class RunEnsemble : public QObject {
    Q_OBJECT
public:
    RunEnsemble(const cluster::AnyBackendOptions& kind, const backend::RunScope& scope);

    backend::BackendHandle& backend() { return m_backend; }
    backend::CommandDispatcher& dispatcher() { return m_dispatcher; }
    const Capabilities& capabilities() const { return m_capabilities; }
    /// Returns true for a named cluster, which was running before the run, and which others can use too.
    bool isShared() const { return m_capabilities.runsInBackground; }
    NodeId leader() const { return m_leader; }
    /// Returns the connect string, which is empty while no server is listening.
    QString hosts() const;

    void start();
    /// Calls `next` when the ensemble is ready for this run. See RunControl::beginRun().
    void beginRun(const std::function<void()>& next);
    /// Calls `next` when nothing of this run is left in a shared cluster. See RunControl::endRun().
    void endRun(const std::function<void()>& next);

signals:
    /// The ensemble can serve clients. This is emitted again for each new leader.
    void serving();
    /// The ensemble has refused to begin or to end the run.
    void refused(const std::string& reason);

private:
    /// Calls a function of RunControl until it is done, and then calls `next`.
    template <class Parameter>
    void repeatCall(void (backend::RunControl::*method)(Parameter), const std::decay_t<Parameter>& argument,
                    const std::function<void()>& next);

    const backend::RunScope m_scope;
    const QHostAddress m_listenAddress;
    const Capabilities m_capabilities;
    backend::BackendHandle m_backend;
    backend::CommandDispatcher m_dispatcher{m_backend};
    QList<ReplicaEndpoint> m_endpoints;
    NodeId m_leader;
    QElapsedTimer m_waitTime;  ///< Valid until a long wait of repeatCall() has been explained.
};

}  // namespace qs::testing
