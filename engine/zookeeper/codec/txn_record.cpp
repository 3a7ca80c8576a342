#include "engine/zookeeper/codec/txn_record.h"

#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/zookeeper/codec/jute.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::codec {

namespace {

// Encoding fails to compile unless every transaction type has a TypeOf() overload and a write() overload. However, the
// compiler cannot detect a type that is missing from readBody() or readPart().

constexpr overload TypeOf{
    [](const tree::CreateTxn& b) {
        if (b.kind == tree::ZnodeKind::Container) return TxnType::CreateContainer;
        return b.kind == tree::ZnodeKind::Ttl ? TxnType::CreateTtl : TxnType::Create;
    },
    [](const tree::DeleteTxn& b) { return b.isAutomaticCleanup ? TxnType::DeleteContainer : TxnType::Delete; },
    [](const tree::SetDataTxn&) { return TxnType::SetData; },
    [](const tree::ReconfigTxn&) { return TxnType::Reconfig; },
    [](const tree::SetAclTxn&) { return TxnType::SetAcl; },
    [](const tree::CheckTxn&) { return TxnType::Check; },
    [](const tree::CreateSessionTxn&) { return TxnType::CreateSession; },
    [](const tree::CloseSessionTxn&) { return TxnType::CloseSession; },
    [](const tree::ErrorTxn&) { return TxnType::Error; },
    [](const tree::MultiTxn&) { return TxnType::Multi; },
};

std::string readPath(JuteReader& r) {
    std::string path = r.readString();
    if (const char* problem = tree::validatePathStructure(path)) r.setError(problem);
    return path;
}

/// Checks the path of a znode that is created or deleted.
void checkChildPath(JuteReader& r, std::string_view path) {
    if (const char* problem = tree::validatePathStructure(path)) r.setError(problem);
    if (path == "/") r.setError("the root znode cannot be created or deleted");
}

std::string readChildPath(JuteReader& r) {
    std::string path = r.readString();
    checkChildPath(r, path);
    return path;
}

/// The members of these transactions are the fields of their record.
void write(JuteWriter& w, const OneOf<tree::SetDataTxn, tree::CheckTxn, tree::CreateSessionTxn, tree::CloseSessionTxn,
                                      tree::ErrorTxn> auto& b) {
    w.write(b);
}

void write(JuteWriter& w, const tree::CreateTxn& b) {
    w.write(b.path, b.data, *b.acl);
    if (TypeOf(b) == TxnType::Create) w.write(b.kind == tree::ZnodeKind::Ephemeral);
    w.write(b.parentCversion);
    if (b.kind == tree::ZnodeKind::Ttl) w.write(b.ttlMs);
}
tree::CreateTxn readCreate(JuteReader& r, tree::ZnodeKind kind) {
    tree::CreateTxn b{
        .path = readChildPath(r), .data = r.readBuffer(), .acl = tree::makeAcl(r.readAcl()), .kind = kind};
    if (kind == tree::ZnodeKind::Persistent && r.readBool()) b.kind = tree::ZnodeKind::Ephemeral;
    b.parentCversion = r.readInt32();
    if (kind == tree::ZnodeKind::Ttl) b.ttlMs = r.readInt64();
    return b;
}

void write(JuteWriter& w, const tree::DeleteTxn& b) {
    w.write(b.path);
}

tree::SetDataTxn readSetDataTxn(JuteReader& r) {
    return {.path = readPath(r), .data = r.readBuffer(), .version = r.readInt32()};
}

void write(JuteWriter& w, const tree::ReconfigTxn& b) {
    write(w, b.asSetData());
}
tree::ReconfigTxn readReconfigTxn(JuteReader& r) {
    tree::SetDataTxn b = readSetDataTxn(r);
    if (b.path != tree::ConfigZnodePath) r.setError("reconfig transaction has the wrong path");
    return {std::move(b.data)};
}

void write(JuteWriter& w, const tree::SetAclTxn& b) {
    w.write(b.path, *b.acl, b.version);
}

/// Reads a closeSession record, which ZooKeeper omits before version 3.6 or if closeSessionTxn.enabled is false. With
/// that setting, the digest directly follows the header and must not be misread as a list of two empty paths.
tree::CloseSessionTxn readCloseSession(JuteReader& r) {
    JuteReader ahead = r;
    const bool onlyDigest = r.remaining() == DigestBytes && ahead.readInt32() == DigestVersion;
    if (r.remaining() == 0 || onlyDigest) return {};
    tree::CloseSessionTxn b{r.readStrings()};
    for (const std::string& path : b.paths)
        checkChildPath(r, path);
    return b;
}

/// Reads a record whose type can appear both standalone and in a multi. Returns false for any other type.
template <class Body>
bool readPart(JuteReader& r, TxnType type, Body& body) {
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
            body = tree::DeleteTxn{readChildPath(r), type == TxnType::DeleteContainer};
            return true;
        case TxnType::SetData:
            body = readSetDataTxn(r);
            return true;
        case TxnType::Error:
            body = tree::ErrorTxn{static_cast<tree::ErrorCode>(r.readInt32())};
            return true;
        default:
            return false;
    }
}

void write(JuteWriter& w, const tree::MultiTxn& b) {
    w.writeCount(b.parts.size());
    for (const tree::TxnPart& part : b.parts) {
        std::visit(
            [&w](const auto& body) {
                w.writeInt32(static_cast<std::int32_t>(TypeOf(body)));
                JuteWriter record;
                write(record, body);
                w.write(tree::Data(record.bytes()));
            },
            part);
    }
}
tree::MultiTxn readMultiTxn(JuteReader& r) {
    tree::MultiTxn b;
    for (std::int32_t n = r.readInt32(); n > 0 && r.ok(); --n) {
        const auto type = static_cast<TxnType>(r.readInt32());
        const tree::Data record = r.readBuffer();
        JuteReader inner(record ? *record : std::string_view());
        tree::TxnPart part;
        if (type == TxnType::Check) {
            part = tree::CheckTxn{.path = readPath(inner), .version = inner.readInt32()};
        } else if (type == TxnType::Error && inner.remaining() > sizeof(std::int32_t)) {
            // When Apache ZooKeeper applies a failed multi, it changes the type of the other operations but keeps their
            // records (DataTree.processTxn). A later DIFF carries that form.
            b.parts.emplace_back(tree::ErrorTxn{});
            continue;
        } else if (!readPart(inner, type, part)) {
            r.setError("unknown operation type in multi");
        }
        if (!inner.ok() || inner.remaining() > 0) r.setError("multi operation has an invalid record");
        b.parts.push_back(std::move(part));
    }
    return b;
}

/// Reads the record of a transaction. Returns false when the type is unknown.
bool readBody(JuteReader& r, TxnType type, tree::TxnBody& body) {
    switch (type) {
        case TxnType::SetAcl:
            body = tree::SetAclTxn{.path = readPath(r), .acl = tree::makeAcl(r.readAcl()), .version = r.readInt32()};
            return true;
        case TxnType::Reconfig:
            body = readReconfigTxn(r);
            return true;
        case TxnType::Multi:
            body = readMultiTxn(r);
            return true;
        case TxnType::CreateSession:
            body = tree::CreateSessionTxn{r.readInt32()};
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

std::size_t estimateTxnBytes(const tree::Txn& txn) {
    // The approximate size of a create transaction with one ACL entry, excluding its path and data.
    constexpr std::size_t TypicalOverhead = 112;
    return TypicalOverhead + payloadSize(txn.body);
}

void writeTxn(JuteWriter& w, const tree::Txn& txn) {
    const auto type = static_cast<std::int32_t>(std::visit(TypeOf, txn.body));
    w.write(txn.session.value, txn.cxid, txn.zxid.value, txn.timeMs, type);
    std::visit([&w](const auto& body) { write(w, body); }, txn.body);
    if (txn.treeDigest != 0 && !std::holds_alternative<tree::ErrorTxn>(txn.body))
        w.write(DigestVersion, txn.treeDigest);
}

std::string encodeTxn(const tree::Txn& txn) {
    JuteWriter w;
    w.reserve(estimateTxnBytes(txn));
    writeTxn(w, txn);
    return w.take();
}

Result<tree::Txn> decodeTxn(std::string_view entry, std::string_view* rest) {
    JuteReader r(entry);
    tree::Txn txn;
    txn.session = SessionId{r.readInt64()};
    txn.cxid = r.readInt32();
    txn.zxid = r.readZxid();
    txn.timeMs = r.readInt64();
    const std::size_t typeAt = r.offset();
    const std::int32_t type = r.readInt32();
    if (!r.ok()) return r.error("transaction header");
    if (!readBody(r, static_cast<TxnType>(type), txn.body))
        return errorAtByte(typeAt, fmt::format("unknown transaction type {}", type));
    const std::size_t tooMany = rest ? DigestBytes : 1;
    if (r.ok() && r.remaining() >= tooMany) {
        const std::size_t digestAt = r.offset();
        const std::int32_t version = r.readInt32();
        txn.treeDigest = r.readUint64();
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
