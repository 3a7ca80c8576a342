// Bar to choose the replica whose tree is shown, and another replica to compare it with. The bar also shows the number
// of differences between the two trees. Its buttons go from one difference to the next.
#pragma once

#include <QHBoxLayout>
#include <QWidget>
#include <optional>

#include "app/model/history/trace_index.h"

class QComboBox;
class QLabel;
class QToolButton;

namespace qs::app {

class ReplicaBar : public QWidget {
    Q_OBJECT
public:
    explicit ReplicaBar(const TraceIndex& index, QWidget* parent = nullptr);

    /// Updates the names of the choices to the present roles of the replicas.
    void refresh();
    /// The replica whose tree is shown; with the choice "Leader", the present leader. None: there is no leader.
    NodeId replica() const;
    /// The replica to compare with; none: nothing is compared.
    NodeId other() const;
    /// `found`: number of differences; none: not known yet. `current`: number of the selected difference, from 1; 0:
    /// none is selected.
    void setDifferences(std::optional<int> found, int current);
    /// Offers the replicas to compare with. The choice is hidden while nothing is compared.
    void openComparison();
    /// Places the widget in the room beside the choice of the replica.
    void addTrailingWidget(QWidget* widget) { m_topRow->addWidget(widget, 1); }

signals:
    void selectionChanged();
    void nextRequested();
    void previousRequested();

private:
    QString replicaLabel(const NodeState& node) const;

    const TraceIndex& m_index;
    QComboBox* m_replica;
    QComboBox* m_other;
    QLabel* m_count;
    QToolButton* m_previous;
    QToolButton* m_next;
    QHBoxLayout* m_topRow;  ///< the upper line
};

}  // namespace qs::app
