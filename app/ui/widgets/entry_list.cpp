#include "app/ui/widgets/entry_list.h"

#include <QKeyEvent>
#include <QStyledItemDelegate>
#include <algorithm>

#include "app/ui/style/flat_style.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/icons.h"
#include "app/ui/style/painting.h"
#include "app/ui/style/theme.h"

namespace qs::app {

namespace {

constexpr int RowHeight = 40;
constexpr int RowPadding = 12;
constexpr int RowGap = 12;
constexpr int RowIconSize = 18;
constexpr int MinNoteWidth = 80;

class EntryDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override {
        return {0, EntryList::rowHeight()};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const Theme theme = themeOf(option.palette);
        const bool selected = (option.state & QStyle::State_Selected) != 0;
        const bool marked = selected || (option.state & QStyle::State_MouseOver) != 0;
        painter->save();
        if (marked) {
            const QColor background = selected ? theme.selectionBackground : theme.background;
            const bool ring = selected && option.widget->hasFocus();
            paintRoundedBox(*painter, option.rect, background, ring ? theme.accent : background, ring ? 2 : 1);
        }
        QRect inside = option.rect.adjusted(scaled(RowPadding), 0, -scaled(RowPadding), 0);
        const int side = scaled(RowIconSize);
        paintIcon(*painter, static_cast<Icon>(index.data(EntryList::IconRole).toInt()),
                  QRect(inside.left(), inside.center().y() - side / 2, side, side),
                  marked ? theme.accent : theme.mutedText);
        inside.setLeft(inside.left() + side + scaled(RowGap));
        paintTexts(*painter, inside, index, theme);
        painter->restore();
    }

private:
    /// The main text has priority. The note gets the remaining space, up to a third of the row. If that is too narrow,
    /// the note appears only in the tooltip.
    static void paintTexts(QPainter& painter, QRect inside, const QModelIndex& index, const Theme& theme) {
        const auto draw = [&](const QString& text, const QFont& font, const QColor& color, Qt::Alignment side) {
            const QString shown = QFontMetrics(font).elidedText(text, Qt::ElideMiddle, inside.width());
            drawText(painter, font, color, inside, static_cast<int>(side | Qt::AlignVCenter), shown);
            return QFontMetrics(font).horizontalAdvance(shown);
        };
        const QRect whole = inside;
        const QString note = index.data(EntryList::NoteRole).toString();
        const int question = QFontMetrics(uiFont(FontSize::Body)).horizontalAdvance(index.data().toString());
        const int available = std::min(whole.width() - question - scaled(RowGap), whole.width() / 3);
        const int minWidth =
            std::min(scaled(MinNoteWidth), QFontMetrics(uiFont(FontSize::Small)).horizontalAdvance(note));
        if (!note.isEmpty() && available >= minWidth) {
            inside.setLeft(whole.right() - available);
            const int taken = draw(note, uiFont(FontSize::Small), theme.mutedText, Qt::AlignRight);
            inside = whole.adjusted(0, 0, -taken - scaled(RowGap), 0);
        }
        draw(index.data().toString(), uiFont(FontSize::Body), theme.text, Qt::AlignLeft);
    }
};

}  // namespace

EntryList::EntryList(QWidget* parent) : QListView(parent) {
    setFrameShape(QFrame::NoFrame);
    setItemDelegate(new EntryDelegate(this));
    setMouseTracking(true);
    setUniformItemSizes(true);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setEditTriggers(NoEditTriggers);
    viewport()->setCursor(Qt::PointingHandCursor);
    connect(this, &QListView::clicked, this, &EntryList::entryOpened);
}

int EntryList::rowHeight() {
    return scaled(RowHeight);
}

void EntryList::moveSelection(int rows) {
    const int last = model()->rowCount() - 1;
    const int row = currentIndex().isValid() ? currentIndex().row() + rows : 0;
    setCurrentIndex(model()->index(std::clamp(row, 0, std::max(0, last)), 0));
}

void EntryList::openCurrent() {
    if (currentIndex().isValid()) emit entryOpened(currentIndex());
}

void EntryList::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) return openCurrent();
    QListView::keyPressEvent(event);
}

void EntryList::focusInEvent(QFocusEvent* event) {
    QListView::focusInEvent(event);
    if (event->reason() != Qt::MouseFocusReason && !currentIndex().isValid()) moveSelection(0);
}

/// Keeps the viewport height a multiple of the row height, so that an unscrolled list shows no partial row.
void EntryList::resizeEvent(QResizeEvent* event) {
    const QMargins margins(0, 0, 0, height() % rowHeight());
    if (margins != viewportMargins()) setViewportMargins(margins);
    QListView::resizeEvent(event);
}

}  // namespace qs::app

#include "moc_entry_list.cpp"
