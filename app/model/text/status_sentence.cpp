#include "app/model/text/status_sentence.h"

#include <QCoreApplication>

#include "app/model/history/caption.h"
#include "app/model/store/text.h"

namespace qs::app {

namespace {

class Sentence {
    Q_DECLARE_TR_FUNCTIONS(StatusSentence)
public:
    Sentence(const Picture& picture, const Membership& membership) : m_picture(picture), m_membership(membership) {}

    QString text() const {
        if (m_picture.isLeaderless()) return withoutLeaders();
        const NodeId leader = m_picture.leader();
        if (!leader) return withoutLeader();
        if (m_picture.node(leader).frozen && !m_membership.isQuorum(m_picture.runningVoters())) return withoutLeader();
        if (m_picture.node(leader).frozen)
            return tr("Node %1 leads, but is frozen: nobody can write before the others replace it.").arg(leader.value);
        const NodeSet linked = linkedWith(leader, m_picture, m_picture.cuts());
        if (!m_membership.isQuorum(linked) && linked.size() == 1)
            return tr("Node %1 leads, but reaches no other node: nobody can write.").arg(leader.value);
        if (!m_membership.isQuorum(linked))
            return tr("Node %1 leads, but reaches only %2: nobody can write.")
                .arg(spelt(leader), shortOfQuorum(linked, m_membership));
        const NodeSet served = servedBy(leader);
        if (!m_membership.isQuorum(served))
            return tr("Node %1 is elected: it can write once a quorum follows it.").arg(leader.value);
        if (served.size() == 1) return tr("Node %1 leads, and can write.").arg(leader.value);
        if (served == m_membership.all())
            return tr("Node %1 leads, and all %2 nodes can write.").arg(leader.value).arg(served.size());
        return tr("Node %1 leads, and nodes %2 can write.").arg(spelt(leader), spoken(served));
    }

private:
    QString withoutLeaders() const {
        const NodeSet running = m_picture.runningVoters();
        if (running.empty()) return tr("Nobody can write: no node runs.");
        const int needed = m_picture.store().writes;
        if (running.size() < needed) return tr("Nobody can write: it takes %n node(s).", nullptr, needed);
        if (needed > 1) return tr("Nodes %1 can write, %2 of them together.").arg(spoken(running)).arg(needed);
        if (running.size() == 1) return tr("Node %1 can write, and asks nobody.").arg(spoken(running));
        if (running == m_membership.all()) return tr("Every node can write, and asks nobody.");
        return tr("Nodes %1 can write, and ask nobody.").arg(spoken(running));
    }

    QString withoutLeader() const {
        const NodeSet running = m_picture.runningVoters();
        bool hear = false;  // a quorum of running voters hear each other
        NodeId elected;     // it leads, and does not serve yet
        for (const NodeId id : running.nodes()) {
            const NodeView& node = m_picture.node(id);
            const bool reaches = m_membership.isQuorum(linkedWith(id, m_picture, m_picture.cuts()));
            hear = hear || reaches;
            if (reaches && node.zab.role == trace::Role::Leading) elected = id;
        }
        if (!m_membership.isQuorum(running))
            return tr("Nobody can write with only %1.").arg(shortOfQuorum(running, m_membership));
        if (elected) return tr("Node %1 is elected: it can write once a quorum follows it.").arg(elected.value);
        if (hear) return tr("Nobody can write yet: the nodes elect a leader.");
        if (!m_membership.weights.empty() || !m_membership.groups.empty())
            return tr("Nobody can write: no quorum of nodes reach each other.");
        return tr("Nobody can write: no %1 nodes reach each other.").arg(m_membership.voters.size() / 2 + 1);
    }

    /// The nodes that serve clients under this leader, and reach it.
    NodeSet servedBy(NodeId leader) const {
        NodeSet out;
        for (const auto& [id, node] : m_picture.nodes()) {
            const bool cut = m_picture.cuts().contains({id, leader}) || m_picture.cuts().contains({leader, id});
            if (node.alive && !node.frozen && node.serving && node.zab.leader == leader && !cut) out.insert(id);
        }
        return out;
    }

    const Picture& m_picture;
    const Membership& m_membership;
};

}  // namespace

QString statusSentence(const Picture& picture, const Membership& membership) {
    return Sentence(picture, membership).text();
}

QString shortOfQuorum(NodeSet nodes, const Membership& membership) {
    const int all = membership.voters.size();
    const int some = nodes.intersect(membership.voters).size();
    if (!membership.weights.empty() || !membership.groups.empty())
        return Sentence::tr("%1 of %2 nodes (no quorum)").arg(some).arg(all);
    return Sentence::tr("%1 of %2 nodes (a quorum is %3)").arg(some).arg(all).arg(all / 2 + 1);
}

}  // namespace qs::app
