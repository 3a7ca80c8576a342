#include "app/gui/tabs/debug/programs/request_view.h"

#include <QHeaderView>
#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>
#include <QTableView>
#include <QToolButton>

#include "app/common/strings/formatting.h"
#include "app/gui/tabs/debug/programs/request_model.h"
#include "app/gui/ui/style/distinct_text.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int RowHeight = 25;
constexpr int IconSize = 14;
constexpr int MinWidthForTime = 520;
constexpr int MinWidthForNumbers = 800;

/// Returns the color and icon for a result.
std::pair<QColor, std::optional<ui::Icon>> styleOf(CallStatus status, const Theme& theme) {
    switch (status) {
        case CallStatus::Success:
            return {theme.statusOk, ui::Icon::Checkmark};
        case CallStatus::Failure:
            return {theme.statusError, ui::Icon::Close};
        case CallStatus::Unknown:
            return {theme.statusError, ui::Icon::Question};
        case CallStatus::Pending:
            return {theme.statusWarning, ui::Icon::Clock};
        case CallStatus::Neutral:
            break;
    }
    return {theme.mutedText, std::nullopt};
}

/// Draws the operation in bold before its path, and an icon before the result. The selected client's name is bold.
class RequestDelegate : public QStyledItemDelegate {
public:
    RequestDelegate(const model::ViewState& state, QObject* parent) : QStyledItemDelegate(parent), m_state(state) {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        // The style draws only the background.
        QStyleOptionViewItem cell = option;
        initStyleOption(&cell, index);
        const QString text = std::exchange(cell.text, {});
        option.widget->style()->drawControl(QStyle::CE_ItemViewItem, &cell, painter, option.widget);

        const Theme theme = ui::themeOf(option.palette);
        const bool isSelected = (option.state & QStyle::State_Selected) != 0;
        const QColor foreground = isSelected ? option.palette.color(QPalette::HighlightedText) : theme.text;
        QRect textRect = option.rect.adjusted(Gap, 0, -Gap, 0);
        QFont font = option.font;

        painter->save();
        const auto draw = [&](const QString& label, const QColor& color, Qt::TextElideMode elide = Qt::ElideMiddle,
                              int role = Qt::DisplayRole) {
            const QString shown = ui::elideInColumn(label, cell, font, textRect.width(), elide, role);
            ui::drawText(*painter, font, color, textRect, static_cast<int>(cell.displayAlignment), shown);
        };

        if (index.column() == RequestModel::Request) {
            const QString verb = index.data(RequestModel::VerbRole).toString();
            font.setBold(true);
            draw(verb, foreground);
            const QFontMetrics bold(font);
            if (!verb.isEmpty())
                textRect.setLeft(textRect.left() +
                                 std::max(bold.horizontalAdvance(verb), bold.horizontalAdvance(u"connect"_s)) +
                                 2 * Gap);

            // Eliding the middle of a multi or of a sentence would join two unrelated parts.
            const QString target = index.data(RequestModel::TargetRole).toString();
            font = option.font;
            draw(target, foreground, target.contains(u' ') ? Qt::ElideRight : Qt::ElideMiddle,
                 RequestModel::TargetRole);
        } else if (index.column() == RequestModel::Result) {
            const auto status = static_cast<CallStatus>(index.data(RequestModel::StatusRole).toInt());
            const auto [color, icon] = styleOf(status, theme);
            const QColor shown = isSelected ? foreground : color;
            const int side = ui::scaled(IconSize);
            if (icon)
                ui::paintIcon(*painter, *icon, QRect(textRect.left(), textRect.center().y() - side / 2, side, side),
                              shown);
            textRect.setLeft(textRect.left() + side + Gap);
            draw(text, shown, text.contains(u' ') ? Qt::ElideRight : Qt::ElideMiddle);
        } else {
            const bool isClient = index.column() == RequestModel::Client;
            const std::string& client = m_state.selectedClient();
            font.setBold(isClient && !client.empty() &&
                         index.data(RequestModel::ClientNameRole).toString().toStdString() == client);
            draw(text, isClient || isSelected ? foreground : theme.mutedText);
        }
        painter->restore();
    }

private:
    static constexpr int Gap = 6;
    const model::ViewState& m_state;
};

}  // namespace

RequestView::RequestView(const model::ViewContext& context)
    : m_context(context),
      m_model(new RequestModel(context.run, this)),
      m_table(ui::named(new QTableView(this), u"requestTable"_s)),
      m_placeholder(ui::muted(ui::named(ui::wrappingLabel(m_table), u"noRequests"_s))),

      m_explain(ui::makeToolButton(u"explainRequest"_s, tr("Explain"),
                                   tr("Show the steps of the selected request, or the cause of the expiry"), this)) {
    ui::onSurface(this);
    setUpTable();
    ui::vbox(this, ui::NoMargins, {m_table});
    setFocusProxy(m_table);

    m_explain->setEnabled(false);
    connect(m_explain, &QToolButton::clicked, this, [this] {
        if (const auto subject = currentSubject()) emit explanationRequested(*subject);
    });
    connect(m_model, &RequestModel::modelReset, this, [this] { m_explain->setEnabled(false); });

    connectTable();
    applyStyle();
    updatePlaceholder();
    ui::onFontChange(this, [this] { applyStyle(); });
}

void RequestView::applyStyle() {
    m_table->verticalHeader()->setDefaultSectionSize(ui::scaled(RowHeight));
    fitColumns();
}

/// The request gets the width that is left.
void RequestView::fitColumns() {
    const int letter = fontMetrics().averageCharWidth();
    const int timeLetters = m_context.live.capabilities().hasTimeControl ? 13 : 15;  // A wall-clock time is longer.
    for (const auto& [column, letters] :
         {std::pair(RequestModel::Time, timeLetters), {RequestModel::TxnId, 16}, {RequestModel::Latency, 10}})
        m_table->setColumnWidth(column, letters * letter);

    const QFontMetrics bold(ui::boldFont(ui::FontSize::Table));
    m_table->setColumnWidth(RequestModel::Client, bold.horizontalAdvance(u"quorumscope-2"_s) + ui::scaled(12));
    m_table->setColumnWidth(RequestModel::Result, std::max(width() / 5, 24 * letter));

    m_table->setColumnHidden(RequestModel::Time, width() < ui::scaled(MinWidthForTime));
    for (const int column : {RequestModel::TxnId, RequestModel::Latency})
        m_table->setColumnHidden(column, width() < ui::scaled(MinWidthForNumbers));
}

void RequestView::setCommonParent(const std::string& path) {
    m_model->setCommonParent(path);
}

std::optional<model::CaptionSubject> RequestView::currentSubject() const {
    const quint64 seq = m_table->currentIndex().data(RequestModel::SeqRole).toULongLong();
    const trace::Record& record = m_context.run.index.records().at(seq);
    if (trace::as<trace::ClientCall>(record)) return model::CaptionSubject{.time = record.at, .callSeq = seq};
    if (const auto* expired = trace::as<trace::SessionExpired>(record))
        return model::CaptionSubject{.time = record.at, .session = expired->session};
    return std::nullopt;
}

void RequestView::setUpTable() {
    m_table->setAccessibleName(tr("Activity"));
    m_table->setModel(m_model);
    m_table->setItemDelegate(new RequestDelegate(m_context.run.viewState, m_table));

    m_table->setFrameShape(QFrame::NoFrame);
    ui::setUpPlainTable(*m_table, QAbstractItemView::SingleSelection);
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);  // keeps the column widths stable
    m_table->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);

    QHeaderView& header = *m_table->horizontalHeader();
    header.setMinimumSectionSize(ui::scaled(40));
    header.setSectionResizeMode(RequestModel::Request, QHeaderView::Stretch);

    m_placeholder->setAlignment(Qt::AlignCenter);
    ui::vbox(m_table->viewport(), {m_placeholder});
}

void RequestView::connectTable() {
    QScrollBar& bar = *m_table->verticalScrollBar();
    // Follow the newest request for as long as the list is scrolled to its end.
    connect(&bar, &QScrollBar::valueChanged, this, [this, &bar](int value) { m_autoScroll = value >= bar.maximum(); });
    connect(&bar, &QScrollBar::rangeChanged, this, [this, &bar](int, int maximum) {
        if (m_autoScroll) bar.setValue(maximum);
    });

    // The first row becomes current when the table gets the focus, but is not selected by that.
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        const QModelIndex row = m_table->selectionModel()->selectedIndexes().value(0);
        m_explain->setEnabled(currentSubject().has_value());
        if (!row.isValid() || m_refreshing) return;

        m_autoScroll = false;  // stop scrolling so that the second click of a double-click hits the same row
        const QString client = row.data(RequestModel::ClientNameRole).toString();
        if (!client.isEmpty()) m_context.run.viewState.selectClient(client.toStdString());
    });

    connect(m_table, &QTableView::activated, this, [this](const QModelIndex& row) {
        const Cursor outcome = m_model->outcomeOf(row.row());
        m_context.run.viewState.selectRecord(row.data(RequestModel::SeqRole).toULongLong());
        m_context.run.viewState.setCursor(outcome);
    });

    connect(&m_context.run.viewState, &model::ViewState::selectionChanged, m_table->viewport(),
            qOverload<>(&QWidget::update));

    // Returning to the present resumes the scrolling.
    connect(&m_context.run.viewState, &model::ViewState::cursorChanged, this, [this] {
        if (m_context.run.viewState.cursor()) return;
        m_table->setCurrentIndex({});
        m_autoScroll = true;
        m_table->scrollToBottom();
    });

    connect(m_model, &RequestModel::refreshed, this, &RequestView::updatePlaceholder);
}

void RequestView::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fitColumns();

    // The list has a whole number of rows, so that its top row is not cut off.
    const int room = m_table->viewport()->height() + layout()->contentsMargins().bottom();
    layout()->setContentsMargins(0, 0, 0, room % ui::scaled(RowHeight));
}

void RequestView::refresh() {
    if (m_refreshing) return;

    const int rows = m_model->rowCount();
    m_refreshing = true;
    m_model->refresh();
    // After seeking backward, the selected row may no longer exist.
    if (m_model->rowCount() < rows) m_table->setCurrentIndex({});
    m_refreshing = false;
}

void RequestView::setFilter(const QString& text) {
    if (std::exchange(m_filter, text) == text) return;

    m_model->setFilter(text);
    updatePlaceholder();
    m_autoScroll = true;
    m_table->scrollToBottom();  // the last row is always the newest request at the displayed time
}

void RequestView::updatePlaceholder() {
    m_placeholder->setVisible(m_model->rowCount() == 0);

    const model::TraceIndex& index = m_context.run.index;
    const std::uint64_t firstSeq = index.records().firstSeq();
    const bool isPartial = firstSeq > 1 && index.records().contains(firstSeq);
    const QString start = isPartial ? timeText(index.records().at(firstSeq).at, index.extent().startUnixMs) : QString();

    if (m_filter.isEmpty()) {
        m_placeholder->setText(isPartial ? tr("No requests since %1.").arg(start)
                                         : tr("Requests and their results appear here when a program sends them."));
    } else if (m_model->isFiltering()) {
        m_placeholder->setText(tr("Searching..."));
    } else if (!isPartial) {
        m_placeholder->setText(index.isLive() ? tr("No matching requests.")
                                              : tr("No matching requests up to this point."));
    } else if (index.hasEarlierHistory()) {
        m_placeholder->setText(tr("No matching requests from %1 to this point. Earlier history was not searched. To "
                                  "search it, use the command quorumscope history requests.")
                                   .arg(start));
    } else {
        m_placeholder->setText(
            tr("No matching requests from %1 to this point. Earlier history is no longer stored.").arg(start));
    }
}

}  // namespace qs::tabs

#include "moc_request_view.cpp"
