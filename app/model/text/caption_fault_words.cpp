#include "app/model/text/caption_fault_words.h"

#include <QCoreApplication>
#include <algorithm>
#include <iterator>
#include <utility>

#include "app/model/store/text.h"
#include "app/model/text/islands.h"
#include "app/model/text/paxos_words.h"
#include "engine/base/check.h"

namespace qs::app {

namespace {

using trace::Role;

class FaultCaptions {
    Q_DECLARE_TR_FUNCTIONS(Captions)
public:
    FaultCaptions(const Caption& caption, const TraceIndex& index) : m_c(caption), m_index(index) {}

    CaptionText say() const {
        switch (m_c.kind) {
            case CaptionKind::Killed:
                return killed();
            case CaptionKind::Restarted:
                return {tr("Node %1 starts again").arg(node()),
                        isLeaderless() ? tr("It goes on with what its disk has, and compares that with the others.")
                                       : tr("A leader must bring it up to date before it takes writes."),
                        standing()};
            case CaptionKind::Frozen:
                return {tr("Node %1 is frozen").arg(node()), tr("It does nothing, and the others hear only silence."),
                        standing()};
            case CaptionKind::Thawed:
                return {tr("Node %1 runs again").arg(node()),
                        tr("It may still believe what is over: reads there may be old."), standing()};
            case CaptionKind::LinksCut:
                return linksCut();
            case CaptionKind::LinksHealed:
                return linksHealed();
            case CaptionKind::Held:
                return {tr("Messages are held"), tr("Those on %1 wait until they are let go.").arg(linkText()),
                        onlyOrder()};
            case CaptionKind::HoldEnded:
                if (!disturbed().empty()) return oneOfSeveral();
                return {tr("Messages go on"), tr("Nothing holds those on %1 any more.").arg(linkText()), inOrder()};
            case CaptionKind::MessageLost:
            case CaptionKind::MessageRepeated:
                return tampered();
            case CaptionKind::Slowed:
                return slowed();
            case CaptionKind::Mended:
                return mended();
            case CaptionKind::DiskFault:
                return diskFault();
            case CaptionKind::DiskEnded:
                return {tr("Node %1 has crashed at its disk").arg(node()),
                        m_c.event<trace::DiskFailed>().unreadable ? tr("It cannot start from what the disk holds.")
                                                                  : tr("It could not write what it must keep."),
                        standing()};
            case CaptionKind::DiskChangedHands:
                return diskChangedHands();
            case CaptionKind::ReadOnly:
                return {tr("Node %1 serves reads only").arg(node()),
                        tr("It has no leader, and answers from what it has."),
                        tr("It may show what never was committed, and miss what was.")};
            default:
                break;  // caption_words.cpp has these
        }
        QS_CHECK(false);
        return {};
    }

private:
    QString node() const { return nameOf(m_c.node, m_index.tables()); }
    QString standing() const { return standingSentence(m_index); }
    bool isLeaderless() const { return m_index.shown().isLeaderless(); }
    static QString onlyOrder() {
        return tr("The order within a connection is promised, but never how long a message takes.");
    }
    static QString inOrder() { return tr("What waited arrives in its old order, unless its connection was closed."); }

    int linkCount() const { return countLinks(m_c.links); }
    QString linkText() const { return listLinks(m_c.links, m_index.tables()); }

    // --- Faults of nodes -------------------------------------------------------------------------------------------

    CaptionText killed() const {
        const bool power = m_c.event<trace::NodeKilled>().power;
        QString title = m_c.was == Role::Leading ? tr("Node %1, the leader, has crashed") : tr("Node %1 has crashed");
        if (power) title = tr("The power of node %1 has failed");
        QString what = power ? tr("What was not yet on its disk is gone.") : tr("Its disk keeps what it had.");
        if (m_c.was == Role::Leading && m_c.open > 0)
            what = tr("%n write(s) of it are not decided: each may survive or be dropped.", nullptr, m_c.open);
        if (m_c.unanswered > 0) what = tr("%n write(s) have no answer: unknown, not failed.", nullptr, m_c.unanswered);
        return {title.arg(node()), what, standing()};
    }

    CaptionText slowed() const {
        if (!m_c.links.empty())
            return {tr("A link is slow"), tr("Messages on %1 come late.").arg(linkText()),
                    isLeaderless() ? tr("Replicas still converge, but reads can be stale for longer.")
                                   : tr("Late is not lost: agreement and order hold, only timeouts may run out.")};
        if (trace::as<trace::TimersHeld>(m_c.record))
            return {tr("Timers of node %1 wait").arg(node()), tr("They run out only when they are told to."),
                    isLeaderless()
                        ? tr("Until then it sends nothing again, and compares its data with nobody.")
                        : tr("Agreement and order hold without timers; elections and sessions may not go on.")};
        if (trace::as<trace::ClockChanged>(m_c.record)) return wrongClock();
        return {tr("Node %1 is slow").arg(node()), tr("It needs longer for each event."), whoWaitsForIt()};
    }

    CaptionText wrongClock() const {
        const QString title = tr("The clock of node %1 is wrong").arg(node());
        if (!isLeaderless())
            return {title, tr("Sessions, TTLs and timeouts there go by it."),
                    tr("Agreement and order never depend on clocks.")};
        return {title, tr("It stamps its writes with that time."),
                m_index.shown().store().keepsSiblings
                    ? tr("Concurrent writes stay beside each other, whatever their stamps.")
                    : tr("The latest timestamp wins, so an earlier write can overwrite a later one.")};
    }

    /// The effect of the caption's node, which is slow, on others.
    QString whoWaitsForIt() const {
        if (isLeaderless()) return tr("Its own clients wait for it, and others where an answer needs it.");
        if (m_index.leader() == m_c.node) return tr("It leads, so every write goes through it and waits.");
        if (!hasQuorumOf([](const NodeView& node) { return node.cost.us == 0; }))
            return tr("Every quorum has a slow node in it, so each decision waits.");
        return tr("Writes do not wait for it; its own clients do.");
    }

    std::vector<Link> disturbed() const { return disturbedLinks(m_c, m_index.shown()); }
    CaptionText oneOfSeveral() const {
        return {tr("One fault of a link is over"),
                tr("Another one still stops or slows messages on %1.").arg(listLinks(disturbed(), m_index.tables())),
                {}};
    }

    CaptionText mended() const {
        if (!disturbed().empty()) return oneOfSeveral();
        if (!m_c.links.empty())
            return {tr("A link is fast again"), tr("Messages on %1 take their usual time.").arg(linkText()), {}};
        if (trace::as<trace::TimersHeld>(m_c.record))
            return {tr("Timers of node %1 run again").arg(node()), tr("They run out when they are due."), {}};
        if (trace::as<trace::ClockChanged>(m_c.record))
            return {tr("The clock of node %1 is right again").arg(node()),
                    tr("It shows the right time, at the right speed."),
                    {}};
        if (trace::as<trace::DiskChanged>(m_c.record))
            return {tr("The disk of node %1 works again").arg(node()),
                    tr("What it failed to keep does not come back by that."),
                    {}};
        return {tr("Node %1 is fast again").arg(node()), tr("It needs no longer than usual."), {}};
    }

    /// Whether the nodes that fit contain a quorum; of acceptors if the ensemble runs Paxos.
    template <class Fits>
    bool hasQuorumOf(Fits fits) const {
        const PaxosRules& paxos = m_index.setting().paxos;
        const bool isPaxos = m_index.setting().protocol == Protocol::Paxos;
        NodeSet quick;
        for (const auto& [id, node] : m_index.nodes())
            if ((node.voter || isPaxos) && fits(node)) quick.insert(id);
        return isPaxos ? paxos.isQuorum(quick) : m_index.membership().isQuorum(quick);
    }

    /// The effect of the caption's disk, which is slow or waits, on others.
    QString whoWaitsForDisk() const {
        if (isLeaderless()) return tr("A write is answered as soon as enough servers have it on disk.");
        const auto isQuick = [](const NodeView& node) {
            return !node.disk.has(trace::DiskState::Slow) && !node.disk.has(trace::DiskState::Held);
        };
        return hasQuorumOf(isQuick) ? tr("Writes do not wait for it.")
                                    : tr("Every quorum has such a disk in it, so each decision waits.");
    }

    CaptionText diskFault() const {
        QString title;
        QString what = tr("A node that cannot trust its disk ends.");
        QString why = tr("It acknowledges nothing that is not on disk for good.");
        const QString late = tr("Its acknowledgements wait for the disk.");
        switch (m_c.event<trace::DiskChanged>().state) {
            case trace::DiskState::Full:
                title = tr("The disk of node %1 is full");
                break;
            case trace::DiskState::Failing:
                title = tr("The disk of node %1 will fail");
                break;
            case trace::DiskState::Lying:
                title = tr("The disk of node %1 lies");
                what = tr("It says that it has kept what it has not.");
                why = tr("This is outside the model: a power failure may lose acknowledged writes.");
                break;
            case trace::DiskState::Slow:
                title = tr("The disk of node %1 is slow");
                what = late;
                why = whoWaitsForDisk();
                break;
            case trace::DiskState::Held:
                title = tr("The disk of node %1 waits");
                what = late;
                why = whoWaitsForDisk();
                break;
            case trace::DiskState::NoFiles:
                title = tr("Node %1 can open no more files");
                break;
            case trace::DiskState::Short:
                title = tr("The disk of node %1 writes in halves");
                what = tr("It takes half of each write first.");
                why = tr("Its checksum tells a write that was cut short from a whole one.");
                break;
            case trace::DiskState::Ok:
                title = tr("The disk of node %1 works again");
                break;
        }
        return {title.arg(node()), what, why};
    }

    CaptionText diskChangedHands() const {
        const auto* damaged = trace::as<trace::DiskDamaged>(m_c.record);
        if (damaged && !damaged->readable)
            return {tr("The disk of node %1 is damaged").arg(node()), tr("What it holds was changed."),
                    tr("Checksums tell: the node will not start on what it cannot trust.")};
        return {tr("The disk of node %1 has lost data").arg(node()), tr("It had promised to keep them."),
                isLeaderless()
                    ? tr("This is outside the model: writes that no other server has are lost.")
                    : tr("This is outside the model: where a quorum relied on it, committed writes may be lost.")};
    }

    // --- Faults of links -------------------------------------------------------------------------------------------

    CaptionText linksCut() const {
        const NodeSet side = cutOff();
        if (side.empty()) {
            const auto reach = isLeaderless() ? std::nullopt : reachOf(m_index.shown(), m_index.membership());
            if (reach) return {reach->title, reach->whoLeads, standing()};
            return {tr("%n link(s) are cut", nullptr, linkCount()), tr("Messages wait on %1.").arg(linkText()),
                    standing()};
        }
        const NodeSet rest = m_index.membership().all().without(side);
        const QString title = side.size() == 1 ? tr("Node %1 is cut off from %2") : tr("Nodes %1 are cut off from %2");
        return {title.arg(spoken(side), spoken(rest)), tr("No message passes between them."), standing()};
    }

    /// The smaller side of a partition, if the caption's links are exactly those between two sides of the ensemble;
    /// else empty.
    NodeSet cutOff() const {
        const std::set<Link> links(m_c.links.begin(), m_c.links.end());
        const NodeSet all = m_index.membership().all();
        const NodeId first = all.nodes().front();
        NodeSet other;
        for (const NodeId node : all.nodes()) {
            if (links.contains({first, node})) other.insert(node);
        }
        const NodeSet own = all.without(other);
        if (all.size() < 3 || std::cmp_not_equal(links.size(), 2 * own.size() * other.size())) return {};
        for (const auto& [from, to] : links) {
            if (own.contains(from) == own.contains(to)) return {};
        }
        return own.size() < other.size() ? own : other;
    }

    CaptionText linksHealed() const {
        if (!disturbed().empty()) return oneOfSeveral();
        if (m_c.quorum) return {tr("Every link works again"), tr("What waited arrives in its old order."), standing()};
        return {tr("%n link(s) work again", nullptr, linkCount()),
                tr("Whole again: %1. Other links are still cut.").arg(linkText()), standing()};
    }

    CaptionText tampered() const {
        const QString kind = latin(toString(m_c.message));
        const bool lost = m_c.kind == CaptionKind::MessageLost;
        const QString title =
            lost ? tr("%n message(s) lost", nullptr, m_c.count) : tr("%n message(s) come twice", nullptr, m_c.count);
        const QString what = (lost ? tr("%1 is lost on %2.") : tr("%1 comes twice on %2.")).arg(kind, linkText());
        if (isLeaderless())
            return {title, what, tr("This is inside the model: servers send again, and compare their data.")};
        if (m_c.message == trace::MessageKind::Notification)
            return {title, what, tr("Votes are sent again until there is a leader: an election only takes longer.")};
        return {title, what,
                tr("This is outside the model: ZAB counts on channels that keep order and break as a whole.")};
    }

    const Caption& m_c;
    const TraceIndex& m_index;
};

}  // namespace

std::vector<Link> disturbedLinks(const Caption& caption, const Picture& picture) {
    std::vector<Link> out;
    std::ranges::copy_if(caption.links, std::back_inserter(out), [&](const Link& link) {
        const auto clog = picture.clogs().find(link);
        return picture.cuts().contains(link) || picture.delays().contains(link) ||
               (clog != picture.clogs().end() && clog->second > picture.now()) ||
               std::ranges::any_of(picture.holds(), [&](const trace::HoldChanged& hold) {
                   return hold.from == link.first && hold.to == link.second;
               });
    });
    return out;
}

int countLinks(const std::vector<Link>& links) {
    std::set<Link> pairs;
    for (const auto& [a, b] : links)
        pairs.insert(a < b ? Link{a, b} : Link{b, a});
    return static_cast<int>(pairs.size());
}

QString listLinks(const std::vector<Link>& links, const trace::Tables& tables) {
    constexpr qsizetype MaxListed = 4;
    const std::set<Link> sorted(links.begin(), links.end());
    QStringList out;
    for (const auto& [from, to] : sorted) {
        const bool both = sorted.contains({to, from});
        if (both && to < from) continue;
        const QString arrow =
            both ? QCoreApplication::translate("Captions", "%1↔%2") : QCoreApplication::translate("Captions", "%1→%2");
        out << arrow.arg(nameOf(from, tables), nameOf(to, tables));
    }
    const QString list = out.mid(0, MaxListed).join(QCoreApplication::translate("Captions", ", "));
    return out.size() <= MaxListed ? list : QCoreApplication::translate("Captions", "%1 and others").arg(list);
}

CaptionText faultWordsOf(const Caption& caption, const TraceIndex& index) {
    return FaultCaptions(caption, index).say();
}

}  // namespace qs::app
