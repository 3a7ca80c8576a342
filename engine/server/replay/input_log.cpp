#include "engine/server/replay/input_log.h"

#include <limits>
#include <utility>

#include "engine/base/for_each_member.h"
#include "engine/base/overload.h"
#include "engine/server/wire/peer_packets.h"
#include "engine/zookeeper/codec/frame.h"
#include "engine/zookeeper/codec/jute.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/codec/txn_record.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::replay {

using codec::JuteReader;
using codec::JuteWriter;

namespace {

constexpr std::string_view Magic = "quorumscope inputs 8";
constexpr std::size_t MaxPacketBytes = std::numeric_limits<std::int32_t>::max();

enum class Kind : std::int32_t {
    ConnectionUp,
    ConnectionDown,
    Unreachable,
    Vote,
    FromLeader,
    FromLearner,
    SnapData,
    Timer,
    Persisted,
    ClientOpened,
    ClientReceived,
    ClientClosed,
    ClientSlice,
    ExpireSession,
    Reconfigure,
    DropResponse,
};

// --- Configuration -------------------------------------------------------------------------------------------------

/// Calls visit(setting) for each setting of a node::ReplicaConfig, in declaration order. A new setting therefore
/// changes the format, and needs a new version in Magic.
template <class Config, class Visit>
void forEachSetting(Config& config, Visit visit) {
    // These three settings are not logged, because only the simulator sets them. The trace level is not logged either,
    // because a replay writes no trace.
    const std::set<const void*> omitted{&config.peer.publishesEnsemble, &config.peer.acksBeforeFsync,
                                        &config.acceptsHashedAuth};
    const auto visitSetting = [&]<class T>(T& setting) {
        if constexpr (std::is_same_v<const T, const Membership> ||
                      std::is_same_v<const T, const tree::ValidationOptions>) {
            forEachMember(setting, visit);
        } else if constexpr (!std::is_same_v<const T, const trace::TraceLevel>) {
            if (!omitted.contains(&setting)) visit(setting);
        }
    };
    forEachMember(config,
                  overload{[&](decltype((config.peer)) zab) { forEachMember(zab, visitSetting); }, visitSetting});
}

struct Put {
    JuteWriter& w;
    void operator()(NodeId v) { w.writeInt32(v.value); }
    void operator()(const NodeSet& v) { (*this)(v.nodes()); }
    void operator()(const zab::EnsemblePtr& v) { w.writeString(v ? v->text : std::string()); }
    void operator()(VirtualTime v) { w.writeInt64(v.us); }
    void operator()(bool v) { w.writeBool(v); }
    void operator()(int v) { w.writeInt32(v); }
    void operator()(PasswordHashAlgorithm v) { w.writeInt32(static_cast<std::int32_t>(v)); }
    void operator()(std::uint32_t v) { w.writeInt32(static_cast<std::int32_t>(v)); }
    void operator()(std::int64_t v) { w.writeInt64(v); }
    void operator()(std::size_t v) { w.writeInt64(static_cast<std::int64_t>(v)); }
    void operator()(const std::string& v) { w.writeString(v); }
    template <class T>
    void operator()(const std::optional<T>& v) {
        w.writeBool(v.has_value());
        if (v) (*this)(*v);
    }
    template <class K, class T>
    void operator()(const std::map<K, T>& v) {
        w.writeInt32(static_cast<std::int32_t>(v.size()));
        for (const auto& [key, value] : v) {
            (*this)(key);
            (*this)(value);
        }
    }
    template <class T>
    void operator()(const std::vector<T>& v) {
        w.writeInt32(static_cast<std::int32_t>(v.size()));
        for (const T& each : v)
            (*this)(each);
    }
    void operator()(const std::set<std::string, std::less<>>& v) { w.writeStrings({v.begin(), v.end()}); }
};

struct Get {
    JuteReader& r;
    void operator()(NodeId& v) {
        const std::int32_t id = r.readInt32();
        if (id < 0 || id > NodeId::Max) return r.setError("invalid server ID");
        v = NodeId{static_cast<std::uint8_t>(id)};
    }
    void operator()(NodeSet& v) {
        v.clear();
        for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left) {
            NodeId each{1};
            (*this)(each);
            v.insert(each);
        }
    }
    void operator()(zab::EnsemblePtr& v) {
        const std::string text = r.readString();
        v = text.empty() ? nullptr : zab::parseEnsemble(text);
        if (!text.empty() && !v) r.setError("invalid ensemble configuration");
    }
    void operator()(VirtualTime& v) { v.us = r.readInt64(); }
    void operator()(bool& v) { v = r.readBool(); }
    void operator()(int& v) { v = r.readInt32(); }
    void operator()(PasswordHashAlgorithm& v) {
        const std::int32_t n = r.readInt32();
        if (n < 0 || n > static_cast<std::int32_t>(PasswordHashAlgorithm::Sha512))
            r.setError("unknown password hash algorithm");
        v = static_cast<PasswordHashAlgorithm>(n);
    }
    void operator()(std::uint32_t& v) { v = static_cast<std::uint32_t>(r.readInt32()); }
    void operator()(std::int64_t& v) { v = r.readInt64(); }
    void operator()(std::size_t& v) { v = static_cast<std::size_t>(r.readInt64()); }
    void operator()(std::string& v) { v = r.readString(); }
    template <class T>
    void operator()(std::optional<T>& v) {
        v.reset();
        if (r.readBool()) (*this)(v.emplace());
    }
    template <class K, class T>
    void operator()(std::map<K, T>& v) {
        v.clear();
        for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left) {
            K key{};
            (*this)(key);
            (*this)(v[key]);
        }
    }
    template <class T>
    void operator()(std::vector<T>& v) {
        v.clear();
        for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left)
            (*this)(v.emplace_back());
    }
    void operator()(std::set<std::string, std::less<>>& v) {
        const auto all = r.readStrings();
        v = {all.begin(), all.end()};
    }
};

// --- Durable state -------------------------------------------------------------------------------------------------

void put(JuteWriter& w, const zab::DurableState& state) {
    const zab::History& history = state.history;
    w.writeInt32(static_cast<std::int32_t>(state.acceptedEpoch.value));
    w.writeInt32(static_cast<std::int32_t>(state.currentEpoch.value));
    w.writeBool(state.diskSnapshotZxid.has_value());
    if (state.diskSnapshotZxid) w.writeZxid(*state.diskSnapshotZxid);
    w.writeBool(state.preStandaloneHistoryEnd.has_value());
    if (state.preStandaloneHistoryEnd) {
        w.writeInt32(static_cast<std::int32_t>(state.preStandaloneHistoryEnd->currentEpoch.value));
        w.writeZxid(state.preStandaloneHistoryEnd->lastZxid);
    }
    wire::writeEnsembleId(w, state.ensembleId);
    w.writeZxid(history.baseSnapshot().zxid());
    w.writeString(codec::encodeSnapshot(history.baseSnapshot().tree));
    w.writeInt32(static_cast<std::int32_t>(history.log().size()));
    for (std::size_t i = 0; i < history.log().size(); ++i)
        w.writeString(codec::encodeTxn(*history.log()[i]));
}

Result<zab::DurableState> readDurable(JuteReader& r, bool extendedTypes) {
    zab::DurableState out;
    out.acceptedEpoch = Epoch{static_cast<std::uint32_t>(r.readInt32())};
    out.currentEpoch = Epoch{static_cast<std::uint32_t>(r.readInt32())};
    if (r.readBool()) out.diskSnapshotZxid = r.readZxid();
    if (r.readBool()) {
        const Epoch epoch{static_cast<std::uint32_t>(r.readInt32())};
        out.preStandaloneHistoryEnd = zab::HistoryEnd{epoch, r.readZxid()};
    }
    out.ensembleId = wire::readEnsembleId(r);
    auto base = std::make_shared<zab::Snapshot>();
    const Zxid zxid = r.readZxid();
    auto tree = codec::decodeSnapshot(r.readString(), zxid, extendedTypes);
    if (!r.ok()) return r.error("durable state");
    if (!tree) return tree.error();
    base->tree = std::move(tree).value();
    if (zxid != Zxid{}) base->lastTxn = tree::placeholderTxn(zxid);
    out.history.reset(std::move(base));
    for (std::int32_t left = r.readInt32(); left > 0; --left) {
        auto txn = codec::decodeTxn(r.readString());
        if (!r.ok()) break;
        if (!txn) return txn.error();
        out.history.append(std::make_shared<const tree::Txn>(std::move(txn).value()));
    }
    if (!r.ok()) return r.error("durable state");
    return out;
}

// --- Messages ------------------------------------------------------------------------------------------------------

/// Returns true if a leader sent the packet. Both leaders and learners send PING and REVALIDATE, so the sender is
/// inferred from the content. A learner's PING without sessions is identical to a leader's PING and is treated as one.
bool isFromLeader(const zab::QuorumPacket& packet) {
    return std::visit(overload{
                          [](const zab::LearnerInfo&) { return false; },
                          [](const zab::AckEpoch&) { return false; },
                          [](const zab::Ack&) { return false; },
                          [](const zab::Request&) { return false; },
                          [](const zab::Ping& m) { return m.touchedSessions.empty(); },
                          [](const zab::Revalidate& m) { return m.isSessionValid.has_value(); },
                          [](const auto&) { return true; },
                      },
                      packet);
}

void putLinkHeader(JuteWriter& w, Kind kind, NodeId peer, std::uint32_t connection) {
    w.writeInt32(static_cast<std::int32_t>(kind));
    w.writeInt32(peer.value);
    w.writeInt32(static_cast<std::int32_t>(connection));
}

void put(JuteWriter& w, const zab::Received& input) {
    const auto head = [&](Kind kind) { putLinkHeader(w, kind, input.from, input.connection); };
    const wire::SenderInfo sender{input.from, {}};
    if (const auto* vote = std::get_if<zab::Notification>(&input.message)) {
        head(Kind::Vote);
        w.writeString(std::string_view(wire::encodeVote(*vote, sender)).substr(codec::LengthPrefixBytes));
        return;
    }
    const auto& packet = std::get<zab::QuorumPacket>(input.message);
    if (const auto* piece = std::get_if<zab::SnapData>(&packet)) {
        head(Kind::SnapData);
        w.writeZxid(piece->zxid);
        w.writeInt32(static_cast<std::int32_t>(piece->pieceNumber));
        return;
    }
    const bool fromLeader = isFromLeader(packet);
    head(fromLeader ? Kind::FromLeader : Kind::FromLearner);
    w.writeString(wire::encodeQuorumPacket(packet, fromLeader, sender));
}

Result<zab::PeerMessage> readMessage(JuteReader& r, Kind kind) {
    if (kind == Kind::SnapData) {
        const Zxid zxid = r.readZxid();
        return zab::PeerMessage{zab::QuorumPacket{zab::SnapData{zxid, static_cast<std::uint32_t>(r.readInt32())}}};
    }
    const std::string bytes = r.readString();
    if (!r.ok()) return r.error("message");
    if (kind == Kind::Vote) {
        const auto read = codec::decodeNotification(bytes);
        if (!read) return read.error();
        const auto vote = wire::decodeVote(*read);
        if (!vote) return Error{{}, "invalid vote"};
        return zab::PeerMessage{*vote};
    }
    wire::QuorumPacketDecoder packets(kind == Kind::FromLeader, MaxPacketBytes);
    packets.liftFirstPacketLimit();  // a logged packet need not be the first one on its connection
    packets.feed(bytes);
    auto packet = packets.next();
    if (!packet) return Error{{}, packets.errorMessage().empty() ? "truncated packet" : packets.errorMessage()};
    return zab::PeerMessage{std::move(*packet)};
}

// --- Inputs --------------------------------------------------------------------------------------------------------

void put(JuteWriter& w, const node::Input& input) {
    const auto kind = [&w](Kind k) { w.writeInt32(static_cast<std::int32_t>(k)); };
    const auto client = [&](Kind k, ConnectionId id) {
        kind(k);
        w.writeInt32(static_cast<std::int32_t>(id.value));
    };
    const auto putPeerInput = overload{
        [&](const zab::ConnectionUp& e) { putLinkHeader(w, Kind::ConnectionUp, e.peer, e.connection); },
        [&](const zab::ConnectionDown& e) { putLinkHeader(w, Kind::ConnectionDown, e.peer, e.connection); },
        [&](const zab::PeerUnreachable& e) { putLinkHeader(w, Kind::Unreachable, e.peer, 0); },
        [&](const zab::Received& e) { put(w, e); },
        [&](const zab::TimerFired& e) {
            kind(Kind::Timer);
            w.writeInt32(static_cast<std::int32_t>(e.timer));
        },
        [&](const zab::Persisted& e) {
            kind(Kind::Persisted);
            w.writeInt64(static_cast<std::int64_t>(e.id));
        },
        [](const auto&) { QS_CHECK(false); },  // Propose and SendPacket come from the replica itself
    };
    std::visit(overload{
                   [&](const zab::Input& e) { std::visit(putPeerInput, e); },
                   [](const multipaxos::Input&) { QS_CHECK(false); },  // A server process runs only ZAB.
                   [&](const node::ClientOpened& e) {
                       client(Kind::ClientOpened, e.connection);
                       w.writeBool(e.isExternal);
                       w.writeString(e.address);
                       w.writeInt32(e.port);
                   },
                   [&](const node::ClientReceived& e) {
                       client(Kind::ClientReceived, e.connection);
                       w.writeString(e.bytes);
                   },
                   [&](const node::ClientClosed& e) { client(Kind::ClientClosed, e.connection); },
                   [&](const node::ClientSlice& e) { client(Kind::ClientSlice, e.connection); },
                   [&](const node::ExpireSession& e) {
                       client(Kind::ExpireSession, {});
                       w.writeInt64(e.session.value);
                   },
                   [&](const node::DropResponse& e) {
                       client(Kind::DropResponse, {});
                       w.writeInt64(e.session.value);
                   },
                   [&](const node::Reconfigure& e) {
                       client(Kind::Reconfigure, {});
                       w.writeString(e.members);
                       w.writeInt64(static_cast<std::int64_t>(e.fromVersion));
                   },
               },
               input);
}

Result<node::Input> readInput(JuteReader& r) {
    const auto kind = static_cast<Kind>(r.readInt32());
    const auto number = static_cast<std::uint32_t>(r.readInt32());
    const NodeId peer{static_cast<std::uint8_t>(number)};
    const auto connection = [&r] { return static_cast<std::uint32_t>(r.readInt32()); };
    if (kind <= Kind::SnapData && number > NodeId::Max) return Error{{}, "invalid server ID"};
    switch (kind) {
        case Kind::ConnectionUp:
            return node::Input{zab::Input{zab::ConnectionUp{peer, connection()}}};
        case Kind::ConnectionDown:
            return node::Input{zab::Input{zab::ConnectionDown{peer, connection()}}};
        case Kind::Unreachable:
            connection();
            return node::Input{zab::Input{zab::PeerUnreachable{peer}}};
        case Kind::Vote:
        case Kind::FromLeader:
        case Kind::FromLearner:
        case Kind::SnapData: {
            const std::uint32_t on = connection();
            auto message = readMessage(r, kind);
            if (!message) return message.error();
            return node::Input{zab::Input{zab::Received{peer, on, std::move(message).value()}}};
        }
        case Kind::Timer:
            if (number > static_cast<std::uint32_t>(TimerKind::ReadOnlyWait)) break;
            return node::Input{zab::Input{zab::TimerFired{static_cast<TimerKind>(number)}}};
        case Kind::Persisted:
            return node::Input{zab::Input{zab::Persisted{std::uint64_t{number} << 32U | connection()}}};
        case Kind::ClientOpened: {
            node::ClientOpened out{ConnectionId{number}};
            out.isExternal = r.readBool();
            out.address = r.readString();
            out.port = static_cast<std::uint16_t>(r.readInt32());
            return node::Input{std::move(out)};
        }
        case Kind::ClientReceived:
            return node::Input{node::ClientReceived{ConnectionId{number}, r.readString()}};
        case Kind::ClientClosed:
            return node::Input{node::ClientClosed{ConnectionId{number}}};
        case Kind::ClientSlice:
            return node::Input{node::ClientSlice{ConnectionId{number}}};
        case Kind::ExpireSession:
            return node::Input{node::ExpireSession{SessionId{r.readInt64()}}};
        case Kind::DropResponse:
            return node::Input{node::DropResponse{SessionId{r.readInt64()}}};
        case Kind::Reconfigure:
            return node::Input{node::Reconfigure{r.readString(), static_cast<std::uint64_t>(r.readInt64())}};
    }
    return Error{{}, "unknown input type"};
}

// --- Effects -------------------------------------------------------------------------------------------------------

void put(JuteWriter& w, const zab::SnapshotPtr& snapshot) {
    w.writeZxid(snapshot->zxid());
    w.writeInt64(static_cast<std::int64_t>(snapshot->tree.digest()));
}

void put(JuteWriter& w, const zab::PeerMessage& message, const wire::SenderInfo& sender) {
    if (const auto* vote = std::get_if<zab::Notification>(&message)) return w.writeRaw(wire::encodeVote(*vote, sender));
    const auto& packet = std::get<zab::QuorumPacket>(message);
    w.writeInt32(static_cast<std::int32_t>(packet.index()));
    if (const auto* snap = std::get_if<zab::Snap>(&packet)) {
        put(w, snap->snapshot);
        w.writeInt32(static_cast<std::int32_t>(snap->pieceCount));
        wire::writeEnsembleId(w, snap->ensembleId);
    } else if (const auto* piece = std::get_if<zab::SnapData>(&packet)) {
        w.writeZxid(piece->zxid);
        w.writeInt32(static_cast<std::int32_t>(piece->pieceNumber));
    } else {
        w.writeRaw(wire::encodeQuorumPacket(packet, isFromLeader(packet), sender));
    }
}

void put(JuteWriter& w, const zab::DurableOp& op) {
    w.writeInt32(static_cast<std::int32_t>(op.index()));
    std::visit(overload{
                   [&](const zab::AppendTxn& e) { w.writeRaw(codec::encodeTxn(*e.txn)); },
                   [&](const zab::TruncateLog& e) { w.writeZxid(e.zxid); },
                   [&](const zab::SaveSnapshot& e) { put(w, e.snapshot); },
                   [&](const zab::SaveAcceptedEpoch& e) { w.writeInt32(static_cast<std::int32_t>(e.epoch.value)); },
                   [&](const zab::SaveCurrentEpoch& e) { w.writeInt32(static_cast<std::int32_t>(e.epoch.value)); },
                   [&](const zab::SaveEnsembleId& e) { wire::writeEnsembleId(w, e.id); },
               },
               op);
}

void put(JuteWriter& w, const node::Effect& effect, const wire::SenderInfo& sender) {
    w.writeInt32(static_cast<std::int32_t>(effect.index()));
    const auto link = [&w](NodeId peer, std::uint32_t connection) {
        w.writeInt32(peer.value);
        w.writeInt32(static_cast<std::int32_t>(connection));
    };
    const auto client = [&w](ConnectionId id) { w.writeInt32(static_cast<std::int32_t>(id.value)); };
    std::visit(overload{
                   [&](const zab::Send& e) {
                       link(e.to, e.connection);
                       w.writeInt64(static_cast<std::int64_t>(e.afterPersistId));
                       put(w, e.message, sender);
                   },
                   [&](const zab::Persist& e) {
                       w.writeInt64(static_cast<std::int64_t>(e.id));
                       put(w, e.op);
                   },
                   [&](const zab::SetTimer& e) {
                       w.writeInt32(static_cast<std::int32_t>(e.timer));
                       w.writeInt64(e.delay.us);
                   },
                   [&](const zab::CancelTimer& e) { w.writeInt32(static_cast<std::int32_t>(e.timer)); },
                   [&](const zab::Dial& e) { link(e.peer, 0); },
                   [&](const zab::CloseConnection& e) { link(e.peer, e.connection); },
                   [](const zab::Emit&) {},
                   [](const zab::RestartReplica&) {},
                   [&](const zab::EnsembleChanged& e) {
                       w.writeRaw(e.activeEnsemble->text);
                       if (e.proposedEnsemble) w.writeRaw(e.proposedEnsemble->text);
                   },
                   [](const node::MultiPaxosEffect auto&) { QS_CHECK(false); },
                   [&](const node::ClientSend& e) {
                       client(e.connection);
                       w.writeRaw(e.bytes);
                   },
                   [&](const node::ClientClose& e) { client(e.connection); },
                   [&](const node::EnvironmentRequest& e) {
                       client(e.connection);
                       w.writeRaw(e.adminCommand);
                   },
               },
               effect);
}

}  // namespace

/// Computes the 64-bit FNV-1a hash of the serialized effects.
std::uint64_t fingerprintOf(const node::Effects& effects, const zab::Config& config) {
    constexpr std::uint64_t Offset = 14695981039346656037U;
    constexpr std::uint64_t Prime = 1099511628211U;
    const wire::SenderInfo sender{config.self, config.ensemble ? config.ensemble->text : std::string()};
    JuteWriter w;
    for (const node::Effect& effect : effects)
        if (!std::holds_alternative<zab::Emit>(effect)) put(w, effect, sender);
    std::uint64_t out = Offset;
    for (const char c : w.bytes())
        out = (out ^ static_cast<unsigned char>(c)) * Prime;
    return out;
}

std::string encode(const InputLogHeader& begin) {
    JuteWriter w;
    w.writeString(Magic);
    forEachSetting(begin.config, Put{w});
    put(w, begin.durableState);
    w.writeInt64(static_cast<std::int64_t>(begin.effectsFingerprint));
    return w.takeFrame();
}

std::string encode(const InputLogStep& step) {
    JuteWriter w;
    w.writeInt64(step.timestamp.us);
    w.writeInt64(step.clockOriginMs);
    put(w, step.input);
    w.writeInt64(static_cast<std::int64_t>(step.effectsFingerprint));
    return w.takeFrame();
}

bool isStartOfInputLog(std::string_view start) {
    constexpr std::size_t LengthsBeforeMagic = 2 * sizeof(std::int32_t);
    return start.find(Magic.substr(0, Magic.rfind(' '))) == LengthsBeforeMagic;
}

Result<InputLogHeader> decodeHeader(std::string_view frame) {
    JuteReader r(frame);
    InputLogHeader out;
    if (r.readString() != Magic || !r.ok()) return Error{{}, "not an input log"};
    forEachSetting(out.config, Get{r});
    if (!r.ok()) return r.error("configuration");
    const Text problem = out.config.peer.membership.validate();
    if (!problem.empty()) return Error{{}, "invalid configuration: " + problem.english};
    const NodeId self = out.config.peer.self;
    if (!out.config.peer.membership.allMembers().contains(self))
        return Error{{}, "invalid configuration: the server is not a member of its ensemble"};
    out.config.traceLevel = trace::TraceLevel::Off;
    auto durable = readDurable(r, out.config.validationOptions.extendedTypes);
    if (!durable) return durable.error();
    out.durableState = std::move(durable).value();
    out.effectsFingerprint = static_cast<std::uint64_t>(r.readInt64());
    if (!r.ok()) return r.error("header");
    return out;
}

Result<InputLogStep> decodeStep(std::string_view frame) {
    JuteReader r(frame);
    InputLogStep out;
    out.timestamp.us = r.readInt64();
    out.clockOriginMs = r.readInt64();
    auto input = readInput(r);
    if (!r.ok()) return r.error("step");
    if (!input) return input.error();
    out.input = std::move(input).value();
    out.effectsFingerprint = static_cast<std::uint64_t>(r.readInt64());
    if (!r.ok()) return r.error("step");
    return out;
}

}  // namespace qs::replay
