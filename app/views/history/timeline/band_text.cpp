#include "app/views/history/timeline/band_text.h"

#include <algorithm>

#include "app/model/store/text.h"
#include "app/model/store/txn_text.h"
#include "app/model/text/paxos_text.h"

namespace qs::app {

QString BandText::commitLabel(const BandEvent& event) const {
    constexpr std::size_t MaxDataLength = 12;
    if (const auto* chosen = trace::as<trace::ValueChosen>(m_index.records().at(event.lastSeq)))
        return tr("chosen: %1").arg(toQString(m_index.tables().text(chosen->value)));
    if (event.count > 1) return tr("%n write(s)", nullptr, event.count);
    const tree::TxnBody& body = m_index.tables().txn(event.txn)->body;
    const QString path = toQString(tree::pathOf(body));
    const auto* created = std::get_if<tree::CreateTxn>(&body);
    const auto* changed = std::get_if<tree::SetDataTxn>(&body);
    if (std::holds_alternative<tree::DeleteTxn>(body)) return tr("%1 deleted").arg(path);
    if (path.isEmpty()) return TxnText::describe(body);
    const std::string_view value = created ? *created->data : changed ? *changed->data : std::string_view();
    const bool isShort = !value.empty() && value.size() <= MaxDataLength &&
                         std::ranges::all_of(value, [](char c) { return c > ' ' && c <= '~'; });
    return isShort ? QStringLiteral("%1 = %2").arg(path, fromLatin1(value)) : path;
}

QString BandText::faultLabel(const BandEvent& event, bool isBrief) const {
    const bool isPaxos = m_index.settings().protocol == Protocol::Paxos;
    constexpr int MaxListedNodes = 2;  // A brief label shows a count if there are more nodes than this.
    const QString numbers = isBrief && event.nodes.size() > MaxListedNodes
                                ? tr("%n node(s)", nullptr, event.nodes.size())
                            : isBrief                 ? nodeListText(event.nodes)
                            : event.nodes.size() == 1 ? tr("node %1").arg(nodeListText(event.nodes))
                                                      : tr("nodes %1").arg(nodeListText(event.nodes));
    const QString nodes = isPaxos ? nodesPhrase(event.nodes, m_index.tables()) : numbers;
    const bool begins = event.kind == BandEvent::Kind::Fault;
    switch (event.fault) {
        case FaultKind::Cut: {
            if (event.sideSizes.size() < 2)
                return !begins ? tr("healed") : event.nodes.size() > 2 ? tr("links cut") : tr("link cut");
            QStringList sizes;
            for (const int size : event.sideSizes)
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
QString BandText::clientFaultLabel(const BandEvent& event, bool isBrief) const {
    if (event.client.empty()) return tr("connection reset");
    QString who =
        clientListName(m_clients ? m_clients->requests.currentName(event.client, event.lastSeq) : event.client);
    if (isBrief) return who;
    switch (event.clientFault) {
        case BandEvent::ClientFault::ConnectionReset:
            return tr("%1: connection reset", "a client").arg(who);
        case BandEvent::ClientFault::Cut:
            return tr("%1 isolated", "a client").arg(who);
        case BandEvent::ClientFault::Delayed:
            return tr("%1 delayed", "a client").arg(who);
        case BandEvent::ClientFault::Frozen:
            return tr("%1 frozen").arg(who);
        case BandEvent::ClientFault::Dead:
            return tr("%1 crashed").arg(who);
        case BandEvent::ClientFault::Recovered:
            return tr("%1 recovered", "a client").arg(who);
    }
    return {};
}

QString BandText::expiryLabel(const BandEvent& event, bool isBrief) const {
    const SessionId session = std::get<trace::SessionExpired>(m_index.records().at(event.lastSeq).event).session;
    if (event.count > 1 || !m_clients || m_clients->requests.nameOf(session).empty())
        return tr("%n session(s) expired", nullptr, event.count);
    const QString who = clientListName(session, m_clients->requests);
    return isBrief ? who : tr("%1: session expired", "a client").arg(who);
}

QString BandText::markLabel(const BandEvent& event, bool isBrief) const {
    switch (event.kind) {
        case BandEvent::Kind::Committed:
            return commitLabel(event);
        case BandEvent::Kind::NoQuorum:
            return tr("no quorum");
        case BandEvent::Kind::Refused:
            return event.count > 1 ? tr("%n refused", nullptr, event.count) : tr("refused");
        case BandEvent::Kind::OutcomeUnknown:
            return tr("no response");
        case BandEvent::Kind::SessionExpired:
            return expiryLabel(event, isBrief);
        case BandEvent::Kind::Client:
            return clientFaultLabel(event, isBrief);
        case BandEvent::Kind::Fault:
        case BandEvent::Kind::Recovered:
            return faultLabel(event, isBrief);
        case BandEvent::Kind::LeaderChanged:
        case BandEvent::Kind::Pinned:
            break;
    }
    return {};
}

QString BandText::spanLabel(const LeaderSpan& span) const {
    if (m_index.settings().protocol == Protocol::Paxos)
        return span.ballot ? tr("ballot %1").arg(toQString(span.ballot)) : tr("no ballot yet");
    if (m_index.liveState().isLeaderless()) return tr("leaderless");
    return span.leader ? tr("node %1 leads, epoch %2").arg(toQString(span.leader), toQString(span.epoch))
                       : tr("no leader");
}

}  // namespace qs::app
