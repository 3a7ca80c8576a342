#include "app/workspaces/explore/ensemble_row.h"

#include <utility>

#include "app/ui/widgets/large_button.h"
#include "app/views/faults/fault_panel.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int EnsembleRefreshMs = 100;

}  // namespace

QString textOf(const std::vector<command::Command>& commands) {
    QStringList lines;
    for (const command::Command& each : commands)
        lines << commandText(each);
    return lines.join(u'\n');
}

EnsembleRow::EnsembleRow(const Context& context, QWidget* parent)
    : ButtonRow(parent),
      m_context(context),
      m_manualDeliveryText(tr("Manual delivery: messages wait until you deliver them")) {}

void EnsembleRow::finish() {
    m_heal = add(Icon::Heal, u"largeHeal"_s, tr("Heal"));
    connect(m_heal, &LargeButton::clicked, this, [this] { healEverything(m_context); });
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &EnsembleRow::refresh);
    connect(&m_context.run.index, &TraceIndex::updated, this, [this] {
        if (!m_soon.isActive()) m_soon.start(EnsembleRefreshMs);
    });
    connect(&m_context.live, &LiveStatus::refreshRequested, this, &EnsembleRow::refresh);
    connect(&m_context.run.index, &TraceIndex::cursorChanged, this, &EnsembleRow::refresh);
    connect(&m_context.live, &LiveStatus::trapChanged, this, &EnsembleRow::refresh);
    connect(&m_context.live, &LiveStatus::timeChanged, this, [this, wasByHand = false]() mutable {
        const bool byHand = m_context.live.speedSetting().byHand;
        if (std::exchange(wasByHand, byHand) != byHand || !m_context.run.index.isLive()) refresh();
    });
    refresh();
}

QString EnsembleRow::historyStatusText() const {
    if (!m_context.live.capabilities().timeControl) return tr("Viewing history. The servers are still running.");
    return m_context.live.speedSetting().paused ? tr("Viewing history. The simulation is paused.")
                                                : tr("Viewing history. The simulation is still running.");
}

void EnsembleRow::refresh() {
    const TraceIndex& index = m_context.run.index;
    const QString past = index.isLive() ? QString() : m_context.sink.whyNot(command::HealAll{});
    refreshButtons(past);
    const QList<ActiveFault> faults = activeFaults(index);
    const bool any = !faults.isEmpty() || !m_context.live.trap().isEmpty();
    const QString why = !past.isEmpty() ? past : any ? QString() : tr("There are no active faults.");
    setPossible(*m_heal, why, textOf(remediesOf(faults)));

    const QString& trap = m_context.live.trap();
    if (!past.isEmpty()) return setStatusText(historyStatusText());
    if (!trap.isEmpty()) return setStatusText(tr("Armed: %1").arg(trap));
    if (faults.isEmpty()) return setStatusText(m_context.live.speedSetting().byHand ? m_manualDeliveryText : QString());
    if (faults.size() > 1) return setStatusText(tr("%n active fault(s)", nullptr, static_cast<int>(faults.size())));
    const ActiveFault& only = faults.first();
    setStatusText(only.brief.isEmpty() ? only.label : tr("Active: %1").arg(only.brief));
}

}  // namespace qs::app

#include "moc_ensemble_row.cpp"
