#include "engine/protocols/eventual/store.h"

#include <algorithm>
#include <utility>

#include "engine/base/check.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::eventual {

namespace {

/// Most messages by which a server answers one digest, list or return of another server. The rest follows later.
constexpr std::size_t MostAtOnce = 64;

}  // namespace

Store::Store(const Config& config, const Durable& disk, VirtualTime now)
    : m_config(config),
      m_now(now),
      m_disk(disk),
      m_taken(disk.versions),
      m_lastQuestion(static_cast<std::uint64_t>(now.us)) {
    m_clock.hear(disk.newest);
    m_clock.hear(disk.settled);
    m_clock.hear({0, disk.counter, {}});
    for (const NodeId server : config.servers.nodes())
        if (server != config.self) m_peers[server];
    // First session id (zookeeper-protocol.md 7.1): one byte of server id, 40 bits of start time, 16 bits of counter.
    const auto startMs = static_cast<std::uint64_t>(wallMs());
    m_nextSession =
        static_cast<std::int64_t>((static_cast<std::uint64_t>(config.self.value) << 56) | ((startMs << 24) >> 8));
}

void Store::start(Effects& out) {
    emitEvent(out, trace::ServingStarted{});
    tellDigest(out);
}

void Store::step(const Input& input, VirtualTime now, Effects& out) {
    m_now = now;
    std::visit(overload{
                   [&](const Received& i) { receive(i.from, i.message, out); },
                   [&](const TimerFired& i) { onTimer(i.timer, out); },
                   [&](const Persisted& i) { onPersisted(i.id, out); },
                   [&](const ClientOpened& i) { onOpened(i, out); },
                   [&](const ClientReceived& i) { onBytes(i.connection, i.bytes, out); },
                   [&](const ClientClosed& i) { forget(i.connection, say<Phrase::ClientClosed>(), out); },
               },
               input);
}

// --- Versions ------------------------------------------------------------------------------------------------------

std::uint64_t Store::save(DurableOp op, Effects& out) {
    m_saving.push_back(Persist{++m_lastPersist, std::move(op)});
    out.push_back(m_saving.back());
    return m_lastPersist;
}

void Store::onPersisted(std::uint64_t id, Effects& out) {
    m_durable = id;
    for (; !m_saving.empty() && m_saving.front().id <= id; m_saving.pop_front()) {
        eventual::apply(m_saving.front().op, m_disk);
        if (const auto* forget = std::get_if<ForgetDeletions>(&m_saving.front().op)) {
            m_taken.forgetDeletions(forget->upTo);
            m_forgetting = false;
        }
    }
    for (const ConnectionId connection : std::exchange(m_waitForDisk, {}))
        pump(connection, out);
}

std::uint64_t Store::take(SessionId session, std::int32_t xid, tree::TxnBody body, const Seen& read, Effects& out) {
    const Stamp stamp = m_clock.next(wallMs(), m_config.self);
    const auto version =
        std::make_shared<const tree::Txn>(tree::Txn{session, xid, zxidOf(stamp), stamp.timeMs, std::move(body)});
    const std::string path(tree::pathOf(version->body));
    const Known known = m_config.rules.keepsSiblings ? afterWrite(m_taken.find(path), version, read) : Known(version);
    const bool isNewest = m_taken.keep(known);
    QS_CHECK(isNewest || QS_MUTANT(ClockIgnoresOthers));
    if (!isNewest) return 0;
    const std::uint64_t persist = save(KeepVersion{known}, out);
    bool waits = false;
    for (auto& [id, peer] : m_peers) {
        if (peer.away && !m_config.handoff) continue;
        peer.owed[path] = known;
        if (peer.away) continue;
        send(id, Write{known}, out, persist);
        waits = true;
    }
    if (waits) repeatLater(out);
    return persist;
}

/// Whether the version was deleted long ago, and every server has forgotten that.
bool Store::isObsolete(const std::string& path, const Stamp& stamp) const {
    return stamp <= m_disk.settled && !m_taken.find(path);
}

// --- Messages ------------------------------------------------------------------------------------------------------

void Store::receive(NodeId from, const Message& message, Effects& out) {
    Peer& peer = m_peers.at(from);
    if (peer.away) {
        peer.away = false;
        peer.answers = true;
        emitEvent(out, trace::HandoffChanged{from, false, static_cast<std::uint32_t>(peer.owed.size())});
        sendOwed(from, peer, out);
        if (!peer.owed.empty()) repeatLater(out);
    }
    std::visit(overload{
                   [&](const Write& m) {
                       onWrite(from, m, out);
                       onAnswer(from, m.answers, out);
                   },
                   [&](const Kept& m) {
                       peer.answers = true;
                       const auto owed = peer.owed.find(m.path);
                       if (owed != peer.owed.end() && markOf(owed->second) == m.known) peer.owed.erase(owed);
                       onKept(from, m.path, m.known.newest, out);
                       onAnswer(from, m.answers, out);
                   },
                   [&](const Read& m) {
                       settle(from, m.path, m.known, m.asks, out);
                       onAnswer(from, m.answers, out);
                   },
                   [&](const Digest& m) { onDigest(from, m, out); },
                   [&](const List& m) { onList(from, m, out); },
               },
               message);
}

/// The same without the versions that all servers had, and that are gone here: they were replaced or deleted since.
Known Store::withoutSettled(const Known& known) const {
    Known out = known;
    const Known* own = m_taken.find(tree::pathOf(known.newest()->body));
    std::erase_if(out.versions, [&](const tree::TxnPtr& version) {
        return stampOf(*version) <= m_disk.settled && !(own && contains(own->versions, *version));
    });
    return out;
}

/// The answer waits for everything that this server is writing, and so for a newer version, too.
void Store::onWrite(NodeId from, const Write& m, Effects& out) {
    const std::string path(tree::pathOf(m.known.newest()->body));
    const Mark theirs = markOf(m.known);
    for (const tree::TxnPtr& version : m.known.versions)
        m_clock.hear(stampOf(*version));
    const Known news = withoutSettled(m.known);
    if (!news.versions.empty() && m_taken.keep(news)) save(KeepVersion{news}, out);
    send(from, Kept{path, theirs}, out, QS_MUTANT(ConfirmsEarly) ? 0 : m_lastPersist);
    if (m_config.rules.keepsSiblings && m_taken.markAt(path) > theirs)
        send(from, Write{*m_taken.find(path)}, out, m_lastPersist);
}

/// Brings one znode to the newer of two versions: that of this server, and `theirs`. Of siblings each side may have one
/// that the other lacks, so this server sends what it has. `question`: of a client of the other server, which waits for
/// an answer in any case; 0: there is none.
void Store::settle(NodeId with, const std::string& path, const Mark& theirs, std::uint64_t question, Effects& out) {
    const Mark own = m_disk.versions.markAt(path);
    if (own == theirs || isObsolete(path, theirs.newest)) {
        if (question != 0) send(with, Kept{path, theirs, question}, out);
    } else if (own > theirs || (m_config.rules.keepsSiblings && own != Mark{})) {
        send(with, Write{*m_disk.versions.find(path), question}, out);
    } else {
        send(with, Read{path, own, 0, question}, out);
    }
}

/// A write that is under way makes digests differ for a moment. So servers are compared only when their digests differ
/// twice in a row, and the one with the lower number begins.
void Store::onDigest(NodeId from, const Digest& m, Effects& out) {
    Peer& peer = m_peers.at(from);
    peer.digest = m.sum;
    peer.settled = m.settled;
    const bool isNews = m.settled > m_disk.settled && !m_forgetting;
    if (isNews && m_disk.versions.digestWithoutDeletions(m.settled) == m.sum) {
        m_forgetting = true;
        save(ForgetDeletions{m.settled}, out);
    }
    const bool differs = m.sum != m_disk.versions.digest();
    const bool isTime = peer.comparedAt.us == 0 || m_now - peer.comparedAt >= VirtualTime{m_config.entropy.us / 2};
    if (differs && peer.differed && m_config.self < from && isTime) {
        peer.comparedAt = m_now;
        sendList(from, "/", out);
    }
    peer.differed = differs;
}

void Store::sendList(NodeId to, const std::string& path, Effects& out) {
    send(to, List{path, m_disk.versions.markAt(path), m_disk.versions.partsOf(path)}, out);
}

/// A list with more differences than one answer holds goes on behind the last name the next time. So differences that
/// stay for a while hold up no others: one side may have forgotten deletions that the other still has.
void Store::onList(NodeId from, const List& m, Effects& out) {
    settle(from, m.path, m.known, 0, out);
    std::map<std::string, std::uint64_t> theirs;
    for (const Versions::Part& part : m.parts)
        theirs.emplace(part.name, part.digest);
    std::set<std::string> differing;
    for (const Versions::Part& own : m_disk.versions.partsOf(m.path)) {
        const auto other = theirs.find(own.name);
        if (other == theirs.end() || other->second != own.digest) differing.insert(own.name);
        if (other != theirs.end()) theirs.erase(other);
    }
    if (!QS_MUTANT(ComparesOwnOnly)) {
        for (const auto& [name, digest] : theirs)
            differing.insert(name);
    }
    if (differing.empty()) return;
    std::string& last = m_peers.at(from).comparedUpTo[m.path];
    auto next = differing.upper_bound(last);
    for (std::size_t sent = 0; sent < std::min(MostAtOnce, differing.size()); ++sent) {
        if (next == differing.end()) next = differing.begin();
        last = *next++;
        sendList(from, (m.path == "/" ? "/" : m.path + "/") + last, out);
    }
}

/// Asks one other server, each time the next one, whether it has a newer version.
void Store::repair(const std::string& path, Effects& out) {
    if (m_peers.empty()) return;
    const auto peer = std::next(m_peers.begin(), static_cast<std::ptrdiff_t>(m_reads++ % m_peers.size()));
    if (!peer->second.away) send(peer->first, Read{path, m_disk.versions.markAt(path)}, out);
}

// --- Timers --------------------------------------------------------------------------------------------------------

void Store::onTimer(TimerKind timer, Effects& out) {
    if (timer == TimerKind::Repeat) repeatOwed(out);
    if (timer != TimerKind::Compare) return;
    forgetDeletions(out);
    tellDigest(out);
}

void Store::tellDigest(Effects& out) {
    for (const auto& [id, peer] : m_peers)
        send(id, Digest{m_disk.versions.digest(), m_disk.settled}, out);
    out.push_back(SetTimer{TimerKind::Compare, m_config.entropy});
}

void Store::repeatLater(Effects& out) {
    if (!m_repeats) out.push_back(SetTimer{TimerKind::Repeat, m_config.retry});
    m_repeats = true;
}

void Store::repeatOwed(Effects& out) {
    m_repeats = false;
    bool waits = repeatQuestions(out);
    for (auto& [id, peer] : m_peers) {
        if (peer.away || peer.owed.empty()) continue;
        if (!peer.answers) {
            peer.away = true;
            emitEvent(out, trace::HandoffChanged{id, true, static_cast<std::uint32_t>(peer.owed.size())});
            if (!m_config.handoff) peer.owed.clear();
            continue;
        }
        peer.answers = false;
        sendOwed(id, peer, out);
        waits = true;
    }
    if (waits) repeatLater(out);
}

/// Sends the owed writes that are on disk.
void Store::sendOwed(NodeId to, Peer& peer, Effects& out) {
    std::size_t sent = 0;
    for (const auto& [path, known] : peer.owed) {
        if (sent++ == MostAtOnce) return;
        send(to, Write{known}, out, m_lastPersist);
    }
}

/// Forgets deletions once every server has them. If all digests are equal, all servers have the same versions on disk,
/// and each later write has a later stamp than all of them.
void Store::forgetDeletions(Effects& out) {
    const Stamp oldest = m_disk.versions.oldestDeletion();
    if (!oldest.node || m_forgetting) return;
    if (m_config.grace.us > 0) {
        const Stamp over{wallMs() - m_config.grace.ms(), 0, {}};
        if (oldest >= over) return;
        m_forgetting = true;
        save(ForgetDeletions{over, false}, out);
        return;
    }
    const bool same = std::ranges::all_of(m_peers, [&](const auto& peer) {
        return peer.second.digest == m_disk.versions.digest() && peer.second.settled == m_disk.settled;
    });
    if (!same && !QS_MUTANT(DeletionForgottenEarly)) return;
    m_forgetting = true;
    save(ForgetDeletions{m_disk.newest, !QS_MUTANT(DeletionForgottenEarly)}, out);
}

}  // namespace qs::eventual
