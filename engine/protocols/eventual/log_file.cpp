#include "engine/protocols/eventual/log_file.h"

#include <optional>

#include "engine/base/little_endian.h"
#include "engine/protocols/common/record_log.h"
#include "engine/zookeeper/codec/txn_record.h"

namespace qs::eventual {

namespace {

constexpr std::string_view LogMagic = "QSSTORE1";

/// Reads values from the front of a buffer. Reading past the end sets `ok` to false.
struct ByteReader {
    std::string_view remaining;
    bool ok = true;

    template <class T>
    T number() {
        return static_cast<T>(readLittleEndian(take(sizeof(T))));
    }
    std::string_view take(std::size_t count) {
        ok = ok && count <= remaining.size();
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

/// Decodes a set of siblings. Returns nullopt if it is malformed.
std::optional<VersionSet> readSiblings(ByteReader& in) {
    VersionSet out;
    for (auto left = in.number<std::uint16_t>(); left > 0 && in.ok; --left) {
        const NodeId server{in.number<std::uint16_t>()};
        out.versionVector[server] = in.number<std::uint32_t>();
    }
    while (in.ok && !in.remaining.empty()) {
        auto txn = codec::decodeTxn(in.take(in.number<std::uint32_t>()));
        if (!in.ok || !txn || tree::pathOf(txn->body).empty()) return std::nullopt;
        const bool isOther = !out.versions.empty() && tree::pathOf(txn->body) != tree::pathOf(out.newest()->body);
        if (isOther) return std::nullopt;
        out.versions.push_back(std::make_shared<const tree::Txn>(std::move(txn).value()));
    }
    return in.ok && !out.versionVector.empty() && !out.versions.empty() ? std::optional(out) : std::nullopt;
}

/// Applies one record. Returns false if it is malformed.
bool applyRecord(std::string_view content, Durable& state) {
    ByteReader in{content};
    switch (in.number<char>()) {
        case 'V': {
            auto txn = codec::decodeTxn(in.remaining);
            if (!txn || tree::pathOf(txn->body).empty()) return false;
            eventual::apply(SaveVersions{std::make_shared<const tree::Txn>(std::move(txn).value())}, state);
            return true;
        }
        case 'B': {
            const std::optional<VersionSet> known = readSiblings(in);
            if (known) eventual::apply(SaveVersions{*known}, state);
            return known.has_value();
        }
        case 'F': {
            const Timestamp upTo = in.stamp();
            const bool everywhere = in.number<std::uint8_t>() != 0;
            if (in.ok) eventual::apply(PurgeTombstones{upTo, everywhere}, state);
            return in.ok;
        }
        case 'S': {
            const Timestamp settled = in.stamp();
            const Timestamp newest = in.stamp();
            const auto counter = in.number<std::uint32_t>();
            if (!in.ok) return false;
            state.stableUpTo = settled;
            state.newestTimestamp = std::max(state.newestTimestamp, newest);
            state.maxCounter = std::max(state.maxCounter, counter);
            return true;
        }
        default:
            return false;
    }
}

}  // namespace

std::string encodeRecord(const DurableOp& op) {
    if (const auto* saved = std::get_if<SaveVersions>(&op)) {
        const VersionSet& known = saved->versionSet;
        if (known.versionVector.empty()) return protocols::encodeRecord('V' + codec::encodeTxn(*known.newest()));
        std::string content = "B";
        appendLittleEndian(content, static_cast<std::uint16_t>(known.versionVector.size()));
        for (const auto& [server, counter] : known.versionVector) {
            appendLittleEndian(content, server.value);
            appendLittleEndian(content, counter);
        }
        for (const tree::TxnPtr& version : known.versions)
            content += protocols::encodeRecord(codec::encodeTxn(*version));
        return protocols::encodeRecord(content);
    }
    const auto& forget = std::get<PurgeTombstones>(op);
    std::string content = "F";
    appendStamp(content, forget.cutoff);
    appendLittleEndian(content, static_cast<std::uint8_t>(forget.isFullyReplicated ? 1 : 0));
    return protocols::encodeRecord(content);
}

std::string encodeState(const Durable& state) {
    std::string stamps = "S";
    appendStamp(stamps, state.stableUpTo);
    appendStamp(stamps, state.newestTimestamp);
    appendLittleEndian(stamps, state.maxCounter);
    std::string records = protocols::encodeRecord(stamps);
    state.versions.forEach([&](const VersionSet& known) { records += encodeRecord(SaveVersions{known}); });
    return std::string(LogMagic) + protocols::encodeRecordBatch(records);
}

Result<DecodedLog> decodeLog(std::string_view bytes) {
    if (!bytes.starts_with(LogMagic)) return Error{StoreFileName, "not an AP store log file"};
    DecodedLog out;
    const auto apply = [&out](std::string_view content) { return applyRecord(content, out.state); };
    const auto validBytes = protocols::readRecordLog(bytes, LogMagic.size(), StoreFileName, apply);
    if (!validBytes) return validBytes.error();
    out.validBytes = *validBytes;
    return out;
}

}  // namespace qs::eventual
