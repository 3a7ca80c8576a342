#include "app/workspaces/start/new_ensemble.h"

#include <QSettings>

#include "engine/simulation/scenario/ensemble_line.h"

namespace qs::app {

using namespace Qt::StringLiterals;

QString scenarioLine(const NewEnsemble& wanted) {
    return QString::fromStdString(scenario::formatEnsembleLine(wanted.simulator));
}

std::optional<QString> commandLine(const NewEnsemble& wanted) {
    sim::SimulatorConfig sayable;
    sayable.voters = wanted.simulator.voters;
    sayable.observers = wanted.simulator.observers;
    sayable.seed = wanted.simulator.seed;
    if (scenario::formatEnsembleLine(sayable) != scenario::formatEnsembleLine(wanted.simulator) ||
        wanted.clientPort == 0)
        return {};
    const QString line = u"quorumscope --replicas %1 --observers %2 --seed %3 --client-port %4"_s.arg(sayable.voters)
                             .arg(sayable.observers)
                             .arg(sayable.seed)
                             .arg(wanted.clientPort);
    return wanted.paused ? line + u" --paused"_s : line;
}

NewEnsemble lastEnsemble(const QSettings& settings) {
    NewEnsemble out;
    const auto last = scenario::parseEnsembleLine(settings.value(u"newEnsemble/line"_s).toString().toStdString());
    if (last) out.simulator = *last;
    if (!settings.value(u"newEnsemble/externalClients"_s, true).toBool()) out.clientPort = 0;
    out.paused = settings.value(u"newEnsemble/paused"_s).toBool();
    return out;
}

void rememberEnsemble(QSettings& settings, const NewEnsemble& wanted) {
    settings.setValue(u"newEnsemble/line"_s, scenarioLine(wanted));
    if (wanted.simulator.protocol != Protocol::Paxos)  // it has no outside clients, whatever the user wants elsewhere
        settings.setValue(u"newEnsemble/externalClients"_s, wanted.clientPort != 0);
    settings.setValue(u"newEnsemble/paused"_s, wanted.paused);
}

}  // namespace qs::app
