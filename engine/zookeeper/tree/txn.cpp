#include "engine/zookeeper/tree/txn.h"

#include <libdeflate.h>

#include <algorithm>
#include <array>
#include <utility>

#include "engine/base/check.h"
#include "engine/base/overload.h"
#include "engine/zookeeper/tree/content_hash.h"
#include "engine/zookeeper/tree/path_pattern.h"

namespace qs::tree {

namespace {

constexpr std::array<std::pair<ErrorCode, std::string_view>, 30> ErrorNames{{
    {ErrorCode::Ok, "ok"},
    {ErrorCode::SystemError, "SystemError"},
    {ErrorCode::RuntimeInconsistency, "RuntimeInconsistency"},
    {ErrorCode::DataInconsistency, "DataInconsistency"},
    {ErrorCode::MarshallingError, "MarshallingError"},
    {ErrorCode::Unimplemented, "Unimplemented"},
    {ErrorCode::BadArguments, "BadArguments"},
    {ErrorCode::UnknownSession, "UnknownSession"},
    {ErrorCode::NewConfigNoQuorum, "NewConfigNoQuorum"},
    {ErrorCode::ReconfigInProgress, "ReconfigInProgress"},
    {ErrorCode::ApiError, "ApiError"},
    {ErrorCode::NoNode, "NoNode"},
    {ErrorCode::NoAuth, "NoAuth"},
    {ErrorCode::BadVersion, "BadVersion"},
    {ErrorCode::NoChildrenForEphemerals, "NoChildrenForEphemerals"},
    {ErrorCode::NodeExists, "NodeExists"},
    {ErrorCode::NotEmpty, "NotEmpty"},
    {ErrorCode::SessionExpired, "SessionExpired"},
    {ErrorCode::InvalidCallback, "InvalidCallback"},
    {ErrorCode::InvalidAcl, "InvalidACL"},
    {ErrorCode::AuthFailed, "AuthFailed"},
    {ErrorCode::SessionMoved, "SessionMoved"},
    {ErrorCode::NotReadOnly, "NotReadOnly"},
    {ErrorCode::EphemeralOnLocalSession, "EphemeralOnLocalSession"},
    {ErrorCode::NoWatcher, "NoWatcher"},
    {ErrorCode::RequestTimeout, "RequestTimeout"},
    {ErrorCode::ReconfigDisabled, "ReconfigDisabled"},
    {ErrorCode::SessionClosedRequireSaslAuth, "SessionClosedRequireSaslAuth"},
    {ErrorCode::QuotaExceeded, "QuotaExceeded"},
    {ErrorCode::Throttled, "Throttled"},
}};

/// Feeds the fields of a transaction into one running hash.
class Hasher : public ContentHash {
public:
    /// Data of at least `minChecksummedBytes` is reduced to two vectorized checksums first.
    explicit Hasher(std::size_t minChecksummedBytes)
        : ContentHash(0x51ca9e0dULL), m_minChecksummedBytes(minChecksummedBytes) {}

    std::uint64_t hash(const Txn& txn) {
        addNumber(txn.session.value);
        addNumber(txn.cxid);
        addNumber(static_cast<std::int64_t>(txn.zxid.value));
        addNumber(txn.timeMs);
        addNumber(static_cast<std::int64_t>(txn.body.index()));
        std::visit([this](const auto& each) { body(each); }, txn.body);
        addNumber(static_cast<std::int64_t>(txn.treeDigest));
        return value();
    }

private:
    void addData(const Data& data) {
        if (data.size() < m_minChecksummedBytes) return ContentHash::addData(data);
        const std::string_view bytes = *data;
        addNumber(std::ssize(bytes));
        addNumber(libdeflate_crc32(0, bytes.data(), bytes.size()));
        addNumber(libdeflate_adler32(1, bytes.data(), bytes.size()));
    }

    void body(const CreateTxn& b) {
        addText(b.path);
        addData(b.data);
        addAcl(*b.acl);
        addNumber(static_cast<std::int64_t>(b.kind));
        addNumber(b.parentCversion);
        addNumber(b.ttlMs);
    }
    void body(const DeleteTxn& b) {
        addText(b.path);
        addNumber(b.isAutomaticCleanup ? 1 : 0);
    }
    void body(const SetDataTxn& b) {
        addText(b.path);
        addData(b.data);
        addNumber(b.version);
    }
    void body(const SetAclTxn& b) {
        addText(b.path);
        addAcl(*b.acl);
        addNumber(b.version);
    }
    void body(const CheckTxn& b) {
        addText(b.path);
        addNumber(b.version);
    }
    void body(const MultiTxn& b) {
        addNumber(static_cast<std::int64_t>(b.parts.size()));
        for (const TxnPart& part : b.parts) {
            addNumber(static_cast<std::int64_t>(part.index()));
            std::visit([this](const auto& p) { body(p); }, part);
        }
    }
    void body(const CreateSessionTxn& b) { addNumber(b.timeoutMs); }
    void body(const CloseSessionTxn& b) {
        addNumber(static_cast<std::int64_t>(b.paths.size()));
        for (const auto& p : b.paths)
            addText(p);
    }
    void body(const ReconfigTxn& b) { addData(b.configText); }
    void body(const ErrorTxn& b) { addNumber(static_cast<std::int64_t>(b.code)); }

    const std::size_t m_minChecksummedBytes;
};

/// Returns the heap memory used by a transaction body or multi operation, in bytes.
template <class Body>
std::size_t heapSizeOfFields(const Body& body) {
    std::size_t out = 0;
    if constexpr (requires { body.path; }) out += body.path.size();
    if constexpr (requires { body.data; }) out += body.data.size();
    if constexpr (requires { body.acl; }) {
        if (body.acl != openAcl())  // the open ACL is shared by all transactions
            for (const Acl& entry : *body.acl)
                out += sizeof(entry) + entry.id.size();
    }
    if constexpr (requires { body.paths; }) {
        for (const std::string& path : body.paths)
            out += sizeof(std::string) + path.size();
    }
    if constexpr (requires { body.parts; }) {
        for (const TxnPart& part : body.parts)
            out += sizeof(part) + std::visit([](const auto& each) { return heapSizeOfFields(each); }, part);
    }
    return out;
}

}  // namespace

std::string toString(ErrorCode code) {
    for (const auto& [each, name] : ErrorNames)
        if (each == code) return std::string(name);
    return "error " + std::to_string(static_cast<std::int32_t>(code));
}

std::optional<ErrorCode> parseErrorCode(std::string_view name) {
    for (const auto& [code, each] : ErrorNames)
        if (each == name) return code;
    return std::nullopt;
}

const AclList& openAcl() {
    static const AclList list(AclEntries({{AllPermissions, "world", "anyone"}}));
    return list;
}

AclList makeAcl(std::vector<Acl> acl) {
    return acl == *openAcl() ? openAcl() : AclList(AclEntries(std::move(acl)));
}

std::uint64_t contentHash(const Txn& txn) {
    return Hasher(SIZE_MAX).hash(txn);
}

std::uint64_t fingerprint(const Txn& txn) {
    constexpr std::size_t MinChecksummedBytes = 256;
    const auto* multi = std::get_if<MultiTxn>(&txn.body);
    if (!multi || !multi->hasFailed()) return Hasher(MinChecksummedBytes).hash(txn);
    // Apache ZooKeeper sends a failed multi with or without the operations that were rolled back.
    Txn rolledBack = txn;
    for (TxnPart& part : std::get<MultiTxn>(rolledBack.body).parts)
        if (!std::holds_alternative<ErrorTxn>(part)) part = ErrorTxn{};
    return Hasher(MinChecksummedBytes).hash(rolledBack);
}

std::size_t heapSize(const TxnBody& body) {
    return std::visit([](const auto& each) { return heapSizeOfFields(each); }, body);
}

SetDataTxn ReconfigTxn::asSetData() const {
    return {std::string(ConfigZnodePath), configText, -1};
}

bool MultiTxn::hasFailed() const {
    return std::ranges::any_of(parts, [](const TxnPart& p) { return std::holds_alternative<ErrorTxn>(p); });
}

TxnBody bodyOf(TxnPart part) {
    return std::visit(overload{
                          [](CheckTxn&) -> TxnBody {
                              QS_CHECK(false);
                              return ErrorTxn{};
                          },
                          [](auto& p) -> TxnBody { return std::move(p); },
                      },
                      part);
}

std::string_view txnTypeName(const TxnBody& body) {
    return std::visit(
        overload{[](const CreateTxn&) { return "create"; }, [](const DeleteTxn&) { return "delete"; },
                 [](const SetDataTxn&) { return "setData"; }, [](const SetAclTxn&) { return "setACL"; },
                 [](const MultiTxn&) { return "multi"; }, [](const CreateSessionTxn&) { return "createSession"; },
                 [](const CloseSessionTxn&) { return "closeSession"; }, [](const ErrorTxn&) { return "error"; },
                 [](const ReconfigTxn&) { return "reconfig"; }},
        body);
}

Data dataOf(const TxnBody& body) {
    if (const auto* create = std::get_if<CreateTxn>(&body)) return create->data;
    if (const auto* set = std::get_if<SetDataTxn>(&body)) return set->data;
    return {};
}

std::string_view pathOf(const TxnBody& body) {
    using View = std::string_view;
    return std::visit(
        overload{[](const CreateTxn& b) { return View(b.path); }, [](const DeleteTxn& b) { return View(b.path); },
                 [](const SetDataTxn& b) { return View(b.path); }, [](const SetAclTxn& b) { return View(b.path); },
                 [](const MultiTxn&) { return View(); }, [](const CreateSessionTxn&) { return View(); },
                 [](const CloseSessionTxn&) { return View(); }, [](const ErrorTxn&) { return View(); },
                 [](const ReconfigTxn&) { return ConfigZnodePath; }},
        body);
}

std::vector<std::string_view> pathsOf(const TxnBody& body) {
    if (const auto* closed = std::get_if<CloseSessionTxn>(&body)) return {closed->paths.begin(), closed->paths.end()};
    std::vector<std::string_view> out;
    const auto* multi = std::get_if<MultiTxn>(&body);
    if (!multi) {
        if (const std::string_view path = pathOf(body); !path.empty()) out.push_back(path);
    } else if (!multi->hasFailed()) {
        for (const TxnPart& part : multi->parts) {
            std::visit(overload{[&](const auto& changed) { out.emplace_back(changed.path); }, [](const CheckTxn&) {},
                                [](const ErrorTxn&) {}},
                       part);
        }
    }
    return out;
}

bool affectsPath(const TxnBody& body, std::string_view pattern) {
    return std::ranges::any_of(pathsOf(body), [&](std::string_view path) { return matchesPattern(path, pattern); });
}

QS_DEFINE_SPECIAL_MEMBERS(TxnBody);

}  // namespace qs::tree
