#include "app/model/text/caption_fault_text.h"

#include <QCoreApplication>
#include <algorithm>
#include <iterator>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/text/fault_text.h"
#include "app/model/text/partition_sides.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/protocol_presenter.h"
#include "app/model/text/site_text.h"
#include "engine/base/check.h"

namespace qs::model {

namespace {

using trace::Role;

class FaultCaptions {
    Q_DECLARE_TR_FUNCTIONS(CaptionFormatter)
public:
    FaultCaptions(const Caption& caption, const TraceIndex& index) : m_c(caption), m_index(index) {}

    CaptionText format() const {
        switch (m_c.kind) {
            case CaptionKind::Killed:
                return killed();
            case CaptionKind::Restarted:
                return {tr("Node %1 restarted").arg(node()),
                        isLeaderless() ? tr("It loads its data from disk and reconciles with the other nodes.")
                                       : tr("It must sync with a leader before it accepts writes."),
                        status()};
            case CaptionKind::Frozen:
            case CaptionKind::Thawed:
            case CaptionKind::FaultInjected:
            case CaptionKind::FaultCleared:
                return tableFault();
            case CaptionKind::LinksCut:
                return linksCut();
            case CaptionKind::LinksHealed:
                return linksHealed();
            case CaptionKind::HoldStarted:
                return {tr("Messages are held"),
                        (!fault().messageKind() ? tr("Messages on %1 are held until released.")
                                                : tr("Some messages on %1 are held until released."))
                            .arg(linkText()),
                        orderingNote()};
            case CaptionKind::HoldEnded:
                if (!remainingFaults().empty()) return partlyCleared();
                return {tr("Hold released"), tr("Messages on %1 are no longer held.").arg(linkText()), deliveryNote()};
            case CaptionKind::MessageLost:
            case CaptionKind::MessageDuplicated:
                return messageFault();
            case CaptionKind::DiskCrash:
                return {tr("Node %1 crashed on a disk error").arg(node()),
                        m_c.event<trace::DiskFailed>().unreadable ? tr("It cannot recover its state from disk.")
                                                                  : tr("It failed to persist its state."),
                        status()};
            case CaptionKind::DiskAltered:
                return diskAltered();
            case CaptionKind::ReadOnly:
                return {tr("Node %1 is read-only").arg(node()),
                        tr("It has no leader and serves reads from local data."),
                        tr("Reads may return uncommitted data or miss committed writes.")};
            case CaptionKind::TraceGap:
                return traceGap();
            case CaptionKind::MembershipStep:
                return membershipStep();
            default:
                break;  // captionText() passes these kinds to other functions.
        }
        QS_CHECK(false);
        return {};
    }

private:
    QString node() const { return nodeDisplayName(m_c.node, m_index.tables()); }
    const trace::ActiveFaults& faults() const { return m_index.shownState().faults(); }
    Fault fault() const { return trace::toFault(m_c.event<trace::FaultChanged>(), m_index.tables()); }
    QString status() const { return presenterOf(m_index).statusText(m_index); }
    bool isLeaderless() const { return m_index.shownState().isLeaderless(); }
    bool needsOrder() const { return presenterOf(m_index).hasOrderedLinks(); }
    QString orderingNote() const {
        if (needsOrder()) return tr("A connection guarantees message order, but not delivery time.");
        if (m_index.settings().variant.isUnsafe()) return tr("A network can delay any message.");
        return tr("%1 is safe however late a message arrives.")
            .arg(toQString(traitsOf(m_index.settings().protocol).name));
    }
    QString deliveryNote() const {
        return needsOrder() ? tr("Queued messages arrive in order unless their connection was closed.")
                            : orderingNote();
    }

    int linkCount() const { return countLinks(m_c.links); }
    QString linkText() const { return linkListText(m_c.links, m_index.tables()); }

    CaptionText membershipStep() const {
        if (trace::as<trace::ServerAdded>(m_c.record))
            return {tr("Node %1 was started").arg(node()),
                    tr("It is not a member yet, so it does not count toward a quorum."),
                    tr("It copies the leader's data first, so that writes do not have to wait for it.")};
        const auto* e = trace::as<trace::ConfigurationChanged>(m_c.record);
        if (!e)
            return {tr("Node %1 was removed").arg(node()), tr("The ensemble no longer needs it for any quorum."),
                    status()};
        const auto quorumText = [](std::uint64_t bits) {
            const NodeSet voters{bits};
            return tr("any %1 of nodes %2").arg(voters.size() / 2 + 1).arg(nodeListText(voters));
        };
        if (!m_c.nodes.empty()) {
            const bool single = m_c.nodes.size() == 1;
            const bool haveJoined = (m_c.nodes.bits() & (e->voters | e->observers)) != 0;
            const QString joined = single ? tr("Node %1 joined the ensemble") : tr("Nodes %1 joined the ensemble");
            const QString left = single ? tr("Node %1 left the ensemble") : tr("Nodes %1 left the ensemble");
            const QString& title = haveJoined ? joined : left;
            return {title.arg(nodeListPhrase(m_c.nodes)), tr("The new configuration is committed."),
                    tr("A quorum is now %1.").arg(quorumText(e->voters))};
        }
        return {tr("New configuration proposed"),
                e->voters == e->proposedVoters
                    ? tr("Only the observers change, so it needs %1.").arg(quorumText(e->voters))
                    : tr("It needs %1, and also %2.").arg(quorumText(e->voters), quorumText(e->proposedVoters)),
                tr("A change needs a quorum of both configurations, so they can never decide separately.")};
    }

    // --- Node faults -----------------------------------------------------------------------------------------------

    /// Returns the site of the caption's node if all of its nodes are down, or else nullopt.
    std::optional<Site> failedSite() const {
        const Sites sites = m_index.shownState().sites();
        if (sites.empty()) return std::nullopt;

        const Site& site = sites.list.at(sites.siteOf(m_c.node));
        const auto isAlive = [this](NodeId id) { return m_index.node(id).isAlive; };
        if (!site.nodes.contains(m_c.node) || std::ranges::any_of(site.nodes.nodes(), isAlive)) return std::nullopt;
        return site;
    }

    CaptionText killed() const {
        const trace::ExitKind how = m_c.event<trace::NodeKilled>().how;
        const bool power = how == trace::ExitKind::PowerFailure;
        QString title = m_c.previousRole == Role::Leading ? tr("The leader, node %1, crashed") : tr("Node %1 crashed");
        if (power) title = tr("Node %1 lost power");
        if (how == trace::ExitKind::Shutdown) title = tr("Node %1 was shut down");
        title = title.arg(node());
        QString what = power ? tr("Data not synced to disk is lost.") : tr("Its data on disk is intact.");

        if (const std::optional<Site> site = failedSite(); site && site->nodes.size() > 1) {
            title = tr("Site %1 is down").arg(siteName(*site));
            what = tr("Nodes %1 are not running.").arg(nodeListPhrase(site->nodes));
        }

        if (m_c.previousRole == Role::Leading && m_c.uncommittedProposalCount > 0)
            what =
                leaderPresenterOf(m_index.settings().protocol).uncommittedProposalsText(m_c.uncommittedProposalCount);
        if (m_c.pendingWriteCount > 0)
            what = tr("%n write(s) got no response, so the outcome is unknown.", nullptr, m_c.pendingWriteCount);
        return {title, what, status()};
    }

    /// Returns the caption of the fault's row, adapted to the protocol and to the other active faults.
    CaptionText tableFault() const {
        const Fault changed = fault();
        if (!changed.on && !remainingFaults().empty()) return partlyCleared();
        const FaultCaption& row = changed.on ? changed.type().caption : changed.type().clearedCaption;
        const QString subject = m_c.links.empty() ? node() : linkText();
        CaptionText out{faultTableText(row.title, subject), faultTableText(row.description, subject),
                        faultTableText(row.explanation, subject)};
        if (changed.kind == FaultKind::Frozen) out.explanation = status();
        if (!changed.on) return out;
        if (changed.kind == FaultKind::Slow) out.explanation = slowNodeImpact();
        if (changed.kind == FaultKind::DiskSlow || changed.kind == FaultKind::DiskHeld)
            out.explanation = slowDiskImpact();
        if (!isLeaderless()) return out;
        if (!m_c.links.empty()) out.explanation = tr("Replicas still converge, but reads can be stale for longer.");
        if (changed.kind == FaultKind::Timers)
            out.explanation = tr("Meanwhile, it does not retransmit or run anti-entropy.");
        if (changed.kind != FaultKind::Clock) return out;
        return {out.title, tr("Its writes get skewed timestamps."),
                m_index.shownState().storeRules().keepsSiblings
                    ? tr("Concurrent writes are kept as siblings, regardless of timestamps.")
                    : tr("With last-writer-wins, an earlier write can overwrite a later one.")};
    }

    /// Describes how the slow node affects the rest of the ensemble.
    QString slowNodeImpact() const {
        if (isLeaderless()) return tr("This delays its clients and any request that needs its response.");
        if (m_index.leader() == m_c.node) return tr("It is the leader, so every write is delayed.");
        if (!hasQuorumOf([this](NodeId node) { return !faults().has(FaultKind::Slow, node); }))
            return tr("Every quorum includes a slow node, so every decision is delayed.");
        return tr("Its clients are delayed, but commits are not.");
    }

    std::vector<Link> remainingFaults() const { return faultyLinks(m_c, m_index.shownState()); }
    CaptionText partlyCleared() const {
        return {tr("One link fault cleared"),
                tr("Another fault still blocks or delays messages on %1.")
                    .arg(linkListText(remainingFaults(), m_index.tables())),
                {}};
    }

    /// Returns whether the nodes that satisfy the predicate form a quorum. For Paxos, only acceptors count.
    template <class Predicate>
    bool hasQuorumOf(Predicate predicate) const {
        const PaxosRules& paxos = m_index.settings().paxosRules;
        NodeSet matching;
        for (const NodeId voter : m_index.membership().voters.nodes())
            if (predicate(voter)) matching.insert(voter);
        return paxos.acceptors.empty() ? m_index.membership().isQuorum(matching) : paxos.isQuorum(matching);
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

    CaptionText diskAltered() const {
        const auto* damaged = trace::as<trace::DiskDamaged>(m_c.record);
        if (damaged && !damaged->readable)
            return {tr("Node %1's disk is corrupted").arg(node()), tr("Its stored data was altered."),
                    tr("Checksums detect the corruption, and the node refuses to start from that data.")};
        return {tr("Node %1's disk lost data").arg(node()), tr("The data was supposed to be durable."),
                isLeaderless()
                    ? tr("This is outside the fault model. Writes stored only on this node are lost.")
                    : tr("This is outside the fault model. Committed writes that relied on this disk may be lost.")};
    }

    CaptionText traceGap() const {
        const QString unchecked = tr("The invariants are not checked until the cluster restarts.");
        if (!m_c.event<trace::TraceGap>().on)
            return {tr("Node %1 is recorded again").arg(node()), tr("The recorder has caught up."), unchecked};
        return {tr("The recording of node %1 has a gap").arg(node()),
                tr("The recorder has stalled, so the node's messages and writes are missing."), unchecked};
    }

    // --- Link faults -----------------------------------------------------------------------------------------------

    /// Returns a title if the caption's links cut off a whole site, otherwise an empty string.
    QString siteCutTitle() const {
        std::vector<Site> sites = m_index.shownState().sites().list;
        std::erase_if(sites, [](const Site& site) { return site.nodes.empty(); });
        for (const Site& site : sites) {
            const auto leavesSite = [&site](const Link& link) {
                return site.nodes.contains(link.first) != site.nodes.contains(link.second);
            };
            if (!std::ranges::all_of(m_c.links, leavesSite) || !isCutOff(site, m_index.shownState())) continue;

            if (sites.size() == 2)
                return tr("%1 and %2 are cut off from each other").arg(siteName(sites[0]), siteName(sites[1]));
            return tr("%1 is cut off from the other sites").arg(siteName(site));
        }
        return {};
    }

    CaptionText linksCut() const {
        if (const QString title = siteCutTitle(); !title.isEmpty())
            return {title, tr("No messages can cross the partition."), status()};

        // The caption's links may also complete a partition that earlier cuts have begun.
        NodeSet side = minoritySide({m_c.links.begin(), m_c.links.end()});
        if (side.empty()) side = minoritySide(m_index.shownState().cutLinks());
        if (side.empty()) {
            const auto reach = isLeaderless() ? std::nullopt : connectivitySummaryOf(m_index.shownState());
            if (reach) return {reach->title, reach->quorumSummary, status()};
            return {tr("%n link(s) cut", nullptr, linkCount()), tr("Messages on %1 are blocked.").arg(linkText()),
                    status()};
        }
        const NodeSet rest = m_index.membership().allMembers().without(side);
        const QString title =
            side.size() == 1 ? tr("Node %1 is isolated from %2") : tr("Nodes %1 are partitioned from %2");
        return {title.arg(nodeListPhrase(side), nodeListPhrase(rest)), tr("No messages can cross the partition."),
                status()};
    }

    /// Returns the smaller side if `links` split the ensemble into exactly two sides, otherwise an empty set.
    NodeSet minoritySide(const std::set<Link>& links) const {
        const NodeSet all = m_index.membership().allMembers();
        const NodeId first = all.nodes().front();
        NodeSet other;
        for (const NodeId node : all.nodes()) {
            if (links.contains({first, node})) other.insert(node);
        }
        const NodeSet firstSide = all.without(other);
        if (all.size() < 3 || std::cmp_not_equal(links.size(), 2 * firstSide.size() * other.size())) return {};
        for (const auto& [from, to] : links) {
            if (firstSide.contains(from) == firstSide.contains(to)) return {};
        }
        return firstSide.size() < other.size() ? firstSide : other;
    }

    CaptionText linksHealed() const {
        if (!remainingFaults().empty()) return partlyCleared();
        if (m_c.hasQuorum)
            return {tr("All links healed"),
                    needsOrder() ? tr("Queued messages arrive in order.") : tr("Messages can pass again."), status()};
        return {tr("%n link(s) healed", nullptr, linkCount()),
                tr("Healed: %1. Other links are still cut.").arg(linkText()), status()};
    }

    CaptionText messageFault() const {
        const QString kind = toQString(m_c.messageKind);
        const bool lost = m_c.kind == CaptionKind::MessageLost;
        const QString title = lost ? tr("%n message(s) dropped", nullptr, m_c.recordCount)
                                   : tr("%n message(s) duplicated", nullptr, m_c.recordCount);
        const QString what =
            (lost ? tr("%1 was dropped on %2.") : tr("%1 was duplicated on %2.")).arg(kind, linkText());
        if (isLeaderless())
            return {title, what, tr("This is within the fault model. Servers retransmit and run anti-entropy.")};
        if (!needsOrder())
            return {title, what,
                    tr("This is within the fault model. Nodes retransmit their messages and ignore duplicates.")};
        if (typeOf(m_c.messageKind).isRepeatedVote)
            return {title, what,
                    tr("Votes are resent until a leader is elected, so this can only delay the election.")};
        return {title, what, tr("This is outside the fault model. ZAB assumes reliable FIFO channels, such as TCP.")};
    }

    const Caption& m_c;
    const TraceIndex& m_index;
};

}  // namespace

std::vector<Link> faultyLinks(const Caption& caption, const ClusterState& state) {
    std::vector<Link> out;
    std::ranges::copy_if(caption.links, std::back_inserter(out), [&](const Link& link) {
        return std::ranges::any_of(state.faults().all(),
                                   [&](const Fault& each) { return Link(each.from, each.to) == link; });
    });
    return out;
}

int countLinks(const std::vector<Link>& links) {
    std::set<Link> pairs;
    for (const auto& [a, b] : links)
        pairs.insert(a < b ? Link{a, b} : Link{b, a});
    return static_cast<int>(pairs.size());
}

QString linkListText(const std::vector<Link>& links, const trace::Tables& tables) {
    constexpr qsizetype MaxListed = 4;
    const std::set<Link> sorted(links.begin(), links.end());
    QStringList out;
    for (const auto& [from, to] : sorted) {
        const bool both = sorted.contains({to, from});
        if (both && to < from) continue;
        const QString arrow = both ? QCoreApplication::translate("CaptionFormatter", "%1↔%2")
                                   : QCoreApplication::translate("CaptionFormatter", "%1→%2");
        out << arrow.arg(nodeDisplayName(from, tables), nodeDisplayName(to, tables));
    }
    const QString list = out.mid(0, MaxListed).join(QCoreApplication::translate("CaptionFormatter", ", "));
    return out.size() <= MaxListed ? list : QCoreApplication::translate("CaptionFormatter", "%1 and others").arg(list);
}

CaptionText faultCaptionText(const Caption& caption, const TraceIndex& index) {
    return FaultCaptions(caption, index).format();
}

}  // namespace qs::model
