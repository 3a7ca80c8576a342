#include "app/gui/views/timeline/time_band_labels.h"

#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/store/txn_text.h"
#include "app/model/text/fault_text.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::views {

namespace {

/// Returns "nodes 1, 2", or only the numbers for a brief label.
QString nodeNumbers(NodeSet nodes, bool isBrief) {
    if (isBrief) return nodeListText(nodes);
    return (nodes.size() == 1 ? TimeBandLabels::tr("node %1") : TimeBandLabels::tr("nodes %1"))
        .arg(nodeListText(nodes));
}

}  // namespace

QString TimeBandLabels::commitLabel(const TimeBandEvent& event) const {
    constexpr std::size_t MaxDataLength = 12;
    if (const auto* chosen = trace::as<trace::ValueChosen>(m_index.records().at(event.lastSeq)))
        return tr("chosen: %1").arg(toQString(m_index.tables().text(chosen->value)));
    if (event.occurrenceCount > 1) return tr("%n write(s)", nullptr, event.occurrenceCount);
    const tree::TxnBody& body = m_index.tables().txn(event.txn)->body;
    const QString path = toQString(tree::pathOf(body));
    const auto* created = std::get_if<tree::CreateTxn>(&body);
    const auto* changed = std::get_if<tree::SetDataTxn>(&body);
    if (std::holds_alternative<tree::DeleteTxn>(body)) return tr("%1 deleted").arg(path);
    if (path.isEmpty()) return model::TxnText::describe(body);

    std::string_view value;
    if (created) value = *created->data;
    if (changed) value = *changed->data;
    const bool isShort = !value.empty() && value.size() <= MaxDataLength &&
                         std::ranges::all_of(value, [](char c) { return c > ' ' && c <= '~'; });
    return isShort ? QStringLiteral("%1 = %2").arg(path, toQString(value)) : path;
}

QString TimeBandLabels::faultLabel(const TimeBandEvent& event, bool isBrief) const {
    constexpr int MaxListedNodes = 2;  // A brief label shows a count if there are more nodes than this.
    const bool showsCount = isBrief && event.nodes.size() > MaxListedNodes;
    const QString numbers =
        showsCount ? tr("%n node(s)", nullptr, event.nodes.size()) : nodeNumbers(event.nodes, isBrief);
    const QString nodes =
        traitsOf(m_index.settings().protocol).hasRoles ? model::nodesPhrase(event.nodes, m_index.tables()) : numbers;
    const bool begins = event.kind == TimeBandEvent::Kind::Fault;
    if (event.fault == FaultKind::Cut && event.sideSizes.size() >= 2) {
        const QStringList sizes = toStringList(event.sideSizes, [](int size) { return QString::number(size); });
        return (isBrief ? tr("%1 nodes") : tr("partition into %1 nodes")).arg(sizes.join(QStringLiteral(" + ")));
    }
    if (begins && event.fault == FaultKind::Cut && event.nodes.size() > 2) return tr("links cut");
    if (begins && event.fault == FaultKind::Dead) {
        if (event.exitKind == trace::ExitKind::Shutdown) return tr("%1 stopped").arg(nodes);
        if (event.exitKind == trace::ExitKind::PowerFailure) return tr("%1 lost power").arg(nodes);
    }
    const FaultTexts& texts = typeOf(event.fault).texts;
    if (!begins && *texts.clearedMarker == 0) return tr("cleared");
    return model::faultTableText(begins ? texts.marker : texts.clearedMarker, nodes);
}

/// Returns the label for a client fault. The brief label is only the client's name, because the icon identifies the
/// fault.
QString TimeBandLabels::clientFaultLabel(const TimeBandEvent& event, bool isBrief) const {
    if (event.client.empty()) return tr("connection reset");
    QString who =
        model::clientListName(m_clients ? m_clients->requests.currentName(event.client, event.lastSeq) : event.client);
    if (isBrief) return who;
    switch (event.clientFault) {
        case TimeBandEvent::ClientFault::ConnectionReset:
            return tr("%1: connection reset", "a client").arg(who);
        case TimeBandEvent::ClientFault::ResponseDropped:
            return tr("response dropped");
        case TimeBandEvent::ClientFault::Cut:
            return tr("%1 isolated", "a client").arg(who);
        case TimeBandEvent::ClientFault::Delayed:
            return tr("%1 delayed", "a client").arg(who);
        case TimeBandEvent::ClientFault::Frozen:
            return tr("%1 frozen").arg(who);
        case TimeBandEvent::ClientFault::Dead:
            return tr("%1 crashed").arg(who);
        case TimeBandEvent::ClientFault::Recovered:
            return tr("%1 recovered", "a client").arg(who);
    }
    return {};
}

QString TimeBandLabels::expiryLabel(const TimeBandEvent& event, bool isBrief) const {
    const SessionId session = event.session;
    if (event.occurrenceCount > 1 || !m_clients || m_clients->requests.clientNameOf(session).empty())
        return tr("%n session(s) expired", nullptr, event.occurrenceCount);
    const QString who = model::clientListName(session, m_clients->requests);
    return isBrief ? who : tr("%1: session expired", "a client").arg(who);
}

QString TimeBandLabels::markLabel(const TimeBandEvent& event, bool isBrief) const {
    switch (event.kind) {
        case TimeBandEvent::Kind::Committed:
            return commitLabel(event);
        case TimeBandEvent::Kind::NoQuorum:
            return tr("no quorum");
        case TimeBandEvent::Kind::Refused:
            return event.occurrenceCount > 1 ? tr("%n refused", nullptr, event.occurrenceCount) : tr("refused");
        case TimeBandEvent::Kind::OutcomeUnknown:
            return tr("no response");
        case TimeBandEvent::Kind::SessionExpired:
            return expiryLabel(event, isBrief);
        case TimeBandEvent::Kind::Client:
            return clientFaultLabel(event, isBrief);
        case TimeBandEvent::Kind::Fault:
        case TimeBandEvent::Kind::Recovered:
            return faultLabel(event, isBrief);
        case TimeBandEvent::Kind::Joined:
        case TimeBandEvent::Kind::Left:
            return (event.kind == TimeBandEvent::Kind::Joined ? tr("%1 joined") : tr("%1 removed"))
                .arg(nodeNumbers(event.nodes, isBrief));
        case TimeBandEvent::Kind::LeaderChanged:
            break;
    }
    return {};
}

QString TimeBandLabels::spanLabel(const LeaderSpan& span) const {
    const std::uint32_t term = span.ballot ? span.ballot.round() : span.epoch.value;
    QString label = model::presenterOf(m_index).termLabel(span.leader, term);
    if (span.otherLeaders.empty()) return label;

    const bool isOne = span.otherLeaders.size() == 1;
    return (isOne ? tr("%1; node %2 also believes that it leads") : tr("%1; nodes %2 also believe that they lead"))
        .arg(label, nodeListText(span.otherLeaders));
}

}  // namespace qs::views
