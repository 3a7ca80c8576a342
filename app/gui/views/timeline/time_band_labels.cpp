#include "app/gui/views/timeline/time_band_labels.h"

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/store/txn_text.h"
#include "app/model/text/fault_text.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::views {

QString TimeBandLabels::commitLabel(const TimeBandEvent& event) const {
    if (const auto* chosen = trace::as<trace::ValueChosen>(m_index.records().at(event.lastSeq)))
        return tr("chosen: %1").arg(m_index.textOf(chosen->value));
    if (event.occurrenceCount > 1) return tr("%n write(s)", nullptr, event.occurrenceCount);
    return model::TxnText::describeBriefly(m_index.tables().txn(event.txn)->body);
}

QString TimeBandLabels::nodeFaultLabel(const TimeBandEvent& event, const QString& nodes) const {
    if (event.exitKind == trace::ExitKind::Shutdown) return tr("%1 stopped").arg(nodes);
    if (event.exitKind == trace::ExitKind::PowerFailure) return tr("%1 lost power").arg(nodes);

    const FaultTexts& texts = typeOf(event.fault).texts;
    if (event.kind == TimeBandEvent::Kind::Fault) return model::faultTableText(texts.marker, nodes);
    return *texts.clearedMarker ? model::faultTableText(texts.clearedMarker, nodes) : tr("cleared: %1").arg(nodes);
}

/// Names or counts the links, because other links may be in another state. The brief label leaves the rest to the icon.
QString TimeBandLabels::linkFaultLabel(const TimeBandEvent& event, bool isBrief) const {
    if (!event.sideSizes.empty()) {
        const QStringList sizes = toStringList(event.sideSizes, [](int size) { return QString::number(size); });
        return (isBrief ? tr("%1 nodes") : tr("partition into %1 nodes")).arg(sizes.join(QStringLiteral(" + ")));
    }

    QStringList names;
    for (const auto& [from, to] : event.links) {
        const bool isBothWays = event.links.contains({to, from});
        if (isBothWays && to < from) continue;
        names << m_index.nameOf(from) + QChar(isBothWays ? u'↔' : u'→') + m_index.nameOf(to);
    }
    QString links = names.size() == 1 ? names.first() : tr("%n link(s)", nullptr, static_cast<int>(names.size()));
    if (isBrief) return links;

    const FaultTexts& texts = typeOf(event.fault).texts;
    const char* change = event.kind == TimeBandEvent::Kind::Fault ? texts.marker : texts.clearedMarker;
    return *change ? tr("%1: %2").arg(model::faultTableText(change), links) : tr("cleared: %1").arg(links);
}

QString TimeBandLabels::clientOf(const TimeBandEvent& event) const {
    if (!m_clients) return toQString(event.client);
    if (!event.client.empty())
        return model::clientListName(m_clients->requests.directory().currentName(event.client, event.lastSeq));

    const bool hasOneClient = event.occurrenceCount == 1 && !m_clients->requests.clientNameOf(event.session).empty();
    return event.session && hasOneClient ? model::clientListName(event.session, m_clients->requests) : QString();
}

/// The brief label of a client's mark is only the name, because the icon identifies the fault.
QString TimeBandLabels::markLabel(const TimeBandEvent& event, bool isBrief) const {
    QString client = clientOf(event);
    if (isBrief && !client.isEmpty()) return client;

    const trace::Tables& tables = m_index.tables();
    const QString nodes =
        isBrief ? model::nodeNameListText(event.nodes, tables) : model::nodesPhrase(event.nodes, tables);

    using enum TimeBandEvent::Kind;
    switch (event.kind) {
        case Committed:
            return commitLabel(event);
        case NoQuorum:
            return tr("no quorum");
        case Refused:
            return event.occurrenceCount > 1 ? tr("%n refused", nullptr, event.occurrenceCount) : tr("refused");
        case OutcomeUnknown:
            return tr("no response");
        case SessionExpired:
            if (client.isEmpty()) return tr("%n session(s) expired", nullptr, event.occurrenceCount);
            return tr("%1: session expired", "a client").arg(client);
        case Fault:
        case Recovered:
            return event.links.empty() ? nodeFaultLabel(event, nodes) : linkFaultLabel(event, isBrief);
        case Joined:
            return tr("%1 joined").arg(nodes);
        case Left:
            return tr("%1 removed").arg(nodes);
        case ConnectionReset:
            return client.isEmpty() ? tr("connection reset") : tr("%1: connection reset", "a client").arg(client);
        case ResponseDropped:
            return tr("response dropped");
        case ClientCut:
            return tr("%1 isolated", "a client").arg(client);
        case ClientDelayed:
            return tr("%1 delayed", "a client").arg(client);
        case ClientFrozen:
            return tr("%1 frozen").arg(client);
        case ClientCrashed:
            return tr("%1 crashed").arg(client);
        case ClientRecovered:
            return tr("%1 recovered", "a client").arg(client);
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
