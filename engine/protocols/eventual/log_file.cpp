#include "engine/protocols/eventual/log_file.h"

#include <optional>

#include "engine/base/little_endian.h"
#include "engine/protocols/common/record_log.h"
#include "engine/zookeeper/codec/txn_record.h"

namespace qs::eventual {

namespace {

constexpr std::string_view LogMagic = "QSSTORE1";

/// The first byte of a record's content. log_file.h gives the layouts.
constexpr char VersionTag = 'V';
constexpr char SiblingsTag = 'B';
constexpr char PurgeTag = 'F';
constexpr char StampsTag = 'S';

/// Reads values from the front of a buffer. Reading past the end sets `ok` to false.
struct ByteReader {
    std::string_view remaining;
    bool ok = true;

    template <class T>
    T number() {
        return static_cast<T>(readLittleEndian(take(sizeof(T))));
    }
    std::string_view take(std::size_t count) {
        if (count > remaining.size()) ok = false;
        if (!ok) return {};

        const std::string_view out = remaining.substr(0, count);
        remaining.remove_prefix(count);
        return out;
    }
    Timestamp stamp() {
        Timestamp out;
        out.timeMs = number<std::int64_t>();
        out.counter = number<std::uint32_t>();
        out.node = NodeId{number<std::uint16_t>()};
        return out;
    }
};

void appendStamp(std::string& out, const Timestamp& stamp) {
    appendLittleEndian(out, stamp.timeMs);
    appendLittleEndian(out, stamp.counter);
    appendLittleEndian(out, stamp.node.value);
}

/// Decodes one version. Returns null if it is malformed or is not a write to a single znode.
tree::TxnPtr decodeVersion(std::string_view bytes) {
    auto txn = codec::decodeTxn(bytes);
    if (!txn || tree::pathOf(txn->body).empty()) return nullptr;
    return std::make_shared<const tree::Txn>(std::move(txn).value());
}

/// Decodes a set of siblings. Returns nullopt if it is malformed.
std::optional<VersionSet> readSiblings(ByteReader& in) {
    VersionSet siblings;
    const auto serverCount = in.number<std::uint16_t>();
    for (int i = 0; i < serverCount && in.ok; ++i) {
        const NodeId server{in.number<std::uint16_t>()};
        siblings.versionVector[server] = in.number<std::uint32_t>();
    }

    while (in.ok && !in.remaining.empty()) {
        const auto length = in.number<std::uint32_t>();
        tree::TxnPtr version = decodeVersion(in.take(length));
        if (!version) return std::nullopt;

        const bool isOfOtherZnode =
            !siblings.versions.empty() && tree::pathOf(version->body) != tree::pathOf(siblings.newest()->body);
        if (isOfOtherZnode) return std::nullopt;
        siblings.versions.push_back(std::move(version));
    }

    const bool isComplete = in.ok && !siblings.versionVector.empty() && !siblings.versions.empty();
    if (!isComplete) return std::nullopt;
    return siblings;
}

/// Applies one record. Returns false if it is malformed.
bool applyRecord(std::string_view content, Durable& state) {
    ByteReader in{content};
    switch (in.number<char>()) {
        case VersionTag: {
            const tree::TxnPtr version = decodeVersion(in.remaining);
            if (!version) return false;

            eventual::apply(SaveVersions{version}, state);
            return true;
        }
        case SiblingsTag: {
            const std::optional<VersionSet> siblings = readSiblings(in);
            if (!siblings) return false;

            eventual::apply(SaveVersions{*siblings}, state);
            return true;
        }
        case PurgeTag: {
            const Timestamp cutoff = in.stamp();
            const bool isFullyReplicated = in.number<std::uint8_t>() != 0;
            if (!in.ok) return false;

            eventual::apply(PurgeTombstones{cutoff, isFullyReplicated}, state);
            return true;
        }
        case StampsTag: {
            const Timestamp stableUpTo = in.stamp();
            const Timestamp newest = in.stamp();
            const auto counter = in.number<std::uint32_t>();
            if (!in.ok) return false;

            state.stableUpTo = stableUpTo;
            state.newestTimestamp = std::max(state.newestTimestamp, newest);
            state.maxCounter = std::max(state.maxCounter, counter);
            return true;
        }
        default:
            return false;
    }
}

std::string encodeVersions(const VersionSet& versionSet) {
    const bool isLastWriterWins = versionSet.versionVector.empty();
    if (isLastWriterWins) return VersionTag + codec::encodeTxn(*versionSet.newest());

    std::string content{SiblingsTag};
    appendLittleEndian(content, static_cast<std::uint16_t>(versionSet.versionVector.size()));
    for (const auto& [server, counter] : versionSet.versionVector) {
        appendLittleEndian(content, server.value);
        appendLittleEndian(content, counter);
    }

    for (const tree::TxnPtr& version : versionSet.versions)
        protocols::appendRecord(content, codec::encodeTxn(*version));
    return content;
}

std::string encodePurge(const PurgeTombstones& purge) {
    std::string content{PurgeTag};
    appendStamp(content, purge.cutoff);
    appendLittleEndian(content, static_cast<std::uint8_t>(purge.isFullyReplicated));
    return content;
}

std::string encodeStamps(const Durable& state) {
    std::string content{StampsTag};
    appendStamp(content, state.stableUpTo);
    appendStamp(content, state.newestTimestamp);
    appendLittleEndian(content, state.maxCounter);
    return content;
}

}  // namespace

std::string encodeRecord(const DurableOp& op) {
    if (const auto* saved = std::get_if<SaveVersions>(&op))
        return protocols::encodeRecord(encodeVersions(saved->versionSet));
    return protocols::encodeRecord(encodePurge(std::get<PurgeTombstones>(op)));
}

std::string encodeState(const Durable& state) {
    std::string records = protocols::encodeRecord(encodeStamps(state));
    state.versions.forEach([&](const VersionSet& known) { protocols::appendRecord(records, encodeVersions(known)); });
    return std::string(LogMagic) + protocols::encodeRecordBatch(records);
}

Result<DecodedLog> decodeLog(std::string_view bytes) {
    if (!bytes.starts_with(LogMagic)) return Error{StoreFileName, "not an AP store log file"};

    DecodedLog out;
    const auto apply = [&out](std::string_view content) { return applyRecord(content, out.state); };
    const auto validBytes = protocols::readRecordLog(bytes, LogMagic.size(), StoreFileName, apply);
    QS_TRY(validBytes);

    out.validBytes = *validBytes;
    return out;
}

}  // namespace qs::eventual
