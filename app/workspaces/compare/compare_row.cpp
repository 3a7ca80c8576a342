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
      m_load(tr("%1 requests a second at each node, %2 % of them reads").arg(load.rate).arg(load.reads)),
      m_start(add(Icon::Continue, u"compareStart"_s, tr("Start"))),
      m_cut(add(Icon::Split, u"compareCut"_s, tr("Cut 3 | 2"))),
      m_heal(add(Icon::Heal, u"compareHeal"_s, tr("Heal"))),
      m_report(add(Icon::File, u"compareReport"_s, tr("Save report..."))),
      m_open(named(new QPushButton(tr("Open report"), this), u"compareOpenReport"_s)) {
    m_heal->setShortcut(QKeySequence(u"Ctrl+Shift+H"_s));  // as for the ensemble of the window
    layout()->addWidget(m_report);                         // at the right end, behind the words
    layout()->addWidget(m_open);
    m_open->setFocusPolicy(Qt::TabFocus);
    m_open->hide();
    connect(m_open, &QPushButton::clicked, this, [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(m_saved)); });
    m_start->keepRoomFor(tr("Start again"));
    auto* menu = named(new QMenu(this), u"compareFaults"_s);
    for (const auto& [preset, text] : presetMenu()) {
        if (preset == Preset::FlappingLink) menu->addSeparator();
        menu->addAction(text, this, [this, chosen = preset] { emit presetAsked(chosen); });
    }
    m_cut->setMenu(menu);
    connect(m_start, &LargeButton::clicked, this, &CompareRow::startAsked);
    connect(m_cut, &LargeButton::clicked, this, [this] { emit presetAsked(Preset::LeaderWithThree); });
    connect(m_heal, &LargeButton::clicked, this, &CompareRow::healAsked);
    connect(m_report, &LargeButton::clicked, this, &CompareRow::reportAsked);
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
void CompareRow::refresh(const ComparedMoment* moment, bool hasBegun) {
    const bool isOver = moment && moment->isOver;
    const bool isPast = moment && moment->isPast();
    const bool isBroken = moment && (!moment->faults.isEmpty() || !moment->nextCommand().isNever());
    const QString wait = !moment     ? tr("The systems are starting.")
                         : !hasBegun ? tr("Press Start first.")
                         : isPast    ? tr("This is the past. Return first.")
                         : isOver    ? tr("The comparison is over. Start again begins a new one.")
                                     : QString();
    setWords(moment && moment->cut() ? tr("Cuts happen. You choose only what to give up in one.") : m_load);
    m_start->setText(hasBegun ? tr("Start again") : tr("Start"));
    setPossible(*m_start, moment ? QString() : wait, tr("Both systems begin anew, and get the same requests"));
    setPossible(*m_cut, wait, tr("Cuts the same links in both systems. The arrow has other faults."));
    setPossible(*m_heal, !wait.isEmpty() || isBroken ? wait : tr("Nothing is broken."),
                tr("Ends all faults in both systems"));
    setPossible(*m_report, hasBegun ? QString() : wait,
                tr("Saves what happened so far as a web page or as PDF: verdicts, figures, and how to repeat it"));
    m_start->setPrimary(!hasBegun || isOver);
    m_cut->setPrimary(hasBegun && !isOver && !isBroken);
    m_heal->setPrimary(hasBegun && !isOver && isBroken);
}

}  // namespace qs::app

#include "moc_compare_row.cpp"
