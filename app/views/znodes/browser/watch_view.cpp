#include "app/views/znodes/browser/watch_view.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHeaderView>
#include <QPushButton>
#include <QTreeView>

#include "app/model/store/znode_text.h"
#include "app/ui/widgets/builders.h"

namespace qs::app {

using namespace Qt::StringLiterals;

WatchView::WatchView(const TraceIndex& index, const ClientInfo& clients, ViewState& state, GuiClient& client,
                     QWidget* parent)
    : QWidget(parent),
      m_state(state),
      m_client(client),
      m_holders(new ActiveWatchModel(index, clients, this)),
      m_fired(new FiredWatchModel(index, clients, this)),
      m_placeholder(named(wrappingLabel(this), u"watchNobody"_s)),
      m_holdersView(makeTable(u"watchHolders"_s, tr("Watches on this znode"), m_holders)),
      m_kind(named(new QComboBox(this), u"watchKind"_s)),
      m_addButton(named(new QPushButton(tr("&Watch"), this), u"watchArm"_s)),
      m_removeButton(named(new QPushButton(tr("S&top"), this), u"watchDisarm"_s)),
      m_onlyThis(named(new QCheckBox(tr("Fired on this znode on&ly"), this), u"watchOnlyThis"_s)),
      m_firedView(makeTable(u"watchFired"_s, tr("Fired watches, newest first"), m_fired)) {
    vbox(this, {0, 4, 0, 0}, {makeWatchControls(), m_placeholder, {m_holdersView, 1}, m_onlyThis, {m_firedView, 1}});
    connect(m_onlyThis, &QCheckBox::toggled, this, [this] { refresh(m_path); });
    connect(m_holdersView, &QTreeView::activated, this,
            [this](const QModelIndex& row) { m_state.selectRecord(m_holders->recordSeqAt(row.row())); });
    connect(m_firedView, &QTreeView::activated, this,
            [this](const QModelIndex& row) { m_state.selectRecord(m_fired->eventAt(row.row()).seq); });
    refresh({});
}

QWidget* WatchView::makeWatchControls() {
    using enum tree::WatchKind;
    m_kind->setAccessibleName(tr("Watch type"));
    for (const auto kind : {DataWatch, ExistsWatch, ChildWatch, Persistent, PersistentRecursive}) {
        m_kind->addItem(watchTypeText(kind), static_cast<int>(kind));
    }
    m_kind->setMinimumContentsLength(5);
    m_kind->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    auto* bar = new QWidget(this);
    auto* buttons = new QWidget(bar);
    hbox(buttons, NoMargins, {m_addButton, m_removeButton})->setSpacing(4);
    vbox(bar, NoMargins, {m_kind, buttons})->setSpacing(4);
    connect(m_kind, &QComboBox::currentIndexChanged, this, &WatchView::refreshButtons);
    connect(m_addButton, &QPushButton::clicked, this,
            [this] { addWatch(static_cast<tree::WatchKind>(m_kind->currentData().toInt())); });
    connect(m_removeButton, &QPushButton::clicked, this, &WatchView::removeWatches);
    return bar;
}

QTreeView* WatchView::makeTable(const QString& name, const QString& description, QAbstractItemModel* model) {
    auto* view = named(new QTreeView(this), name);
    view->setAccessibleName(description);
    view->setToolTip(description);
    view->setModel(model);
    view->setRootIsDecorated(false);
    view->setUniformRowHeights(true);
    view->setTextElideMode(Qt::ElideMiddle);
    view->header()->setSectionResizeMode(QHeaderView::Stretch);
    view->setMinimumHeight(fontMetrics().height() * 3);
    return view;
}

void WatchView::addWatch(tree::WatchKind kind) {
    if (!m_path.empty() && m_readOnly.isEmpty()) m_client.send(watchRequest(m_path, kind));
}

void WatchView::removeWatches() {
    if (!m_path.empty() && m_readOnly.isEmpty()) m_client.send(unwatchRequest(m_path));
}

void WatchView::refresh(const std::string& path) {
    m_path = path;
    m_holders->refresh(path);
    m_fired->refresh(m_onlyThis->isChecked() ? path : std::string());
    const bool isEmpty = m_holders->rowCount() == 0;
    m_placeholder->setVisible(isEmpty);
    m_holdersView->setVisible(!isEmpty);
    m_placeholder->setText(path.empty() ? tr("Select a znode to see its watches.")
                                        : tr("No watches on %1.").arg(QString::fromStdString(path)));
    refreshButtons();
}

void WatchView::setReadOnly(const QString& reason) {
    m_readOnly = reason;
    refreshButtons();
}

void WatchView::refreshButtons() {
    const bool possible = !m_path.empty() && m_readOnly.isEmpty();
    const std::string path = m_path.empty() ? "PATH" : m_path;
    const auto kind = static_cast<tree::WatchKind>(m_kind->currentData().toInt());
    m_addButton->setEnabled(possible);
    m_removeButton->setEnabled(possible);
    m_addButton->setToolTip(m_readOnly.isEmpty() ? GuiClient::requestPreviewText(watchRequest(path, kind))
                                                 : m_readOnly);
    m_removeButton->setToolTip(m_readOnly.isEmpty() ? GuiClient::requestPreviewText(unwatchRequest(path)) : m_readOnly);
}

}  // namespace qs::app

#include "moc_watch_view.cpp"
