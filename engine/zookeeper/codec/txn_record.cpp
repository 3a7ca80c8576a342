#include "engine/zookeeper/codec/txn_record.h"

#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/zookeeper/codec/jute.h"

namespace qs::codec {

namespace {

// Every transaction type needs a TypeOf() and a write() overload, or encoding does not compile. The compiler cannot
// detect a type that is missing from readBody() or readPart().

constexpr overload TypeOf{
    [](const tree::CreateTxn& b) {
        if (b.kind == tree::ZnodeKind::Container) return TxnType::CreateContainer;
        return b.kind == tree::ZnodeKind::Ttl ? TxnType::CreateTtl : TxnType::Create;
    },
    [](const tree::DeleteTxn& b) { return b.container ? TxnType::DeleteContainer : TxnType::Delete; },
    [](const tree::SetDataTxn&) { return TxnType::SetData; },
    [](const tree::ReconfigTxn&) { return TxnType::Reconfig; },
    [](const tree::SetAclTxn&) { return TxnType::SetAcl; },
    [](const tree::CheckTxn&) { return TxnType::Check; },
    [](const tree::CreateSessionTxn&) { return TxnType::CreateSession; },
    [](const tree::CloseSessionTxn&) { return TxnType::CloseSession; },
    [](const tree::ErrorTxn&) { return TxnType::Error; },
    [](const tree::MultiTxn&) { return TxnType::Multi; },
};

void write(Writer& w, const tree::CreateTxn& b) {
    w.string(b.path);
    w.buffer(b.data);
    w.acl(*b.acl);
    if (TypeOf(b) == TxnType::Create) w.boolean(b.kind == tree::ZnodeKind::Ephemeral);
    w.i32(b.parentCversion);
    if (b.kind == tree::ZnodeKind::Ttl) w.i64(b.ttlMs);
}
tree::CreateTxn readCreate(Reader& r, tree::ZnodeKind kind) {
    tree::CreateTxn b{.path = r.string(), .data = r.buffer(), .acl = tree::makeAcl(r.acl()), .kind = kind};
    if (kind == tree::ZnodeKind::Persistent && r.boolean()) b.kind = tree::ZnodeKind::Ephemeral;
    b.parentCversion = r.i32();
    if (kind == tree::ZnodeKind::Ttl) b.ttlMs = r.i64();
    return b;
}

void write(Writer& w, const tree::DeleteTxn& b) {
    w.string(b.path);
}

void write(Writer& w, const tree::SetDataTxn& b) {
    w.string(b.path);
    w.buffer(b.data);
    w.i32(b.version);
}
tree::SetDataTxn readSetDataTxn(Reader& r) {
    return {.path = r.string(), .data = r.buffer(), .version = r.i32()};
}

void write(Writer& w, const tree::ReconfigTxn& b) {
    write(w, b.asSetData());
}
tree::ReconfigTxn readReconfigTxn(Reader& r) {
    tree::SetDataTxn b = readSetDataTxn(r);
    if (b.path != tree::ConfigPath) r.setError("reconfig transaction has the wrong path");
    return {std::move(b.data)};
}

void write(Writer& w, const tree::SetAclTxn& b) {
    w.string(b.path);
    w.acl(*b.acl);
    w.i32(b.version);
}

void write(Writer& w, const tree::CheckTxn& b) {
    w.string(b.path);
    w.i32(b.version);
}

void write(Writer& w, const tree::CreateSessionTxn& b) {
    w.i32(b.timeoutMs);
}

void write(Writer& w, const tree::CloseSessionTxn& b) {
    w.strings(b.paths);
}
/// ZooKeeper writes no record before 3.6, or if closeSessionTxn.enabled=false. Since 3.6, a digest follows the header,
/// and it must not be misread as a list of two empty paths.
tree::CloseSessionTxn readCloseSession(Reader& r) {
    Reader ahead = r;
    const bool onlyDigest = r.remaining() == DigestBytes && ahead.i32() == DigestVersion;
    if (r.remaining() == 0 || onlyDigest) return {};
    return {r.strings()};
}

void write(Writer& w, const tree::ErrorTxn& b) {
    w.i32(static_cast<std::int32_t>(b.code));
}

/// Reads a record whose type can appear both standalone and in a multi. Returns false for any other type.
template <class Body>
bool readPart(Reader& r, TxnType type, Body& body) {
    switch (type) {
        case TxnType::Create:
        case TxnType::Create2:
            body = readCreate(r, tree::ZnodeKind::Persistent);
            return true;
        case TxnType::CreateContainer:
            body = readCreate(r, tree::ZnodeKind::Container);
            return true;
        case TxnType::CreateTtl:
            body = readCreate(r, tree::ZnodeKind::Ttl);
            return true;
        case TxnType::Delete:
        case TxnType::DeleteContainer:
            body = tree::DeleteTxn{r.string(), type == TxnType::DeleteContainer};
            return true;
        case TxnType::SetData:
            body = readSetDataTxn(r);
            return true;
        case TxnType::Error:
            body = tree::ErrorTxn{static_cast<tree::ErrorCode>(r.i32())};
            return true;
        default:
            return false;
    }
}

void write(Writer& w, const tree::MultiTxn& b) {
    w.i32(static_cast<std::int32_t>(b.parts.size()));
    for (const tree::TxnPart& part : b.parts) {
        std::visit(
            [&w](const auto& body) {
                w.i32(static_cast<std::int32_t>(TypeOf(body)));
                Writer record;
                write(record, body);
                w.buffer(tree::Data(record.bytes()));
            },
            part);
    }
}
tree::MultiTxn readMultiTxn(Reader& r) {
    tree::MultiTxn b;
    for (std::int32_t n = r.i32(); n > 0 && r.ok(); --n) {
        const auto type = static_cast<TxnType>(r.i32());
        const tree::Data record = r.buffer();
        Reader inner(record ? *record : std::string_view());
        tree::TxnPart part;
        if (type == TxnType::Check) {
            part = tree::CheckTxn{.path = inner.string(), .version = inner.i32()};
        } else if (!readPart(inner, type, part)) {
            r.setError("unknown operation type in multi");
        }
        if (!inner.ok() || inner.remaining() > 0) r.setError("multi operation length does not match its record");
        b.parts.push_back(std::move(part));
    }
    return b;
}

/// Reads the record of a transaction. Returns false when the type is unknown.
bool readBody(Reader& r, TxnType type, tree::TxnBody& body) {
    switch (type) {
        case TxnType::SetAcl:
            body = tree::SetAclTxn{.path = r.string(), .acl = tree::makeAcl(r.acl()), .version = r.i32()};
            return true;
        case TxnType::Reconfig:
            body = readReconfigTxn(r);
            return true;
        case TxnType::Multi:
            body = readMultiTxn(r);
            return true;
        case TxnType::CreateSession:
            body = tree::CreateSessionTxn{r.i32()};
            return true;
        case TxnType::CloseSession:
            body = readCloseSession(r);
            return true;
        default:
            return readPart(r, type, body);
    }
}

/// Returns the combined size of the path and data of a create or setData, or 0 for other types.
std::size_t payloadSize(const tree::TxnBody& body) {
    if (const auto* create = std::get_if<tree::CreateTxn>(&body)) return create->path.size() + create->data.size();
    if (const auto* set = std::get_if<tree::SetDataTxn>(&body)) return set->path.size() + set->data.size();
    return 0;
}

}  // namespace

std::string encodeTxn(const tree::Txn& txn) {
    constexpr std::size_t TypicalOverhead = 96;  // a create with one ACL entry, excluding path and data
    Writer w;
    w.reserve(TypicalOverhead + payloadSize(txn.body));
    w.i64(txn.session.value);
    w.i32(txn.cxid);
    w.zxid(txn.zxid);
    w.i64(txn.timeMs);
    std::visit(
        [&w](const auto& body) {
            w.i32(static_cast<std::int32_t>(TypeOf(body)));
            write(w, body);
        },
        txn.body);
    if (txn.treeDigest != 0 && !std::holds_alternative<tree::ErrorTxn>(txn.body)) {
        w.i32(DigestVersion);
        w.i64(static_cast<std::int64_t>(txn.treeDigest));
    }
    return w.take();
}

Result<tree::Txn> decodeTxn(std::string_view entry, std::string_view* rest) {
    Reader r(entry);
    tree::Txn txn;
    txn.session = SessionId{r.i64()};
    txn.cxid = r.i32();
    txn.zxid = r.zxid();
    txn.timeMs = r.i64();
    const std::size_t typeAt = r.offset();
    const std::int32_t type = r.i32();
    if (!r.ok()) return r.error("transaction header");
    if (!readBody(r, static_cast<TxnType>(type), txn.body))
        return errorAtByte(typeAt, fmt::format("unknown transaction type {}", type));
    const std::size_t tooMany = rest ? DigestBytes : 1;
    if (r.ok() && r.remaining() >= tooMany) {
        const std::size_t digestAt = r.offset();
        const std::int32_t version = r.i32();
        txn.treeDigest = static_cast<std::uint64_t>(r.i64());
        // Digests of other versions use an unknown algorithm, so treat them as absent.
        if (version != DigestVersion) txn.treeDigest = 0;
        if (r.ok() && r.remaining() >= tooMany)
            return errorAtByte(r.offset(), fmt::format("trailing data after the digest at byte {}", digestAt));
    }
    if (!r.ok()) return r.error("transaction");
    if (rest) *rest = entry.substr(r.offset());
    return txn;
}

}  // namespace qs::codec
