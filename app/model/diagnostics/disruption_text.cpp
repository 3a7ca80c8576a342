#include "app/model/diagnostics/disruption_text.h"

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "engine/base/phrases.h"

namespace qs::model {

using namespace analysis;

namespace {

constexpr std::size_t MaxDescribedHoldings = 4;

}  // namespace

DisruptionText::DisruptionText(const Effect& effect, const RunContext& run)
    : IncidentFormatter(run),
      m_effect(effect),
      m_disruption(*effect.symptom.as<Disruption>()),
      m_main(m_disruption.mainHolding()),
      m_client(HistoryText::handle(m_disruption.client)) {}

QString DisruptionText::exactTime(VirtualTime time) const {
    return HistoryText::time(time, m_run.clock, HistoryText::Precision::Milliseconds);
}

QString DisruptionText::title() const {
    const QString path = HistoryText::path(m_main.path);
    if (m_main.lostAt.isNever()) return tr("%1 was disconnected while it held %2").arg(m_client, path);
    if (m_main.role == Holding::Role::Registration) return tr("The registration %1 of %2 vanished").arg(path, m_client);
    if (m_disruption.hasChangedHands(m_main))
        return tr("%1 took over %2 from %3").arg(HistoryText::handle(m_main.successor), path, m_client);
    if (!m_main.takenOverAt.isNever()) return tr("%1 lost %2, and got it back").arg(m_client, path);
    return tr("%1 lost %2").arg(m_client, path);
}

QString DisruptionText::disconnect(const QString& client) const {
    const QString server = toQString(m_effect.symptom.node);
    const Text& reason = m_disruption.closeReason;
    if (m_disruption.wasDisconnectedByServer) {
        if (reason.empty()) return tr("%1 lost its connection when server %2 exited.").arg(client, server);
        return tr("Server %2 closed the connection of %1 (%3).").arg(client, server, translated(reason));
    }

    if (reason.empty()) return tr("%1 gave up on server %2, and moved to another connection.").arg(client, server);
    if (reason.phrase == Phrase::ClientIdle)
        return tr("Server %2 closed the connection of %1, on which nothing had arrived.").arg(client, server);
    return tr("The connection of %1 to server %2 was closed by the client or the network.").arg(client, server);
}

QStringList DisruptionText::reason() const {
    const QString client = HistoryText::process(m_disruption.client);
    const bool wasDisconnected = !m_disruption.disconnectedAt.isNever();
    switch (m_main.end) {
        case Claim::End::Expired:
            return {tr("The session of %1 expired.").arg(client)};
        case Claim::End::Deleted:
            return {tr("%1 deleted the znode of %2.").arg(HistoryText::process(m_main.deleter), client)};
        case Claim::End::None:
            if (!m_disruption.resumedAt.isNever())
                return {disconnect(client), tr("It resumed its session, and kept the znode.")};
            return {disconnect(client)};
        case Claim::End::Closed:
            if (wasDisconnected) return {disconnect(client), tr("It closed its session after it had reconnected.")};
            return {tr("%1 closed its session.").arg(client)};
        case Claim::End::Released:
            break;
    }

    if (wasDisconnected) return {disconnect(client), tr("It deleted its own znode after it had reconnected.")};
    if (!m_disruption.hasShutDownAfter(m_main)) return {tr("%1 deleted its own znode.").arg(client)};
    return {tr("%1 deleted its own znode and closed its session, as a process does when it is stopped.").arg(client)};
}

bool DisruptionText::hasProbablyExited() const {
    const bool hasLeft = m_disruption.closeReason.phrase == Phrase::ClientClosed && m_disruption.resumedAt.isNever();
    return hasLeft && m_disruption.awareAt.isNever();
}

QString DisruptionText::overlapInBrief() const {
    const std::optional<Period> both = m_disruption.overlap();
    if (!both || hasProbablyExited()) return {};
    if (both->end.isNever())
        return tr("Nothing shows that %1 has learned of the loss, so both may have acted as the holder.").arg(m_client);
    if (both->end == m_disruption.awareAt)
        return tr("Both may have acted as the holder for %1, and then until %2 reacted.")
            .arg(durationText(both->length()), m_client);
    return tr("Both may have acted as the holder for up to %1.").arg(durationText(both->length()));
}

QString DisruptionText::overlap() const {
    if (!m_disruption.hasChangedHands(m_main) || m_main.role == Holding::Role::Registration) return {};

    const QString successor = HistoryText::handle(m_main.successor);
    const std::optional<Period> both = m_disruption.overlap();
    if (!m_main.wasKnownToClient) return tr("%1 had already disconnected when the lock passed to it.").arg(m_client);
    if (!both)
        return tr("The records show no time in which both %1 and %2 could believe that they held it.")
            .arg(m_client, successor);

    const QString start = exactTime(both->start);
    if (hasProbablyExited())
        return tr("%1 did not return, so it had probably exited. Otherwise, both %1 and %2 may have acted as the "
                  "holder from %3 on.")
            .arg(m_client, successor, start);

    const QString advice =
        m_main.end == Claim::End::Deleted
            ? tr("Most lock recipes do not notice the deletion of their znode.")
            : tr("That time is shorter if %1 stops working as soon as it loses its connection.").arg(m_client);
    if (both->end.isNever())
        return paragraphOf({tr("Nothing shows that %1 has learned of the loss, so both %1 and %2 may have acted as the "
                               "holder from %3 on.")
                                .arg(m_client, successor, start),
                            advice});

    QString end = m_main.end == Claim::End::Deleted ? tr("%1 tried to acquire it again at %2.")
                                                    : tr("%1 could not know of the loss until %2.");
    if (both->end == m_disruption.restartedAt) end = tr("%1 had exited by %2, when its program was started again.");
    if (both->end == m_disruption.closedAt) end = tr("%1 closed its session at %2.");
    return paragraphOf({end.arg(m_client, exactTime(both->end)), overlapInBrief(), advice});
}

QString DisruptionText::loss(const Holding& holding) const {
    const QString at = exactTime(holding.lostAt);
    const QString path = HistoryText::path(holding.path);
    switch (holding.end) {
        case Claim::End::Released:
            return tr("At %1, %2 gave up %3 by deleting its znode.").arg(at, m_client, path);
        case Claim::End::Deleted:
            return tr("At %1, %2 lost %3, because %4 deleted its znode.")
                .arg(at, m_client, path, HistoryText::process(holding.deleter));
        case Claim::End::Closed:
            return tr("At %1, %2 lost %3 by closing its session.").arg(at, m_client, path);
        case Claim::End::Expired:
            return tr("At %1, %2 lost %3 with its expired session.").arg(at, m_client, path);
        case Claim::End::None:
            break;
    }
    return {};
}

QString DisruptionText::story() const {
    const QString client = HistoryText::process(m_disruption.client);
    const QString path = HistoryText::path(m_main.path);
    QStringList out;
    if (m_main.role == Holding::Role::Leadership) out << tr("%1 was the leader of %2.").arg(client, path);
    if (m_main.role == Holding::Role::Lock) out << tr("%1 held the lock %2.").arg(client, path);
    if (m_main.role == Holding::Role::Registration) out << tr("%1 had the ephemeral znode %2.").arg(client, path);

    if (!m_disruption.disconnectedAt.isNever())
        out << tr("At %1, it was disconnected.").arg(exactTime(m_disruption.disconnectedAt)) << disconnect(m_client);
    if (!m_disruption.resumedAt.isNever())
        out << tr("It resumed its session at %1.").arg(exactTime(m_disruption.resumedAt));

    QStringList otherLosses;
    for (std::size_t count = 0; const Holding& holding : m_disruption.holdings) {
        if (holding.lostAt.isNever()) continue;
        if (&holding != &m_main && (holding.path == m_main.path || holding.role == Holding::Role::Registration ||
                                    count == MaxDescribedHoldings)) {
            otherLosses << HistoryText::path(holding.znode);
            continue;
        }

        ++count;
        out << loss(holding);
        if (m_disruption.hasChangedHands(holding)) {
            const QString successor =
                &holding == &m_main ? HistoryText::process(holding.successor) : HistoryText::handle(holding.successor);
            out << tr("%1 took it over at %2.").arg(successor, exactTime(holding.takenOverAt));
        } else if (!holding.takenOverAt.isNever()) {
            out << tr("It got it back at %1.").arg(exactTime(holding.takenOverAt));
        }
        if (&holding == &m_main) out << overlap();
    }

    otherLosses.removeDuplicates();
    const QString listed = QLocale().createSeparatedList(otherLosses.mid(0, MaxDescribedHoldings));
    if (otherLosses.size() > qsizetype{MaxDescribedHoldings}) {
        out << tr("At least %2 other znodes of %1 were deleted, including %3.")
                   .arg(m_client, QString::number(otherLosses.size()), listed);
    } else if (!otherLosses.isEmpty()) {
        out << tr("Other znodes of %1 were deleted: %2.").arg(m_client, listed);
    }
    if (m_main.end == Claim::End::Released && m_disruption.hasShutDownAfter(m_main))
        out << tr("%1 closed its session at %2.").arg(m_client, exactTime(m_disruption.closedAt));
    return paragraphOf(out);
}

}  // namespace qs::model
