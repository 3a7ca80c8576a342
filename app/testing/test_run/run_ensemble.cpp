#include "app/testing/test_run/run_ensemble.h"

#include <QTimer>

#include "app/common/net/listen_address.h"
#include "app/common/process/diagnostic.h"
#include "app/common/strings/to_qstring.h"

namespace qs::testing {

RunEnsemble::RunEnsemble(const cluster::AnyBackendOptions& kind, const backend::RunScope& scope)
    : m_scope(scope),
      m_listenAddress(cluster::listenAddressOf(kind)),
      m_capabilities(cluster::capabilitiesOf(kind)),
      m_backend(cluster::makeBackend(kind)) {
    if (const auto* named = std::get_if<cluster::DaemonBackendOptions>(&kind)) {
        for (const auto& [id, server] : named->servers.servers)
            m_endpoints.append({id, server.ports.clientPort});
    }

    const backend::Backend* source = &m_backend.backend();
    const bool hasLeader = traitsOf(cluster::settingsOf(kind).protocol).hasLeader;
    connect(source, &backend::Backend::endpointsChanged, this,
            [this, hasLeader](const QList<ReplicaEndpoint>& endpoints) {
                if (!endpoints.isEmpty()) m_endpoints = withLastKnownPorts(endpoints, m_endpoints);
                if (!hasLeader && !m_endpoints.isEmpty()) emit serving();
            });
    connect(source, &backend::Backend::leaderChanged, this, [this](NodeId leader) {
        m_leader = leader;
        if (leader) emit serving();
    });
}

QString RunEnsemble::hosts() const {
    return connectString(m_endpoints, net::advertisedHost(m_listenAddress));
}

void RunEnsemble::start() {
    if (const QString warning = net::exposureWarning(m_listenAddress); !warning.isEmpty())
        process::printDiagnostic(warning);
    m_backend.start();
}

template <class Parameter>
void RunEnsemble::repeatCall(void (backend::RunControl::*method)(Parameter), const std::decay_t<Parameter>& argument,
                             const std::function<void()>& next) {
    constexpr int RepeatIntervalMs = 10;
    constexpr int LongWaitMs = 10'000;
    m_dispatcher.call(method, argument, [=, this](bool ok, const Text& awaited) {
        if (!ok) return emit refused(awaited.english);
        if (awaited.empty()) return next();

        if (m_waitTime.isValid() && m_waitTime.hasExpired(LongWaitMs)) {
            process::printDiagnostic(toQString("waiting for " + awaited.english));
            m_waitTime.invalidate();
        }
        QTimer::singleShot(RepeatIntervalMs, this, [=, this] { repeatCall(method, argument, next); });
    });
}

void RunEnsemble::beginRun(const std::function<void()>& next) {
    const bool isSimulated = m_capabilities.canPlayScenarios;
    if (isSimulated) return next();

    m_waitTime.start();
    repeatCall(&backend::RunControl::beginRun, m_scope, next);
}

void RunEnsemble::endRun(const std::function<void()>& next) {
    if (!isShared()) return next();

    m_waitTime.start();
    repeatCall(&backend::RunControl::endRun, m_scope.program.run, next);
}

}  // namespace qs::testing

#include "moc_run_ensemble.cpp"
