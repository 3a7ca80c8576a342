#include "engine/trace/recording/migration.h"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <optional>
#include <vector>

#include "engine/base/parse_integer.h"
#include "engine/trace/command/tokens.h"
#include "engine/trace/recording/legacy_client_names.h"
#include "engine/trace/recording/record_packer.h"

namespace qs::trace {

namespace {

// The first version with each change.
constexpr std::uint32_t CoverageFlagVersion = 3;
constexpr std::uint32_t RuleListVersion = 4;
constexpr std::uint32_t OnlyPackedVersion = 5;
constexpr std::uint32_t DurationsVersion = 5;
constexpr std::uint32_t RaftTimerRulesVersion = 6;
constexpr std::uint32_t SlackVersion = 6;
constexpr std::uint32_t ClientNamesVersion = 7;

void copyBytes(Decoder& in, std::size_t count, std::string& out) {
    for (std::size_t i = 0; i < count; ++i)
        out += in.integer<char>();
}

void copyList(Decoder& in, std::size_t elementBytes, std::string& out) {
    const auto count = in.integer<std::uint32_t>();
    Encoder(out).integer(count);
    for (std::uint32_t i = 0; i < count && in.ok(); ++i)
        copyBytes(in, elementBytes, out);
}

// --- Rules -----------------------------------------------------------------------------------------------------------

/// Returns the row that had the number `row` before the rows `inserted` existed. Requires: `inserted` is ascending.
template <class Row>
Row afterInserting(std::initializer_list<Row> inserted, Row row) {
    for (const Row each : inserted)
        if (row >= each) row = static_cast<Row>(std::to_underlying(row) + 1);
    return row;
}

Rule renumbered(Rule rule) {
    using enum Rule;
    return afterInserting({RaftRandomTimeout, RaftResetTimer, RaftYield, RaftHeartbeat}, rule);
}

RuleCase renumbered(RuleCase ruleCase) {
    using enum RuleCase;
    return afterInserting(
        {RaftChoosesTimeout, RaftWaitsForCandidate, RaftWaitsForLeader, RaftYields, RaftStartsHeartbeats}, ruleCase);
}

/// Reads the number of a variant, and returns the encoded list of the rules that it turns off.
std::string convertNumberedVariant(Decoder& in) {
    using enum Rule;
    const std::vector<std::vector<Rule>> disabledRules{
        {},
        {ZabDurableAck},
        {PaxosReportVote},
        {PaxosDurablePromise},
        {PaxosMajority},
        {MultiPaxosRequestsInSlots},
        {RaftCurrentTerm},
        {RaftPreVote, RaftCheckQuorum},  // It was called basic Raft, but had no-op entries and ZooKeeper's clients.
        {RaftPreVote},
        {RaftCheckQuorum},
        {ZabLogDiff},
        {ZabDurableHistory},
        {ZabHistoryFirst},
        {ZabKeepProposals},
        {PaxosAcceptPromises},
    };
    const auto number = in.integer<std::uint8_t>();
    if (number >= disabledRules.size()) in.fail("unknown protocol variant");
    if (!in.ok()) return {};

    std::string out(1, static_cast<char>(disabledRules[number].size()));
    for (const Rule rule : disabledRules[number])
        Encoder(out).field(rule);
    return out;
}

/// Reads the encoded list of the rules that are off, and returns it with their current numbers.
std::string convertRuleList(Decoder& in) {
    constexpr unsigned CountMask = 0x3f;  // The other bits are flags.
    const auto head = in.integer<std::uint8_t>();
    std::string out(1, static_cast<char>(head));
    for (unsigned i = 0; i < (head & CountMask); ++i)
        Encoder(out).field(renumbered(static_cast<Rule>(in.integer<std::uint8_t>())));
    return out;
}

// --- Plain records ---------------------------------------------------------------------------------------------------

/// The size of each event's fields in a plain record, by event number. Unlike a packed record, a plain one does not
/// store its length. The size of a MessageSent excludes its content.
constexpr std::array<std::uint8_t, 87> PlainFieldBytes{
    5,  4, 5,  0,  0,  8,  12, 3,  17, 11, 10, 16, 8,  16, 11, 10, 17, 6,  6,  9, 1,  1,  22, 5,  4,  5,  5,  4, 12,
    17, 8, 12, 20, 20, 12, 24, 0,  5,  16, 24, 40, 16, 20, 17, 20, 20, 25, 25, 8, 20, 13, 15, 17, 4,  16, 14, 9, 3,
    9,  4, 8,  21, 17, 8,  12, 20, 12, 21, 13, 15, 13, 9,  21, 5,  12, 4,  12, 6, 16, 20, 37, 28, 26, 21, 1,  0, 48};
constexpr std::uint8_t MessageSentNumber = 11;
/// The position of MessageSent::kind among the bytes of that event's fields.
constexpr std::size_t MessageKindOffset = 2;

std::size_t plainContentBytes(MessageKind kind, Protocol protocol) {
    constexpr std::size_t SlotBytes = 24;
    switch (typeOf(kind).payload) {
        case MessagePayload::Vote:
            return 18;
        case MessagePayload::Packet:
            return 20;
        case MessagePayload::Ballot:
            return traitsOf(protocol).hasRequestLog ? SlotBytes : 22;
        case MessagePayload::Version:
            return 16;
        case MessagePayload::Slot:
            return SlotBytes;
    }
    return 0;
}

// --- Faults ----------------------------------------------------------------------------------------------------------

/// The numbers of the events that FaultChanged has replaced.
enum class RetiredEvent : std::uint8_t {
    NodeFrozen = 3,
    NodeThawed = 4,
    NodeSlowed = 5,
    ClockChanged = 6,
    LinkChanged = 7,
    HoldChanged = 8,
    LinkDelayed = 9,
    LinkClogged = 10,
    TimersHeld = 21,
    DiskChanged = 25,
    ClientLinkChanged = 79,
};

FaultChanged readLink(Decoder& in, FaultKind kind) {
    const NodeId from = NodeId::fromByte(in.integer<std::uint8_t>());
    const NodeId to = NodeId::fromByte(in.integer<std::uint8_t>());
    return {.kind = kind, .from = from, .to = to};
}

FaultChanged readHold(Decoder& in) {
    FaultChanged out = readLink(in, FaultKind::Hold);
    out.on = in.boolean();
    const bool matchesAnyKind = in.boolean();
    const auto kind = static_cast<MessageKind>(in.integer<std::uint8_t>());
    const Zxid zxid{in.integer<decltype(Zxid::value)>()};
    out.text.index = in.integer<std::uint32_t>();

    Fault filter;
    filter.setMessageFilter(matchesAnyKind ? std::nullopt : std::optional(kind),
                            zxid == Zxid{} ? std::nullopt : std::optional(zxid));
    out.amount = filter.amount;
    out.detail = filter.detail;
    return out;
}

FaultChanged readDisk(Decoder& in, NodeId node) {
    using enum FaultKind;
    constexpr std::array States{Disk, DiskFull, DiskFailing, DiskLying, DiskSlow, DiskHeld, DiskNoFiles, DiskShort};
    const auto state = in.integer<std::uint8_t>();
    if (state >= States.size()) in.fail("invalid disk state");
    const FaultKind kind = in.ok() ? States[state] : Disk;
    const auto factor = in.integer<std::uint32_t>();
    return {.kind = kind, .on = kind != Disk, .from = node, .amount = kind == DiskSlow ? factor : 0};
}

/// Reads the fields of an event of `node` at `time`. Returns nullopt if FaultChanged has not replaced that event.
std::optional<FaultChanged> readRetiredFault(Decoder& in, RetiredEvent event, NodeId node, VirtualTime time) {
    using enum FaultKind;
    FaultChanged out{.kind = Frozen, .from = node};
    switch (event) {
        case RetiredEvent::NodeFrozen:
            return out;
        case RetiredEvent::NodeThawed:
            out.on = false;
            return out;
        case RetiredEvent::NodeSlowed:
            out.kind = Slow;
            out.amount = in.integer<std::int64_t>();
            out.on = out.amount != 0;
            return out;
        case RetiredEvent::ClockChanged:
            out.kind = Clock;
            out.amount = in.integer<std::int64_t>();
            out.detail = in.integer<std::uint32_t>();
            out.on = out.amount != 0 || out.detail != typeOf(Drift).parameter.neutral;
            return out;
        case RetiredEvent::LinkChanged:
            out = readLink(in, Cut);
            out.on = in.boolean();
            return out;
        case RetiredEvent::HoldChanged:
            return readHold(in);
        case RetiredEvent::LinkDelayed:
            out = readLink(in, Delay);
            out.amount = in.integer<std::int64_t>();
            out.detail = in.integer<std::uint8_t>();
            out.on = out.amount != 0;
            return out;
        case RetiredEvent::LinkClogged:
            out = readLink(in, Clog);
            out.amount = in.integer<std::int64_t>();
            out.on = out.amount > time.us;
            return out;
        case RetiredEvent::TimersHeld:
            out.kind = Timers;
            out.on = in.boolean();
            return out;
        case RetiredEvent::DiskChanged:
            return readDisk(in, node);
        case RetiredEvent::ClientLinkChanged:
            out = {.kind = ClientLink};
            out.text.index = in.integer<std::uint32_t>();
            out.amount = in.integer<std::int64_t>();
            out.detail = in.integer<std::int64_t>();
            out.on = out.clientFault().isActive();
            return out;
    }
    return std::nullopt;
}

}  // namespace

EnsembleSettings Migration::readSettings(Decoder& in) const {
    if (m_version >= SlackVersion) return in.settings(in.boolean());

    constexpr std::uint32_t CoverageVersion = 2;  // Only traces with a coverage had this version.
    const bool hasCoverage = m_version < CoverageFlagVersion ? m_version == CoverageVersion : in.boolean();
    const std::size_t begin = in.at();
    const std::string converted = convertSettings(in, hasCoverage);
    Decoder current(converted, 0);
    EnsembleSettings out = current.settings(hasCoverage);
    if (!current.ok()) in.fail(current.error().text.english, begin);

    // The limits of real servers included their slack.
    TimeLimits& limits = out.timeLimits;
    if (m_hasRealServers && limits.initLimit > 0 && limits.syncLimit > 0) {
        limits.slackTicks = 1;
        --limits.initLimit;
        --limits.syncLimit;
    }
    return out;
}

std::string Migration::convertSettings(Decoder& in, bool hasCoverage) const {
    // The sizes of the parts that have not changed, from the grammar of `settings` in trace-formats.md.
    constexpr std::size_t NodeSetBytes = 8;
    constexpr std::size_t WeightBytes = 5;
    constexpr std::size_t TimeLimitBytes = 40;
    constexpr std::size_t CounterAndProtocolBytes = 9;
    constexpr std::size_t RoleAndStoreBytes = 19;
    constexpr std::size_t CoverageBytes = 3;

    std::string out;
    copyBytes(in, 2 * NodeSetBytes, out);
    copyList(in, WeightBytes, out);
    copyList(in, NodeSetBytes, out);
    copyBytes(in, TimeLimitBytes, out);
    Encoder(out).field(TimeLimits().slackTicks);
    copyBytes(in, CounterAndProtocolBytes, out);
    out += m_version < RuleListVersion ? convertNumberedVariant(in) : convertRuleList(in);
    copyBytes(in, RoleAndStoreBytes + (hasCoverage ? CoverageBytes : 0), out);
    return out;
}

Migration::RecordList Migration::readRecordList(Decoder& in) const {
    constexpr std::uint32_t PackedFlag = 1U << 31U;
    const auto count = in.integer<std::uint32_t>();
    if (m_version >= OnlyPackedVersion) return {.count = count, .isPacked = true};
    return {.count = count & ~PackedFlag, .isPacked = (count & PackedFlag) != 0};
}

std::string Migration::readPlainRecord(Decoder& in, Protocol protocol) {
    constexpr std::size_t FieldsOffset = sizeof(RecordPacker::Prefix) + 2;  // The node and the number come first.
    std::string out;
    copyBytes(in, FieldsOffset, out);
    const auto number = static_cast<std::uint8_t>(out.back());
    if (number >= PlainFieldBytes.size()) return out;

    copyBytes(in, PlainFieldBytes[number], out);
    if (number != MessageSentNumber) return out;

    const auto kind = static_cast<MessageKind>(out[FieldsOffset + MessageKindOffset]);
    if (kind <= LastMessageKind) copyBytes(in, plainContentBytes(kind, protocol), out);
    return out;
}

std::string Migration::convertEvent(std::string_view bytes, VirtualTime time) {
    Decoder in(bytes, 0);
    const NodeId node = NodeId::fromByte(in.integer<std::uint8_t>());
    const auto event = static_cast<RetiredEvent>(in.integer<std::uint8_t>());
    const std::optional<FaultChanged> fault = readRetiredFault(in, event, node, time);
    if (!fault || !in.ok()) return std::string(bytes);

    std::string out;
    Encoder(out).event({.seq = 0, .at = time, .node = node, .event = *fault});
    return out;
}

void Migration::convertRecord(Record& record, SegmentTables& tables) const {
    auto* applied = std::get_if<RuleApplied>(&record.event);
    if (applied && m_version < RaftTimerRulesVersion) applied->ruleCase = renumbered(applied->ruleCase);

    if (m_version >= DurationsVersion) return;

    auto* fault = std::get_if<FaultChanged>(&record.event);
    if (fault && fault->kind == FaultKind::DiskSlow && fault->on) fault->amount = syncDelayOf(fault->amount).us;

    const auto* issued = as<CommandIssued>(record);
    const TextDefinition* text = issued ? tables.find(issued->text) : nullptr;
    if (text && !text->entry.isParsed) tables.replace(text->ref, convertCommand(text->entry.text.english));
}

void Migration::convertSegment(Segment& segment) const {
    if (m_version < ClientNamesVersion) addLegacyClientNames(segment);
}

std::string Migration::convertCommand(const std::string& text) const {
    const bool isDiskCommand = text.starts_with("disk ");
    if (m_version >= DurationsVersion || !(isDiskCommand || text.starts_with("client "))) return text;

    const auto tokens = command::tokenize(text);
    if (!tokens) return text;

    // The number follows `disk NODES slow` or `client NAME: create -t`. Data that reads "-t" is always quoted.
    const auto isKeyword = [isDiskCommand](const command::Token& token) {
        return !token.quoted && token.text == (isDiskCommand ? "slow" : "-t");
    };
    const auto keyword = std::ranges::find_if(*tokens, isKeyword);
    if (tokens->end() - keyword < 2) return text;

    const command::Token& argument = keyword[1];
    const auto number = parseInteger<std::int64_t>(argument.text);
    if (!number) return text;

    const std::string duration = isDiskCommand ? formatDuration(syncDelayOf(*number)) : argument.text + "ms";
    return std::string(text).replace(static_cast<std::size_t>(argument.column - 1), argument.text.size(), duration);
}

VirtualTime Migration::syncDelayOf(std::int64_t factor) const {
    // A server applied the factor to a nominal sync, and the simulator to its own. The header does not have the
    // simulator's sync time, so this is its default.
    constexpr std::int64_t ServerSyncMs = 1;
    constexpr std::int64_t SimulatedSyncMs = 2;
    constexpr std::int64_t MinFactor = 2;
    constexpr std::int64_t MaxFactor = 100'000;

    const std::int64_t addedSyncs = std::clamp(factor, MinFactor, MaxFactor) - 1;
    return VirtualTime::ofMs(addedSyncs * (m_hasRealServers ? ServerSyncMs : SimulatedSyncMs));
}

}  // namespace qs::trace
