#include "app/gui/tabs/start/config_export_linux.h"

#include <QDir>
#include <algorithm>

#include "app/cluster/directory/server_files.h"
#include "app/common/net/port_block.h"
#include "app/common/save_file.h"
#include "engine/base/io/trusted_path.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

Result<void> exportServerConfigs(const QString& folder, const EnsembleOptions& options) {
    if (QDir(folder).exists() && !QDir(folder).isEmpty(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot))
        return Error{folder.toStdString(), "the folder is not empty"};
    QS_TRY(io::checkTrustedPath(nativePath(QDir(folder).absolutePath())));

    const simulator::SimulatorConfig& config = options.simulatorConfig;
    cluster::ServerFilesConfig plan{config.membership()};
    plan.protocol = config.protocol;
    plan.limits.tick = std::max(config.tickTime, VirtualTime::ofMs(1));
    plan.limits.initLimit = config.initLimit;
    plan.limits.syncLimit = config.syncLimit;
    plan.settings << u"snapCount=%1"_s.arg(std::max<std::size_t>(config.snapCount, 2));
    if (config.isReadOnlyModeEnabled) plan.settings << u"readonlymode.enabled=true"_s;

    // The client ports come first. They are followed by the quorum port and the election port of each server.
    const int count = plan.membership.allMembers().size();
    const int first = options.clientPort != 0 ? options.clientPort : EnsembleOptions{}.clientPort;
    if (first + 3 * count - 1 > MaxPort)
        return Error{folder.toStdString(), "not enough ports below 65536 (each server needs three)"};

    for (int i = 0; i < count; ++i) {
        const int quorum = first + count + 2 * i;
        plan.ports.push_back(
            {static_cast<quint16>(first + i), static_cast<quint16>(quorum), static_cast<quint16>(quorum + 1)});
    }

    return cluster::writeServerFiles(folder, plan);
}

}  // namespace qs::tabs
