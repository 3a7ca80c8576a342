// The main view of the Explore tab and of lessons. A switch selects either the topology, with the transaction log below
// it, or the sequence diagram.
#pragma once

#include <QWidget>

#include "app/model/run/view_context.h"

class QToolButton;

namespace qs::app {

class LogPane;
class SequenceDiagram;
class TopologyCanvas;

class ExploreView : public QWidget {
    Q_OBJECT
public:
    /// Takes ownership of `topology`.
    ExploreView(const ViewContext& context, TopologyCanvas* topology, QWidget* parent = nullptr);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QLayout* createToolBar();
    void fillZnodeMenu();
    void showMode();
    void showZnode();

    const TraceIndex& m_index;
    ViewState& m_state;
    QToolButton* m_topologyButton = nullptr;
    QToolButton* m_sequenceButton = nullptr;
    QToolButton* m_znodeButton = nullptr;
    TopologyCanvas* m_topology;
    SequenceDiagram* m_sequence;
    LogPane* m_log = nullptr;  ///< Null for Paxos.
};

}  // namespace qs::app
