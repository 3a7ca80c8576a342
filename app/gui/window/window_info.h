// Information about an ensemble that the window shows but the trace does not contain.
#pragma once

#include <QString>
#include <memory>

#include "app/backend/recording_files/history_copy.h"
#include "app/cluster/backend_factory/any_backend_options.h"
#include "app/common/lesson_state.h"

namespace qs::window {

struct WindowInfo {
    BilingualText title;  ///< The scenario name, or empty if no scenario is playing.
    quint64 seed = 0;     ///< The simulation seed, or 0 for a local cluster.
    QString clusterName;  ///< The name of the local cluster, or empty for other backends.
    Capabilities capabilities = SimulatorCapabilities;
    BilingualText question = {};                            ///< The question that the scenario answers. May be empty.
    std::shared_ptr<LessonState> lesson = {};               ///< The lesson being played, or null.
    QString clientHost = QStringLiteral("127.0.0.1");       ///< The host to which external clients connect.
    QString exposureWarning = {};                           ///< Set if other computers can connect.
    QString recordingFile = {};                             ///< The recording or trace file that is shown, if any.
    std::shared_ptr<const analysis::LogHistory> logs = {};  ///< The logs of servers that are shown, if any.
    bool isFreeRun = false;       ///< True if the ensemble is live, and no scenario or saved run drives it.
    bool showsZnodeTree = false;  ///< True if the lesson asks for the tree beside its stage.
    backend::HistoryCopier history = {};
    /// Returns the backend type with its seed or name, such as "Simulator - seed 1", in the UI language.
    QString backendSummary() const;
};

/// Whether the view of a lesson is `view tab znodes`.
bool asksForZnodeTree(const std::optional<scenario::SavedView>& view);

WindowInfo windowInfoFor(const cluster::AnyBackendOptions& backendOptions);

}  // namespace qs::window
