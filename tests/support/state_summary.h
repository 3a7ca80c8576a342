// Formats a cluster state as text so that two states can be compared.
#pragma once

#include <QString>

#include "app/model/state/cluster_state.h"

namespace qs::test {

inline QString summaryOf(const app::ClusterState& state) {
    QString out = QString::number(state.now().us);
    for (const auto& [id, node] : state.nodes()) {
        out += QStringLiteral("|%1 %2%3%4 %5 %6 %7 %8 %9")
                   .arg(id.value)
                   .arg(node.isAlive)
                   .arg(node.isFrozen)
                   .arg(node.isServing)
                   .arg(static_cast<int>(node.zab.role))
                   .arg(node.zab.epoch.value)
                   .arg(node.lastLoggedZxid.value)
                   .arg(node.tree.digest())
                   .arg(node.lastAppliedTxn.index);
        out += QStringLiteral(" %1 %2 %3")
                   .arg(node.processingDelay.us)
                   .arg(node.clockOffset.us)
                   .arg(node.zab.vote.zxid.value);
        for (const trace::DiskChanged& fault : node.diskFaults.toEvents())
            out += QStringLiteral(" d%1 %2").arg(static_cast<int>(fault.state)).arg(fault.factor);
        for (const auto& [kind, timer] : node.timers)
            out += QStringLiteral(" t%1").arg(timer.dueAt.us);
    }
    for (const auto& [seq, flight] : state.inFlightMessages())
        out += QStringLiteral("|f%1 %2 %3").arg(seq).arg(flight.isBlocked).arg(flight.progressAt(state.now()));
    for (const app::ProposalState& p : state.zab().proposals())
        out += QStringLiteral("|p%1 %2 %3").arg(p.zxid.value).arg(p.ackedBy.bits()).arg(p.isCommitted);
    for (const auto& [id, client] : state.clients())
        out += QStringLiteral("|s%1 %2 %3").arg(id.value).arg(client.node.value).arg(client.session.value);
    const auto link = [](const auto& ends) {
        return QStringLiteral("%1%2").arg(ends.first.value).arg(ends.second.value);
    };
    for (const auto& cut : state.cutLinks())
        out += u'c' + link(cut);
    for (const auto& [ends, delay] : state.linkDelays())
        out += u'd' + link(ends) + QString::number(delay.by.us);
    for (const auto& [ends, until] : state.linkStalls())
        out += u'g' + link(ends) + QString::number(until.us);
    for (const trace::HoldChanged& hold : state.messageHolds())
        out += u'h' + link(std::pair(hold.from, hold.to)) + QString::number(hold.path.index);
    return out;
}

}  // namespace qs::test
