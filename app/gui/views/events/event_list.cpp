#include "app/gui/views/events/event_list.h"

#include <QCheckBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QScrollBar>
#include <QStyledItemDelegate>
#include <QTableView>
#include <QTextLayout>
#include <algorithm>

#include "app/gui/ui/style/distinct_text.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/style/tone.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr int FilterDelayMs = 150;
constexpr int EventRowPadding = 8;  ///< Total vertical padding of a row.

/// The milestones stand out from the steps between them.
std::optional<ui::Tone> toneOf(const trace::Record& record) {
    using namespace trace;
    if (isOneOf<NodeKilled, FaultChanged, SessionExpired>(record.event)) return ui::Tone::Error;
    if (isOneOf<RoleChanged, EpochEstablished>(record.event)) return ui::Tone::Election;
    if (isOneOf<Committed, ValueChosen>(record.event)) return ui::Tone::Ok;
    return std::nullopt;
}

/// While the Node column is hidden, each row has two lines. The node is below the time, and the detail wraps.
class EventDelegate : public QStyledItemDelegate {
public:
    EventDelegate(QTableView& view, const model::RecordStore& records)
        : QStyledItemDelegate(&view), m_view(view), m_records(records) {}

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override {
        using Column = model::EventLogModel::Column;
        QStyledItemDelegate::initStyleOption(option, index);
        const quint64 seq = index.data(model::EventLogModel::SeqRole).toULongLong();
        if (const auto tone = m_records.contains(seq) ? toneOf(m_records.at(seq)) : std::nullopt)
            option->backgroundBrush = ui::colorsOf(*tone, ui::themeOf(option->palette)).fill;
        if (!m_view.isColumnHidden(Column::Node)) return;

        option->displayAlignment = Qt::AlignLeft | Qt::AlignVCenter;
        if (index.column() != Column::Time) return wrapToTwoLines(*option, index);

        const QString node = index.siblingAtColumn(Column::Node).data().toString();
        if (!node.isEmpty()) option->text += QChar::LineSeparator + EventList::tr("node %1").arg(node);
        option->font = ui::uiFont(ui::FontSize::Small);
        option->palette.setColor(QPalette::Text, ui::themeOf(option->palette).mutedText);
    }

private:
    /// Qt's own wrapping would end the second line in the middle of a word.
    void wrapToTwoLines(QStyleOptionViewItem& option, const QModelIndex& index) const {
        constexpr int CellMargins = 14;
        const int width = option.rect.width() - CellMargins;

        QTextLayout layout(option.text, option.font);
        layout.beginLayout();
        QTextLine first = layout.createLine();
        first.setLineWidth(width);

        qsizetype length = first.textLength();
        const bool splitsPathFromSlash = length < option.text.size() && option.text.first(length).endsWith(u" /");
        if (splitsPathFromSlash) --length;

        const QString line = option.text.first(length);
        const QString rest = option.text.sliced(length);
        option.text = ui::elideCell(line.trimmed(), option.font, width, Qt::ElideRight);
        if (rest.isEmpty()) return;

        QStringList others;
        for (const QString& each : ui::visibleTextsInColumn(m_view, index))
            if (each.startsWith(line)) others << each.sliced(length);
        option.text += QChar::LineSeparator + ui::elideAmong(rest, others, option.font, width, Qt::ElideRight);
    }

    const QTableView& m_view;
    const model::RecordStore& m_records;
};

void styleTable(QTableView& view) {
    ui::setUpPlainTable(view, QAbstractItemView::SingleSelection);
    view.setProperty(ui::RuledProperty, true);
    view.setSelectionBehavior(QAbstractItemView::SelectRows);

    // Rows have a fixed height, because measuring a million rows would block the UI.
    view.verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);

    QHeaderView& header = *view.horizontalHeader();
    header.setStretchLastSection(true);

    using enum model::EventLogModel::Column;
    const std::pair<model::EventLogModel::Column, QString> samples[]{
        {Time, u"000.000 s"_s}, {Node, u"A9"_s}, {Type, u"EpochEstablished"_s}, {TxnId, u"00:00"_s}};
    for (const auto& [column, sample] : samples) {
        const int sampleWidth = view.fontMetrics().horizontalAdvance(sample + u"xx"_s);
        header.resizeSection(column, std::max(header.sectionSizeHint(column), sampleWidth));
    }
}

quint64 seqOf(const QModelIndex& row) {
    return row.data(model::EventLogModel::SeqRole).toULongLong();
}

/// Returns the row of the record, or -1 if the model does not list the record.
int exactRowOf(const model::EventLogModel& model, quint64 seq) {
    const int row = model.rowOf(seq);
    return row >= 0 && seqOf(model.index(row, 0)) == seq ? row : -1;
}

}  // namespace

EventList::EventList(const model::RecordStore& records, model::EventLogModel& model, model::ViewState& state,
                     QWidget* parent)
    : QWidget(parent),
      m_records(records),
      m_model(model),
      m_state(state),
      m_filter(ui::named(new QLineEdit(this), u"eventFilter"_s)),
      m_showAll(ui::named(new QCheckBox(tr("Show heartbeats and &timers"), this), u"eventShowAll"_s)),
      m_view(ui::named(new QTableView(this), u"eventTable"_s)),
      m_empty(ui::muted(new ui::Label(m_view))) {
    ui::setUpFilterField(*m_filter, tr("Filter events (Ctrl+F)"), tr("Filter events"));
    m_showAll->setToolTip(tr("Show all records, including routine protocol messages"));
    m_view->setAccessibleName(tr("Events"));
    m_view->setModel(&m_model);
    m_view->setItemDelegate(new EventDelegate(*m_view, records));
    styleTable(*m_view);

    m_empty->setAlignment(Qt::AlignCenter);
    ui::vbox(m_view->viewport(), {m_empty});

    // The spacer absorbs the space that fitTable() does not use.
    QLayout* filters = ui::vbox(nullptr, {8, 0, 8, 0}, {m_filter, m_showAll});
    ui::vbox(this, {0, 0, 0, 4}, {filters, {m_view, 1}, ui::Stretch{}});

    connect(m_filter, &QLineEdit::textChanged, this, [this] { m_filterTimer.start(FilterDelayMs); });
    connect(m_filter, &QLineEdit::returnPressed, this, &EventList::applyFilter);
    connect(m_showAll, &QCheckBox::toggled, this, [this](bool all) {
        m_model.setShowAllRecords(all);
        applyFilter();
    });

    connect(m_view->verticalScrollBar(), &QScrollBar::valueChanged, this,
            [this](int value) { m_followsLatest = value >= m_view->verticalScrollBar()->maximum(); });
    connect(m_view->verticalScrollBar(), &QScrollBar::rangeChanged, this, [this](int, int maximum) {
        if (m_followsLatest) m_view->verticalScrollBar()->setValue(maximum);
    });

    connect(m_view->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this](const QModelIndex& now) {
        if (!now.isValid()) return;
        m_followsLatest = false;  // Stop scrolling, so that the second click of a double-click hits the same row.
        m_state.selectRecord(seqOf(now));
    });
    connect(m_view, &QTableView::activated, this, [this](const QModelIndex& row) {
        const quint64 seq = seqOf(row);
        m_state.selectRecord(seq);
        m_state.setCursor(Cursor{m_records.at(seq).at, seq});
    });

    connect(&m_state, &model::ViewState::selectionChanged, this, &EventList::syncSelection);
    connect(&m_state, &model::ViewState::cursorChanged, this, [this] {
        if (!m_state.cursor()) followLatest();
    });

    connect(&m_model, &QAbstractItemModel::rowsInserted, this, &EventList::updatePlaceholder);
    connect(&m_model, &QAbstractItemModel::modelReset, this, &EventList::updatePlaceholder);
    updatePlaceholder();

    ui::onEvent(this, QEvent::Show, [this] { fitTable(); });
    ui::onEvent(this, QEvent::Resize, [this] { fitTable(); });
}

void EventList::applyFilter() {
    m_model.setFilter(m_filter->text().trimmed());
    updatePlaceholder();
    if (m_followsLatest) m_view->scrollToBottom();
}

void EventList::updatePlaceholder() {
    m_empty->setVisible(m_model.rowCount() == 0);
    if (m_filter->text().trimmed().isEmpty()) return m_empty->setText(tr("No events yet."));

    const bool hasOlderEvents = m_records.firstSeq() > 1;
    m_empty->setText(hasOlderEvents ? tr("No events in memory match the filter.") : tr("No events match the filter."));
}

void EventList::focusSearchField() {
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

void EventList::showRecord(quint64 seq) {
    int row = exactRowOf(m_model, seq);
    if (row < 0) {
        m_filter->clear();
        m_showAll->setChecked(true);
        applyFilter();
        m_model.readUpTo(seq);
        row = exactRowOf(m_model, seq);
    }
    if (row < 0) return;

    m_followsLatest = false;
    m_view->selectRow(row);
    m_view->scrollTo(m_model.index(row, 0), QAbstractItemView::PositionAtCenter);
}

/// Rounds the table's height down to a whole number of rows. A narrow table leaves its width to the descriptions.
void EventList::fitTable() {
    constexpr int MinWidthForAllColumns = 560;
    const bool isNarrow = width() < ui::scaled(MinWidthForAllColumns);
    for (const int column : {model::EventLogModel::Node, model::EventLogModel::Type, model::EventLogModel::TxnId})
        m_view->setColumnHidden(column, isNarrow);
    m_view->horizontalHeader()->setHidden(isNarrow);

    const int rowHeight = (isNarrow ? 2 : 1) * m_view->fontMetrics().height() + EventRowPadding;
    m_view->verticalHeader()->setDefaultSectionSize(rowHeight);

    const int available = contentsRect().bottom() + 1 - layout()->contentsMargins().bottom() - m_view->y();
    const int header = isNarrow ? 0 : m_view->horizontalHeader()->sizeHint().height();
    m_view->setMaximumHeight(header + std::max(1, (available - header) / rowHeight) * rowHeight);
}

/// Clears the selection and follows the latest event.
void EventList::followLatest() {
    m_view->setCurrentIndex({});
    m_followsLatest = true;
    m_view->scrollToBottom();
}

void EventList::syncSelection() {
    const quint64 seq = m_state.selectedRecord();
    if (seq == 0 || seq == seqOf(m_view->currentIndex())) return;
    if (exactRowOf(m_model, seq) >= 0) showRecord(seq);
}

}  // namespace qs::views

#include "moc_event_list.cpp"
