#include "app/gui/tabs/compare/outage_table.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <algorithm>
#include <ranges>

#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/compare/deployment_comparison.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int LostWritesRow = static_cast<int>(compare::AllOutages.size());
// In unscaled pixels.
constexpr int MinOutageRowHeight = 20;
constexpr int OutageHeaderHeight = 22;

const compare::Outage& outageOfRow(int row) {
    return compare::AllOutages.at(static_cast<std::size_t>(row));
}

/// Returns true if a site lacks the service although it is running and no site is cut off.
bool leavesConnectedSiteUnserved(const compare::Deployment& deployment, const compare::OutageResult& run,
                                 compare::Service service) {
    if (run.outage.kind == compare::Outage::Kind::Isolation) return false;

    for (std::size_t site = 0; site < Sites::MaxCount; ++site) {
        const bool hasFailed = run.outage == compare::Outage{compare::Outage::Kind::Failure, site};
        if (deployment.hasServers(site) && !hasFailed && !(run.sites[site].*service)) return true;
    }
    return false;
}

}  // namespace

OutageTable::OutageTable(QWidget* parent) : QTableWidget(LostWritesRow + 1, 1, parent) {
    setObjectName(u"outageTable"_s);
    setAccessibleName(tr("Results of each outage"));
    ui::setUpPlainTable(*this, NoSelection);
    setEditTriggers(NoEditTriggers);
    setFocusPolicy(Qt::TabFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setMouseTracking(true);

    verticalHeader()->setMinimumSectionSize(MinOutageRowHeight);
    verticalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    horizontalHeader()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    horizontalHeader()->setSectionsClickable(false);

    connect(this, &QTableWidget::cellClicked, this, &OutageTable::requestRun);
    connect(this, &QTableWidget::currentCellChanged, viewport(), qOverload<>(&QWidget::update));
    connect(this, &QTableWidget::cellEntered, this, [this](int row, int column) {
        viewport()->setCursor(runOf(row, column) ? Qt::PointingHandCursor : Qt::ArrowCursor);
    });
    ui::onStyleChange(this, [this] { fill(); });
}

QSize OutageTable::minimumSizeHint() const {
    return {0, ui::scaled(OutageHeaderHeight) + rowCount() * ui::scaled(MinOutageRowHeight)};
}

void OutageTable::showResults(std::span<const compare::DeploymentResult> results,
                              const std::vector<compare::Service>& services) {
    m_results = results;
    m_services = services;

    QStringList titles{QString()};
    for (std::size_t i = 0; i < results.size(); ++i) {
        for (const compare::Service service : services) {
            const QString title = service == &compare::SiteService::writeLatency ? tr("%1: writes") : tr("%1: reads");
            titles << title.arg(toQString(compare::deploymentLetter(i)));
        }
    }
    setColumnCount(static_cast<int>(titles.size()));
    setHorizontalHeaderLabels(titles);

    fill();
    if (!currentIndex().isValid()) setCurrentCell(0, 1);
}

void OutageTable::fill() {
    horizontalHeader()->setMinimumHeight(ui::scaled(OutageHeaderHeight));

    for (int row = 0; row < LostWritesRow; ++row)
        setCell(row, 0, translated(compare::outageTitle(outageOfRow(row))));
    setCell(LostWritesRow, 0, tr("Acknowledged writes lost"));

    for (int column = 1; column < columnCount(); ++column)
        fillColumn(column);
}

void OutageTable::fillColumn(int column) {
    const compare::DeploymentResult& result = m_results[deploymentOf(column)];
    const compare::Service service = m_services[static_cast<std::size_t>(column - 1) % m_services.size()];

    for (int row = 0; row < LostWritesRow; ++row) {
        const compare::OutageResult* run = runOf(row, column);
        const QString text = translated(compare::servedSitesText(result.deployment, run, service));
        if (!compare::appliesTo(result.deployment, outageOfRow(row))) {
            setCell(row, column, text, ui::Tone::Neutral);
        } else if (!run) {
            setCell(row, column, tr("Not measured yet"), ui::Tone::Neutral);
        } else if (compare::servedSites(*run, service).empty()) {
            setCell(row, column, u"✗ "_s + text, ui::Tone::Error);
        } else if (leavesConnectedSiteUnserved(result.deployment, *run, service)) {
            setCell(row, column, text, ui::Tone::Warning);
        } else {
            setCell(row, column, u"✓ "_s + text, ui::Tone::Ok);
        }
    }

    const std::size_t lostCount = result.lostWriteCount();
    if (service != m_services.front()) {
        setCell(LostWritesRow, column, {});
    } else if (missingRunCount(result) > 0) {
        setCell(LostWritesRow, column, tr("Not measured yet"), ui::Tone::Neutral);
    } else {
        setCell(LostWritesRow, column, QString::number(lostCount),
                lostCount > 0 ? std::optional(ui::Tone::Error) : std::nullopt);
    }
}

void OutageTable::setCell(int row, int column, const QString& text, std::optional<ui::Tone> tone) {
    if (!item(row, column)) setItem(row, column, new QTableWidgetItem);

    const Theme theme = ui::themeOf(palette());
    ui::ToneColors colors = tone ? ui::colorsOf(*tone, theme) : ui::ToneColors{theme.text, theme.surface};
    if (tone == ui::Tone::Neutral) colors.fill = theme.surface;

    QTableWidgetItem& cell = *item(row, column);
    cell.setText(text);
    cell.setForeground(colors.ink);
    cell.setBackground(colors.fill);
    cell.setFont(ui::uiFont(ui::FontSize::Table, tone == ui::Tone::Error));
}

std::size_t OutageTable::deploymentOf(int column) const {
    return static_cast<std::size_t>(column - 1) / m_services.size();
}

const compare::OutageResult* OutageTable::runOf(int row, int column) const {
    if (column < 1) return nullptr;

    const compare::DeploymentResult& result = m_results[deploymentOf(column)];
    if (row < LostWritesRow) return result.find(outageOfRow(row));
    if (missingRunCount(result) > 0) return nullptr;

    // If no run has lost a write, the last one is shown. It has a partition that heals.
    const auto lastToFirst = std::views::reverse(result.outages);
    return &*std::ranges::max_element(lastToFirst, {}, &compare::OutageResult::lostWriteCount);
}

void OutageTable::requestRun(int row, int column) {
    if (const compare::OutageResult* run = runOf(row, column)) emit runRequested(deploymentOf(column), *run);
}

void OutageTable::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter) return QTableWidget::keyPressEvent(event);

    requestRun(currentRow(), currentColumn());
}

void OutageTable::paintEvent(QPaintEvent* event) {
    QTableWidget::paintEvent(event);

    QPainter p(viewport());
    const Theme theme = ui::themeOf(palette());
    for (int row = 0; row < rowCount(); ++row)
        p.fillRect(0, rowViewportPosition(row) + rowHeight(row) - 1, viewport()->width(), 1, theme.gridLine);
    if (hasFocus())
        ui::drawRoundedRect(p, QPen(theme.accent, 2), Qt::NoBrush, visualRect(currentIndex()).adjusted(1, 1, -1, -1),
                            0);
}

}  // namespace qs::tabs

#include "moc_outage_table.cpp"
