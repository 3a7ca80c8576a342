#include "app/gui/tabs/learn/lesson_row.h"

#include <QPainter>

#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/theme.h"

namespace qs::tabs {

namespace {

// In pixels at a font scale of 1.
constexpr int LessonRowHeight = 44;
constexpr int LessonRowPadding = 12;
constexpr int LessonMarkerSize = 22;
constexpr int LessonLengthWidth = 72;
constexpr int LessonTagWidth = 84;
constexpr int LessonTermWidth = 220;
/// In a row that leaves less for the question, the term is dropped.
constexpr int LessonQuestionWidth = 470;
constexpr int ExerciseMinutes = 8;

}  // namespace

bool LessonEntry::isCompleted() const {
    return isLesson() && completedPageCount(filePath) >= pageCount;
}

LessonEntry lessonAfter(const QString& file, const QList<LessonEntry>& lessons) {
    const auto current = std::ranges::find(lessons, file, &LessonEntry::filePath);
    return lessons.end() - current > 1 && (current + 1)->isLesson() ? *(current + 1) : LessonEntry();
}

LessonRow::LessonRow(const LessonEntry& lesson, int number, bool isNext, QWidget* parent)
    : QAbstractButton(parent),
      m_lesson(lesson),
      m_number(number),
      m_isNext(isNext),
      m_completedPages(lesson.isLesson() ? completedPageCount(lesson.filePath) : 0) {
    setText(lesson.question);
    setToolTip(lesson.terms.join(tr(", ")));
    setAccessibleDescription(QStringList{lesson.terms.value(0), tagText(), lengthText()}.join(tr(", ")));
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

QString LessonRow::tagText() const {
    if (m_lesson.isExercise) return tr("Exercise");
    if (m_lesson.isInGuide()) return tr("Guide");
    return m_lesson.isLesson() || m_lesson.isWorkshop() ? QString() : tr("Demo");
}

/// Estimates a minute and a half for each step of a lesson. One that has been started shows its progress instead.
QString LessonRow::lengthText() const {
    if (m_lesson.isWorkshop()) return tr("%1 min").arg(m_lesson.workshopMinutes);
    if (!m_lesson.isLesson()) return {};
    if (m_completedPages >= m_lesson.pageCount) return tr("Done");
    if (m_completedPages > 0) return tr("Step %1 of %2").arg(m_completedPages + 1).arg(m_lesson.pageCount);
    return tr("%1 min").arg(m_lesson.isExercise ? ExerciseMinutes : (3 * m_lesson.pageCount + 1) / 2);
}

QSize LessonRow::sizeHint() const {
    return {ui::scaled(LessonQuestionWidth), ui::scaled(LessonRowHeight)};
}

void LessonRow::paintMarker(QPainter& painter, const QRectF& box) const {
    const Theme theme = ui::themeOf(palette());
    const qreal inset = box.width() / 6;
    const QRectF icon = box.adjusted(inset, inset, -inset, -inset);
    const bool isCompleted = m_lesson.isLesson() && m_completedPages >= m_lesson.pageCount;
    if (m_number == 0 && !isCompleted) {
        const ui::Icon kind = m_lesson.isWorkshop() ? ui::Icon::Clock : ui::Icon::Resume;
        return ui::paintIcon(painter, m_lesson.isInGuide() ? ui::Icon::Book : kind, icon, theme.mutedText);
    }

    const bool isFilled = isCompleted || m_isNext;
    const QColor fill = isCompleted ? theme.statusOk : theme.accent;
    painter.setPen(QPen(isFilled ? fill : theme.controlBorder, 1.5));
    painter.setBrush(isFilled ? fill : theme.surface);
    painter.drawEllipse(box);
    if (isCompleted) return ui::paintIcon(painter, ui::Icon::Checkmark, icon, theme.textOnAccent);

    painter.setPen(isFilled ? theme.textOnAccent : theme.mutedText);
    painter.setFont(ui::boldFont(ui::FontSize::Small));
    painter.drawText(box, Qt::AlignCenter, QString::number(m_number));
}

void LessonRow::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Theme theme = ui::themeOf(palette());
    if (m_isNext || underMouse()) p.fillRect(rect(), m_isNext ? theme.selectionBackground : theme.background);
    p.fillRect(0, 0, width(), 1, theme.gridLine);
    if (hasFocus()) ui::paintRoundedBox(p, rect(), Qt::transparent, theme.accent, 2);

    const int padding = ui::scaled(LessonRowPadding);
    const int marker = ui::scaled(LessonMarkerSize);
    paintMarker(p, QRectF(padding, (height() - marker) / 2.0, marker, marker));

    // The columns are taken from the right, and the question gets the rest.
    QRect area = rect().adjusted(2 * padding + marker, 0, -padding, 0);
    const auto takeColumn = [&area](int width) {
        area.setRight(area.right() - ui::scaled(width));
        return QRect(area.right() + 1, area.top(), ui::scaled(width), area.height());
    };
    p.setFont(ui::uiFont(ui::FontSize::Table));
    p.setPen(theme.mutedText);
    p.drawText(takeColumn(LessonLengthWidth), Qt::AlignVCenter | Qt::AlignRight | Qt::TextDontClip, lengthText());

    const QRect tag = takeColumn(LessonTagWidth);
    if (area.width() >= ui::scaled(LessonQuestionWidth + LessonTermWidth))
        ui::drawTextLine(p, takeColumn(LessonTermWidth), m_lesson.terms.value(0), Qt::ElideRight);

    if (!tagText().isEmpty()) {
        p.setFont(ui::uiFont(ui::FontSize::Small));
        const QRect box = p.boundingRect(tag, Qt::AlignCenter, tagText()) + QMargins(6, 2, 6, 2);
        const QColor tint = m_lesson.isExercise ? theme.lookingTint : theme.background;
        ui::paintRoundedBox(p, box, tint, tint);
        p.setPen(m_lesson.isExercise ? theme.lookingNode : theme.mutedText);
        p.drawText(box, Qt::AlignCenter, tagText());
    }

    p.setFont(ui::boldFont(ui::FontSize::Body));
    p.setPen(theme.text);
    p.drawText(area.adjusted(0, 0, -padding, 0), Qt::AlignVCenter | Qt::TextWordWrap, m_lesson.question);
}

}  // namespace qs::tabs

#include "moc_lesson_row.cpp"
