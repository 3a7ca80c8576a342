// Selects the replica whose tree is shown and, optionally, a second replica to compare it with. Also shows the number
// of differences and buttons to step through them.
#pragma once

#include <QHBoxLayout>
#include <QWidget>
#include <optional>

#include "app/model/index/trace_index.h"

class QComboBox;
class QLabel;
class QToolButton;

namespace qs::views {

class ReplicaBar : public QWidget {
    Q_OBJECT
public:
    explicit ReplicaBar(const model::TraceIndex& index, QWidget* parent = nullptr);

    /// Updates the item labels with the replicas' current roles.
    void refresh();
    /// Returns the selected replica. For the "Leader" item, returns the current leader, or an unset ID if there is
    /// none.
    NodeId selectedReplica() const;
    /// Returns the replica to compare with, or an unset ID if comparison is off.
    NodeId comparedReplica() const;
    /// `found` is the number of differences, or nullopt if it is not known yet. `current` is the 1-based index of the
    /// selected difference, or 0 if none is selected.
    void setDifferenceCounter(std::optional<int> found, int current);
    /// Opens the combo box for choosing the replica to compare with. The combo box is hidden while comparison is off.
    void openComparison();
    /// Adds a widget next to the replica selector.
    void addTrailingWidget(QWidget* widget) { m_topRow->addWidget(widget, 1); }

signals:
    void selectionChanged();
    void nextDifferenceRequested();
    void previousDifferenceRequested();

private:
    QString replicaLabel(const model::NodeState& node) const;

    const model::TraceIndex& m_index;
    QComboBox* m_replica;
    QComboBox* m_other;
    QLabel* m_count;
    QToolButton* m_previous;
    QToolButton* m_next;
    QHBoxLayout* m_topRow;
};

}  // namespace qs::views
