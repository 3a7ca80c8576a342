#include <utility>

#include "engine/server/replica/replica.h"

namespace qs::node {

/// Answers the first request of the connection, or returns false and leaves it to the chores. Two kinds of read are
/// answered in one step whatever they cost: one with a write under way behind it (see pump()), and one that the trace
/// records, because the checks need its content before the next transaction.
bool Replica::list(ConnectionId id, Waiting& w, Effects& out) {
    Connection& c = m_connections.at(id);
    const bool isTraced = tellsOf(w.frame, false);
    const std::size_t most = c.underWay > 0 || isTraced ? SIZE_MAX : readTurn();
    const bool mustWait = hasLongReads();
    Listing listing;
    // The work for other reads than a list is not known before, so the connection's last long one stands in.
    const auto* children = mustWait ? std::get_if<codec::GetChildrenRequest>(&w.frame.request) : nullptr;
    const std::size_t expected = children ? leastWorkToList(children->path) : c.longReadWork;
    if (!children || expected <= most) goOn(listing, id, tree(), most);
    if (!listing.isDone()) {
        leaveToChores(id);
        m_longReaders.push(id, most + expected);
        if (!mustWait) beginLongRead(std::move(listing), out);
        return false;
    }
    watchChildren(id, listing, out);
    w.error = listing.error();
    w.zxid = servedZxid();
    w.reply = std::move(std::move(listing).frame(w.frame.xid, w.zxid).front());
    if (isTraced && w.error == tree::ErrorCode::Ok) {
        const std::string_view payload = std::string_view(w.reply).substr(codec::LengthSize);
        w.content = codec::contentHash(w.frame.opcode, codec::decodeReplyBody(payload, w.frame.opcode).value());
    }
    return true;
}

std::size_t Replica::leastWorkToList(const std::string& path) const {
    const tree::Znode* parent = tree().find(path);
    return parent ? lookAtChildOf(path) * static_cast<std::size_t>(parent->childCount) : 0;
}

/// Goes on with the answer to the first request of the connection, for about `most` work.
void Replica::goOn(Listing& listing, ConnectionId id, const tree::Tree& seen, std::size_t most) {
    const Connection& c = m_connections.at(id);
    const auto mayRead = [this, id](const tree::AclList& acl) { return may(id, acl, tree::Perm::Read); };
    const std::size_t before = listing.work();
    listing.goOn({c.queue.front().frame.request, seen, c.session, mayRead, m_config.longestAnswer()}, most);
    m_worked += listing.work() - before;
}

/// Sets the watch that the first request of the connection asks for. A list that proves too long in a later turn keeps
/// it, as any list does in ZooKeeper.
void Replica::watchChildren(ConnectionId id, const Listing& listing, Effects& out) {
    const auto* r = std::get_if<codec::GetChildrenRequest>(&m_connections.at(id).queue.front().frame.request);
    if (r && r->watch && listing.error() == tree::ErrorCode::Ok) watch(id, tree::WatchKind::ChildWatch, r->path, out);
}

/// Begins the read of the first of m_longReaders. Requires: `listing` has had a turn on the present tree, and the
/// connection has got its events up to that.
void Replica::beginLongRead(Listing&& listing, Effects& out) {
    const ConnectionId id = m_longReaders.pop();
    watchChildren(id, listing, out);
    m_longRead = LongRead{id, {tree(), servedZxid()}, std::move(listing)};
}

/// Gives the first of m_longReaders its due events, and then the first turn of its read.
void Replica::admitLongReader(std::size_t most, Effects& out) {
    const ConnectionId id = m_longReaders.front();
    m_connections.at(id).turnIsOver = false;
    if (m_dueEvents && (!catchUp(id, Pace::InTurns, out) || !m_connections.contains(id))) return;
    m_connections.at(id).turnIsOver = true;
    Listing listing;
    goOn(listing, id, tree(), most);
    beginLongRead(std::move(listing), out);
}

/// Whether so many events wait behind the long read that no more transactions should commit before its end.
bool Replica::longReadHoldsMuch() const {
    constexpr std::size_t ManyBytes = std::size_t{4} << 20U;
    return m_longRead && m_longRead->events.size() > ManyBytes;
}

/// Does one turn of the long reads; a short one while writes wait for other chores.
void Replica::doLongReads(Effects& out) {
    while (hasLongReads()) {
        const std::size_t turn = delaysWrites() && !longReadHoldsMuch() ? m_config.turn : readTurn();
        const std::size_t before = m_worked;
        if (before >= turn) return;
        if (!m_longRead) {
            admitLongReader(turn - before, out);
        } else if (!m_longRead->listing.isDone()) {
            goOn(m_longRead->listing, m_longRead->connection, m_longRead->view.tree, turn - before);
        } else {
            sendPiece(out);
        }
        m_longReaders.charge(m_worked - before);
    }
}

/// Requires: the listing of the long read is done.
void Replica::sendPiece(Effects& out) {
    LongRead& read = *m_longRead;
    const ConnectionId id = read.connection;
    Waiting& w = m_connections.at(id).queue.front();
    if (read.pieces.empty()) {
        w.error = read.listing.error();
        w.zxid = read.view.zxid;
        read.pieces = std::move(read.listing).frame(w.frame.xid, w.zxid);
    }
    std::string piece = std::move(read.pieces.front());
    read.pieces.pop_front();
    m_worked += piece.size();
    if (read.pieces.empty()) {
        w.reply = std::move(piece);
        return endLongRead(out);
    }
    w.sentBefore += piece.size();
    out.push_back(ClientSend{id, std::move(piece), false});
}

/// Sends the last piece of the answer and the events behind it, and asks for the connection's next turn.
void Replica::endLongRead(Effects& out) {
    const ConnectionId id = m_longRead->connection;
    std::string events = std::move(m_longRead->events);
    const std::size_t work = m_longRead->listing.work();
    m_longRead.reset();
    m_connections.at(id).longReadWork = work;
    takeFromChores(id);
    replyToFirst(id, out);
    if (!events.empty() && m_connections.contains(id)) sendEvents(id, std::move(events), out);
}

}  // namespace qs::node
