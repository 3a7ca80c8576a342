// Information about an ensemble that the window shows but the trace does not contain.
#pragma once

#include <QString>
#include <map>
#include <memory>

#include "app/backend/any_backend_options.h"
#include "app/common/lesson_state.h"
#include "app/workspaces/compare/shared_comparison.h"
#include "app/workspaces/fault_test/fault_test_session.h"
#include "app/workspaces/remote/remote_ensembles.h"

namespace qs::app {

struct WindowInfo {
    BilingualText title;       ///< The scenario name, or empty if no scenario is playing.
    quint64 seed = 0;          ///< The simulation seed, or 0 for a local cluster.
    QString clusterName;       ///< The name of the local cluster, or empty for other backends.
    QString clusterDirectory;  ///< The directory of the local cluster, or empty.
    Capabilities capabilities = SimulatorCapabilities;
    BilingualText question = {};                          ///< The question that the scenario answers. May be empty.
    Challenge challenge = {};                             ///< The challenge being played, if any.
    std::shared_ptr<LessonState> lesson = {};             ///< The lesson being played, or null.
    QHostAddress listenAddress{QHostAddress::LocalHost};  ///< The listen address for external clients.
    QString recordingFile = {};                           ///< The recording or trace file that is shown, if any.
    /// The state of the Compare tab, which outlives this ensemble.
    std::shared_ptr<SharedComparison> comparison = std::make_shared<SharedComparison>();
    /// The connections to remote ensembles, which also outlive this ensemble.
    std::shared_ptr<RemoteEnsembles> remotes = std::make_shared<RemoteEnsembles>();
    /// The fault test on the Debug tab, which also outlives this ensemble.
    std::shared_ptr<FaultTestSession> faultTest = std::make_shared<FaultTestSession>();
    /// Returns the backend type with its seed or name, such as "Simulator - seed 1", in the UI language.
    QString backendSummary() const;
};

WindowInfo windowInfoFor(const AnyBackendOptions& backendOptions);

}  // namespace qs::app
