#include "app/gui/tabs/debug/simulator_notice.h"

#include <QPainter>

#include "app/common/strings/plain_text.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/ui/widgets/wrapped_label.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

SimulatorNotice::SimulatorNotice(ClusterHooks hooks, QWidget* parent)
    : QWidget(parent),
      m_hooks(std::move(hooks)),
      m_text(ui::named(new ui::WrappedLabel(this), u"simulatorNotice"_s)),
      m_open(ui::named(new ui::PageButton({}, this), u"debugRealCluster"_s)) {
    m_text->setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_open->setPrimary(true);
    m_open->setCompact(true);
    ui::hbox(this, {16, 6, 16, 6}, {{m_text, 1}, m_open});

    connect(m_open, &QPushButton::clicked, this, [this] {
        if (m_cluster.isEmpty()) return m_hooks.startCluster();
        m_hooks.openCluster(m_cluster);
    });
}

void SimulatorNotice::refresh() {
    if (const QString remote = m_hooks.remoteAddress(); !remote.isEmpty()) {
        m_text->setWrappedText(tr("This tab shows a simulation, not the ensemble at %1. Quorumscope can record only "
                                  "the servers that it runs.")
                                   .arg(abbreviated(remote)));
    } else {
        m_text->setWrappedText(tr("This is a simulation. To debug real server processes, use a local cluster."));
    }

    m_cluster = m_hooks.runningCluster();
    m_open->setPlainText(m_cluster.isEmpty() ? tr("Start a local cluster")
                                             : tr("Open the cluster \"%1\"").arg(abbreviated(m_cluster)));
}

void SimulatorNotice::paintEvent(QPaintEvent*) {
    QPainter(this).fillRect(rect(), ui::themeOf(palette()).selectionBackground);
}

}  // namespace qs::tabs
