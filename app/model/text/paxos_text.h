// Words on a Paxos ensemble that several views share: the names of its nodes, and what is chosen, who knows it, and
// what can still win.
#pragma once

#include <QString>

#include "app/model/history/trace_index.h"

namespace qs::app {

/// The name of the node in its ensemble: "A2", or its number.
QString nameOf(NodeId node, const trace::Tables& tables);
/// The names of the nodes: "A1, A2 and A3", "1 and 3".
QString nodeNames(NodeSet nodes, const trace::Tables& tables);
/// The nodes as they stand in a sentence: "A1, A2 and A3", "node 2", "nodes 1 and 3".
QString nodesPhrase(NodeSet nodes, const trace::Tables& tables);
QString nodePhrase(NodeId node, const trace::Tables& tables);
/// The same with "or": "A1 or A2".
QString anyNodePhrase(NodeSet nodes, const trace::Tables& tables);

struct PaxosStatus {
    QString text;               ///< without a full stop
    trace::TextRef value = {};  ///< the one value that `words` are about; 0: there is none
    bool isUnsafe = false;      ///< two values are chosen, or another one can still be
};
PaxosStatus paxosStatus(const ClusterState& state, const trace::Tables& tables);

/// One sentence on the ensemble at the moment shown: who leads and can write, or for Paxos what is chosen.
QString ensembleStatusText(const TraceIndex& index);

}  // namespace qs::app
