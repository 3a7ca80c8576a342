#include "app/views/faults/fault_panel.h"

#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>

#include "app/ui/widgets/builders.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// Height of one fault in lines. The panel is never lower, so that the first fault moves nothing below it.
constexpr int LinesOfOne = 3;

/// Returns true if the command that ends the fault has one of these types.
template <class... Remedies>
bool isEndedBy(const ActiveFault& fault) {
    return (std::holds_alternative<Remedies>(fault.remedy) || ...);
}

/// Whether `heal all` ends the fault.
bool isHealedByAll(const ActiveFault& fault) {
    return isEndedBy<command::Heal, command::Release, command::Delay, command::Clog, command::ReleaseTimers,
                     command::ReleaseAll>(fault);
}

}  // namespace

std::vector<command::Command> remediesOf(const QList<ActiveFault>& faults) {
    const command::Selection all{command::NodeSelector::all()};
    std::vector<command::Command> out;
    if (std::ranges::any_of(faults, isEndedBy<command::Restart>)) out.emplace_back(command::Restart{all});
    if (std::ranges::any_of(faults, isEndedBy<command::Thaw>)) out.emplace_back(command::Thaw{all});
    if (std::ranges::any_of(faults, isHealedByAll)) out.emplace_back(command::HealAll{});
    for (const ActiveFault& fault : faults) {
        if (!isEndedBy<command::Restart, command::Thaw>(fault) && !isHealedByAll(fault)) out.push_back(fault.remedy);
    }
    return out;
}

void healEverything(const Context& context) {
    if (!context.live.trap().isEmpty()) emit context.live.disarmRequested();
    const auto remedies = remediesOf(activeFaults(context.run.index));
    if (!remedies.empty()) context.sink.submitAll(remedies);
}

FaultPanel::FaultPanel(CommandSink& sink, QWidget* parent)
    : QWidget(parent),
      m_sink(sink),
      m_rows(new QVBoxLayout),
      m_trap(named(new QWidget(this), u"trap"_s)),
      m_triggerLabel(wrappingLabel(m_trap)),
      m_none(named(wrappingLabel(this), u"noFaults"_s)),
      m_healAll(named(new QPushButton(tr("Heal all links"), this), u"healAll"_s)),
      m_restartAll(named(new QPushButton(tr("Restart crashed nodes"), this), u"restartAll"_s)) {
    m_none->setText(tr("No active faults. Select one below, or right-click a node or link in the topology view."));
    m_healAll->setToolTip(commandText(command::HealAll{}));
    const command::Command restartAll = command::Restart{{command::NodeSelector::all()}};
    m_restartAll->setToolTip(commandText(restartAll));
    m_rows->setSpacing(8);
    setMinimumHeight(LinesOfOne * fontMetrics().lineSpacing());

    auto* disarm = new QPushButton(tr("Disarm"), m_trap);
    disarm->setFocusPolicy(Qt::TabFocus);
    hbox(m_trap, NoMargins, {{m_triggerLabel, 1}, disarm});
    m_trap->hide();
    connect(disarm, &QPushButton::clicked, this, &FaultPanel::disarmRequested);

    vbox(this, NoMargins, {m_none, m_trap, m_rows, hbox({m_healAll, m_restartAll, Spacer{}})})->setSpacing(8);
    connect(m_healAll, &QPushButton::clicked, this, [this] { m_sink.submit(command::HealAll{}); });
    connect(m_restartAll, &QPushButton::clicked, this, [this, restartAll] { m_sink.submit(restartAll); });
    for (QPushButton* button : {m_healAll, m_restartAll}) {
        button->setFocusPolicy(Qt::TabFocus);
        button->hide();
    }
}

void FaultPanel::setTrap(const QString& text) {
    m_triggerLabel->setText(text);
    m_trap->setVisible(!text.isEmpty());
    showWhetherNone();
}

void FaultPanel::showWhetherNone() {
    m_none->setVisible(m_faults.isEmpty() && m_trap->isHidden());
}

QWidget* FaultPanel::makeRow(const ActiveFault& fault) {
    auto* row = named(new QWidget(this), u"fault"_s);
    auto* label = wrappingLabel(fault.label, row);
    auto* end = new QPushButton(fault.verb, row);
    end->setFocusPolicy(Qt::TabFocus);
    end->setToolTip(commandText(fault.remedy));
    end->setAccessibleName(tr("%1: %2").arg(fault.verb, fault.label));
    hbox(row, NoMargins, {{label, 1}, end});
    m_labels.append(label);
    connect(end, &QPushButton::clicked, this, [this, remedy = fault.remedy] { m_sink.submit(remedy); });
    return row;
}

void FaultPanel::setFaults(const QList<ActiveFault>& faults) {
    if (faults == m_faults) return;
    const bool sameFaults =
        std::equal(faults.begin(), faults.end(), m_faults.begin(), m_faults.end(),
                   [](const ActiveFault& a, const ActiveFault& b) { return a.verb == b.verb && a.remedy == b.remedy; });
    m_faults = faults;
    if (sameFaults) {  // only words have changed, such as a remaining time: buttons and focus stay
        for (qsizetype i = 0; i < faults.size(); ++i)
            m_labels[i]->setText(faults[i].label);
        return;
    }
    m_labels.clear();
    while (QLayoutItem* item = m_rows->takeAt(0)) {
        item->widget()->hide();
        item->widget()->deleteLater();  // not deleted at once, as its button may be the one that is being clicked
        delete item;
    }
    for (const ActiveFault& fault : faults) {
        m_rows->addWidget(makeRow(fault));
    }
    showWhetherNone();
    // A single fault has its own button.
    const bool several = faults.size() > 1;
    m_healAll->setVisible(several && std::ranges::any_of(faults, isHealedByAll));
    m_restartAll->setVisible(several && std::ranges::any_of(faults, isEndedBy<command::Restart>));
}

}  // namespace qs::app

#include "moc_fault_panel.cpp"
