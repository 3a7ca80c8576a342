#include "app/views/history/timeline/band_text.h"

#include <algorithm>

#include "app/model/store/text.h"
#include "app/model/store/txn_text.h"
#include "app/model/text/paxos_text.h"

namespace qs::app {

QString BandText::decision(const BandStop& stop) const {
    constexpr std::size_t MaxDataLength = 12;
    if (const auto* chosen = trace::as<trace::ValueChosen>(m_index.records().at(stop.seq)))
        return tr("chosen: %1").arg(spelt(m_index.tables().text(chosen->value)));
    if (stop.count > 1) return tr("%n write(s)", nullptr, stop.count);
    const tree::TxnBody& body = m_index.tables().txn(stop.txn)->body;
    const QString path = spelt(tree::pathOf(body));
    const auto* created = std::get_if<tree::CreateTxn>(&body);
    const auto* changed = std::get_if<tree::SetDataTxn>(&body);
    if (std::holds_alternative<tree::DeleteTxn>(body)) return tr("%1 deleted").arg(path);
    if (path.isEmpty()) return TxnText::describe(body);
    const std::string_view value = created ? *created->data : changed ? *changed->data : std::string_view();
    const bool isShort = !value.empty() && value.size() <= MaxDataLength &&
                         std::ranges::all_of(value, [](char c) { return c > ' ' && c <= '~'; });
    return isShort ? QStringLiteral("%1 = %2").arg(path, latin(value)) : path;
}

QString BandText::fault(const BandStop& stop, bool isBrief) const {
    const bool isPaxos = m_index.setting().protocol == Protocol::Paxos;
    constexpr int Named = 2;  // A brief label counts more nodes than this instead of listing them.
    const QString numbers = isBrief && stop.nodes.size() > Named ? tr("%n node(s)", nullptr, stop.nodes.size())
                            : isBrief                            ? listed(stop.nodes)
                            : stop.nodes.size() == 1             ? tr("node %1").arg(listed(stop.nodes))
                                                                 : tr("nodes %1").arg(listed(stop.nodes));
    const QString nodes = isPaxos ? spokenNames(stop.nodes, m_index.tables()) : numbers;
    const bool begins = stop.kind == BandStop::Kind::Fault;
    switch (stop.fault) {
        case FaultKind::Cut: {
            if (stop.sides.size() < 2)
                return !begins ? tr("healed") : stop.nodes.size() > 2 ? tr("links cut") : tr("link cut");
            QStringList sizes;
            for (const int size : stop.sides)
                sizes << QString::number(size);
            return tr("partition %1").arg(sizes.join(QStringLiteral(" | ")));
        }
        case FaultKind::Dead:
            return (begins ? tr("%1 crashed") : tr("%1 restarted")).arg(nodes);
        case FaultKind::Frozen:
            return (begins ? tr("%1 frozen") : tr("%1 thawed")).arg(nodes);
        case FaultKind::Slow:
            return begins ? tr("%1 slow").arg(nodes) : tr("cleared");
        case FaultKind::Disk:
            return begins ? tr("disk fault: %1").arg(nodes) : tr("cleared");
        case FaultKind::Clock:
            return begins ? tr("clock skew: %1").arg(nodes) : tr("cleared");
        case FaultKind::Hold:
            return begins ? tr("messages held") : tr("released");
        case FaultKind::Delay:
        case FaultKind::Clog:
            return begins ? tr("slow link") : tr("cleared");
    }
    return {};
}

/// The brief form is only the name, because the icon shows the fault.
QString BandText::clientFault(const BandStop& stop, bool isBrief) const {
    if (stop.client.empty()) return tr("connection reset");
    QString who = listedName(m_clients ? m_clients->requests.presentName(stop.client, stop.seq) : stop.client);
    if (isBrief) return who;
    switch (stop.clientFault) {
        case BandStop::ClientFault::Broken:
            return tr("%1: connection reset", "a client").arg(who);
        case BandStop::ClientFault::Cut:
            return tr("%1 isolated", "a client").arg(who);
        case BandStop::ClientFault::Delayed:
            return tr("%1 delayed", "a client").arg(who);
        case BandStop::ClientFault::Frozen:
            return tr("%1 frozen").arg(who);
        case BandStop::ClientFault::Dead:
            return tr("%1 crashed").arg(who);
        case BandStop::ClientFault::Mended:
            return tr("%1 recovered", "a client").arg(who);
    }
    return {};
}

QString BandText::expiry(const BandStop& stop, bool isBrief) const {
    const SessionId session = std::get<trace::SessionExpired>(m_index.records().at(stop.seq).event).session;
    if (stop.count > 1 || !m_clients || m_clients->requests.nameOf(session).empty())
        return tr("%n session(s) expired", nullptr, stop.count);
    const QString who = listedName(session, m_clients->requests);
    return isBrief ? who : tr("%1: session expired", "a client").arg(who);
}

QString BandText::mark(const BandStop& stop, bool isBrief) const {
    switch (stop.kind) {
        case BandStop::Kind::Decided:
            return decision(stop);
        case BandStop::Kind::Stranded:
            return tr("no quorum");
        case BandStop::Kind::Refused:
            return stop.count > 1 ? tr("%n rejected", nullptr, stop.count) : tr("rejected");
        case BandStop::Kind::Unknown:
            return tr("no response");
        case BandStop::Kind::Expired:
            return expiry(stop, isBrief);
        case BandStop::Kind::Client:
            return clientFault(stop, isBrief);
        case BandStop::Kind::Fault:
        case BandStop::Kind::Mended:
            return fault(stop, isBrief);
        case BandStop::Kind::Leader:
        case BandStop::Kind::Held:
            break;
    }
    return {};
}

QString BandText::reign(const Reign& reign) const {
    if (m_index.setting().protocol == Protocol::Paxos)
        return reign.ballot ? tr("ballot %1").arg(spelt(reign.ballot)) : tr("no ballot yet");
    if (m_index.live().isLeaderless()) return tr("leaderless");
    return reign.leader ? tr("node %1 leads, epoch %2").arg(spelt(reign.leader), spelt(reign.epoch)) : tr("no leader");
}

}  // namespace qs::app
