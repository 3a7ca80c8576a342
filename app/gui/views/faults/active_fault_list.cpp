#include "app/gui/views/faults/active_fault_list.h"

#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>

#include "app/gui/ui/widgets/builders.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// Height of one fault row, in lines. The panel reserves this height, so that the widgets below do not move when the
/// first fault appears.
constexpr int LinesPerFault = 3;

bool isCrash(const ActiveFault& fault) {
    return std::holds_alternative<command::Restart>(fault.recoveryCommand);
}

bool isFreeze(const ActiveFault& fault) {
    return command::clears(fault.recoveryCommand, FaultKind::Frozen);
}

/// Returns true for the faults of links and timers.
bool isClearedByHealAll(const ActiveFault& fault) {
    const auto* set = std::get_if<command::SetFault>(&fault.recoveryCommand);
    if (!set) return std::holds_alternative<command::ReleaseAll>(fault.recoveryCommand);
    return set->fault.type().scope == FaultScope::Link || set->fault.kind == FaultKind::Timers;
}

}  // namespace

std::vector<command::Command> recoveryCommandsFor(const QList<ActiveFault>& faults) {
    const command::NodeSelection all{command::NodeSelector::all()};
    std::vector<command::Command> out;
    if (std::ranges::any_of(faults, isCrash)) out.emplace_back(command::Restart{all});
    if (std::ranges::any_of(faults, isFreeze)) out.emplace_back(command::clear(FaultKind::Frozen, all));
    if (std::ranges::any_of(faults, isClearedByHealAll)) out.emplace_back(command::HealAll{});

    for (const ActiveFault& fault : faults) {
        if (!isCrash(fault) && !isFreeze(fault) && !isClearedByHealAll(fault)) out.push_back(fault.recoveryCommand);
    }
    return out;
}

void clearAllFaults(const model::ViewContext& context) {
    if (!context.live.armedTriggerText().isEmpty()) emit context.live.disarmTriggerRequested();

    const auto recover = [context] {
        const auto recovery = recoveryCommandsFor(activeFaults(context.run.index));
        if (!recovery.empty()) context.sink.submitAll(recovery);
    };

    // The faults may have changed since the moment that a replay shows.
    if (context.sink.isReplayingLiveCluster()) return context.sink.whenLive(recover);
    recover();
}

ActiveFaultList::ActiveFaultList(model::CommandSink& sink)
    : m_sink(sink),
      m_rows(new QVBoxLayout),
      m_triggerRow(ui::named(new QWidget(this), u"trap"_s)),
      m_triggerLabel(ui::wrappingLabel(m_triggerRow)),
      m_placeholder(ui::named(ui::wrappingLabel(this), u"noFaults"_s)),
      m_healAll(ui::named(new QPushButton(tr("Heal all links"), this), u"healAll"_s)),
      m_restartAll(ui::named(new QPushButton(tr("Restart crashed nodes"), this), u"restartAll"_s)) {
    m_placeholder->setText(tr("No active faults. Select one below, or click a node or link in the topology view."));
    m_healAll->setToolTip(model::commandText(command::HealAll{}));
    const command::Command restartAll = command::Restart{{command::NodeSelector::all()}};
    m_restartAll->setToolTip(model::commandText(restartAll));
    m_rows->setSpacing(8);
    setMinimumHeight(LinesPerFault * fontMetrics().lineSpacing());

    auto* disarm = new QPushButton(tr("Disarm"), m_triggerRow);
    disarm->setFocusPolicy(Qt::TabFocus);
    ui::hbox(m_triggerRow, ui::NoMargins, {{m_triggerLabel, 1}, disarm});
    m_triggerRow->hide();
    connect(disarm, &QPushButton::clicked, this, &ActiveFaultList::disarmRequested);

    ui::vbox(this, ui::NoMargins,
             {m_placeholder, m_triggerRow, m_rows, ui::hbox({m_healAll, m_restartAll, ui::Stretch{}})})
        ->setSpacing(8);
    connect(m_healAll, &QPushButton::clicked, this, [this] { m_sink.submit(command::HealAll{}); });
    connect(m_restartAll, &QPushButton::clicked, this, [this, restartAll] { m_sink.submit(restartAll); });
    for (QPushButton* button : {m_healAll, m_restartAll}) {
        button->setFocusPolicy(Qt::TabFocus);
        button->hide();
    }
}

void ActiveFaultList::setArmedTriggerText(const QString& text) {
    m_triggerLabel->setText(text);
    m_triggerRow->setVisible(!text.isEmpty());
    updatePlaceholder();
}

void ActiveFaultList::updatePlaceholder() {
    m_placeholder->setVisible(m_faults.isEmpty() && m_triggerRow->isHidden());
}

QWidget* ActiveFaultList::makeRow(const ActiveFault& fault) {
    auto* row = ui::named(new QWidget(this), u"fault"_s);
    auto* label = ui::wrappingLabel(fault.label, row);

    auto* button = new QPushButton(fault.buttonLabel, row);
    button->setFocusPolicy(Qt::TabFocus);
    button->setToolTip(model::commandText(fault.recoveryCommand));
    button->setAccessibleName(tr("%1: %2").arg(fault.buttonLabel, fault.label));

    ui::hbox(row, ui::NoMargins, {{label, 1}, button});
    m_labels.append(label);
    connect(button, &QPushButton::clicked, this,
            [this, recoveryCommand = fault.recoveryCommand] { m_sink.submit(recoveryCommand); });
    return row;
}

void ActiveFaultList::setFaults(const QList<ActiveFault>& faults) {
    if (faults == m_faults) return;

    const auto hasSameButton = [](const ActiveFault& a, const ActiveFault& b) {
        return a.buttonLabel == b.buttonLabel && a.recoveryCommand == b.recoveryCommand;
    };
    const bool sameFaults = std::ranges::equal(faults, m_faults, hasSameButton);
    m_faults = faults;

    // If only a label changed, such as a countdown, keep the buttons and the focus.
    if (sameFaults) {
        for (qsizetype i = 0; i < faults.size(); ++i)
            m_labels[i]->setText(faults[i].label);
        return;
    }

    m_labels.clear();
    while (QLayoutItem* item = m_rows->takeAt(0)) {
        item->widget()->hide();
        item->widget()->deleteLater();  // The row's button may be handling the current click.
        delete item;
    }
    for (const ActiveFault& fault : faults)
        m_rows->addWidget(makeRow(fault));

    updatePlaceholder();

    // Show the Heal all and Restart buttons only if there are several faults. A single fault can be cleared from its
    // own row.
    const bool several = faults.size() > 1;
    m_healAll->setVisible(several && std::ranges::any_of(faults, isClearedByHealAll));
    m_restartAll->setVisible(several && std::ranges::any_of(faults, isCrash));
}

}  // namespace qs::views

#include "moc_active_fault_list.cpp"
