#include "engine/trace/stream/encoding.h"

#include <libdeflate.h>

#include <algorithm>
#include <array>
#include <cstring>

#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/trace/record/fields.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/codec/txn_record.h"

namespace qs::trace {

namespace {

constexpr VirtualTime MaxDuration = VirtualTime::ofMs(24LL * 3600 * 1000);  ///< limit for durations in the header
constexpr std::uint32_t MaxTicks = 1'000'000;
/// The limit for timestamps, about 1,100 years. The sum of several such times cannot overflow.
constexpr std::int64_t MaxTimeUs = std::int64_t{1} << 55U;

#define EVENT(number, Type)                        \
    constexpr std::uint8_t numberOf(const Type&) { \
        return number;                             \
    }
#include "engine/trace/stream/event_numbers.def"
#undef EVENT

/// Sets `event` to an empty event of the type with this number. Returns false if there is no such type.
bool emplaceByNumber(std::uint8_t number, Event& event) {
    switch (number) {
#define EVENT(number, Type)    \
    case number:               \
        event.emplace<Type>(); \
        return true;
#include "engine/trace/stream/event_numbers.def"
#undef EVENT
        default:
            return false;
    }
}

template <class E>
bool isKnown(E value) {
    if constexpr (std::is_same_v<E, tree::ErrorCode>) {
        return true;  // Accept any error code, because other server versions define additional codes.
    } else if constexpr (std::is_same_v<E, tree::WatcherType>) {
        return tree::toWatcherType(static_cast<std::int32_t>(value)).has_value();
    } else {
        return toString(value) != "?";
    }
}

/// Collects the fields of one record, because appending each field to a string is several times slower.
class RecordBuffer {
public:
    template <class T>
    void add(const T& field) {
        const auto value = integerOf(field);
        const std::uint64_t word = toLittleEndian(static_cast<std::uint64_t>(value));
        std::memcpy(&m_bytes[m_size], &word, sizeof value);
        m_size += sizeof value;
    }
    void addEvent(const Record& record) {
        add(record.node);
        add(std::visit([](const auto& event) { return numberOf(event); }, record.event));
        Event event = record.event;
        visitFields(event, [this](const char*, const auto& field) { add(field); });
    }
    std::string_view bytes() const { return {m_bytes.data(), m_size}; }

private:
    /// A field is never larger than in memory. The rest is for the section's tag, the event number and the checksum.
    std::array<char, sizeof(Record) + 8> m_bytes{};
    std::size_t m_size = 0;
};

/// Reads the fields of one event.
class FieldReader {
public:
    FieldReader(Decoder& in, const FieldLimits& limits) : m_in(in), m_limits(limits) {}

    /// Accepts None in every field.
    void allowMissingNodes() { m_allowsMissingNodes = true; }

    void operator()(std::string_view, bool& v) { v = isLacking() ? v : m_in.boolean(); }
    void operator()(std::string_view, TextRef& v) { v.index = index(stored(v), m_limits.textCount, "text"); }
    void operator()(std::string_view, TxnRef& v) { v.index = index(stored(v), m_limits.txnCount, "transaction"); }
    void operator()(std::string_view, VirtualTime& v) {
        v.us = stored(v);
        if (v.us < -VirtualTime::never().us) m_in.fail("invalid time");
    }
    /// Reads a node ID, which must belong to the ensemble. Only the fields `voteFor`, `leader` and `reporter` may be
    /// None.
    void operator()(std::string_view name, NodeId& v) {
        v = NodeId::fromByte(stored(v));
        if (!v && (m_allowsMissingNodes || name == "voteFor" || name == "leader" || name == "reporter")) return;
        if (!isMember(v)) m_in.fail("node is not a member of the ensemble");
    }
    template <class T>
    void operator()(std::string_view, T& v) {
        if constexpr (std::is_enum_v<T>) {
            v = static_cast<T>(stored(v));
            if (!isKnown(v)) m_in.fail("invalid enum value");
        } else if constexpr (std::is_integral_v<T>) {
            v = stored(v);
        } else {
            v.value = stored(v);
        }
    }

    bool isMember(NodeId n) const { return n.canBeTraced() && m_limits.members.contains(n); }

private:
    bool isLacking() const { return m_limits.mayLackFields && m_in.atEnd(); }

    /// Reads the integer that represents the field. If the event lacks it, returns that of the field's default.
    template <class T>
    auto stored(const T& field) -> decltype(integerOf(field)) {
        return isLacking() ? integerOf(field) : m_in.integer<decltype(integerOf(field))>();
    }

    std::uint32_t index(std::uint32_t v, std::uint32_t count, const char* what) {
        if (v >= count) m_in.fail(fmt::format("reference to an undefined {}", what));
        return m_in.ok() ? v : 0;
    }

    Decoder& m_in;
    const FieldLimits& m_limits;
    bool m_allowsMissingNodes = false;
};

/// Returns false for a FaultChanged event with an invalid target or argument, or of a kind that only commands use.
bool isValidFault(const Record& r) {
    using enum FaultKind;
    const auto* e = as<FaultChanged>(r);
    if (!e) return true;
    for (const FaultKind unrecorded : {Dead, Skew, Drift, ClientCut, ClientDelay})
        if (e->kind == unrecorded) return false;
    if (e->kind == ClientLink && e->detail < 0) return false;
    return Fault{e->kind, e->on, e->from, e->to, e->amount, e->detail}.isValid() &&
           r.node == (e->to ? NodeId() : e->from);
}

/// Whether the record may have no node.
bool mayOmitNode(const Record& r) {
    const bool isAboutEnsemble = isOneOf<CommandIssued, FaultChanged, ConfigurationChanged, WallClockChanged,
                                         SitesChanged, ClusterStopping, SessionInherited, Notice>(r.event);
    const bool isRecipeEvent = std::visit([]<class E>(const E&) { return RecipeEvents::Contains<E>; }, r.event);
    return isAboutEnsemble || isRecipeEvent || as<ResponseReceived>(r);
}

/// Returns false for a membership event in a protocol without reconfiguration, or with an impossible configuration.
bool isValidMembershipEvent(const Event& event, Protocol protocol) {
    const auto* e = std::get_if<ConfigurationChanged>(&event);
    if (!e) return traitsOf(protocol).hasReconfiguration || !isOneOf<ServerAdded, ServerRemoved>(event);
    const bool hasNodeZero = ((e->voters | e->observers | e->proposedVoters | e->proposedObservers) & 1U) != 0;
    return traitsOf(protocol).hasReconfiguration && !hasNodeZero && e->voters != 0 && (e->voters & e->observers) == 0;
}

/// Whether the event requires a transaction but has none.
bool lacksTxn(const Event& event) {
    return std::visit(
        overload{
            [](const OneOf<TxnLogged, Proposed, Committed, Applied> auto& e) { return !e.txn; },
            [](const Persisted& e) { return e.what == PersistedKind::Txn && !e.txn; },
            [](const OneOf<TreeReset, SnapshotStarted, ServingStarted, ServingStopped, RuleApplied> auto&) {
                return false;
            },
            [](const InFamily<DriverEvents> auto&) { return false; },
            [](const InFamily<ClientEvents> auto&) { return false; },
            [](const InFamily<ZabEvents> auto&) { return false; },
            [](const InFamily<PaxosEvents> auto&) { return false; },
            [](const InFamily<SlotEvents> auto&) { return false; },
            [](const InFamily<RecipeEvents> auto&) { return false; },
            [](const VersionStored& e) { return !e.txn; },
            [](const TombstonePurged& e) { return !e.txn; },
            [](const InFamily<StoreEvents> auto&) { return false; },
            [](const InFamily<MembershipEvents> auto&) { return false; },
        },
        event);
}

void readMembership(Decoder& c, Membership& members) {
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

void readLimits(Decoder& c, TimeLimits& limits) {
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
    limits.slackTicks = c.integer<std::uint8_t>();
}

void readRoles(Decoder& c, EnsembleSettings& settings) {
    settings.paxosRules.proposers = NodeSet{c.integer<std::uint64_t>()};
    settings.paxosRules.learners = NodeSet{c.integer<std::uint64_t>()};
    const bool hasRoles = traitsOf(settings.protocol).hasRoles;
    const NodeSet members = hasRoles ? settings.membership.allMembers() : NodeSet();
    if (!settings.paxosRules.allNodes().without(members).empty())
        c.fail("role assigned to a node that is not a member");
    if (!hasRoles) return;
    settings.paxosRules.acceptors = settings.membership.voters;
    settings.paxosRules.variant = settings.variant;
}

/// Added to the number of disabled rules, which follow it.
constexpr unsigned BasicVariantFlag = 0x80;
constexpr unsigned FastBacktrackingFlag = 0x40;  ///< Only together with BasicVariantFlag.

void readVariant(Decoder& c, EnsembleSettings& settings) {
    const unsigned head = c.integer<std::uint8_t>();
    settings.variant.setBasic((head & BasicVariantFlag) != 0, (head & FastBacktrackingFlag) != 0);
    if (settings.variant.isBasic() && !hasBasicVariant(settings.protocol)) return c.fail("unknown protocol variant");

    const std::vector<Rule> known = optionalRules(settings.protocol);
    for (unsigned i = 0; i < head % FastBacktrackingFlag; ++i) {
        const auto rule = static_cast<Rule>(c.integer<std::uint8_t>());
        if (!std::ranges::contains(known, rule)) return c.fail("unknown protocol variant");
        settings.variant.setOff(rule);
    }
}

void readStoreRules(Decoder& c, EnsembleSettings& settings) {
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

std::uint32_t sectionChecksum(std::string_view bytes) {
    return libdeflate_crc32(0, bytes.data(), bytes.size());
}

bool hasChecksum([[maybe_unused]] std::string_view bytes, [[maybe_unused]] std::uint32_t checksum) {
#ifdef FUZZING_BUILD_MODE_UNSAFE_FOR_PRODUCTION
    return true;
#else
    return sectionChecksum(bytes) == checksum;
#endif
}

// --- Encoder ---------------------------------------------------------------------------------------------------------

void Encoder::settings(const EnsembleSettings& settings) {
    integer(settings.membership.voters.bits());
    integer(settings.membership.observers.bits());
    integer(static_cast<std::uint32_t>(settings.membership.weights.size()));
    for (const auto& [node, weight] : settings.membership.weights) {
        field(node);
        integer(weight);
    }
    integer(static_cast<std::uint32_t>(settings.membership.groups.size()));
    for (const NodeSet group : settings.membership.groups)
        integer(group.bits());
    const TimeLimits& limits = settings.timeLimits;
    field(limits.tick);
    integer(static_cast<std::uint32_t>(limits.initLimit));
    integer(static_cast<std::uint32_t>(limits.syncLimit));
    for (const VirtualTime t : {limits.finalizeWait, limits.maxNotificationInterval, limits.connectTimeout})
        field(t);
    integer(limits.slackTicks);
    integer(settings.initialZxidCounter);
    integer(settings.firstSequenceNumber);
    field(settings.protocol);
    const std::vector<Rule> disabledRules = settings.variant.disabledRules();
    const unsigned flags = BasicVariantFlag | (settings.variant.hasFastBacktracking() ? FastBacktrackingFlag : 0);
    integer(static_cast<std::uint8_t>(disabledRules.size() | (settings.variant.isBasic() ? flags : 0)));
    for (const Rule rule : disabledRules)
        field(rule);
    integer(settings.paxosRules.proposers.bits());
    integer(settings.paxosRules.learners.bits());
    for (const int servers : {settings.storeRules.readQuorum, settings.storeRules.writeQuorum})
        integer(static_cast<std::uint8_t>(servers));
    field(settings.storeRules.keepsSiblings);
    if (settings.coverage.isComplete()) return;
    for (const Evidence each : {settings.coverage.state, settings.coverage.disk, settings.coverage.timers})
        field(each);
}

void Encoder::event(const Record& record) {
    RecordBuffer buffer;
    buffer.addEvent(record);
    m_out += buffer.bytes();
}

void Encoder::recordSection(const Record& record) {
    RecordBuffer buffer;
    buffer.add('R');
    buffer.add(record.seq);
    buffer.add(record.at);
    buffer.add(record.cause);
    buffer.addEvent(record);
    buffer.add(sectionChecksum(buffer.bytes()));
    m_out += buffer.bytes();
}

void Encoder::txn(const tree::Txn& txn) {
    integer(txn.treeDigest);
    bytes(codec::encodeTxn(txn));
}

// --- Decoder ---------------------------------------------------------------------------------------------------------

void Decoder::fail(std::string problem, std::size_t at) {
    if (ok()) m_error = Error{fmt::format("byte {}", m_baseOffset + at), std::move(problem)};
}

void Decoder::failAtEnd() {
    fail("unexpected end of stream");
}

std::string_view Decoder::bytes() {
    const auto length = integer<std::uint32_t>();
    if (ok() && length > m_bytes.size() - m_at) fail("length extends past the end of the stream");
    if (!ok()) return {};
    m_at += length;
    return m_bytes.substr(m_at - length, length);
}

void Encoder::text(const Text& value) {
    const bool isPhrase = value.phrase != Phrase::None;
    integer(static_cast<std::uint8_t>(isPhrase ? 'P' : 'T'));
    bytes(isPhrase ? nameOf(value.phrase) : std::string_view(value.english));
    for (const Text& part : value.parts)
        text(part);
}

Text Decoder::text(std::uint8_t tag, int maxDepth) {
    if (tag == 'T') return bytes();
    if (tag != 'P') fail("expected literal text (T) or a phrase (P)");
    const auto phrase = phraseFromName(bytes());
    if (!phrase) fail("unknown phrase");
    if (maxDepth == 0) fail("phrases are nested too deeply");

    std::vector<Text> parts;
    while (ok() && parts.size() < placeholderCount(*phrase))
        parts.push_back(text(integer<std::uint8_t>(), maxDepth - 1));
    return ok() ? Text(*phrase, std::move(parts)) : Text();
}

bool Decoder::boolean() {
    const auto bits = integer<std::uint8_t>();
    if (bits > 1) fail("invalid boolean");
    return bits == 1;
}

VirtualTime Decoder::timestamp() {
    const auto us = integer<std::int64_t>();
    if (us < 0 || us > MaxTimeUs) fail("invalid timestamp");
    return VirtualTime{ok() ? us : 0};
}

void Decoder::verifyChecksum(std::size_t begin) {
    const std::string_view checked = m_bytes.substr(begin, m_at - begin);
    if (!hasChecksum(checked, integer<std::uint32_t>())) fail("checksum mismatch", begin);
}

EnsembleSettings Decoder::settings(bool hasCoverage) {
    EnsembleSettings settings;
    readMembership(*this, settings.membership);
    readLimits(*this, settings.timeLimits);
    settings.initialZxidCounter = integer<std::uint32_t>();
    settings.firstSequenceNumber = integer<std::int32_t>();
    if (settings.firstSequenceNumber < 0) fail("negative initial sequence number");
    settings.protocol = static_cast<Protocol>(integer<std::uint8_t>());
    if (!isKnown(settings.protocol)) fail("unknown protocol");
    readVariant(*this, settings);
    readRoles(*this, settings);
    readStoreRules(*this, settings);
    if (!hasCoverage) return settings;
    for (Evidence* each : {&settings.coverage.state, &settings.coverage.disk, &settings.coverage.timers}) {
        *each = static_cast<Evidence>(integer<std::uint8_t>());
        if (*each > Evidence::Missing) fail("unknown kind of evidence");
    }
    return settings;
}

void Decoder::event(Record& record, FieldLimits& limits) {
    FieldReader reader(*this, limits);
    const std::size_t nodeAt = m_at;
    record.node = NodeId::fromByte(integer<std::uint8_t>());
    const auto number = integer<std::uint8_t>();
    const bool isKnownType = emplaceByNumber(number, record.event);
    if (isKnownType && as<ServerAdded>(record) && record.node.canBeTraced() &&
        traitsOf(limits.protocol).hasReconfiguration)
        limits.members.insert(record.node);
    if (record.node && !reader.isMember(record.node)) fail("node is not a member of the ensemble", nodeAt);
    if (!ok()) return;
    if (!isKnownType) return fail("unknown event type");

    auto* message = std::get_if<MessageSent>(&record.event);
    if (message && traitsOf(limits.protocol).hasRequestLog) message->content = SentSlot{};
    if (as<FaultChanged>(record)) reader.allowMissingNodes();
    visitFields(record.event, reader);

    if (ok() && !isValidFault(record)) fail("invalid fault", nodeAt + 1);
    if (!record.node && !mayOmitNode(record)) fail("this event type requires a node", nodeAt);
    if (!isValidMembershipEvent(record.event, limits.protocol)) fail("invalid membership change", nodeAt + 1);
    if (as<RoleChanged>(record) && !traitsOf(limits.protocol).hasLeader)
        fail("this protocol has no leader", nodeAt + 1);
    if (lacksTxn(record.event)) fail("this event type requires a transaction", nodeAt + 1);
}

tree::TxnPtr Decoder::txn() {
    const auto digest = integer<std::uint64_t>();
    auto decoded = codec::decodeTxn(bytes());
    if (!decoded) fail("invalid transaction: " + decoded.error().message());
    if (!ok()) return nullptr;
    tree::Txn txn = std::move(decoded).value();
    txn.treeDigest = digest;
    return std::make_shared<const tree::Txn>(std::move(txn));
}

std::shared_ptr<const tree::Tree> Decoder::snapshot(Zxid zxid) {
    const std::string_view encoded = bytes();
    if (!ok()) return nullptr;
    auto tree = codec::decodeSnapshot(encoded, zxid);
    if (tree) return std::make_shared<const tree::Tree>(std::move(tree).value());
    fail("invalid snapshot: " + tree.error().message());
    return nullptr;
}

}  // namespace qs::trace
