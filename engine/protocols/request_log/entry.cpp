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
    const bool isShort = data.size() > 0 && data.size() <= MaxLength && std::ranges::all_of(*data, isPrintable);
    return isShort ? "=" + std::string(*data) : std::string();
}

std::string labelOf(const tree::WriteRequest& write) {
    return std::visit(overload{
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
                      },
                      write);
}

/// Returns null if `encoded` is not a valid request.
RequestPtr decodeClientRequest(std::string encoded) {
    codec::JuteReader r(encoded);
    ClientRequest out{readRequestId(r), SessionId{r.readInt64()}, r.readInt32(), {}, r.readIdentities()};
    if (r.readBool()) {
        ResumeSession resume{r.readInt32()};
        if (r.remaining() > 0) resume.knownSlot = static_cast<Slot>(r.readInt64());
        out.op = resume;
    } else {
        auto op = protocols::decodeForwardedOp(std::string_view(encoded).substr(r.offset()));
        if (!op) return nullptr;
        out.op = std::move(op).value();
    }
    if (!r.ok()) return nullptr;
    out.encoded = std::move(encoded);
    return std::make_shared<const ClientRequest>(std::move(out));
}

}  // namespace

std::string_view ClientRequest::path() const {
    const auto* write = std::get_if<tree::WriteRequest>(std::get_if<protocols::ForwardedOp>(&op));
    const auto pathOf = [](const auto& request) -> std::string_view {
        if constexpr (requires { request.path; }) return request.path;
        return {};
    };
    return write ? std::visit(pathOf, *write) : std::string_view();
}

std::string ClientRequest::label() const {
    const auto* forwarded = std::get_if<protocols::ForwardedOp>(&op);
    const auto* write = std::get_if<tree::WriteRequest>(forwarded);
    return write ? labelOf(*write) : forwarded ? "sync" : "resumeSession";
}

RequestPtr makeRequest(ClientRequest request) {
    codec::JuteWriter w;
    writeRequestId(w, request.id);
    w.writeInt64(request.session.value);
    w.writeInt32(request.cxid);
    w.writeIdentities(request.identities);
    w.writeBool(std::holds_alternative<ResumeSession>(request.op));
    std::visit(overload{[&](const ResumeSession& op) {
                            w.writeInt32(op.timeoutMs);
                            w.writeInt64(static_cast<std::int64_t>(op.knownSlot));
                        },
                        [&](const protocols::ForwardedOp& op) { protocols::writeForwardedOp(w, op); }},
               request.op);
    request.encoded = w.take();
    return std::make_shared<const ClientRequest>(std::move(request));
}

const ClientRequest* Entry::request() const {
    const auto* found = std::get_if<RequestPtr>(&command);
    return found ? found->get() : nullptr;
}

std::uint64_t Entry::fingerprint() const {
    const RequestId id = request() ? request()->id : RequestId{};
    std::uint64_t out = origin.value;
    for (const std::uint64_t part : {std::uint64_t{command.index()}, static_cast<std::uint64_t>(timeMs),
                                     std::uint64_t{id.server.value}, std::uint64_t{id.boot}, id.number})
        out = (out ^ (out >> 29U)) * 0x9e3779b97f4a7c15ULL + part;
    return out;
}

std::string Entry::label() const {
    const auto* set = result ? std::get_if<tree::SetDataTxn>(&result->body) : nullptr;
    return std::visit(
        overload{
            [](const NoOp&) { return std::string("no-op"); },
            [this](const Leads&) { return "leads " + toString(origin); },
            [&](const RequestPtr& c) { return c->label() + (set ? " v" + std::to_string(set->version) : ""); },
            [](const ExpireSession&) { return std::string("expireSession"); },
            [](const CleanUp& c) { return "deleteContainer " + c.path; },
        },
        command);
}

std::size_t Entry::size() const {
    constexpr std::size_t HeaderBytes = 32;
    const auto* cleanUp = std::get_if<CleanUp>(&command);
    return HeaderBytes + (request() ? request()->encoded.size() : cleanUp ? cleanUp->path.size() : 0);
}

void writeEntry(codec::JuteWriter& w, const Entry& entry) {
    w.writeInt64(static_cast<std::int64_t>(entry.origin.value));
    w.writeInt64(entry.timeMs);
    for (const bool rule : {entry.rules.extendedTypes, entry.rules.enforceQuota, entry.rules.skipAcl})
        w.writeBool(rule);
    w.writeInt32(static_cast<std::int32_t>(entry.kind()));
    std::visit(overload{
                   [](const OneOf<NoOp, Leads> auto&) {},
                   [&](const RequestPtr& c) { w.writeString(c->encoded); },
                   [&](const ExpireSession& c) { w.writeInt64(c.session.value); },
                   [&](const CleanUp& c) { w.writeString(c.path); },
               },
               entry.command);
    w.writeString(entry.result ? codec::encodeTxn(*entry.result) : std::string());
}

EntryPtr readEntry(codec::JuteReader& r) {
    using enum trace::EntryKind;
    Entry out{
        {}, Term{static_cast<std::uint64_t>(r.readInt64())}, r.readInt64(), {r.readBool(), r.readBool(), r.readBool()}};
    const std::int32_t kind = r.readInt32();
    const auto is = [kind](trace::EntryKind each) { return kind == static_cast<std::int32_t>(each); };
    if (is(Leadership)) {
        out.command = Leads{};
    } else if (is(Request)) {
        out.command = readRequest(r);
    } else if (is(Expiry)) {
        out.command = ExpireSession{SessionId{r.readInt64()}};
    } else if (is(Cleanup)) {
        out.command = CleanUp{r.readString()};
    } else if (!is(Gap)) {
        r.setError("unknown kind of entry");
    }
    if (const std::string encoded = r.readString(); !encoded.empty()) {
        auto result = codec::decodeTxn(encoded);
        if (!result) r.setError("invalid result");
        if (result) out.result = std::make_shared<const tree::Txn>(std::move(result).value());
    }
    return r.ok() ? std::make_shared<const Entry>(std::move(out)) : nullptr;
}

RequestPtr readRequest(codec::JuteReader& r) {
    RequestPtr out = decodeClientRequest(r.readString());
    if (!out) r.setError("invalid request");
    return out;
}

void writeRequestId(codec::JuteWriter& w, const RequestId& id) {
    w.writeInt32(id.server.value);
    w.writeInt32(static_cast<std::int32_t>(id.boot));
    w.writeInt64(static_cast<std::int64_t>(id.number));
}

RequestId readRequestId(codec::JuteReader& r) {
    return {readServerId(r), static_cast<std::uint32_t>(r.readInt32()), static_cast<std::uint64_t>(r.readInt64())};
}

NodeId readServerId(codec::JuteReader& r) {
    const std::int32_t id = r.readInt32();
    if (id < 0 || id > NodeId::Max) r.setError("invalid server ID");
    return NodeId{static_cast<std::uint8_t>(id)};
}

}  // namespace qs::request_log
