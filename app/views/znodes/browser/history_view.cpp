#include "app/views/znodes/browser/history_view.h"

#include <QCheckBox>
#include <QHeaderView>
#include <QPushButton>
#include <QTreeView>

#include "app/model/clients/window_client.h"
#include "app/ui/widgets/builders.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// A list that asks for little height, so that the buttons below it stay in sight in a page that scrolls.
class LowList : public QTreeView {
public:
    using QTreeView::QTreeView;
    QSize sizeHint() const override { return minimumSizeHint(); }
};

}  // namespace

HistoryView::HistoryView(const TraceIndex& index, const ClientInfo& clients, ViewState& state, QWidget* parent)
    : QWidget(parent),
      m_records(index.records()),
      m_clients(clients),
      m_state(state),
      m_model(new HistoryModel(index.tables(), this)),
      m_summary(named(wrappingLabel(this), u"historyWords"_s)),
      m_view(named(new LowList(this), u"znodeHistory"_s)),
      m_children(named(new QCheckBox(tr("Show &children"), this), u"historyChildren"_s)),
      m_compare(named(new QPushButton(tr("Compare…"), this), u"historyCompare"_s)),
      m_take(named(new QPushButton(tr("&Edit"), this), u"historyTake"_s)),
      m_go(named(new QPushButton(tr("G&o to write"), this), u"historyGo"_s)) {
    m_model->setNames([this](SessionId session) {
        return isWindowClient(m_clients.requests.clientOf(session)) ? tr("you")
                                                                    : shortSessionName(session, m_clients.requests);
    });
    m_view->setAccessibleName(tr("Znode history"));
    m_view->setModel(m_model);
    m_view->setRootIsDecorated(false);
    m_view->setUniformRowHeights(true);
    m_view->header()->resizeSection(HistoryModel::ZxidColumn, 56);
    // The time goes last, as a narrow panel shows only the first columns.
    m_view->header()->moveSection(m_view->header()->visualIndex(HistoryModel::When), HistoryModel::By);
    m_compare->setToolTip(tr("Compare this version's data with the current data"));
    m_take->setToolTip(tr("Load this version's data into the editor to view or restore it"));
    m_go->setToolTip(tr("Go to the proposal of this write (Enter)"));
    auto* head = hbox({{m_summary, 1}, m_children});
    auto* bar = hbox({Spacer{1}, m_compare, m_take, m_go});
    vbox(this, {0, 4, 0, 0}, {head, {m_view, 1}, bar})->setSpacing(2);
    connect(m_children, &QCheckBox::toggled, m_model, &HistoryModel::setWithChildren);
    connect(m_model, &HistoryModel::progressed, this, &HistoryView::showState);
    connect(m_view, &QTreeView::activated, this, &HistoryView::goToProposal);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this, &HistoryView::showState);
    connect(m_go, &QPushButton::clicked, this, &HistoryView::goToProposal);
    connect(m_compare, &QPushButton::clicked, this, [this] {
        const tree::Data* chosen = chosenData();
        if (!chosen) return;
        const QModelIndex row = m_view->currentIndex();
        const QString zxid = row.siblingAtColumn(HistoryModel::ZxidColumn).data().toString();
        emit comparisonRequested(tr("Version %1 (zxid %2)").arg(m_model->changeAt(row.row()).version).arg(zxid),
                                 std::string(**chosen));
    });
    connect(m_take, &QPushButton::clicked, this, [this] {
        if (const tree::Data* chosen = chosenData()) emit dataTaken(std::string(**chosen));
    });
    showState();
}

void HistoryView::refresh(const std::string& path, trace::TxnRef head) {
    m_path = path;
    m_model->show(path, head);
    showState();
}

void HistoryView::select(Zxid zxid, bool ofChild) {
    if (ofChild) m_children->setChecked(true);
    m_wanted = zxid;
    showState();
}

void HistoryView::showState() {
    const int rows = m_model->rowCount();
    if (m_path.empty()) {
        m_summary->setText(tr("Select a znode to see its history."));
    } else if (m_model->walking()) {
        m_summary->setText(tr("%n change(s) so far…", nullptr, rows));
    } else {
        m_summary->setText(rows == 0 ? tr("No changes in this run.") : tr("%n change(s)", nullptr, rows));
    }
    const int wanted = m_wanted == Zxid{} ? -1 : m_model->rowOf(m_wanted);
    if (wanted >= 0) {
        m_wanted = {};
        m_view->setCurrentIndex(m_model->index(wanted, 0));
        goToProposal();
    } else if (!m_model->walking()) {
        m_wanted = {};
    }
    m_go->setEnabled(m_view->currentIndex().isValid());
    m_compare->setEnabled(chosenData() != nullptr);
    m_take->setEnabled(chosenData() != nullptr);
}

const tree::Data* HistoryView::chosenData() const {
    const QModelIndex row = m_view->currentIndex();
    if (!row.isValid()) return nullptr;
    const ZnodeChange& change = m_model->changeAt(row.row());
    const bool wrote = change.what == ZnodeChange::What::Created || change.what == ZnodeChange::What::DataSet;
    return wrote ? &change.data : nullptr;
}

void HistoryView::goToProposal() {
    const QModelIndex row = m_view->currentIndex();
    if (!row.isValid()) return;
    const std::uint64_t record = m_records.proposedAt(m_model->txnAt(row.row()));
    if (record != 0) m_state.selectRecord(record);
}

}  // namespace qs::app

#include "moc_history_view.cpp"
