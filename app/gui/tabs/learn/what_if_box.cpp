#include "app/gui/tabs/learn/what_if_box.h"

#include <QPainter>

#include "app/common/strings/plain_text.h"
#include "app/gui/tabs/learn/move_text.h"
#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/ui/widgets/second_click.h"
#include "app/gui/ui/widgets/wrapped_label.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

WhatIfBox::WhatIfBox(LessonState& lesson, Qt::Orientation orientation, QWidget* parent)
    : QWidget(parent),
      m_lesson(lesson),
      m_text(ui::withFont(ui::named(new ui::WrappedLabel(this), u"whatIfText"_s), ui::FontSize::Body)),
      m_return(ui::makeCompactButton(u"whatIfReturn"_s)),
      m_undo(ui::makeCompactButton(u"whatIfUndo"_s, tr("Undo my move"))) {
    QHBoxLayout* buttons = ui::hbox({m_return, m_undo, ui::Stretch{}});
    if (orientation == Qt::Vertical) {
        ui::vbox(this, {12, 10, 12, 10}, {m_text, buttons})->setSpacing(8);
    } else {
        m_text->setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
        ui::hbox(this, {16, 2, 12, 2}, {{m_text, 1}, buttons});
    }

    m_return->setPrimary(true);
    m_undo->setToolTip(tr("Return to the moment before your last move (Ctrl+Z)"));
    for (ui::PageButton* each : {m_return, m_undo})
        each->setFocusPolicy(Qt::TabFocus);
    setFocusProxy(m_return);

    connect(m_undo, &QPushButton::clicked, &lesson, &LessonState::undoMove);
    connect(m_return, &QPushButton::clicked, this, [this] {
        ui::ignoreSecondClick();  // The lesson's Back button takes this place.
        if (m_lesson.isLeft()) m_lesson.returnToStep();
        emit lessonRequested();
    });
    connect(&lesson, &LessonState::changed, this, &WhatIfBox::refresh);
    refresh();
}

void WhatIfBox::refresh() {
    const std::size_t step = m_lesson.position().pageNumber;
    QStringList sentences{tr("The lesson is at step %1.").arg(step)};
    if (m_lesson.isLeft()) {
        sentences = {tr("What if? You left the lesson at step %1.").arg(step)};
        if (m_lesson.hasAttempt() && !m_lesson.isTaskDone())
            sentences << describeAllowedMoves(*m_lesson.page()->goalOptions);
    } else if (m_lesson.holdsClock()) {
        sentences = {tr("The lesson has paused at step %1. Press Space to let the time run in a branch.").arg(step)};
    }

    m_text->setWrappedText(joinSentences(sentences));
    m_return->setPlainText(m_lesson.isLeft() ? tr("Return to step %1").arg(step) : tr("Show the lesson"));
    m_undo->setVisible(m_lesson.isLeft());
    m_undo->setEnabled(m_lesson.canUndoMove());
}

void WhatIfBox::paintEvent(QPaintEvent*) {
    const QColor tint = ui::themeOf(palette()).selectionBackground;
    QPainter painter(this);
    ui::paintRoundedBox(painter, rect(), tint, tint);
}

}  // namespace qs::tabs

#include "moc_what_if_box.cpp"
