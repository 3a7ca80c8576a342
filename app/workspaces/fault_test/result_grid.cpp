#include "app/workspaces/fault_test/result_grid.h"

#include <QHeaderView>
#include <QStyledItemDelegate>

#include "app/ui/style/fonts.h"
#include "app/ui/style/icons.h"
#include "app/ui/style/painting.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/table_model.h"
#include "engine/base/enum_names.h"

namespace qs::workspaces {

using namespace Qt::StringLiterals;

namespace {

QStringList gridTitles() {
    QStringList out{ResultGrid::tr("Request")};
    for (const RequestFault fault : AllRequestFaults) {
        QString title = testing::faultTitle(fault);
        out << (title.contains(u' ') ? title.replace(title.indexOf(u' '), 1, u'\n') : title);
    }
    return out;
}

class ResultModel : public ui::TableModel {
public:
    ResultModel(const FaultTestSession& session, QObject* parent)
        : ui::TableModel(gridTitles(), parent), m_session(session) {}

    void reload() {
        beginResetModel();
        m_rows.clear();
        for (const QJsonObject& run : m_session.runs()) {
            const auto [row, column] = cellOf(run);
            m_rows.resize(row + 1);
            m_rows[row][column] = run[u"index"].toInt();
        }
        endResetModel();
    }
    static std::pair<int, int> cellOf(const QJsonObject& run) {
        const auto fault = parseEnum<RequestFault>(run[u"fault"].toString().toStdString());
        return {run[u"point"].toInt(), 1 + static_cast<int>(fault.value_or(RequestFault::RequestLost))};
    }
    /// Returns the index of the cell's run, or -1 if it has none.
    qsizetype runAt(const QModelIndex& cell) const { return m_rows.value(cell.row()).value(cell.column(), -1); }

    QVariant data(const QModelIndex& cell, int role) const override {
        const QJsonObject run =
            m_session.runs().value(cell.column() == 0 ? m_rows.at(cell.row()).first() : runAt(cell));
        if (role == Qt::UserRole) return run;
        if (role != Qt::DisplayRole || run.isEmpty()) return {};
        if (cell.column() == 0) return run[u"request"].toString();
        return run[u"accepted"].toBool() ? ResultGrid::tr("Accepted", "a finding")
                                         : testing::outcomeTitle(outcomeOf(run));
    }

private:
    std::size_t size() const override { return static_cast<std::size_t>(m_rows.size()); }

    const FaultTestSession& m_session;
    QList<QMap<int, qsizetype>> m_rows;  ///< For each row, the index of the run in each column.
};

class ResultDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& cell) const override {
        const auto& theme = ui::themeOf(option.palette);
        const QRectF box = QRectF(option.rect).adjusted(3, 5, -3, -6);
        painter->save();
        painter->fillRect(option.rect.adjusted(0, option.rect.height() - 1, 0, 0), theme.gridLine);
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setFont(ui::uiFont(ui::FontSize::Table));
        painter->setPen(theme.text);
        if (cell.column() == 0) ui::drawTextLine(*painter, box, cell.data().toString(), Qt::ElideMiddle);
        if (cell.column() > 0 && cell.data().isValid()) paintOutcome(*painter, box, cell, option.palette);
        if (option.state.testFlag(QStyle::State_Selected))
            ui::drawRoundedRect(*painter, QPen(theme.accent, 2), Qt::NoBrush, box, Radius);
        painter->restore();
    }

private:
    static constexpr qreal Radius = 6;

    static void paintOutcome(QPainter& p, const QRectF& box, const QModelIndex& cell, const QPalette& palette) {
        using enum testing::FaultOutcome;
        const auto& theme = ui::themeOf(palette);
        const QJsonObject run = cell.data(Qt::UserRole).toJsonObject();
        const testing::FaultOutcome outcome = outcomeOf(run);
        const bool isOpen = testing::isFailure(outcome) && !run[u"accepted"].toBool();
        QRectF icon(0, 0, ui::scaled(16), ui::scaled(16));
        icon.moveCenter(box.center());
        if (outcome == Passed) return ui::paintIcon(p, ui::Icon::Checkmark, icon, theme.statusOk);
        if (outcome == NotRun) return ui::drawCircle(p, Qt::NoPen, theme.statusIdle, box.center(), 2);
        if (!isOpen)
            return ui::drawText(p, ui::uiFont(ui::FontSize::Small), theme.mutedText, box,
                                Qt::AlignCenter | Qt::TextWordWrap, cell.data().toString());

        const auto styleOfFailure = [&] {
            if (outcome == Different) return std::tuple(ui::Icon::Fault, theme.statusError, theme.errorTint);
            if (outcome == Hang) return std::tuple(ui::Icon::Clock, theme.statusWarning, theme.warningTint);
            return std::tuple(ui::Icon::Close, theme.text, theme.background);
        };
        const auto [symbol, color, fill] = styleOfFailure();
        ui::drawRoundedRect(p, Qt::NoPen, fill, box, Radius);
        const qreal width = p.fontMetrics().horizontalAdvance(cell.data().toString()) + 4;
        if (width + icon.width() + 4 <= box.width()) {
            icon.translate(-width / 2, 0);
            ui::drawText(p, p.font(), color, box.adjusted(icon.width() + 4, 0, 0, 0), Qt::AlignCenter,
                         cell.data().toString());
        }
        paintIcon(p, symbol, icon, color);
    }
};

}  // namespace

ResultGrid::ResultGrid(FaultTestSession& session) {
    auto* results = new ResultModel(session, this);
    setObjectName(u"faultTestGrid"_s);
    setAccessibleName(tr("Results"));
    setModel(results);
    setItemDelegate(new ResultDelegate(this));
    ui::setUpPlainTable(*this, SingleSelection);
    setSelectionBehavior(SelectItems);
    setFrameShape(NoFrame);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setDefaultAlignment(Qt::AlignCenter);
    QPalette colors;
    colors.setColor(QPalette::Highlight, Qt::transparent);  // The delegate marks the selection.
    setPalette(colors);
    const auto showSelection = [this, results, &session] {
        viewport()->update();
        if (results->runAt(currentIndex()) == session.selectedRun() || session.selectedRun() < 0) return;
        const auto [row, column] = ResultModel::cellOf(session.runs().at(session.selectedRun()));
        setCurrentIndex(results->index(row, column));
    };
    results->reload();
    showSelection();
    connect(&session, &FaultTestSession::planChanged, results, &ResultModel::reload);
    connect(&session, &FaultTestSession::changed, this, showSelection);
    connect(selectionModel(), &QItemSelectionModel::currentChanged, this,
            [results, &session](const QModelIndex& cell) { session.selectRun(results->runAt(cell)); });
    ui::onFontChange(this, [this] { layoutCells(); });
}

void ResultGrid::resizeEvent(QResizeEvent* event) {
    QTableView::resizeEvent(event);
    layoutCells();
    scrollTo(currentIndex());
}

void ResultGrid::layoutCells() {
    const int faults = model()->columnCount() - 1;
    const int wanted = std::min(ui::scaled(104), (viewport()->width() - ui::scaled(240)) / faults);
    int rest = viewport()->width();
    for (int column = 1; column <= faults; ++column) {
        setColumnWidth(column, std::max(wanted, horizontalHeader()->sectionSizeHint(column)));
        rest -= columnWidth(column);
    }
    setColumnWidth(0, std::max(rest, ui::scaled(120)));
    verticalHeader()->setDefaultSectionSize(ui::scaled(40));
}

}  // namespace qs::workspaces

#include "moc_result_grid.cpp"
