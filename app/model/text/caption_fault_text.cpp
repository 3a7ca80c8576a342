#include "app/model/text/caption_fault_text.h"

#include <QCoreApplication>
#include <algorithm>
#include <iterator>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/text/caption_formatter.h"
#include "app/model/text/fault_text.h"
#include "app/model/text/partition_sides.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/protocol_presenter.h"
#include "app/model/text/site_text.h"
#include "engine/base/overload.h"

namespace qs::model {

namespace {

class FaultCaptions : CaptionFormatter {
    Q_DECLARE_TR_FUNCTIONS(CaptionFormatter)
public:
    using CaptionFormatter::CaptionFormatter;

    // --- Nodes and disks -------------------------------------------------------------------------------------------

    CaptionText operator()(const caption::Killed& killed) const {
        const trace::ExitKind how = event<trace::NodeKilled>().how;
        const bool hasLostPower = how == trace::ExitKind::PowerFailure;
        QString title = killed.wasLeader ? tr("The leader, node %1, crashed") : tr("Node %1 crashed");
        if (hasLostPower) title = tr("Node %1 lost power");
        if (how == trace::ExitKind::Shutdown) title = tr("Node %1 was shut down");
        title = title.arg(nodeName());
        QString what = hasLostPower ? tr("Data not synced to disk is lost.") : tr("Its data on disk is intact.");

        if (const std::optional<Site> site = failedSite(); site && site->nodes.size() > 1) {
            title = tr("Site %1 is down").arg(siteName(*site));
            what = tr("Nodes %1 are not running.").arg(nodeListPhrase(site->nodes));
        }

        if (killed.wasLeader && killed.uncommittedProposalCount > 0)
            what = leaderPresenterOf(m_index.settings().protocol)
                       .uncommittedProposalsText(killed.uncommittedProposalCount);
        if (killed.pendingWriteCount > 0)
            what = tr("%n write(s) got no response, so the outcome is unknown.", nullptr, killed.pendingWriteCount);
        return {title, what, status()};
    }

    CaptionText operator()(const caption::Restarted&) const {
        if (!isSingleNode())
            return {tr("Nodes %1 restarted").arg(nodes()), tr("They load their data from disk."), status()};

        return {tr("Node %1 restarted").arg(nodeName()),
                isLeaderless() ? tr("It loads its data from disk and reconciles with the other nodes.")
                               : tr("It must sync with a leader before it accepts writes."),
                status()};
    }

    CaptionText operator()(const OneOf<caption::Frozen, caption::Thawed> auto&) const { return tableFault({}); }

    CaptionText operator()(const OneOf<caption::FaultInjected, caption::FaultCleared> auto& changed) const {
        return tableFault(changed.links);
    }

    CaptionText operator()(const caption::DiskCrash&) const {
        return {tr("Node %1 crashed on a disk error").arg(nodeName()),
                event<trace::DiskFailed>().unreadable ? tr("It cannot recover its state from disk.")
                                                      : tr("It failed to persist its state."),
                status()};
    }

    CaptionText operator()(const caption::DiskAltered&) const {
        const auto* damaged = trace::as<trace::DiskDamaged>(m_record);
        if (damaged && !damaged->readable)
            return {tr("Node %1's disk is corrupted").arg(nodeName()), tr("Its stored data was altered."),
                    tr("Checksums detect the corruption, and the node refuses to start from that data.")};

        // A loss that the node finds at its start replaces the caption of that start.
        const Caption* previous = m_index.captions().captionAt(m_record.seq - 1);
        const bool isFoundAtStart = previous && previous->is<caption::Restarted>() && previous->record.node == m_node;
        const QString title =
            isFoundAtStart ? tr("Node %1 restarted, but its disk lost data") : tr("Node %1's disk lost data");
        return {title.arg(nodeName()), tr("The data was supposed to be durable."),
                isLeaderless()
                    ? tr("This is outside the fault model. Writes stored only on this node are lost.")
                    : tr("This is outside the fault model. Committed writes that relied on this disk may be lost.")};
    }

    CaptionText operator()(const caption::ReadOnly&) const {
        return {tr("Node %1 is read-only").arg(nodeName()), tr("It has no leader and serves reads from local data."),
                tr("Reads may return uncommitted data or miss committed writes.")};
    }

    CaptionText operator()(const caption::TraceGap&) const {
        const QString unchecked = tr("The invariants are not checked until the cluster restarts.");
        if (!event<trace::TraceGap>().on)
            return {tr("Node %1 is recorded again").arg(nodeName()), tr("The recorder has caught up."), unchecked};
        return {tr("The recording of node %1 has a gap").arg(nodeName()),
                tr("The recorder has stalled, so the node's messages and writes are missing."), unchecked};
    }

    CaptionText operator()(const caption::MembershipStep& step) const {
        if (trace::as<trace::ServerAdded>(m_record))
            return {tr("Node %1 was started").arg(nodeName()),
                    tr("It is not a member yet, so it does not count toward a quorum."),
                    tr("It copies the leader's data first, so that writes do not have to wait for it.")};
        if (trace::as<trace::ServerRemoved>(m_record))
            return {tr("Node %1 was removed").arg(nodeName()), tr("The ensemble no longer needs it for any quorum."),
                    status()};

        const auto& e = event<trace::ConfigurationChanged>();
        const NodeSet changed = step.changedMembers;
        if (changed.empty())
            return {tr("New configuration proposed"),
                    e.voters == e.proposedVoters
                        ? tr("Only the observers change, so it needs %1.").arg(quorumText(e.voters))
                        : tr("It needs %1, and also %2.").arg(quorumText(e.voters), quorumText(e.proposedVoters)),
                    tr("A change needs a quorum of both configurations, so they can never decide separately.")};

        const bool isSingle = changed.size() == 1;
        const bool haveJoined = (changed.bits() & (e.voters | e.observers)) != 0;
        const QString joined = isSingle ? tr("Node %1 joined the ensemble") : tr("Nodes %1 joined the ensemble");
        const QString left = isSingle ? tr("Node %1 left the ensemble") : tr("Nodes %1 left the ensemble");
        return {(haveJoined ? joined : left).arg(nodeListPhrase(changed)), tr("The new configuration is committed."),
                tr("A quorum is now %1.").arg(quorumText(e.voters))};
    }

    // --- Links and messages ----------------------------------------------------------------------------------------

    CaptionText operator()(const caption::LinksCut& cut) const {
        if (const QString title = siteCutTitle(cut.links); !title.isEmpty())
            return {title, tr("No messages can cross the partition."), status()};

        // The caption's links may also complete a partition that earlier cuts have begun.
        NodeSet side = minoritySide({cut.links.begin(), cut.links.end()});
        if (side.empty()) side = minoritySide(m_state.cutLinks());
        if (side.empty()) {
            const auto reach = isLeaderless() ? std::nullopt : connectivitySummaryOf(m_state);
            if (reach) return {reach->title, reach->quorumSummary, status()};
            return {tr("%n link(s) cut", nullptr, countLinks(cut.links)),
                    tr("Messages on %1 are blocked.").arg(linkText(cut.links)), status()};
        }

        const NodeSet rest = m_membership.allMembers().without(side);
        const QString title =
            side.size() == 1 ? tr("Node %1 is isolated from %2") : tr("Nodes %1 are partitioned from %2");
        return {title.arg(nodeListPhrase(side), nodeListPhrase(rest)), tr("No messages can cross the partition."),
                status()};
    }

    CaptionText operator()(const caption::LinksHealed& healed) const {
        if (const auto text = partlyCleared(healed.links)) return *text;

        if (healed.areAllLinksHealed)
            return {tr("All links healed"),
                    needsOrder() ? tr("Queued messages arrive in order.") : tr("Messages can pass again."), status()};
        return {tr("%n link(s) healed", nullptr, countLinks(healed.links)),
                tr("Healed: %1. Other links are still cut.").arg(linkText(healed.links)), status()};
    }

    CaptionText operator()(const caption::HoldStarted& hold) const {
        const QString what = fault().messageKind() ? tr("Some messages on %1 are held until released.")
                                                   : tr("Messages on %1 are held until released.");
        return {tr("Messages are held"), what.arg(linkText(hold.links)), orderingNote()};
    }

    CaptionText operator()(const caption::HoldEnded& hold) const {
        if (const auto text = partlyCleared(hold.links)) return *text;
        return {
            tr("Hold released"), tr("Messages on %1 are no longer held.").arg(linkText(hold.links)),
            needsOrder() ? tr("Queued messages arrive in order unless their connection was closed.") : orderingNote()};
    }

    CaptionText operator()(const caption::MessageFault& messages) const {
        const QString title = messages.isDuplicate ? tr("%n message(s) duplicated", nullptr, m_caption.recordCount)
                                                   : tr("%n message(s) dropped", nullptr, m_caption.recordCount);
        const QString what = messages.isDuplicate ? tr("%1 was duplicated on %2.") : tr("%1 was dropped on %2.");
        return {title, what.arg(toQString(messages.messageKind), linkText(messages.links)),
                faultModelNote(messages.messageKind)};
    }

private:
    /// Returns the node's number, or its name in Paxos.
    QString nodeName() const { return nodeDisplayName(m_node, m_tables); }
    QString linkText(const Links& links) const { return linkListText(links, m_tables); }
    const trace::ActiveFaults& faults() const { return m_state.faults(); }
    Fault fault() const { return trace::toFault(event<trace::FaultChanged>(), m_tables); }
    bool isLeaderless() const { return m_state.isLeaderless(); }
    bool needsOrder() const { return presenterOf(m_index).hasOrderedLinks(); }

    static QString quorumText(std::uint64_t voterBits) {
        const NodeSet voters{voterBits};
        return tr("any %1 of nodes %2").arg(voters.size() / 2 + 1).arg(nodeListText(voters));
    }

    // --- Node faults -----------------------------------------------------------------------------------------------

    /// Returns the site of the caption's node if all of its nodes are down, or else nullopt.
    std::optional<Site> failedSite() const {
        const Sites sites = m_state.sites();
        if (sites.empty()) return std::nullopt;

        const Site& site = sites.list.at(sites.siteOf(m_node));
        const auto isAlive = [this](NodeId id) { return m_index.node(id).isAlive; };
        if (!site.nodes.contains(m_node) || std::ranges::any_of(site.nodes.nodes(), isAlive)) return std::nullopt;
        return site;
    }

    /// Returns the caption of the fault's row, adapted to the protocol and to the other active faults. `links` is empty
    /// for a fault of a node.
    CaptionText tableFault(const Links& links) const {
        const Fault changed = fault();
        if (const auto text = partlyCleared(links); text && !changed.on) return *text;

        const FaultCaption& row = changed.on ? changed.type().caption : changed.type().clearedCaption;
        const QString subject = links.empty() ? nodeName() : linkText(links);
        CaptionText out{faultTableText(row.title, subject), faultTableText(row.description, subject),
                        faultTableText(row.explanation, subject)};
        if (changed.kind == FaultKind::Frozen) out.explanation = status();
        if (!changed.on) return out;

        if (changed.kind == FaultKind::Slow) out.explanation = slowNodeImpact();
        if (changed.kind == FaultKind::DiskSlow || changed.kind == FaultKind::DiskHeld)
            out.explanation = slowDiskImpact();
        if (!isLeaderless()) return out;

        // The rows describe the effect on consensus, which an AP store does not use.
        if (!links.empty()) out.explanation = tr("Replicas still converge, but reads can be stale for longer.");
        if (changed.kind == FaultKind::Timers)
            out.explanation = tr("Meanwhile, it does not retransmit or run anti-entropy.");
        if (changed.kind != FaultKind::Clock) return out;
        return {out.title, tr("Its writes get skewed timestamps."),
                m_state.storeRules().keepsSiblings
                    ? tr("Concurrent writes are kept as siblings, regardless of timestamps.")
                    : tr("With last-writer-wins, an earlier write can overwrite a later one.")};
    }

    /// Describes how the slow node affects the rest of the ensemble.
    QString slowNodeImpact() const {
        if (isLeaderless()) return tr("This delays its clients and any request that needs its response.");
        if (m_index.leader() == m_node) return tr("It is the leader, so every write is delayed.");
        if (!hasQuorumOf([this](NodeId node) { return !faults().has(FaultKind::Slow, node); }))
            return tr("Every quorum includes a slow node, so every decision is delayed.");
        return tr("Its clients are delayed, but commits are not.");
    }

    /// Returns whether the nodes that satisfy the predicate form a quorum. For Paxos, only acceptors count.
    template <class Predicate>
    bool hasQuorumOf(Predicate predicate) const {
        const PaxosRules& paxos = m_index.settings().paxosRules;
        NodeSet matching;
        for (const NodeId voter : m_membership.voters.nodes())
            if (predicate(voter)) matching.insert(voter);

        return paxos.acceptors.empty() ? m_membership.isQuorum(matching) : paxos.isQuorum(matching);
    }

    /// Describes how the slow or stalled disk affects the rest of the ensemble.
    QString slowDiskImpact() const {
        if (isLeaderless()) return tr("A write is acknowledged once enough servers have it on disk.");

        const auto isQuick = [this](NodeId node) {
            return m_index.node(node).isAlive && !faults().has(FaultKind::DiskSlow, node) &&
                   !faults().has(FaultKind::DiskHeld, node);
        };
        return hasQuorumOf(isQuick)
                   ? tr("Commits are not delayed.")
                   : tr("The running nodes with fast disks are no quorum, so every decision is delayed.");
    }

    // --- Link faults -----------------------------------------------------------------------------------------------

    /// Returns nullopt unless one of the links still has a fault.
    std::optional<CaptionText> partlyCleared(const Links& links) const {
        const Links remaining = faultyLinks(links, m_state);
        if (remaining.empty()) return std::nullopt;
        return {{tr("One link fault cleared"),
                 tr("Another fault still blocks or delays messages on %1.").arg(linkText(remaining)),
                 {}}};
    }

    QString orderingNote() const {
        if (needsOrder()) return tr("A connection guarantees message order, but not delivery time.");
        if (m_variant.isUnsafe()) return tr("A network can delay any message.");
        return tr("%1 is safe however late a message arrives.").arg(toQString(m_index.traits().name));
    }

    /// Says whether the protocol tolerates the loss or duplication of a message.
    QString faultModelNote(MessageKind kind) const {
        if (isLeaderless()) return tr("This is within the fault model. Servers retransmit and run anti-entropy.");
        if (!needsOrder())
            return tr("This is within the fault model. Nodes retransmit their messages and ignore duplicates.");
        if (typeOf(kind).isRepeatedVote)
            return tr("Votes are resent until a leader is elected, so this can only delay the election.");
        return tr("This is outside the fault model. ZAB assumes reliable FIFO channels, such as TCP.");
    }

    /// Returns a title if the links cut off a whole site, otherwise an empty string.
    QString siteCutTitle(const Links& links) const {
        std::vector<Site> sites = m_state.sites().list;
        std::erase_if(sites, [](const Site& site) { return site.nodes.empty(); });

        for (const Site& site : sites) {
            const auto leavesSite = [&site](const Link& link) {
                return site.nodes.contains(link.first) != site.nodes.contains(link.second);
            };
            if (!std::ranges::all_of(links, leavesSite) || !isCutOff(site, m_state)) continue;

            if (sites.size() == 2)
                return tr("%1 and %2 are cut off from each other").arg(siteName(sites[0]), siteName(sites[1]));
            return tr("%1 is cut off from the other sites").arg(siteName(site));
        }
        return {};
    }

    /// Returns the smaller side if `links` split the ensemble into exactly two sides, otherwise an empty set.
    NodeSet minoritySide(const std::set<Link>& links) const {
        const NodeSet all = m_membership.allMembers();
        const NodeId first = all.nodes().front();
        NodeSet other;
        for (const NodeId node : all.nodes())
            if (links.contains({first, node})) other.insert(node);

        const NodeSet firstSide = all.without(other);
        const int crossingLinkCount = 2 * firstSide.size() * other.size();
        if (all.size() < 3 || std::cmp_not_equal(links.size(), crossingLinkCount)) return {};
        for (const auto& [from, to] : links)
            if (firstSide.contains(from) == firstSide.contains(to)) return {};

        return firstSide.size() < other.size() ? firstSide : other;
    }
};

}  // namespace

Links faultyLinks(const Links& links, const ClusterState& state) {
    Links out;
    std::ranges::copy_if(links, std::back_inserter(out), [&](const Link& link) {
        return std::ranges::any_of(state.faults().all(),
                                   [&](const Fault& each) { return Link(each.from, each.to) == link; });
    });
    return out;
}

int countLinks(const Links& links) {
    std::set<Link> pairs;
    for (const auto& [a, b] : links)
        pairs.insert(a < b ? Link{a, b} : Link{b, a});
    return static_cast<int>(pairs.size());
}

QString linkListText(const Links& links, const trace::Tables& tables) {
    constexpr qsizetype MaxListed = 4;
    const std::set<Link> sorted(links.begin(), links.end());
    QStringList out;
    for (const auto& [from, to] : sorted) {
        const bool isTwoWay = sorted.contains({to, from});
        if (isTwoWay && to < from) continue;
        const QString arrow = isTwoWay ? QCoreApplication::translate("CaptionFormatter", "%1↔%2")
                                       : QCoreApplication::translate("CaptionFormatter", "%1→%2");
        out << arrow.arg(nodeDisplayName(from, tables), nodeDisplayName(to, tables));
    }

    const QString list = out.mid(0, MaxListed).join(QCoreApplication::translate("CaptionFormatter", ", "));
    return out.size() <= MaxListed ? list : QCoreApplication::translate("CaptionFormatter", "%1 and others").arg(list);
}

CaptionText faultCaptionText(const caption::Fault& details, const Caption& caption, const TraceIndex& index) {
    return std::visit(FaultCaptions(caption, index), details);
}

}  // namespace qs::model
