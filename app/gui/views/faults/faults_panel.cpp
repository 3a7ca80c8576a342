#include "app/gui/views/faults/faults_panel.h"

#include <QPushButton>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/faults/active_fault_list.h"
#include "app/gui/views/faults/fault_palette.h"
#include "app/gui/views/topology/sites_dialog.h"

namespace qs::views {

FaultsPanel::FaultsPanel(const model::ViewContext& context)
    : m_index(context.run.index),
      m_live(context.live),
      m_sink(context.sink),
      m_palette(new FaultPalette(context.run.index, context.run.viewState, context.sink)),
      m_active(new ActiveFaultList(context.sink)),
      m_sites(ui::named(new QPushButton(tr("Sites...")), QStringLiteral("editSitesInPanel"))) {
    auto* content = new QWidget;
    ui::vbox(content, panelMargins() + QMargins(0, 8, 0, 0),
             {m_active, m_palette, ui::hbox({m_sites, ui::Stretch{}}), ui::Stretch{}})
        ->setSpacing(16);
    setWidget(content);

    m_sites->setFocusPolicy(Qt::TabFocus);
    connect(m_sites, &QPushButton::clicked, this, [this] { editSites(m_index.shownState(), m_sink, this); });

    const auto refresh = [this] {
        if (isVisible()) refreshNow();
    };
    connect(&m_index, &model::TraceIndex::updated, this, refresh);
    connect(&m_index, &model::TraceIndex::cursorChanged, this, refresh);
    connect(&m_live, &model::LiveStatus::ensembleFailed, this, refresh);

    const auto refreshTrigger = [this] { m_active->setArmedTriggerText(m_live.armedTriggerText()); };
    connect(&m_live, &model::LiveStatus::armedTriggerChanged, m_active, refreshTrigger);
    connect(m_active, &ActiveFaultList::disarmRequested, &m_live, &model::LiveStatus::disarmTriggerRequested);

    refreshTrigger();
    refreshNow();
    ui::onEvent(this, QEvent::Show, [this] { refreshNow(); });
}

void FaultsPanel::refreshNow() {
    // The faults of a cluster end with it.
    m_active->setFaults(m_live.hasClusterStopped() && m_index.isLive() ? QList<ActiveFault>() : activeFaults(m_index));
    m_palette->setHidden(m_live.capabilities().isReadOnly);
    m_palette->refreshNow();

    const QString reason = m_sink.disabledReason(command::SetSites{});
    m_sites->setHidden(m_palette->isHidden() || m_index.traits().hasRoles);
    ui::setAvailability(*m_sites, reason, tr("Place the nodes in data centers"));
}

}  // namespace qs::views

#include "moc_faults_panel.cpp"
