#include "app/workspaces/incidents/requests_page.h"

#include <QHeaderView>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QSplitter>
#include <QTableView>
#include <QToolButton>

#include "app/common/plain_text.h"
#include "app/common/save_file.h"
#include "app/model/store/text.h"
#include "app/ui/style/fonts.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/file_dialog.h"
#include "app/ui/widgets/wrapped_label.h"
#include "app/workspaces/incidents/found_request_model.h"
#include "app/workspaces/incidents/report_view.h"

namespace qs::workspaces {

using namespace Qt::StringLiterals;

RequestsPage::RequestsPage(const model::ViewContext& context, IncidentFeed& feed, QWidget* footer)
    : m_context(context),
      m_feed(feed),
      m_model(new FoundRequestModel(context.run.index, this)),
      m_table(ui::named(new QTableView, u"foundRequests"_s)),
      m_status(ui::muted(ui::named(new ui::WrappedLabel, u"foundRequestsStatus"_s))),
      m_export(ui::makeToolButton(u"exportRequests"_s, tr("Export CSV"), tr("Save the listed requests as a CSV file"),
                                  this)),
      m_details(ui::named(new ReportView(context), u"requestDetails"_s)),
      m_follower(context.run.index, feed.source(),
                 [this](const Error& error) { m_status->setWrappedText(IncidentFeed::errorText(error)); }),
      m_task(feed.source(), [this](const Error& error) { m_details->showMessage(IncidentFeed::errorText(error)); }) {
    setObjectName(u"requestsPage"_s);
    setFocusProxy(m_table);
    setUpTable();

    auto* list = new QWidget;
    list->setBackgroundRole(QPalette::Base);
    list->setAutoFillBackground(true);
    m_status->setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    QLayout* heading = ui::hbox({{m_status, 1}, m_export});
    heading->setContentsMargins(6, 6, 12, 6);
    ui::vbox(list, {10, 0, 0, 0}, {heading, {m_table, 1}, footer})->setSpacing(0);

    auto* panes = new QSplitter(Qt::Vertical);
    panes->setHandleWidth(4);
    ui::addPanes(*panes, {{list, 1}, {m_details, 1}});
    panes->setSizes({4000, 6000});
    ui::vbox(this, ui::NoMargins, {panes});

    connect(m_export, &QToolButton::clicked, this, &RequestsPage::exportRequests);
    connect(&feed, &IncidentFeed::changed, this, &RequestsPage::onFeedChanged);
    connect(&feed, &IncidentFeed::restarted, this, &RequestsPage::clearSelection);
    ui::onFontChange(this, [this] { fitColumns(); });
    clearSelection();
}

void RequestsPage::setUpTable() {
    m_table->setAccessibleName(tr("Requests"));
    m_table->setModel(m_model);
    m_table->setFrameShape(QFrame::NoFrame);
    ui::setUpPlainTable(*m_table, QAbstractItemView::SingleSelection);
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->setTextElideMode(Qt::ElideMiddle);
    m_table->setVerticalScrollMode(QAbstractItemView::ScrollPerItem);
    m_table->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);

    QHeaderView* header = m_table->horizontalHeader();
    header->setSectionResizeMode(static_cast<int>(RequestColumn::Operation), QHeaderView::Stretch);
    header->setSortIndicatorShown(true);
    header->setSortIndicator(static_cast<int>(m_order.column), Qt::DescendingOrder);

    // The slowest and the newest requests matter most, so a new column starts in descending order.
    const auto sortBy = [this, header](int section) {
        const auto column = static_cast<RequestColumn>(section);
        m_order = {column, column != m_order.column || !m_order.isDescending};
        header->setSortIndicator(section, m_order.isDescending ? Qt::DescendingOrder : Qt::AscendingOrder);
        search();
    };
    connect(header, &QHeaderView::sectionClicked, this, sortBy);

    // The header cannot be reached by keyboard.
    for (int section = 0; section < m_model->columnCount(); ++section) {
        const QString title = m_model->headerData(section, Qt::Horizontal, Qt::DisplayRole).toString();
        QAction* action = m_table->addAction(tr("Sort by %1").arg(title), this, std::bind_front(sortBy, section));
        action->setObjectName(u"sortRequests%1"_s.arg(section));
    }
    ui::showActionsInContextMenu(*m_table);

    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        const QModelIndexList rows = m_table->selectionModel()->selectedRows();
        if (m_isUpdating || rows.isEmpty()) return;

        const analysis::TracedRequest& request = m_model->requests().at(static_cast<std::size_t>(rows.first().row()));
        showRequest(request.callSeq, request.receivedAt);
    });
}

void RequestsPage::fitColumns() {
    m_table->verticalHeader()->setDefaultSectionSize(ui::scaled(26));

    const auto fit = [this](RequestColumn column, const QString& sample) {
        const int section = static_cast<int>(column);
        const int wanted = m_table->fontMetrics().horizontalAdvance(sample) + ui::scaled(20);
        m_table->setColumnWidth(
            section, std::max(std::min(wanted, width() / 5), m_table->horizontalHeader()->sectionSizeHint(section)));
    };
    const QString time = m_model->index(m_model->rowCount() - 1, 0).data().toString();
    fit(RequestColumn::Time, time.size() > 12 ? time : u"00:00:00.000"_s);
    fit(RequestColumn::Client, u"inventory_worker.py (PID 0000000)"_s);
    fit(RequestColumn::Server, {});
    fit(RequestColumn::Result, u"outcome unknown "_s);
    fit(RequestColumn::Txn, u"00:0000000"_s);
    fit(RequestColumn::Latency, u"00 min 00 s"_s);
}

void RequestsPage::setFilter(const HistoryFilter& filter) {
    if (filter == m_filter) return;

    m_filter = filter;
    clearSelection();
    search();
}

void RequestsPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    m_follower.setActive(true);
    onFeedChanged();
}

void RequestsPage::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    m_follower.setActive(false);
}

void RequestsPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fitColumns();
}

void RequestsPage::onFeedChanged() {
    if (m_needsSearch || !m_feed.summary()) search();
    explainSelection();
}

void RequestsPage::search() {
    m_follower.stop();
    m_model->setRequests({}, analysis::WallClock());
    m_export->setEnabled(false);

    m_needsSearch = !m_feed.summary() || !isVisible();
    m_status->setWrappedText(m_needsSearch ? m_feed.status() : tr("Searching..."));
    if (m_needsSearch) return;

    const HistoryQuery query(m_filter, *m_feed.summary());
    const auto search = std::make_shared<RequestSearch>(query, m_order);
    m_follower.restart(
        query.since, [this, query, search](trace::Recording& recording) -> Result<HistoryFollower::Step> {
            const Result<bool> hasMore = search->readMore(recording, QDeadlineTimer(HistoryFollower::StepMs));
            HistoryFollower::Step step{search->readUntil(), hasMore && *hasMore, !hasMore || search->isFinished(), {}};

            if (step.hasMore && !step.isFinal) {
                step.present = [this, time = step.readUntil] {
                    m_status->setWrappedText(IncidentFeed::progressText(time, m_context.run.index.extent()));
                };
                return step;
            }

            step.present = [this, query, hasMore, found = search->found()] {
                showFound(found, query);
                if (!hasMore)
                    m_status->setWrappedText(
                        joinSentences({m_status->text(), IncidentFeed::errorText(hasMore.error())}));
            };
            return step;
        });
}

void RequestsPage::showFound(const FoundRequests& found, const HistoryQuery& query) {
    // New requests must not move the rows that the user is reading.
    const int topRow = m_table->rowAt(0);
    const bool keepsRows = topRow > 0 || (topRow == 0 && m_selection);
    const std::uint64_t topSeq = keepsRows ? m_model->requests().at(static_cast<std::size_t>(topRow)).callSeq : 0;
    const bool wasEmpty = m_model->requests().empty();

    {
        const QScopedValueRollback updating(m_isUpdating, true);
        m_model->setRequests(found.first, m_feed.summary()->run.clock);
        if (const int row = m_selection ? m_model->rowOf(m_selection->callSeq) : -1; row >= 0) m_table->selectRow(row);
        if (const int row = m_model->rowOf(topSeq); row >= 0) {
            m_table->doItemsLayout();
            m_table->verticalScrollBar()->setValue(row);
        }
    }

    if (wasEmpty) fitColumns();
    m_export->setEnabled(!found.first.empty());
    m_status->setWrappedText(statusOf(found, query));
    if (!m_selection && query.isExact() && found.matchCount == 1) m_table->selectRow(0);
}

QString RequestsPage::statusOf(const FoundRequests& found, const HistoryQuery& query) const {
    const HistorySummary& history = *m_feed.summary();
    if (const QString problem = query.timeProblem(history); !problem.isEmpty() && found.matchCount == 0) return problem;

    const int count = static_cast<int>(std::min<std::uint64_t>(found.matchCount, INT_MAX));
    const QString since = history.timeText(std::max(query.since, m_context.run.index.extent().startTime));
    QStringList out;
    if (query.time) {
        out << tr("%n request(s) at about %1.", nullptr, count).arg(query.text);
    } else if (query.hasId() && count == 0) {
        out << tr("No request since %1 has the session or transaction %2.").arg(since, query.text);
    } else if (query.text.isEmpty()) {
        out << tr("%n request(s) since %1.", nullptr, count).arg(since);
    } else {
        out << tr("%n matching request(s) since %1.", nullptr, count).arg(since);
    }

    if (found.first.size() < found.matchCount)
        out << tr("The first %1 in this order are listed.").arg(found.first.size());

    const auto isGap = [&query](const ListedIncident& each) {
        return each.incident.kind() == analysis::IncidentKind::Gap && each.incident.end >= query.since;
    };
    if (m_context.run.index.extent().isIncomplete || std::ranges::any_of(history.incidents, isGap))
        out << tr("The history has gaps, so requests may be missing.");
    return joinSentences(out);
}

void RequestsPage::showRequest(std::uint64_t callSeq, VirtualTime time) {
    m_selection = {callSeq, time};
    m_task.cancel();

    const QScopedValueRollback updating(m_isUpdating, true);
    if (const int row = m_model->rowOf(callSeq); row >= 0) {
        m_table->selectRow(row);
    } else {
        m_table->clearSelection();
        m_details->showMessage(tr("Searching..."));
    }
    explainSelection();
}

void RequestsPage::clearSelection() {
    m_selection.reset();
    m_task.cancel();
    m_details->showMessage(tr("Select a request to see where it spent its time."));
}

void RequestsPage::explainSelection() {
    const HistorySummaryPtr& history = m_feed.summary();
    if (!m_selection || m_selection->isExplained || !history || m_task.isRunning() || !isVisible()) return;

    m_selection->isExplained = true;
    m_task.start(
        m_selection->time,
        [this, history, callSeq = m_selection->callSeq](trace::Recording& recording, int) -> Result<Presenter> {
            const auto found = findRequest(recording, callSeq);
            QS_TRY(found);
            if (!*found) return Presenter([this] { m_details->showMessage(tr("This request is no longer stored.")); });

            const analysis::TracedRequest& request = **found;
            const Result<Report> report = Reports::request(request, recording, *history);
            QS_TRY(report);

            // The response, or the incident that delayed it, may not be known yet.
            const bool isFinal = request.end != analysis::RequestEnd::Pending && request.endTime() <= history->run.now;
            return Presenter([this, history, isFinal, report = *report] {
                m_selection->isExplained = isFinal;
                m_details->setReport(report, history);
            });
        });
}

void RequestsPage::exportRequests() {
    const ui::FileRequest request{ui::FileRequest::Save, tr("Export requests"), tr("CSV files (*.csv)"),
                                  u"requests.csv"_s};
    const auto save = [this, requests = m_model->requests(), history = m_feed.summary()](const QString& path) {
        if (const auto error = saveFile(path, requestsToCsv(requests, history->run.clock)).failure())
            return ui::showWarning(this, tr("Export failed"), model::translated(*error));
        emit m_context.live.noticePosted(
            tr("Saved %n request(s) to %1", nullptr, static_cast<int>(requests.size())).arg(path));
    };
    ui::chooseFile(this, request, save);
}

}  // namespace qs::workspaces

#include "moc_requests_page.cpp"
