#include "app/testing/run/run_ensemble.h"

#include <QTimer>

#include "app/net/listen_address.h"
#include "app/process/diagnostic.h"

namespace qs::app {

RunEnsemble::RunEnsemble(const AnyBackendOptions& kind, const RunScope& scope)
    : m_scope(scope),
      m_listenAddress(listenAddressOf(kind)),
      m_capabilities(capabilitiesOf(kind)),
      m_backend(makeBackend(kind)) {
    if (const auto* named = std::get_if<DaemonBackendOptions>(&kind)) {
        for (const auto& [id, server] : named->servers.servers)
            m_endpoints.append({id, server.ports.clientPort});
    }

    const Backend* source = &m_backend.backend();
    const bool hasLeader = traitsOf(settingsOf(kind).protocol).hasLeader;
    connect(source, &Backend::endpointsChanged, this, [this, hasLeader](const QList<ReplicaEndpoint>& endpoints) {
        if (!endpoints.isEmpty()) m_endpoints = withLastKnownPorts(endpoints, m_endpoints);
        if (!hasLeader && !m_endpoints.isEmpty()) emit serving();
    });
    connect(source, &Backend::leaderChanged, this, [this](NodeId leader) {
        m_leader = leader;
        if (leader) emit serving();
    });
}

QString RunEnsemble::hosts() const {
    return connectString(m_endpoints, advertisedHost(m_listenAddress));
}

void RunEnsemble::start() {
    if (const QString warning = exposureWarning(m_listenAddress); !warning.isEmpty()) printDiagnostic(warning);
    m_backend.start();
}

template <class Parameter>
void RunEnsemble::repeatCall(void (RunControl::*method)(Parameter), const std::decay_t<Parameter>& argument,
                             const std::function<void()>& next) {
    constexpr int RepeatIntervalMs = 10;
    constexpr int LongWaitMs = 10'000;
    m_dispatcher.call(method, argument, [=, this](bool ok, const Text& awaited) {
        if (!ok) return emit refused(awaited.english);
        if (awaited.empty()) return next();

        if (m_waitTime.isValid() && m_waitTime.hasExpired(LongWaitMs)) {
            printDiagnostic(QString::fromStdString("waiting for " + awaited.english));
            m_waitTime.invalidate();
        }
        QTimer::singleShot(RepeatIntervalMs, this, [=, this] { repeatCall(method, argument, next); });
    });
}

void RunEnsemble::beginRun(const std::function<void()>& next) {
    const bool isSimulated = m_capabilities.canPlayScenarios;
    if (isSimulated) return next();
    m_waitTime.start();
    repeatCall(&RunControl::beginRun, m_scope, next);
}

void RunEnsemble::endRun(const std::function<void()>& next) {
    if (!isShared()) return next();
    m_waitTime.start();
    repeatCall(&RunControl::endRun, m_scope.program.run, next);
}

}  // namespace qs::app

#include "moc_run_ensemble.cpp"
