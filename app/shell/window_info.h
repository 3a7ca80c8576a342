// Facts about an ensemble that its window shows and that are not in its trace.
#pragma once

#include <QString>
#include <map>
#include <memory>

#include "app/backend/backend_kind.h"
#include "app/common/lesson_state.h"
#include "app/workspaces/compare/shared_comparison.h"

namespace qs::app {

struct WindowInfo {
    BilingualText title;             ///< name of the scenario; empty if none is played
    quint64 seed = 0;                ///< seed of the simulation; 0 for server processes
    QString folder;                  ///< folder of the servers' zoo.cfg files; empty for a Lab (the simulation)
    std::map<NodeId, QString> logs;  ///< log file of each server process
    Capabilities capabilities = SimulatorCapabilities;
    BilingualText question = {};                   ///< question that the scenario answers; may be empty
    Challenge challenge = {};                      ///< game that the user plays with the ensemble
    std::shared_ptr<LessonState> lesson = {};      ///< the lesson that the run plays; null: it plays none
    QHostAddress listen{QHostAddress::LocalHost};  ///< address of this computer at which programs outside connect
    /// The comparison, which outlives this ensemble.
    std::shared_ptr<SharedComparison> comparison = std::make_shared<SharedComparison>();
    /// Kind of the ensemble with its seed or folder, like "Lab - seed 1", in the language of the window.
    QString badge() const;
};

WindowInfo windowInfoFor(const BackendKind& backendOptions);

}  // namespace qs::app
