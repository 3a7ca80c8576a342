#include "app/gui/tabs/compare/compare_button_row.h"

#include <QMenu>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/large_button.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

CompareButtonRow::CompareButtonRow(const compare::Workload& load, QWidget* parent)
    : ButtonRow(parent),
      m_workloadText(
          tr("%1 requests per second per node, %2% reads").arg(load.requestsPerSecond).arg(load.readPercent)),
      m_start(addLargeButton(ui::Icon::Resume, u"compareStart"_s, tr("Start over"))),
      m_partition(addLargeButton(ui::Icon::Partition, u"compareCut"_s, tr("Partition 3 | 2"))),
      m_heal(addLargeButton(ui::Icon::Heal, u"compareHeal"_s, tr("Heal"))) {
    m_heal->setShortcut(QKeySequence(u"Ctrl+Shift+H"_s));  // same shortcut as the Heal action of the main ensemble

    auto* menu = ui::named(m_partition->addMenu(), u"compareFaults"_s);
    for (const auto& [preset, text] : presetMenuItems()) {
        if (preset == FaultPreset::FlappingLink) menu->addSeparator();
        menu->addAction(text, this, [this, chosen = preset] { emit presetRequested(chosen); });
    }

    connect(m_start, &ui::LargeButton::clicked, this, &CompareButtonRow::startRequested);
    connect(m_partition, &ui::LargeButton::clicked, this,
            [this] { emit presetRequested(FaultPreset::LeaderInMajority); });
    connect(m_heal, &ui::LargeButton::clicked, this, &CompareButtonRow::healRequested);

    refresh(nullptr);
}

QString CompareButtonRow::faultsDisabledReason(const ComparisonState* state) {
    if (!state) return tr("The systems are starting.");
    if (state->isViewingHistory()) return tr("You are viewing history. Click \"Go to live\" first.");
    if (state->isFinished) return tr("The comparison has finished. Click \"Start over\" to run a new one.");
    return {};
}

void CompareButtonRow::refresh(const ComparisonState* state) {
    const bool isFinished = state && state->isFinished;
    // A fault that is only scheduled counts too, because Heal cancels it.
    const bool hasFaults = state && (!state->faults.isEmpty() || !state->nextCommandTime().isNever());
    const QString disabledReason = faultsDisabledReason(state);
    const bool hasNothingToHeal = disabledReason.isEmpty() && !hasFaults;

    setStatusText(state && state->activePartition() ? tr("Partitions are inevitable. You choose the trade-off.")
                                                    : m_workloadText);

    // Once the systems have started, the user can always start over.
    ui::setAvailability(*m_start, state ? QString() : disabledReason,
                        tr("Start both systems from scratch with the same workload"));
    ui::setAvailability(*m_partition, disabledReason,
                        tr("Partition both systems in the same way. Click the arrow for other faults."));
    ui::setAvailability(*m_heal, hasNothingToHeal ? tr("There are no active faults.") : disabledReason,
                        tr("Clear all faults in both systems"));

    m_suggested = hasFaults ? m_heal : m_partition;
    if (isFinished) m_suggested = m_start;
    for (ui::LargeButton* button : {m_start, m_partition, m_heal})
        button->setPrimary(button == m_suggested);
}

void CompareButtonRow::clickSuggested() {
    m_suggested->click();
}

}  // namespace qs::tabs

#include "moc_compare_button_row.cpp"
