#include "app/views/history/events/event_list.h"

#include <QCheckBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QScrollBar>
#include <QStyledItemDelegate>
#include <QTableView>
#include <QVBoxLayout>
#include <algorithm>

#include "app/ui/widgets/label.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int FilterDelayMs = 150;
constexpr int EventRowPadding = 6;  ///< Total vertical padding of a row.
constexpr int MaxLines = 8;         ///< Longer text is truncated. The tooltip shows all of it.

/// Wraps and top-aligns the text of multiline rows, so that the first line has the same offset as in single-line rows.
class EventRowDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override {
        QStyledItemDelegate::initStyleOption(option, index);
        if (option->rect.height() < 2 * option->fontMetrics.height() + EventRowPadding) {
            option->features &= ~QStyleOptionViewItem::WrapText;
        } else {
            option->displayAlignment = (option->displayAlignment & Qt::AlignHorizontal_Mask) | Qt::AlignTop;
        }
    }
};

void styleTable(QTableView& view) {
    view.setShowGrid(false);
    view.setItemDelegate(new EventRowDelegate(&view));
    view.setSelectionBehavior(QAbstractItemView::SelectRows);
    view.setSelectionMode(QAbstractItemView::SingleSelection);
    view.verticalHeader()->hide();
    // Only visible rows are measured, because measuring a million rows would block the UI.
    view.verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    view.verticalHeader()->setDefaultSectionSize(view.fontMetrics().height() + EventRowPadding);
    view.horizontalHeader()->setStretchLastSection(true);
    view.horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    view.horizontalHeader()->setHighlightSections(false);
    view.horizontalHeader()->resizeSection(EventLogModel::Time,
                                           view.fontMetrics().horizontalAdvance(u"0000.000 s  "_s));
}

}  // namespace

EventList::EventList(const RecordStore& records, EventLogModel& model, ViewState& state, QWidget* parent)
    : QWidget(parent),
      m_records(records),
      m_model(model),
      m_state(state),
      m_filter(new QLineEdit(this)),
      m_all(new QCheckBox(tr("Show &heartbeats and timers"), this)),
      m_view(new QTableView(this)),
      m_empty(new Label(m_view)) {
    m_filter->setObjectName(u"eventFilter"_s);
    m_filter->setPlaceholderText(tr("Filter events (Ctrl+F)"));
    m_filter->setClearButtonEnabled(true);
    m_filter->setAccessibleName(tr("Filter events"));
    m_all->setObjectName(u"eventShowAll"_s);
    m_all->setToolTip(tr("Show all records, including routine protocol messages"));
    m_view->setObjectName(u"eventTable"_s);
    m_view->setAccessibleName(tr("Events"));
    m_view->setModel(&m_model);
    styleTable(*m_view);
    const QHeaderView& header = *m_view->horizontalHeader();
    m_view->setMinimumWidth(
        header.sectionSize(EventLogModel::Time) + header.sectionSizeHint(EventLogModel::Description) +
        m_view->fontMetrics().horizontalAdvance(u"node 88   "_s) + 2 * m_view->verticalScrollBar()->sizeHint().width());
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setForegroundRole(QPalette::PlaceholderText);
    auto* overlay = new QVBoxLayout(m_view->viewport());
    overlay->addWidget(m_empty);

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 0, 16, 8);
    column->addWidget(m_filter);
    column->addWidget(m_all);
    column->addWidget(m_view, 1);
    column->addStretch();  // Absorbs the space that fitTable() does not use.

    auto* delay = new QTimer(this);
    delay->setSingleShot(true);
    delay->setInterval(FilterDelayMs);
    connect(m_filter, &QLineEdit::textChanged, delay, qOverload<>(&QTimer::start));
    connect(m_filter, &QLineEdit::returnPressed, this, &EventList::applyFilter);
    connect(delay, &QTimer::timeout, this, &EventList::applyFilter);
    connect(m_all, &QCheckBox::toggled, this, [this](bool all) {
        m_model.setShowAllRecords(all);
        applyFilter();
    });
    m_fit.setSingleShot(true);
    connect(&m_fit, &QTimer::timeout, this, &EventList::fitRows);
    connect(m_view->verticalScrollBar(), &QScrollBar::valueChanged, this, [this](int value) {
        m_follow = value >= m_view->verticalScrollBar()->maximum();
        m_fit.start();
    });
    connect(m_view->verticalScrollBar(), &QScrollBar::rangeChanged, this, [this](int, int maximum) {
        if (m_follow) m_view->verticalScrollBar()->setValue(maximum);
        m_fit.start();
    });
    connect(m_view->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this](const QModelIndex& now) {
        if (!now.isValid()) return;
        m_follow = false;  // Stop scrolling, so that the second click of a double-click hits the same row.
        m_state.selectRecord(now.data(EventLogModel::SeqRole).toULongLong());
    });
    const auto fitAgain = [this] {
        m_fitted.clear();
        m_fit.start();
    };
    connect(m_view->horizontalHeader(), &QHeaderView::sectionResized, this, fitAgain);
    connect(&m_model, &QAbstractItemModel::modelReset, this, fitAgain);
    connect(&m_model, &QAbstractItemModel::dataChanged, this, [this](const QModelIndex& from, const QModelIndex& to) {
        for (int row = from.row(); row <= to.row(); ++row)
            if (m_fitted.remove(row)) m_fit.start();
    });
    connect(&m_model, &QAbstractItemModel::rowsInserted, &m_fit, qOverload<>(&QTimer::start));
    connect(m_view, &QTableView::activated, this, [this](const QModelIndex& row) {
        const quint64 seq = row.data(EventLogModel::SeqRole).toULongLong();
        m_state.selectRecord(seq);
        m_state.setCursor(Cursor{m_records.at(seq).at, seq});
    });
    connect(&m_state, &ViewState::selectionChanged, this, &EventList::syncSelection);
    connect(&m_state, &ViewState::cursorChanged, this, [this] {
        if (!m_state.cursor()) followLatest();
    });
    connect(&m_model, &QAbstractItemModel::rowsInserted, this, &EventList::updatePlaceholder);
    connect(&m_model, &QAbstractItemModel::modelReset, this, &EventList::updatePlaceholder);
    updatePlaceholder();
}

void EventList::applyFilter() {
    m_model.setFilter(m_filter->text().trimmed());
    updatePlaceholder();
    if (m_follow) m_view->scrollToBottom();
}

void EventList::updatePlaceholder() {
    m_empty->setVisible(m_model.rowCount() == 0);
    m_empty->setText(m_filter->text().trimmed().isEmpty() ? tr("No events yet.") : tr("No events match the filter."));
}

void EventList::focusSearchField() {
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

void EventList::showRecord(quint64 seq) {
    const auto exactRow = [this, seq] {
        const int row = m_model.rowOf(seq);
        const bool exact = row >= 0 && m_model.index(row, 0).data(EventLogModel::SeqRole).toULongLong() == seq;
        return exact ? row : -1;
    };
    int row = exactRow();
    if (row < 0) {
        m_filter->clear();
        m_all->setChecked(true);
        applyFilter();
        m_model.readUpTo(seq);
        row = exactRow();
    }
    if (row < 0) return;
    m_follow = false;
    m_view->selectRow(row);
    m_view->scrollTo(m_model.index(row, 0), QAbstractItemView::PositionAtCenter);
}

/// Rounds the table's height down to a whole number of single-line rows.
void EventList::fitTable() {
    const int available = contentsRect().bottom() + 1 - layout()->contentsMargins().bottom() - m_view->y();
    const int row = m_view->verticalHeader()->defaultSectionSize();
    const int around = m_view->horizontalHeader()->sizeHint().height() + 2 * m_view->frameWidth();
    m_view->setMaximumHeight(around + std::max(1, (available - around) / row) * row);
}

/// Resizes the visible rows to fit their text, keeping the current row in view.
void EventList::fitRows() {
    if (!isVisible()) return;
    QHeaderView& rows = *m_view->verticalHeader();
    const int one = rows.defaultSectionSize();
    const int line = m_view->fontMetrics().height();
    const int margin = 2 * (style()->pixelMetric(QStyle::PM_FocusFrameHMargin, nullptr, m_view) + 1);
    const QRect textRect(0, 0, m_view->columnWidth(EventLogModel::Description) - margin, MaxLines * line);
    const auto fit = [&](int row) {
        m_fitted.insert(row);
        const QString text = m_model.index(row, EventLogModel::Description).data().toString();
        const int textHeight = m_view->fontMetrics().boundingRect(textRect, Qt::TextWordWrap, text).height();
        // Treat text taller than 1.7 lines as multiline. The margin is needed because Chinese lines are taller than
        // English lines.
        const bool isLong = textHeight * 10 > line * 17;
        const int height = isLong ? std::min(textHeight, textRect.height()) + EventRowPadding : one;
        if (rows.sectionSize(row) == height) return false;
        rows.resizeSection(row, height);
        return true;
    };
    const auto fitAll = [&] {
        bool changed = false;
        for (int row = std::max(0, m_view->rowAt(0)); row < rows.count(); ++row) {
            if (m_view->rowViewportPosition(row) >= m_view->viewport()->height()) break;
            if (!m_fitted.contains(row)) changed = fit(row) || changed;
        }
        return changed;
    };
    const bool follows = m_follow;
    const QModelIndex current = m_view->currentIndex();
    const bool wasInView = m_view->viewport()->rect().contains(m_view->visualRect(current).center());
    while (fitAll()) {  // Terminates because each row is resized only once.
        m_view->doItemsLayout();
        if (follows) {
            m_view->scrollToBottom();
        } else if (wasInView) {
            m_view->scrollTo(current);
        }
    }
}

void EventList::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fitTable();
}

void EventList::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    fitTable();
    m_fit.start();
}

/// Clears the selection and follows the latest event.
void EventList::followLatest() {
    m_view->setCurrentIndex({});
    m_follow = true;
    m_view->scrollToBottom();
}

void EventList::syncSelection() {
    const quint64 seq = m_state.selectedRecord();
    const quint64 shown = m_view->currentIndex().data(EventLogModel::SeqRole).toULongLong();
    if (seq == 0 || seq == shown) return;
    const int row = m_model.rowOf(seq);
    if (row >= 0 && m_model.index(row, 0).data(EventLogModel::SeqRole).toULongLong() == seq) showRecord(seq);
}

}  // namespace qs::app

#include "moc_event_list.cpp"
