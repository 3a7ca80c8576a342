#include "app/gui/tabs/learn/workshop_bar.h"

#include <QToolButton>

#include "app/gui/tabs/learn/workshop_notes.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/elided_label.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int WorkshopBarHeight = 28;  ///< In pixels at font scale 1.

QToolButton* makeWorkshopButton(const QString& name, ui::Icon icon, const QString& text, const QString& toolTip) {
    QToolButton* button = ui::makeToolButton(name, text, toolTip, nullptr);
    button->setIcon(ui::lineIcon(icon));
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setAutoRaise(true);
    return button;
}

}  // namespace

WorkshopBar::WorkshopBar(const QList<Workshop>& workshops, std::shared_ptr<WorkshopPosition> position, QWidget* parent)
    : QWidget(parent),
      m_workshops(workshops),
      m_position(std::move(position)),
      m_previous(makeWorkshopButton(u"workshopPrevious"_s, ui::Icon::Back, tr("Previous part"),
                                    tr("Go to the previous part of the workshop"))),
      m_next(makeWorkshopButton(u"workshopNext"_s, ui::Icon::Forward, tr("Next part"),
                                tr("Go to the next part of the workshop"))),
      m_open(makeWorkshopButton(u"workshopOpen"_s, ui::Icon::Resume, tr("Open"),
                                tr("Open the lesson or the tab of this part"))),
      m_time(ui::muted(ui::named(new ui::Label, u"workshopTime"_s))),
      m_title(ui::named(new ui::ElidedLabel, u"workshopTitle"_s)) {
    setObjectName(u"workshopBar"_s);
    QToolButton* notes = makeWorkshopButton(u"workshopShowNotes"_s, ui::Icon::Question, tr("Questions and notes"),
                                            tr("Show the questions, answers and speaker notes in a separate window"));
    QToolButton* close =
        makeWorkshopButton(u"workshopClose"_s, ui::Icon::Close, tr("Close"), tr("Hide the workshop bar"));
    ui::hbox(this, {8, 1, 8, 0}, {m_previous, m_next, m_open, m_time, {m_title, 1}, notes, close})->setSpacing(8);

    ui::followFont(this, [this] {
        setFixedHeight(ui::scaled(WorkshopBarHeight));
        for (QWidget* each : findChildren<QWidget*>())
            each->setFont(ui::uiFont(ui::FontSize::Body, each == m_title));
    });

    connect(m_previous, &QToolButton::clicked, this, [this] { m_position->goToStep(m_position->step() - 1); });
    connect(m_next, &QToolButton::clicked, this, [this] { m_position->goToStep(m_position->step() + 1); });
    connect(m_open, &QToolButton::clicked, this, [this] { emit openRequested(step().target); });
    connect(notes, &QToolButton::clicked, this, &WorkshopBar::showNotes);
    connect(close, &QToolButton::clicked, m_position.get(), &WorkshopPosition::stop);
    connect(m_position.get(), &WorkshopPosition::changed, this, &WorkshopBar::refresh);
    refresh();
    ui::addEdgeLine(this, Qt::TopEdge, QPalette::Window);
}

void WorkshopBar::refresh() {
    setVisible(m_position->isActive());
    if (!m_position->isActive()) return;

    const qsizetype number = m_position->step() + 1;
    const qsizetype count = workshop().steps.size();
    m_previous->setEnabled(number > 1);
    m_next->setEnabled(number < count);
    m_open->setEnabled(!step().target.isEmpty());
    m_time->setText(tr("Part %1 of %2, %3").arg(number).arg(count).arg(step().timeText()));
    m_title->setText(step().title);
}

void WorkshopBar::showNotes() {
    auto* notes = window()->findChild<WorkshopNotes*>();
    if (!notes) notes = new WorkshopNotes(m_workshops, m_position, window());
    notes->show();
    notes->activateWindow();
}

}  // namespace qs::tabs

#include "moc_workshop_bar.cpp"
