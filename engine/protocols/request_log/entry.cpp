#include "engine/protocols/request_log/entry.h"

#include <algorithm>

#include "engine/base/overload.h"
#include "engine/zookeeper/codec/txn_record.h"

namespace qs::request_log {

namespace {

/// Returns "=" and the data if it is short and printable, or an empty string otherwise.
std::string valueSuffix(const tree::Data& data) {
    constexpr std::size_t MaxLength = 16;
    const auto isPrintable = [](char c) { return c > ' ' && c <= '~'; };
    const bool isShort = data.size() > 0 && data.size() <= MaxLength;
    if (!isShort || !std::ranges::all_of(*data, isPrintable)) return {};
    return "=" + std::string(*data);
}

std::string labelOf(const tree::WriteRequest& write) {
    const overload toLabel{
        [](const tree::CreateRequest& r) { return "create " + r.path + valueSuffix(r.data); },
        [](const tree::DeleteRequest& r) { return "delete " + r.path; },
        [](const tree::SetDataRequest& r) { return "setData " + r.path + valueSuffix(r.data); },
        [](const tree::SetAclRequest& r) { return "setACL " + r.path; },
        [](const tree::DeleteContainerRequest& r) { return "deleteContainer " + r.path; },
        [](const tree::MultiRequest&) { return std::string("multi"); },
        [](const tree::CreateSessionRequest&) { return std::string("createSession"); },
        [](const tree::CloseSessionRequest&) { return std::string("closeSession"); },
        [](const tree::RejectedRequest&) { return std::string("error"); },
        [](const tree::ReconfigRequest&) { return std::string("reconfig"); },
    };
    return std::visit(toLabel, write);
}

/// Returns null if `encoded` is not a valid request.
RequestPtr decodeClientRequest(std::string encoded) {
    codec::JuteReader r(encoded);
    ClientRequest out{.id = readRequestId(r),
                      .session = SessionId{r.readInt64()},
                      .cxid = r.readInt32(),
                      .op = {},
                      .identities = r.readIdentities()};

    const bool resumesSession = r.readBool();
    if (resumesSession) {
        out.op = ResumeSession{.timeoutMs = r.readInt32(), .knownSlot = static_cast<Slot>(r.readInt64())};
    } else {
        auto op = protocols::decodeForwardedOp(std::string_view(encoded).substr(r.offset()));
        if (!op) return nullptr;
        out.op = std::move(op).value();
    }
    if (!r.ok()) return nullptr;

    out.encoded = std::move(encoded);
    return std::make_shared<const ClientRequest>(std::move(out));
}

/// Reads the kind and the body of an entry.
Entry::Command readCommand(codec::JuteReader& r) {
    using enum trace::EntryKind;
    const std::int32_t kind = r.readInt32();
    const auto isKind = [kind](trace::EntryKind each) { return kind == static_cast<std::int32_t>(each); };
    if (isKind(Gap)) return NoOp{};
    if (isKind(Leadership)) return Leads{};
    if (isKind(Request)) return readRequest(r);
    if (isKind(Expiry)) return ExpireSession{SessionId{r.readInt64()}};
    if (isKind(Cleanup)) return CleanUp{r.readString()};

    r.setError("unknown kind of entry");
    return NoOp{};
}

/// Reads Entry::result, which is usually null.
tree::TxnPtr readResult(codec::JuteReader& r) {
    const std::string encoded = r.readString();
    if (encoded.empty()) return nullptr;

    auto txn = codec::decodeTxn(encoded);
    if (!txn) {
        r.setError("invalid result");
        return nullptr;
    }
    return std::make_shared<const tree::Txn>(std::move(txn).value());
}

}  // namespace

std::string_view ClientRequest::path() const {
    const auto* forwarded = std::get_if<protocols::ForwardedOp>(&op);
    const auto* write = std::get_if<tree::WriteRequest>(forwarded);
    if (!write) return {};

    const auto pathOf = [](const auto& request) -> std::string_view {
        if constexpr (requires { request.path; }) return request.path;
        return {};
    };
    return std::visit(pathOf, *write);
}

std::string ClientRequest::label() const {
    const auto* forwarded = std::get_if<protocols::ForwardedOp>(&op);
    if (!forwarded) return "resumeSession";

    const auto* write = std::get_if<tree::WriteRequest>(forwarded);
    return write ? labelOf(*write) : "sync";
}

RequestPtr makeRequest(ClientRequest request) {
    codec::JuteWriter w;
    writeRequestId(w, request.id);
    w.write(request.session, request.cxid, request.identities);

    w.write(std::holds_alternative<ResumeSession>(request.op));
    const overload writeOp{
        [&](const ResumeSession& op) { w.write(op.timeoutMs, op.knownSlot); },
        [&](const protocols::ForwardedOp& op) { protocols::writeForwardedOp(w, op); },
    };
    std::visit(writeOp, request.op);

    request.encoded = w.take();
    return std::make_shared<const ClientRequest>(std::move(request));
}

const ClientRequest* Entry::request() const {
    const auto* found = std::get_if<RequestPtr>(&command);
    return found ? found->get() : nullptr;
}

std::uint64_t Entry::fingerprint() const {
    // A multiplicative hash. The multiplier is 2^64 divided by the golden ratio, and the shift feeds the high bits
    // back.
    constexpr std::uint64_t Multiplier = 0x9e3779b97f4a7c15ULL;
    constexpr unsigned Shift = 29;
    std::uint64_t hash = origin.value;
    const auto mixIn = [&hash](std::uint64_t part) { hash = (hash ^ (hash >> Shift)) * Multiplier + part; };

    const RequestId id = request() ? request()->id : RequestId{};
    mixIn(command.index());
    mixIn(static_cast<std::uint64_t>(timeMs));
    mixIn(id.server.value);
    mixIn(id.boot);
    mixIn(id.number);
    return hash;
}

std::string Entry::label() const {
    const overload toLabel{
        [](const NoOp&) { return std::string("no-op"); },
        [this](const Leads&) { return "leads " + toString(origin); },
        [this](const RequestPtr& c) {
            // If the slot holds a result, the label shows the version that the leader has computed.
            const auto* setData = result ? std::get_if<tree::SetDataTxn>(&result->body) : nullptr;
            if (!setData) return c->label();
            return c->label() + " v" + std::to_string(setData->version);
        },
        [](const ExpireSession&) { return std::string("expireSession"); },
        [](const CleanUp& c) { return "deleteContainer " + c.path; },
    };
    return std::visit(toLabel, command);
}

std::size_t Entry::size() const {
    constexpr std::size_t HeaderBytes = 32;
    if (const ClientRequest* clientRequest = request()) return HeaderBytes + clientRequest->encoded.size();
    if (const auto* cleanUp = std::get_if<CleanUp>(&command)) return HeaderBytes + cleanUp->path.size();
    return HeaderBytes;
}

void writeEntry(codec::JuteWriter& w, const Entry& entry) {
    w.write(entry.origin, entry.timeMs, entry.rules.extendedTypes, entry.rules.enforceQuota, entry.rules.skipAcl);

    w.writeInt32(static_cast<std::int32_t>(entry.kind()));
    const overload writeBody{
        [](const OneOf<NoOp, Leads> auto&) {},
        [&](const RequestPtr& c) { w.write(c->encoded); },
        [&](const ExpireSession& c) { w.write(c.session); },
        [&](const CleanUp& c) { w.write(c.path); },
    };
    std::visit(writeBody, entry.command);

    w.write(entry.result ? codec::encodeTxn(*entry.result) : std::string());
}

EntryPtr readEntry(codec::JuteReader& r) {
    Entry out;
    out.origin = Term{r.readUint64()};
    out.timeMs = r.readInt64();
    out.rules.extendedTypes = r.readBool();
    out.rules.enforceQuota = r.readBool();
    out.rules.skipAcl = r.readBool();
    out.command = readCommand(r);
    out.result = readResult(r);

    if (!r.ok()) return nullptr;
    return std::make_shared<const Entry>(std::move(out));
}

RequestPtr readRequest(codec::JuteReader& r) {
    RequestPtr out = decodeClientRequest(r.readString());
    if (!out) r.setError("invalid request");
    return out;
}

void writeRequestId(codec::JuteWriter& w, const RequestId& id) {
    w.writeInt32(id.server.value);
    w.write(id.boot, id.number);
}

RequestId readRequestId(codec::JuteReader& r) {
    return {.server = readServerId(r), .boot = r.readUint32(), .number = r.readUint64()};
}

NodeId readServerId(codec::JuteReader& r) {
    const std::int32_t id = r.readInt32();
    if (id < 0 || id > NodeId::Max) r.setError("invalid server ID");
    return NodeId{static_cast<std::uint8_t>(id)};
}

}  // namespace qs::request_log
