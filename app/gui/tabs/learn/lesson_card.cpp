#include "app/gui/tabs/learn/lesson_card.h"

#include <QKeyEvent>
#include <QPainter>

#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/theme.h"

namespace qs::tabs {

namespace {

constexpr int LessonCardPadding = 12;
constexpr int LessonCardIconSize = 14;
constexpr int QuestionLines = 3;

ui::Icon lessonKindIcon(const LessonEntry& lesson) {
    if (lesson.isExercise) return ui::Icon::Fault;
    if (lesson.isLesson() || lesson.isWorkshop()) return ui::Icon::Clock;
    return lesson.isInGuide() ? ui::Icon::File : ui::Icon::Resume;
}

}  // namespace

LessonCard::LessonCard(const LessonEntry& lesson, QWidget* parent)
    : QAbstractButton(parent),
      m_lesson(lesson),
      m_completedPages(lesson.isLesson() ? completedPageCount(lesson.filePath) : 0) {
    setText(lesson.question);
    setToolTip(lesson.terms.join(tr(", ")));
    setAccessibleDescription(QStringList{lesson.terms.value(0), lengthText(), statusText()}.join(tr(", ")));
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

/// Estimates a minute and a half for each step.
QString LessonCard::lengthText() const {
    if (m_lesson.isExercise) return tr("Exercise");
    if (m_lesson.isWorkshop()) return tr("%1 min").arg(m_lesson.workshopMinutes);
    if (!m_lesson.isLesson()) return m_lesson.isInGuide() ? tr("Guide") : tr("Demo");
    return tr("%1 min").arg((3 * m_lesson.pageCount + 1) / 2);
}

QString LessonCard::statusText() const {
    if (m_completedPages == 0) return {};
    return isCompleted() ? tr("Done") : tr("Step %1 of %2").arg(m_completedPages + 1).arg(m_lesson.pageCount);
}

QSize LessonCard::sizeHint() const {
    const int question = QuestionLines * QFontMetrics(ui::boldFont(ui::FontSize::Body)).lineSpacing();
    return {ui::scaled(MinWidth), question + 2 * QFontMetrics(ui::uiFont(ui::FontSize::Table)).height() +
                                      ui::scaled(2 * LessonCardPadding + 8)};
}

void LessonCard::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const Theme theme = ui::themeOf(palette());
    ui::paintRoundedBox(p, rect(), theme.surface, hasFocus() || underMouse() ? theme.accent : theme.border,
                        hasFocus() ? 2 : 1);

    const int padding = ui::scaled(LessonCardPadding);
    QRect area = rect().adjusted(padding, padding, -padding, -padding);
    QRect question;
    p.setFont(ui::boldFont(ui::FontSize::Body));
    p.setPen(theme.text);
    p.drawText(area, Qt::TextWordWrap, m_lesson.question, &question);

    p.setFont(ui::uiFont(ui::FontSize::Table));
    area.setTop(question.bottom() + ui::scaled(3));
    p.setPen(theme.accent);
    p.drawText(area, Qt::AlignTop, ui::elideWords(m_lesson.terms.value(0), p.font(), area.width()));

    area.setTop(area.bottom() - p.fontMetrics().height());
    const int side = ui::scaled(LessonCardIconSize);
    const auto iconAt = [&](int x) { return QRectF(x, area.center().y() - side / 2.0 + 1, side, side); };
    ui::paintIcon(p, lessonKindIcon(m_lesson), iconAt(area.left()), theme.mutedText);
    p.setPen(theme.mutedText);
    p.drawText(area.adjusted(side + ui::scaled(4), 0, 0, 0), Qt::AlignVCenter, lengthText());

    QRect status;
    p.setPen(isCompleted() ? theme.statusOk : theme.accent);
    p.drawText(area, Qt::AlignVCenter | Qt::AlignRight, statusText(), &status);
    if (isCompleted())
        ui::paintIcon(p, ui::Icon::Checkmark, iconAt(status.left() - side - ui::scaled(4)), theme.statusOk);
}

void LessonCard::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) return click();
    QAbstractButton::keyPressEvent(event);
}

}  // namespace qs::tabs

#include "moc_lesson_card.cpp"
