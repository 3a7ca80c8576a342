#include "app/gui/views/znodes/browser/replica_bar.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QToolButton>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// Returns the node that an item stands for. Requires: it is not the first item.
NodeId nodeOfItem(const QVariant& data) {
    return NodeId{static_cast<std::uint8_t>(data.toInt())};
}

}  // namespace

ReplicaBar::ReplicaBar(const model::TraceIndex& index, QWidget* parent)
    : QWidget(parent),
      m_index(index),
      m_replica(ui::named(new QComboBox(this), u"znodeReplica"_s)),
      m_other(ui::named(new QComboBox(this), u"znodeOther"_s)),
      m_count(ui::named(new ui::Label(this), u"znodeDifferences"_s)),
      m_previous(
          ui::makeToolButton(u"znodePreviousDifference"_s, u"\u25b2"_s, tr("Previous difference (Shift+F8)"), this)),
      m_next(ui::makeToolButton(u"znodeNextDifference"_s, u"\u25bc"_s, tr("Next difference (F8)"), this)),
      m_topRow(ui::hbox({m_replica})) {
    m_replica->setAccessibleName(tr("Node to show"));
    m_replica->setToolTip(tr("Node to show"));
    m_other->setAccessibleName(tr("Node to compare with"));
    m_other->setToolTip(tr("Node to compare with the one above"));
    for (QComboBox* box : {m_replica, m_other})
        box->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    // Set a small minimum width, so that a long difference count cannot widen the panel.
    m_other->setMinimumWidth(fontMetrics().averageCharWidth() * 8);

    m_previous->setAccessibleName(tr("Previous difference"));
    m_next->setAccessibleName(tr("Next difference"));
    m_other->hide();
    m_topRow->setSpacing(8);
    ui::vbox(this, ui::NoMargins, {m_topRow, ui::hbox({{m_other, 1}, m_count, m_previous, m_next})})->setSpacing(8);

    connect(m_replica, &QComboBox::activated, this, &ReplicaBar::selectionChanged);
    connect(m_other, &QComboBox::activated, this, &ReplicaBar::selectionChanged);
    connect(m_next, &QToolButton::clicked, this, &ReplicaBar::nextDifferenceRequested);
    connect(m_previous, &QToolButton::clicked, this, &ReplicaBar::previousDifferenceRequested);

    refresh();
    setDifferenceCounter(0, 0);
}

QString ReplicaBar::replicaLabel(const model::NodeState& node) const {
    switch (node.isAlive ? node.role : trace::Role::Down) {
        case trace::Role::Down:
            break;
        case trace::Role::Looking:
            return tr("Node %1 (no leader)").arg(toQString(node.id));
        case trace::Role::Leading:
            return tr("Node %1 (leader)").arg(toQString(node.id));
        case trace::Role::Following:
            return tr("Node %1 (follower)").arg(toQString(node.id));
        case trace::Role::Observing:
            return tr("Node %1 (observer)").arg(toQString(node.id));
    }
    return tr("Node %1 (down)").arg(toQString(node.id));
}

void ReplicaBar::refresh() {
    for (QComboBox* box : {m_replica, m_other}) {
        if (box->count() == 0) box->addItem(box == m_other ? tr("Compare with...") : QString(), 0);

        // Remove the nodes that have left the ensemble, and insert those that have joined it.
        for (int i = box->count() - 1; i > 0; --i) {
            if (m_index.nodes().contains(nodeOfItem(box->itemData(i)))) continue;
            if (box->currentIndex() == i) box->setCurrentIndex(0);
            box->removeItem(i);
        }

        int row = 0;
        for (const auto& [id, node] : m_index.nodes())
            if (box->itemData(++row).toInt() != id.value) box->insertItem(row, QString(), int(id.value));
    }

    const NodeId leader = m_index.leader();
    m_replica->setItemText(0, leader ? tr("Leader (node %1)").arg(toQString(leader)) : tr("Leader (none)"));
    for (int i = 1; i < m_replica->count(); ++i) {
        const model::NodeState& node = m_index.node(nodeOfItem(m_replica->itemData(i)));
        m_replica->setItemText(i, replicaLabel(node));
        m_other->setItemText(i, replicaLabel(node));
    }
}

NodeId ReplicaBar::selectedReplica() const {
    return m_replica->currentData().toInt() == 0 ? m_index.leader() : nodeOfItem(m_replica->currentData());
}

NodeId ReplicaBar::comparedReplica() const {
    return NodeId::fromByte(static_cast<std::uint8_t>(m_other->currentData().toInt()));
}

void ReplicaBar::openComparison() {
    m_other->show();
    m_other->setFocus();
    m_other->showPopup();
}

void ReplicaBar::setDifferenceCounter(std::optional<int> found, int current) {
    const int count = found.value_or(0);
    const bool comparing = comparedReplica() != NodeId{};
    if (comparing || !m_other->view()->isVisible()) m_other->setVisible(comparing);

    m_count->setVisible(comparing);
    m_previous->setVisible(comparing);
    m_next->setVisible(comparing);
    m_previous->setEnabled(count > 0);
    m_next->setEnabled(count > 0);

    if (!found) {
        m_count->setText(tr("comparing..."));
        m_count->setToolTip({});
    } else if (count == 0) {
        m_count->setText(tr("= same"));
        m_count->setToolTip(tr("Both nodes have identical znodes"));
    } else {
        m_count->setText(current > 0 ? tr("\u2260 %1 of %2").arg(current).arg(count) : tr("\u2260 %1").arg(count));
        m_count->setToolTip(tr("%n znode(s) differ between the two nodes", nullptr, count));
    }
}

}  // namespace qs::views

#include "moc_replica_bar.cpp"
