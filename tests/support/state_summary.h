// Formats a cluster state as text so that two states can be compared.
#pragma once

#include <QString>

#include "app/model/state/cluster_state.h"
#include "engine/base/format.h"

namespace qs::test {

inline QString summaryOf(const model::ClusterState& state) {
    QString out = QString::number(state.now().us);
    for (const auto& [id, node] : state.nodes()) {
        out += QStringLiteral("|%1 %2%3%4 %5 %6 %7 %8 %9")
                   .arg(id.value)
                   .arg(node.isAlive)
                   .arg(node.isFrozen)
                   .arg(node.isServing)
                   .arg(static_cast<int>(node.role))
                   .arg(node.term)
                   .arg(node.lastLoggedZxid.value)
                   .arg(node.tree.digest())
                   .arg(node.lastAppliedTxn.index);
        out += QStringLiteral(" %1").arg(node.zab.vote.zxid.value);
        for (const auto& [kind, timer] : node.timers)
            out += QStringLiteral(" t%1").arg(timer.dueAt.us);
    }
    for (const auto& [seq, flight] : state.inFlightMessages())
        out += QStringLiteral("|f%1 %2 %3").arg(seq).arg(flight.isBlocked).arg(flight.progressAt(state.now()));
    for (const model::ProposalState& p : state.zab().proposals())
        out += QStringLiteral("|p%1 %2 %3").arg(p.zxid.value).arg(p.ackedBy.bits()).arg(p.isCommitted);
    for (const auto& [id, client] : state.clients())
        out += QStringLiteral("|s%1 %2 %3").arg(id.value).arg(client.node.value).arg(client.session.value);
    for (const Fault& fault : state.faults().all())
        out += QString::fromStdString(fmt::format("|{} {} {} {} {} {}", fault.kind, fault.from, fault.to, fault.amount,
                                                  fault.detail, fault.text));
    return out;
}

}  // namespace qs::test
