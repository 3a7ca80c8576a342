#include "app/workspaces/compare/compare_row.h"

#include <QDesktopServices>
#include <QLayout>
#include <QMenu>
#include <QPushButton>
#include <QUrl>

#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/large_button.h"

namespace qs::app {

using namespace Qt::StringLiterals;

CompareRow::CompareRow(const compare::Workload& load, QWidget* parent)
    : ButtonRow(parent),
      m_load(tr("%1 requests per second per node, %2% reads").arg(load.rate).arg(load.reads)),
      m_start(add(Icon::Continue, u"compareStart"_s, tr("Start"))),
      m_cut(add(Icon::Split, u"compareCut"_s, tr("Partition 3 | 2"))),
      m_heal(add(Icon::Heal, u"compareHeal"_s, tr("Heal"))),
      m_report(add(Icon::File, u"compareReport"_s, tr("Save report..."))),
      m_open(named(new QPushButton(tr("Open report"), this), u"compareOpenReport"_s)) {
    m_heal->setShortcut(QKeySequence(u"Ctrl+Shift+H"_s));  // as for the ensemble of the window
    layout()->addWidget(m_report);                         // at the right end, behind the words
    layout()->addWidget(m_open);
    m_open->setFocusPolicy(Qt::TabFocus);
    m_open->hide();
    connect(m_open, &QPushButton::clicked, this, [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(m_saved)); });
    m_start->keepRoomFor(tr("Start over"));
    auto* menu = named(new QMenu(this), u"compareFaults"_s);
    for (const auto& [preset, text] : presetMenu()) {
        if (preset == Preset::FlappingLink) menu->addSeparator();
        menu->addAction(text, this, [this, chosen = preset] { emit presetRequested(chosen); });
    }
    m_cut->setMenu(menu);
    connect(m_start, &LargeButton::clicked, this, &CompareRow::startRequested);
    connect(m_cut, &LargeButton::clicked, this, [this] { emit presetRequested(Preset::LeaderWithThree); });
    connect(m_heal, &LargeButton::clicked, this, &CompareRow::healRequested);
    connect(m_report, &LargeButton::clicked, this, &CompareRow::reportRequested);
    refresh(nullptr, false);
}

bool CompareRow::takesFaults() const {
    return m_cut->isEnabled();
}

void CompareRow::setOnStage(bool on) {
    m_report->setVisible(!on);
    m_open->setVisible(!on && !m_saved.isEmpty());
}

void CompareRow::setSavedReport(const QString& file) {
    m_saved = file;
    m_open->setToolTip(file);
    m_open->show();
}

/// The button that tells the story on has the accent.
void CompareRow::refresh(const ComparisonState* state, bool hasBegun) {
    const bool isOver = state && state->isOver;
    const bool isPast = state && state->isPast();
    const bool isBroken = state && (!state->faults.isEmpty() || !state->nextCommand().isNever());
    const QString wait = !state      ? tr("The systems are starting.")
                         : !hasBegun ? tr("Click Start first.")
                         : isPast    ? tr("You are viewing history. Click Go to live first.")
                         : isOver    ? tr("The comparison has finished. Click Start over to run a new one.")
                                     : QString();
    setStatusText(state && state->cut() ? tr("Partitions happen. You only choose the trade-off.") : m_load);
    m_start->setText(hasBegun ? tr("Start over") : tr("Start"));
    setPossible(*m_start, state ? QString() : wait, tr("Start both systems from scratch with the same workload"));
    setPossible(*m_cut, wait, tr("Partition both systems in the same way. Click the arrow for other faults."));
    setPossible(*m_heal, !wait.isEmpty() || isBroken ? wait : tr("There are no active faults."),
                tr("Clear all faults in both systems"));
    setPossible(*m_report, hasBegun ? QString() : wait,
                tr("Save the results so far as HTML or PDF, with conclusions, metrics and steps to reproduce"));
    m_start->setPrimary(!hasBegun || isOver);
    m_cut->setPrimary(hasBegun && !isOver && !isBroken);
    m_heal->setPrimary(hasBegun && !isOver && isBroken);
}

}  // namespace qs::app

#include "moc_compare_row.cpp"
