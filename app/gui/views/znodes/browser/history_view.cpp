#include "app/gui/views/znodes/browser/history_view.h"

#include <QCheckBox>
#include <QHeaderView>
#include <QPushButton>
#include <QTreeView>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// A list with a small size hint, so that the buttons below it stay visible in a scrolling page.
class CompactTreeView : public QTreeView {
public:
    using QTreeView::QTreeView;
    QSize sizeHint() const override { return minimumSizeHint(); }
};

}  // namespace

namespace {

constexpr int ZxidWidth = 56;

}  // namespace

HistoryView::HistoryView(const model::TraceIndex& index, const model::ClientInfo& clients, model::ViewState& state,
                         QWidget* parent)
    : QWidget(parent),
      m_records(index.records()),
      m_clients(clients),
      m_state(state),
      m_model(new HistoryModel(index.tables(), this, model::presenterOf(index).txnNotation())),
      m_summary(ui::named(ui::wrappingLabel(this), u"historyWords"_s)),
      m_view(ui::named(new CompactTreeView(this), u"znodeHistory"_s)),
      m_children(ui::named(new QCheckBox(tr("Show &children"), this), u"historyChildren"_s)),
      m_compare(ui::named(new QPushButton(tr("Compare..."), this), u"historyCompare"_s)),
      m_editButton(ui::named(new QPushButton(tr("Edi&t"), this), u"historyTake"_s)),
      m_goToButton(ui::named(new QPushButton(tr("G&o to write"), this), u"historyGo"_s)) {
    m_model->setSessionNameLookup(
        [this](SessionId session) { return model::clientListName(session, m_clients.requests); });

    m_view->setAccessibleName(tr("Znode history"));
    m_view->setModel(m_model);
    m_view->setRootIsDecorated(false);
    m_view->setUniformRowHeights(true);
    m_view->header()->resizeSection(HistoryModel::ZxidColumn, ZxidWidth);
    // Put the value and the time last, because a narrow panel shows only the first columns.
    for (const int column : {HistoryModel::Value, HistoryModel::Time})
        m_view->header()->moveSection(m_view->header()->visualIndex(column), m_view->header()->count() - 1);

    m_compare->setToolTip(tr("Compare this version's data with the current data"));
    m_editButton->setToolTip(tr("Load this version's data into the editor to view or restore it"));
    m_goToButton->setToolTip(tr("Go to the proposal for this write (Enter)"));
    auto* head = ui::hbox({{m_summary, 1}, m_children});
    auto* bar = ui::hbox({ui::Stretch{1}, m_compare, m_editButton, m_goToButton});
    ui::vbox(this, {0, 4, 0, 0}, {head, {m_view, 1}, bar})->setSpacing(2);

    connect(&index, &model::TraceIndex::restarted, this, [this] { m_model->setPathAndHead({}, {}); });
    connect(&state, &model::ViewState::debuggingChanged, this, [this] {
        m_model->setUsesHex(m_state.isDebugging());
        const int hexWidth = fontMetrics().horizontalAdvance(u"0x1000000000"_s) + ui::scaled(12);
        m_view->header()->resizeSection(HistoryModel::ZxidColumn, m_state.isDebugging() ? hexWidth : ZxidWidth);
    });
    connect(m_children, &QCheckBox::toggled, m_model, &HistoryModel::setIncludeChildren);
    connect(m_model, &HistoryModel::scanProgressed, this, &HistoryView::updateControls);
    connect(m_view, &QTreeView::activated, this, &HistoryView::goToProposal);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this, &HistoryView::updateControls);
    connect(m_goToButton, &QPushButton::clicked, this, &HistoryView::goToProposal);
    connect(m_compare, &QPushButton::clicked, this, [this] {
        const tree::Data* selected = selectedData();
        if (!selected) return;

        const int row = m_view->currentIndex().row();
        const auto* set = std::get_if<ZnodeChange::DataSet>(&m_model->changeAt(row).effect);
        const std::int32_t version = set ? set->version : 0;  // A znode is created with version 0.
        emit comparisonRequested(tr("Version %1 (%2)").arg(version).arg(m_model->txnPhraseAt(row)),
                                 std::string(**selected));
    });
    connect(m_editButton, &QPushButton::clicked, this, [this] {
        if (const tree::Data* selected = selectedData()) emit editRequested(std::string(**selected));
    });
    updateControls();
}

void HistoryView::refresh(const std::string& path, trace::TxnRef head) {
    m_path = path;
    m_model->setPathAndHead(path, head);
    updateControls();
}

void HistoryView::selectChange(Zxid zxid, bool isChildChange) {
    if (isChildChange) m_children->setChecked(true);
    m_pendingZxid = zxid;
    updateControls();
}

void HistoryView::updateControls() {
    const int rows = m_model->rowCount();
    if (m_path.empty()) {
        m_summary->setText(tr("Select a znode to see its history."));
    } else if (m_model->isScanning()) {
        m_summary->setText(tr("%n change(s) so far...", nullptr, rows));
    } else if (m_records.firstSeq() > 1) {
        m_summary->setText(tr("%n recent change(s). Go back on the timeline to see older ones.", nullptr, rows));
    } else {
        m_summary->setText(rows == 0 ? tr("No changes in this run.") : tr("%n change(s)", nullptr, rows));
    }

    const int wanted = m_pendingZxid == Zxid{} ? -1 : m_model->rowOf(m_pendingZxid);
    if (wanted >= 0) {
        m_pendingZxid = {};
        m_view->setCurrentIndex(m_model->index(wanted, 0));
        goToProposal();
    } else if (!m_model->isScanning()) {
        m_pendingZxid = {};
    }

    m_goToButton->setEnabled(m_view->currentIndex().isValid());
    m_compare->setEnabled(selectedData() != nullptr);
    m_editButton->setEnabled(selectedData() != nullptr);
}

const tree::Data* HistoryView::selectedData() const {
    const QModelIndex row = m_view->currentIndex();
    return row.isValid() ? m_model->changeAt(row.row()).writtenData() : nullptr;
}

void HistoryView::goToProposal() {
    const QModelIndex row = m_view->currentIndex();
    if (!row.isValid()) return;

    const std::uint64_t record = m_records.proposalSeqOf(m_model->txnAt(row.row()));
    if (record != 0) m_state.selectRecord(record);
}

}  // namespace qs::views

#include "moc_history_view.cpp"
