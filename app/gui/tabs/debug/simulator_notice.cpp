#include "app/gui/tabs/debug/simulator_notice.h"

#include "app/common/strings/plain_text.h"
#include "app/gui/ui/widgets/page_button.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

SimulatorNotice::SimulatorNotice(ClusterHooks hooks)
    : Notice(u"simulatorNotice"_s),
      m_hooks(std::move(hooks)),
      m_open(addButton(u"debugRealCluster"_s)),
      m_simulation(addButton(u"debugSimulation"_s, tr("Debug the simulation"))) {
    setContentsMargins(12, 6, 12, 6);
    connect(m_open, &QPushButton::clicked, this, [this] {
        if (m_cluster.isEmpty()) return m_hooks.startCluster();
        m_hooks.openCluster(m_cluster);
    });
}

void SimulatorNotice::refresh(bool isWithheld) {
    m_simulation->setVisible(isWithheld);
    if (isWithheld) {
        setMessage(
            tr("Quorumscope cannot debug the ensemble at %1, because it records only the servers that it runs. To "
               "learn what happened there, open the logs of its servers.")
                .arg(abbreviated(m_hooks.remoteAddress())),
            ui::Tone::Info);
    } else if (const QString remote = m_hooks.remoteAddress(); !remote.isEmpty()) {
        setMessage(tr("This tab shows a simulation, not the ensemble at %1. Quorumscope can record only "
                      "the servers that it runs.")
                       .arg(abbreviated(remote)),
                   ui::Tone::Info);
    } else {
        setMessage(tr("This is a simulation. To debug real server processes, use a local cluster."), ui::Tone::Info);
    }

    m_cluster = m_hooks.runningCluster();
    m_open->setPlainText(m_cluster.isEmpty() ? tr("Start a local cluster")
                                             : tr("Open the cluster \"%1\"").arg(abbreviated(m_cluster)));
}

}  // namespace qs::tabs
