#include "app/gui/tabs/start/ensemble_options.h"

#include <QSettings>

#include "app/common/strings/to_qstring.h"
#include "engine/simulation/scenario/ensemble_line.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

QString scenarioEnsembleLine(const EnsembleOptions& options) {
    return toQString(scenario::formatEnsembleLine(options.simulatorConfig));
}

std::optional<QString> commandLineOf(const EnsembleOptions& options) {
    const simulator::SimulatorConfig& config = options.simulatorConfig;
    simulator::SimulatorConfig expressible;
    if (traitsOf(config.protocol).hasLeader) expressible.protocol = config.protocol;
    expressible.voterCount = config.voterCount;
    expressible.observerCount = config.observerCount;
    expressible.seed = config.seed;

    const bool isExpressible = scenario::formatEnsembleLine(expressible) == scenario::formatEnsembleLine(config);
    if (!isExpressible || options.clientPort == 0) return {};

    QString line = u"quorumscope --servers %1 --observers %2 --seed %3 --port %4"_s.arg(config.voterCount)
                       .arg(config.observerCount)
                       .arg(config.seed)
                       .arg(options.clientPort);
    if (config.protocol != DefaultProtocol) line += u" --protocol "_s + toQString(config.protocol);
    if (options.startsPaused) line += u" --paused"_s;
    return line;
}

EnsembleOptions loadEnsembleOptions(const QSettings& settings) {
    EnsembleOptions out;
    const auto last = scenario::parseEnsembleLine(settings.value(u"newEnsemble/line"_s).toString().toStdString());
    if (last) out.simulatorConfig = *last;
    if (!settings.value(u"newEnsemble/externalClients"_s, true).toBool()) out.clientPort = 0;
    out.startsPaused = settings.value(u"newEnsemble/paused"_s).toBool();
    return out;
}

void saveEnsembleOptions(QSettings& settings, const EnsembleOptions& options) {
    settings.setValue(u"newEnsemble/line"_s, scenarioEnsembleLine(options));
    // Paxos does not support external clients, so saving Paxos options must not overwrite the stored preference for
    // external clients.
    if (traitsOf(options.simulatorConfig.protocol).hasZnodes)
        settings.setValue(u"newEnsemble/externalClients"_s, options.clientPort != 0);
    settings.setValue(u"newEnsemble/paused"_s, options.startsPaused);
}

}  // namespace qs::tabs
