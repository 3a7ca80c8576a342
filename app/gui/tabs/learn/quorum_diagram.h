// A diagram of two quorums of a run, one above the other, which highlights the nodes that belong to both.
#pragma once

#include <QWidget>

#include "app/model/index/trace_index.h"

namespace qs::tabs {

struct QuorumRow {
    QString label;  ///< What the nodes did, such as "Voted for node 2".
    NodeSet nodes;
};

class QuorumDiagram : public QWidget {
    Q_OBJECT
public:
    explicit QuorumDiagram(QWidget* parent = nullptr);

    /// Shows the latest quorums of the run, the earlier one first. For ZAB, these are the voters of the last election
    /// and the nodes that acknowledged the last commit before it. For Paxos, they are the promises for the newest
    /// ballot and the acceptors of the last value before it. If there is no such value, they are the two phases of the
    /// newest ballot.
    void showLatestQuorums(const model::TraceIndex& index);
    const QList<QuorumRow>& rows() const { return m_rows; }
    /// Returns the nodes that belong to both quorums.
    NodeSet intersection() const;
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    static QList<QuorumRow> zabQuorums(const model::TraceIndex& index);
    static QList<QuorumRow> paxosQuorums(const model::TraceIndex& index);

    QList<QuorumRow> m_rows;
    std::map<NodeId, QString> m_voters;  ///< The name of each voter or acceptor.
};

}  // namespace qs::tabs
