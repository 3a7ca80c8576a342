#include "engine/trace/stream/stream_reader.h"

#include <optional>
#include <type_traits>
#include <utility>

#include "engine/base/check.h"
#include "engine/base/format.h"
#include "engine/base/little_endian.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/trace/record/fields.h"
#include "engine/trace/stream/stream_writer.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/codec/txn_record.h"

namespace qs::trace {

namespace {

constexpr VirtualTime MaxDuration = VirtualTime::ofMs(24LL * 3600 * 1000);  ///< longest duration that a header may name
constexpr std::uint32_t MaxTicks = 1'000'000;
constexpr int DeepestText = 4;  ///< how many phrases may stand inside each other

#ifdef FUZZING_BUILD_MODE_UNSAFE_FOR_PRODUCTION
constexpr bool VerifiesSeals = false;  // a fuzzer cannot guess a checksum, and would never get past it
#else
constexpr bool VerifiesSeals = true;
#endif

/// Reads little-endian values from a view. It keeps the first problem; every read after that one returns 0.
class Cursor {
public:
    Cursor(std::string_view bytes, std::size_t at) : m_bytes(bytes), m_at(at) {}

    template <class T>
    T integer() {
        m_valueAt = m_at;
        return static_cast<T>(readLittleEndian(take(sizeof(T))));
    }
    std::string_view text() {
        const auto length = integer<std::uint32_t>();
        if (ok() && length > m_bytes.size() - m_at) refuse("length exceeds the remaining stream");
        return ok() ? take(length) : std::string_view();
    }

    /// Reads the seal (stream_writer.h) of the bytes from `begin` to the current position, and compares it.
    void seal(std::size_t begin) {
        const std::uint32_t expected = sealOf(m_bytes.substr(begin, m_at - begin));
        const auto found = integer<std::uint32_t>();
        if (VerifiesSeals && found != expected) refuse("checksum mismatch", begin);
    }

    /// Reports a problem with the value that was read last.
    void refuse(std::string problem) { refuse(std::move(problem), m_valueAt); }
    void refuse(std::string problem, std::size_t at) {
        if (ok()) m_problem = Error{fmt::format("byte {}", at), std::move(problem)};
    }
    bool ok() const { return !m_problem; }
    const Error& problem() const { return *m_problem; }
    std::size_t at() const { return m_at; }
    bool atEnd() const { return m_at == m_bytes.size(); }

private:
    std::string_view take(std::size_t count) {
        if (count > m_bytes.size() - m_at) refuse("unexpected end of stream");
        if (!ok()) return {};
        m_at += count;
        return m_bytes.substr(m_at - count, count);
    }

    std::string_view m_bytes;
    std::size_t m_at;
    std::size_t m_valueAt = 0;
    std::optional<Error> m_problem;
};

template <class E>
bool isKnown(E value) {
    if constexpr (std::is_same_v<E, tree::ErrorCode>) {
        return true;  // other server versions define more error codes
    } else if constexpr (std::is_same_v<E, tree::WatcherType>) {
        return value >= tree::WatcherType::ChildWatches && value <= tree::WatcherType::AnyWatches;
    } else {
        return toString(value) != "?";
    }
}

/// Reads the fields of one event.
class FieldReader {
public:
    FieldReader(Cursor& cursor, const Membership& membership, std::uint32_t texts, std::uint32_t txns)
        : m_cursor(cursor), m_membership(membership), m_texts(texts), m_txns(txns) {}

    void operator()(std::string_view, bool& v) {
        const auto bits = m_cursor.integer<std::uint8_t>();
        if (bits > 1) m_cursor.refuse("invalid boolean");
        v = bits == 1;
    }
    void operator()(std::string_view, TextRef& v) { v.index = index(m_texts, "text"); }
    void operator()(std::string_view, TxnRef& v) { v.index = index(m_txns, "transaction"); }
    void operator()(std::string_view, VirtualTime& v) {
        v.us = m_cursor.integer<std::int64_t>();
        if (v.us < -VirtualTime::never().us) m_cursor.refuse("invalid time");
    }
    /// A node must be a member of the ensemble. Only the fields `voteFor`, `leader` and `reporter` may be empty.
    void operator()(std::string_view name, NodeId& v) {
        v = NodeId::ofByte(m_cursor.integer<std::uint8_t>());
        if (!v && (name == "voteFor" || name == "leader" || name == "reporter")) return;
        if (!isMember(v)) m_cursor.refuse("node is not a member of the ensemble");
    }
    template <class T>
    void operator()(std::string_view, T& v) {
        if constexpr (std::is_enum_v<T>) {
            v = static_cast<T>(m_cursor.integer<std::underlying_type_t<T>>());
            if (!isKnown(v)) m_cursor.refuse("invalid enum value");
        } else if constexpr (std::is_integral_v<T>) {
            v = m_cursor.integer<T>();
        } else {
            v.value = m_cursor.integer<decltype(v.value)>();
        }
    }

    bool isMember(NodeId n) const { return n.canBeTraced() && m_membership.all().contains(n); }

private:
    std::uint32_t index(std::uint32_t count, const char* what) {
        const auto v = m_cursor.integer<std::uint32_t>();
        if (v >= count) m_cursor.refuse(fmt::format("reference to an undefined {}", what));
        return m_cursor.ok() ? v : 0;
    }

    Cursor& m_cursor;
    const Membership& m_membership;
    std::uint32_t m_texts;
    std::uint32_t m_txns;
};

/// Sets `event` to its alternative number `index`. Returns false if there is none.
template <std::size_t I = 0>
bool choose(std::size_t index, Event& event) {
    if constexpr (I == std::variant_size_v<Event>) {
        return false;
    } else {
        if (index != I) return choose<I + 1>(index, event);
        event.emplace<I>();
        return true;
    }
}

/// True for the records that need no node: those of commands, faults of links and clients, recipes, and
/// ResponseReceived.
bool mayBeNowhere(const Record& r) {
    return as<CommandIssued>(r) || as<LinkChanged>(r) || as<HoldChanged>(r) || as<LinkDelayed>(r) ||
           as<LinkClogged>(r) || as<ResponseReceived>(r) || as<ClientLinkChanged>(r) ||
           std::visit([]<class E>(const E&) { return RecipeEvents::Has<E>; }, r.event);
}

/// True if an event that needs a transaction names none.
bool lacksTxn(const Event& event) {
    return std::visit(overload{
                          [](const TxnLogged& e) { return !e.txn; },
                          [](const Proposed& e) { return !e.txn; },
                          [](const Committed& e) { return !e.txn; },
                          [](const Applied& e) { return !e.txn; },
                          [](const Persisted& e) { return e.what == DurableKind::Txn && !e.txn; },
                          [](const TreeReset&) { return false; },
                          [](const SnapshotBegun&) { return false; },
                          [](const ServingStarted&) { return false; },
                          [](const ServingStopped&) { return false; },
                          [](const Of<DriverEvents> auto&) { return false; },
                          [](const Of<ClientEvents> auto&) { return false; },
                          [](const Of<ZabEvents> auto&) { return false; },
                          [](const Of<PaxosEvents> auto&) { return false; },
                          [](const Of<RecipeEvents> auto&) { return false; },
                          [](const VersionStored& e) { return !e.txn; },
                          [](const DeletionForgotten& e) { return !e.txn; },
                          [](const Of<StoreEvents> auto&) { return false; },
                          [](const ClientLinkChanged&) { return false; },
                      },
                      event);
}

/// Reads the text that begins with the byte `kind`. `depth`: number of phrases around it.
Text readText(Cursor& c, std::uint8_t kind, int depth = 0) {
    if (kind == 'T') return c.text();
    if (kind != 'P') c.refuse("expected literal text (T) or a phrase (P)");
    const auto phrase = phraseNamed(c.text());
    if (!phrase) c.refuse("unknown phrase");
    if (depth == DeepestText) c.refuse("phrases are nested too deeply");
    std::vector<Text> parts;
    while (c.ok() && parts.size() < placeholderCount(*phrase))
        parts.push_back(readText(c, c.integer<std::uint8_t>(), depth + 1));
    return c.ok() ? Text(*phrase, std::move(parts)) : Text();
}

TxnEntry readTxn(Cursor& c, std::uint32_t txns) {
    TxnEntry entry;
    entry.previous.index = c.integer<std::uint32_t>();
    if (entry.previous.index >= txns) c.refuse("transaction refers to an undefined predecessor");
    const auto digest = c.integer<std::uint64_t>();
    auto decoded = codec::decodeTxn(c.text());
    if (!c.ok()) return entry;
    if (!decoded) {
        c.refuse("invalid transaction: " + decoded.error().message());
        return entry;
    }
    tree::Txn txn = std::move(decoded).value();
    txn.treeDigest = digest;
    entry.txn = std::make_shared<const tree::Txn>(std::move(txn));
    return entry;
}

TreePtr readState(Cursor& c, Zxid zxid) {
    const std::string_view bytes = c.text();
    if (!c.ok()) return nullptr;
    auto tree = codec::decodeSnapshot(bytes, zxid);
    if (tree) return std::make_shared<const tree::Tree>(std::move(tree).value());
    c.refuse("invalid snapshot: " + tree.error().message());
    return nullptr;
}

/// `before`: the previous record of the stream, whose seq and time the new record must continue.
Record readRecord(Cursor& c, FieldReader fieldReader, const Record& before) {
    Record r;
    r.seq = c.integer<std::uint64_t>();
    if (r.seq != before.seq + 1) c.refuse("record numbers are not consecutive");
    r.at.us = c.integer<std::int64_t>();
    if (r.at < before.at || r.at.isNever()) c.refuse("timestamp is invalid or earlier than the previous record");
    r.cause = c.integer<std::uint64_t>();
    if (r.cause >= r.seq) c.refuse("cause does not precede its effect");
    const std::size_t nodeAt = c.at();
    r.node = NodeId::ofByte(c.integer<std::uint8_t>());
    if (r.node && !fieldReader.isMember(r.node)) c.refuse("node is not a member of the ensemble");
    if (!choose(c.integer<std::uint8_t>(), r.event)) c.refuse("unknown event type");
    if (!c.ok()) return r;
    visitFields(r.event, fieldReader);
    if (!r.node && !mayBeNowhere(r)) c.refuse("this event type requires a node", nodeAt);
    if (lacksTxn(r.event)) c.refuse("this event type requires a transaction", nodeAt + 1);
    return r;
}

void readMembership(Cursor& c, Membership& members) {
    const auto set = [&] {
        constexpr std::uint64_t NoNode = 1;  // bit of node 0, which cannot be traced (NodeId)
        const auto bits = c.integer<std::uint64_t>();
        if ((bits & NoNode) != 0) c.refuse("node 0 cannot be a member");
        return NodeSet{bits};
    };
    members.voters = set();
    members.observers = set();
    if (c.ok() && members.voters.empty()) c.refuse("the ensemble has no voters");
    if (c.ok() && !members.voters.intersect(members.observers).empty())
        c.refuse("a node is both a voter and an observer");
    const auto weights = c.integer<std::uint32_t>();
    for (std::uint32_t i = 0; i < weights && c.ok(); ++i) {
        const NodeId node = NodeId::ofByte(c.integer<std::uint8_t>());
        const auto weight = c.integer<std::uint32_t>();
        if (!node.canBeTraced() || !members.voters.contains(node))
            c.refuse("weight assigned to a node that is not a voter");
        members.weights[node] = weight;
    }
    const auto groups = c.integer<std::uint32_t>();
    for (std::uint32_t i = 0; i < groups && c.ok(); ++i)
        members.groups.push_back(set());
    if (c.ok() && !members.problem().empty()) c.refuse(members.problem().english);
}

void readLimits(Cursor& c, TimeLimits& limits) {
    const auto duration = [&] {
        const VirtualTime out{c.integer<std::int64_t>()};
        if (out.us < 0 || out.us > MaxDuration.us) c.refuse("duration out of range");
        return out;
    };
    const auto ticks = [&] {
        const auto out = c.integer<std::uint32_t>();
        if (out > MaxTicks) c.refuse("tick limit out of range");
        return static_cast<int>(out);
    };
    limits.tick = duration();
    limits.initLimit = ticks();
    limits.syncLimit = ticks();
    limits.finalizeWait = duration();
    limits.maxNotificationInterval = duration();
    limits.connectTimeout = duration();
}

void readRoles(Cursor& c, Setting& setting) {
    setting.paxos.proposers = NodeSet{c.integer<std::uint64_t>()};
    setting.paxos.learners = NodeSet{c.integer<std::uint64_t>()};
    const bool isPaxos = setting.protocol == Protocol::Paxos;
    const NodeSet members = isPaxos ? setting.membership.all() : NodeSet();
    if (!setting.paxos.all().without(members).empty()) c.refuse("role assigned to a node that is not a member");
    if (!isPaxos) return;
    setting.paxos.acceptors = setting.membership.voters;
    setting.paxos.variant = setting.variant;
}

void readStoreRules(Cursor& c, Setting& setting) {
    for (int* servers : {&setting.store.reads, &setting.store.writes}) {
        *servers = c.integer<std::uint8_t>();
        if (*servers < 1 || *servers > setting.membership.voters.size())
            c.refuse("read or write quorum size out of range");
    }
    const auto siblings = c.integer<std::uint8_t>();
    if (siblings > 1) c.refuse("invalid siblings flag");
    setting.store.keepsSiblings = siblings == 1;
}

}  // namespace

Result<StreamReader> StreamReader::open(std::string_view bytes) {
    const std::string_view family = StreamMagic.substr(0, StreamMagic.size() - 1);
    if (bytes.substr(0, family.size()) != family) return Error{"byte 0", "not a trace file: missing QSTRACE signature"};
    if (bytes.substr(0, StreamMagic.size()) != StreamMagic)
        return Error{fmt::format("byte {}", family.size()), "unsupported trace version; this build reads version 7"};
    Cursor c(bytes, StreamMagic.size());
    Setting setting;
    readMembership(c, setting.membership);
    readLimits(c, setting.limits);
    setting.startCounter = c.integer<std::uint32_t>();
    setting.firstSequence = c.integer<std::int32_t>();
    if (setting.firstSequence < 0) c.refuse("negative initial sequence number");
    setting.protocol = static_cast<Protocol>(c.integer<std::uint8_t>());
    if (!isKnown(setting.protocol)) c.refuse("unknown protocol");
    setting.variant = static_cast<ProtocolVariant>(c.integer<std::uint8_t>());
    if (!isKnown(setting.variant)) c.refuse("unknown protocol variant");
    readRoles(c, setting);
    readStoreRules(c, setting);
    c.seal(0);
    if (!c.ok()) return c.problem();
    return StreamReader(bytes, std::move(setting), c.at());
}

void StreamReader::goOn(std::string_view bytes) {
    QS_CHECK(m_at == m_bytes.size());
    m_bytes = bytes;
    m_at = 0;
}

Result<Batch> StreamReader::next(std::size_t limit) {
    Batch batch;
    while (m_at < m_bytes.size() && batch.records.size() < limit) {
        Cursor c(m_bytes, m_at);
        const auto kind = c.integer<std::uint8_t>();
        if (kind == 'T' || kind == 'P') {
            Text text = readText(c, kind);
            c.seal(m_at);
            if (c.ok()) batch.texts.push_back(std::move(text));
            m_texts += c.ok() ? 1 : 0;
        } else if (kind == 'X') {
            TxnEntry entry = readTxn(c, m_txns);
            c.seal(m_at);
            if (c.ok()) batch.txns.push_back(std::move(entry));
            m_txns += c.ok() ? 1 : 0;
        } else if (kind == 'S') {
            const bool fits = !batch.txns.empty() && !batch.txns.back().previous && !batch.txns.back().state;
            if (!fits) c.refuse("state section does not follow an initial transaction");
            TreePtr state = readState(c, fits ? batch.txns.back().txn->zxid : Zxid{});
            c.seal(m_at);
            if (c.ok()) batch.txns.back().state = std::move(state);
        } else if (kind == 'R') {
            const Record r = readRecord(c, FieldReader(c, m_setting.membership, m_texts, m_txns), m_last);
            c.seal(m_at);
            if (c.ok()) batch.records.push_back(m_last = r);
        } else {
            c.refuse("expected a text (T or P), a transaction (X), a state (S) or a record (R)");
        }
        if (!c.ok()) {
            // The records before the damage are returned first. The next call finds the damage again and reports it.
            if (batch.records.empty()) return c.problem();
            break;
        }
        m_at = c.at();
    }
    batch.upTo = m_last.at;
    return batch;
}

}  // namespace qs::trace
