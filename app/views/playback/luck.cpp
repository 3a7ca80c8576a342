#include "app/views/playback/luck.h"

#include <tuple>
#include <utility>

#include "app/model/store/text.h"

namespace qs::app {

using command::NodeSelector;

Luck::Luck(Transport& transport, CommandSink& sink, const TraceIndex& index, LiveStatus& live, QObject* parent)
    : QObject(parent), m_transport(transport), m_sink(sink), m_index(index), m_live(live) {
    connect(&live, &LiveStatus::disarmRequested, this, &Luck::disarm);
    connect(&index, &TraceIndex::updated, this, &Luck::look);
    connect(&transport, &Transport::goalChosen, this, [this](const RunGoal& goal) { m_underWay = goal == m_goal; });
    connect(&transport, &Transport::goalMet, this, [this] {
        if (!std::exchange(m_goOn, false)) return;
        Speed on = m_transport.pace();
        on.paused = false;
        m_transport.choose(on);
    });
    // A change of pace cancels the goal, so it is set again. The call is queued, as the new pace must take effect
    // first.
    connect(
        &transport, &Transport::speedRequested, this,
        [this](const Speed& pace) {
            if (pending() && !pace.paused) m_transport.runUntil(m_goal);
        },
        Qt::QueuedConnection);
}

/// True: the ensemble runs in real time, and the user was told so. An arrangement needs time that can pause.
bool Luck::refuses() {
    if (!m_transport.controlsTime())
        emit m_live.noticed(tr("This requires the simulator. A local cluster runs in real time."));
    return !m_transport.controlsTime();
}

void Luck::killLeaderAtNextAck() {
    if (refuses()) return;
    const NodeId leader = m_index.live().leader();
    if (!leader) return emit m_live.noticed(tr("There is no leader to crash."));
    const QString message = tr("Node %1, the leader, will crash when it receives the next ACK.").arg(spelt(leader));
    emit m_live.noticed(message);
    arrange(next<trace::ProposalAcked>(leader), {command::Kill{{NodeSelector::of(leader)}}}, message, false);
}

void Luck::withholdBestVote() {
    if (refuses()) return;
    const NodeId best = bestCandidate();
    if (!best) return emit m_live.noticed(tr("This requires at least two running voters that can become leader."));
    command::MessageSelector votes;
    votes.from = {NodeSelector::of(best)};
    votes.to = {NodeSelector::all()};
    votes.kind = MessageKind::Notification;
    const NodeId leader = m_index.live().leader();
    std::vector<command::Command> now{command::Hold{votes}};
    if (leader) now.push_back(command::Reset{{NodeSelector::of(leader)}, {NodeSelector::all()}, true});
    m_sink.submitAll(now);
    emit m_live.noticed(
        leader
            ? tr("Leader %1 is disconnected. Votes from the best candidate, node %2, are held until another node wins.")
                  .arg(spelt(leader), spelt(best))
            : tr("Votes from the best candidate, node %1, are held until another node wins.").arg(spelt(best)));
    arrange(next<trace::EpochProposed>(), {command::Release{votes}},
            tr("Votes from node %1 are held until another node wins.").arg(spelt(best)), true);
}

void Luck::arrange(const RunGoal& goal, std::vector<command::Command> then, const QString& trap, bool endsAtOnce) {
    m_goal = goal;
    m_goal.flatOut = false;
    m_then = std::move(then);
    m_endsAtOnce = endsAtOnce;
    m_seen = m_index.records().size();
    m_goOn = false;
    m_live.setTrap(trap);
    if (!m_transport.pace().paused) m_transport.runUntil(m_goal);
}

void Luck::disarm() {
    if (!pending()) return;
    const auto then = std::exchange(m_then, {});
    m_live.setTrap({});
    m_underWay = false;
    m_transport.dropGoal();
    if (m_endsAtOnce) m_sink.submitAll(then);
}

void Luck::look() {
    if (!pending()) return;
    const RecordStore& records = m_index.records();
    while (m_seen < records.size()) {
        if (!m_goal.metBy(records.at(++m_seen))) continue;
        m_goOn = std::exchange(m_underWay, false);
        m_live.setTrap({});
        return m_sink.submitAll(std::exchange(m_then, {}));
    }
}

/// The living voter that wins an election by its epoch, last transaction and id; none: fewer than two voters can lead.
NodeId Luck::bestCandidate() const {
    const auto rank = [](const NodeView& n) { return std::tuple(n.zab.epoch, n.logged, n.id); };
    const NodeView* best = nullptr;
    int candidates = 0;
    for (const auto& [id, node] : m_index.live().nodes()) {
        if (!node.voter || !node.alive || m_index.membership().weightOf(id) == 0) continue;
        ++candidates;
        if (!best || rank(*best) < rank(node)) best = &node;
    }
    return candidates < 2 ? NodeId{} : best->id;
}

}  // namespace qs::app

#include "moc_luck.cpp"
