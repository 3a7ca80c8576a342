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

constexpr VirtualTime MaxDuration = VirtualTime::ofMs(24LL * 3600 * 1000);  ///< limit for durations in the header
constexpr std::uint32_t MaxTicks = 1'000'000;
constexpr int MaxPhraseDepth = 4;  ///< limit for nested phrases

#ifdef FUZZING_BUILD_MODE_UNSAFE_FOR_PRODUCTION
// Checksums are not verified in fuzzing builds, because almost every mutated input would fail them.
constexpr bool VerifyChecksums = false;
#else
constexpr bool VerifyChecksums = true;
#endif

/// Reads little-endian values from a byte view. It records the first error, after which all reads return 0.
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
        if (ok() && length > m_bytes.size() - m_at) fail("length extends past the end of the stream");
        return ok() ? take(length) : std::string_view();
    }

    /// Reads a checksum and verifies it against the bytes from `begin` to the current position.
    void verifyChecksum(std::size_t begin) {
        const std::uint32_t expected = sectionChecksum(m_bytes.substr(begin, m_at - begin));
        const auto found = integer<std::uint32_t>();
        if (VerifyChecksums && found != expected) fail("checksum mismatch", begin);
    }

    /// Reports an error at the most recently read value.
    void fail(std::string problem) { fail(std::move(problem), m_valueAt); }
    void fail(std::string problem, std::size_t at) {
        if (ok()) m_error = Error{fmt::format("byte {}", at), std::move(problem)};
    }
    bool ok() const { return !m_error; }
    const Error& error() const { return *m_error; }
    std::size_t at() const { return m_at; }
    bool atEnd() const { return m_at == m_bytes.size(); }

private:
    std::string_view take(std::size_t count) {
        if (count > m_bytes.size() - m_at) fail("unexpected end of stream");
        if (!ok()) return {};
        m_at += count;
        return m_bytes.substr(m_at - count, count);
    }

    std::string_view m_bytes;
    std::size_t m_at;
    std::size_t m_valueAt = 0;
    std::optional<Error> m_error;
};

template <class E>
bool isKnown(E value) {
    if constexpr (std::is_same_v<E, tree::ErrorCode>) {
        return true;  // Accept any error code, because other server versions define additional codes.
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
        if (bits > 1) m_cursor.fail("invalid boolean");
        v = bits == 1;
    }
    void operator()(std::string_view, TextRef& v) { v.index = index(m_texts, "text"); }
    void operator()(std::string_view, TxnRef& v) { v.index = index(m_txns, "transaction"); }
    void operator()(std::string_view, VirtualTime& v) {
        v.us = m_cursor.integer<std::int64_t>();
        if (v.us < -VirtualTime::never().us) m_cursor.fail("invalid time");
    }
    /// Reads a node ID, which must belong to the ensemble. Only the fields `voteFor`, `leader` and `reporter` may be
    /// None.
    void operator()(std::string_view name, NodeId& v) {
        v = NodeId::fromByte(m_cursor.integer<std::uint8_t>());
        if (!v && (name == "voteFor" || name == "leader" || name == "reporter")) return;
        if (!isMember(v)) m_cursor.fail("node is not a member of the ensemble");
    }
    template <class T>
    void operator()(std::string_view, T& v) {
        if constexpr (std::is_enum_v<T>) {
            v = static_cast<T>(m_cursor.integer<std::underlying_type_t<T>>());
            if (!isKnown(v)) m_cursor.fail("invalid enum value");
        } else if constexpr (std::is_integral_v<T>) {
            v = m_cursor.integer<T>();
        } else {
            v.value = m_cursor.integer<decltype(v.value)>();
        }
    }

    bool isMember(NodeId n) const { return n.canBeTraced() && m_membership.allMembers().contains(n); }

private:
    std::uint32_t index(std::uint32_t count, const char* what) {
        const auto v = m_cursor.integer<std::uint32_t>();
        if (v >= count) m_cursor.fail(fmt::format("reference to an undefined {}", what));
        return m_cursor.ok() ? v : 0;
    }

    Cursor& m_cursor;
    const Membership& m_membership;
    std::uint32_t m_texts;
    std::uint32_t m_txns;
};

/// Sets `event` to the alternative with the given index. Returns false if the index is out of range.
template <std::size_t I = 0>
bool emplaceByIndex(std::size_t index, Event& event) {
    if constexpr (I == std::variant_size_v<Event>) {
        return false;
    } else {
        if (index != I) return emplaceByIndex<I + 1>(index, event);
        event.emplace<I>();
        return true;
    }
}

/// Whether the record may have no node. This is true for commands, link and client faults, recipe events and
/// ResponseReceived.
bool mayOmitNode(const Record& r) {
    return as<CommandIssued>(r) || as<LinkChanged>(r) || as<HoldChanged>(r) || as<LinkDelayed>(r) ||
           as<LinkClogged>(r) || as<ResponseReceived>(r) || as<ClientLinkChanged>(r) ||
           std::visit([]<class E>(const E&) { return RecipeEvents::Contains<E>; }, r.event);
}

/// Whether the event requires a transaction but has none.
bool lacksTxn(const Event& event) {
    return std::visit(overload{
                          [](const TxnLogged& e) { return !e.txn; },
                          [](const Proposed& e) { return !e.txn; },
                          [](const Committed& e) { return !e.txn; },
                          [](const Applied& e) { return !e.txn; },
                          [](const Persisted& e) { return e.what == PersistedKind::Txn && !e.txn; },
                          [](const TreeReset&) { return false; },
                          [](const SnapshotStarted&) { return false; },
                          [](const ServingStarted&) { return false; },
                          [](const ServingStopped&) { return false; },
                          [](const InFamily<DriverEvents> auto&) { return false; },
                          [](const InFamily<ClientEvents> auto&) { return false; },
                          [](const InFamily<ZabEvents> auto&) { return false; },
                          [](const InFamily<PaxosEvents> auto&) { return false; },
                          [](const InFamily<RecipeEvents> auto&) { return false; },
                          [](const VersionStored& e) { return !e.txn; },
                          [](const TombstonePurged& e) { return !e.txn; },
                          [](const InFamily<StoreEvents> auto&) { return false; },
                          [](const ClientLinkChanged&) { return false; },
                      },
                      event);
}

/// Reads a text whose tag byte is `kind`. `depth` is the number of enclosing phrases.
Text readText(Cursor& c, std::uint8_t kind, int depth = 0) {
    if (kind == 'T') return c.text();
    if (kind != 'P') c.fail("expected literal text (T) or a phrase (P)");
    const auto phrase = phraseFromName(c.text());
    if (!phrase) c.fail("unknown phrase");
    if (depth == MaxPhraseDepth) c.fail("phrases are nested too deeply");
    std::vector<Text> parts;
    while (c.ok() && parts.size() < placeholderCount(*phrase))
        parts.push_back(readText(c, c.integer<std::uint8_t>(), depth + 1));
    return c.ok() ? Text(*phrase, std::move(parts)) : Text();
}

TxnEntry readTxn(Cursor& c, std::uint32_t txns) {
    TxnEntry entry;
    entry.previous.index = c.integer<std::uint32_t>();
    if (entry.previous.index >= txns) c.fail("transaction refers to an undefined predecessor");
    const auto digest = c.integer<std::uint64_t>();
    auto decoded = codec::decodeTxn(c.text());
    if (!c.ok()) return entry;
    if (!decoded) {
        c.fail("invalid transaction: " + decoded.error().message());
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
    c.fail("invalid snapshot: " + tree.error().message());
    return nullptr;
}

/// Reads one record and validates its sequence number and time against `before`, the previous record.
Record readRecord(Cursor& c, FieldReader fieldReader, const Record& before) {
    Record r;
    r.seq = c.integer<std::uint64_t>();
    if (r.seq != before.seq + 1) c.fail("record numbers are not consecutive");
    r.at.us = c.integer<std::int64_t>();
    if (r.at < before.at || r.at.isNever()) c.fail("timestamp is invalid or earlier than that of the previous record");
    r.cause = c.integer<std::uint64_t>();
    if (r.cause >= r.seq) c.fail("cause does not precede its effect");
    const std::size_t nodeAt = c.at();
    r.node = NodeId::fromByte(c.integer<std::uint8_t>());
    if (r.node && !fieldReader.isMember(r.node)) c.fail("node is not a member of the ensemble");
    if (!emplaceByIndex(c.integer<std::uint8_t>(), r.event)) c.fail("unknown event type");
    if (!c.ok()) return r;
    visitFields(r.event, fieldReader);
    if (!r.node && !mayOmitNode(r)) c.fail("this event type requires a node", nodeAt);
    if (lacksTxn(r.event)) c.fail("this event type requires a transaction", nodeAt + 1);
    return r;
}

void readMembership(Cursor& c, Membership& members) {
    const auto set = [&] {
        // The mask bit for node ID 0, which is not valid in a trace (see NodeId).
        constexpr std::uint64_t NoNode = 1;
        const auto bits = c.integer<std::uint64_t>();
        if ((bits & NoNode) != 0) c.fail("node 0 cannot be a member");
        return NodeSet{bits};
    };
    members.voters = set();
    members.observers = set();
    if (c.ok() && members.voters.empty()) c.fail("the ensemble has no voters");
    if (c.ok() && !members.voters.intersect(members.observers).empty())
        c.fail("a node is both a voter and an observer");
    const auto weights = c.integer<std::uint32_t>();
    for (std::uint32_t i = 0; i < weights && c.ok(); ++i) {
        const NodeId node = NodeId::fromByte(c.integer<std::uint8_t>());
        const auto weight = c.integer<std::uint32_t>();
        if (!node.canBeTraced() || !members.voters.contains(node))
            c.fail("weight assigned to a node that is not a voter");
        members.weights[node] = weight;
    }
    const auto groups = c.integer<std::uint32_t>();
    for (std::uint32_t i = 0; i < groups && c.ok(); ++i)
        members.groups.push_back(set());
    if (c.ok() && !members.validate().empty()) c.fail(members.validate().english);
}

void readLimits(Cursor& c, TimeLimits& limits) {
    const auto duration = [&] {
        const VirtualTime out{c.integer<std::int64_t>()};
        if (out.us < 0 || out.us > MaxDuration.us) c.fail("duration out of range");
        return out;
    };
    const auto ticks = [&] {
        const auto out = c.integer<std::uint32_t>();
        if (out > MaxTicks) c.fail("tick limit out of range");
        return static_cast<int>(out);
    };
    limits.tick = duration();
    limits.initLimit = ticks();
    limits.syncLimit = ticks();
    limits.finalizeWait = duration();
    limits.maxNotificationInterval = duration();
    limits.connectTimeout = duration();
}

void readRoles(Cursor& c, EnsembleSettings& settings) {
    settings.paxosRules.proposers = NodeSet{c.integer<std::uint64_t>()};
    settings.paxosRules.learners = NodeSet{c.integer<std::uint64_t>()};
    const bool isPaxos = settings.protocol == Protocol::Paxos;
    const NodeSet members = isPaxos ? settings.membership.allMembers() : NodeSet();
    if (!settings.paxosRules.allNodes().without(members).empty())
        c.fail("role assigned to a node that is not a member");
    if (!isPaxos) return;
    settings.paxosRules.acceptors = settings.membership.voters;
    settings.paxosRules.variant = settings.variant;
}

void readStoreRules(Cursor& c, EnsembleSettings& settings) {
    for (int* servers : {&settings.storeRules.readQuorum, &settings.storeRules.writeQuorum}) {
        *servers = c.integer<std::uint8_t>();
        if (*servers < 1 || *servers > settings.membership.voters.size())
            c.fail("read or write quorum size out of range");
    }
    const auto siblings = c.integer<std::uint8_t>();
    if (siblings > 1) c.fail("invalid siblings flag");
    settings.storeRules.keepsSiblings = siblings == 1;
}

}  // namespace

Result<StreamReader> StreamReader::open(std::string_view bytes) {
    const std::string_view family = StreamMagic.substr(0, StreamMagic.size() - 1);
    if (bytes.substr(0, family.size()) != family) return Error{"byte 0", "not a trace file: missing QSTRACE signature"};
    if (bytes.substr(0, StreamMagic.size()) != StreamMagic)
        return Error{fmt::format("byte {}", family.size()), "unsupported trace version; this build reads version 8"};
    Cursor c(bytes, StreamMagic.size());
    EnsembleSettings settings;
    readMembership(c, settings.membership);
    readLimits(c, settings.timeLimits);
    settings.initialZxidCounter = c.integer<std::uint32_t>();
    settings.firstSequenceNumber = c.integer<std::int32_t>();
    if (settings.firstSequenceNumber < 0) c.fail("negative initial sequence number");
    settings.protocol = static_cast<Protocol>(c.integer<std::uint8_t>());
    if (!isKnown(settings.protocol)) c.fail("unknown protocol");
    settings.variant = static_cast<ProtocolVariant>(c.integer<std::uint8_t>());
    if (!isKnown(settings.variant)) c.fail("unknown protocol variant");
    readRoles(c, settings);
    readStoreRules(c, settings);
    c.verifyChecksum(0);
    if (!c.ok()) return c.error();
    return StreamReader(bytes, std::move(settings), c.at());
}

void StreamReader::continueWith(std::string_view bytes) {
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
            c.verifyChecksum(m_at);
            if (c.ok()) batch.texts.push_back(std::move(text));
            m_texts += c.ok() ? 1 : 0;
        } else if (kind == 'X') {
            TxnEntry entry = readTxn(c, m_txns);
            c.verifyChecksum(m_at);
            if (c.ok()) batch.txns.push_back(std::move(entry));
            m_txns += c.ok() ? 1 : 0;
        } else if (kind == 'S') {
            const bool fits = !batch.txns.empty() && !batch.txns.back().previous && !batch.txns.back().treeAfterTxn;
            if (!fits) c.fail("state section does not follow an initial transaction");
            TreePtr state = readState(c, fits ? batch.txns.back().txn->zxid : Zxid{});
            c.verifyChecksum(m_at);
            if (c.ok()) batch.txns.back().treeAfterTxn = std::move(state);
        } else if (kind == 'R') {
            const Record r = readRecord(c, FieldReader(c, m_settings.membership, m_texts, m_txns), m_last);
            c.verifyChecksum(m_at);
            if (c.ok()) batch.records.push_back(m_last = r);
        } else {
            c.fail("expected a text (T or P), a transaction (X), a state (S) or a record (R)");
        }
        if (!c.ok()) {
            // Return the valid records first. The next call reaches the corruption again and reports it.
            if (batch.records.empty()) return c.error();
            break;
        }
        m_at = c.at();
    }
    batch.endTime = m_last.at;
    return batch;
}

}  // namespace qs::trace
