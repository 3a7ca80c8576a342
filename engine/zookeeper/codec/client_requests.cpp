#include <algorithm>
#include <array>

#include "engine/base/overload.h"
#include "engine/zookeeper/codec/request_records.h"

namespace qs::codec {

namespace {

constexpr std::array<std::int32_t, 32> KnownOpcodes{-11, -10, 0,   1,   2,   3,   4,   5,   6,   7,  8,
                                                    9,   11,  12,  13,  14,  15,  16,  17,  18,  19, 20,
                                                    21,  22,  100, 101, 102, 103, 104, 105, 106, 107};

Request readBody(JuteReader& r, Opcode opcode) {
    switch (opcode) {
        case Opcode::Create:
        case Opcode::Create2:
        case Opcode::CreateContainer:
        case Opcode::CreateTtl:
            return readCreateRequest(r, opcode);
        case Opcode::DeleteContainer:
            return tree::DeleteContainerRequest{r.readRemaining()};
        case Opcode::Delete:
            return readDeleteRequest(r);
        case Opcode::SetData:
            return readSetDataRequest(r);
        case Opcode::SetAcl:
            return tree::SetAclRequest{.path = r.readString(), .acl = r.readAcl(), .version = r.readInt32()};
        case Opcode::Multi:
            return readMultiRequest(r);
        case Opcode::MultiRead:
            return readMultiReadRequest(r);
        case Opcode::Exists:
            return ExistsRequest{.path = r.readString(), .watch = r.readBool()};
        case Opcode::GetData:
            return GetDataRequest{.path = r.readString(), .watch = r.readBool()};
        case Opcode::GetAcl:
            return GetAclRequest{r.readString()};
        case Opcode::GetChildren:
        case Opcode::GetChildren2:
            return GetChildrenRequest{
                .path = r.readString(), .watch = r.readBool(), .includesStat = opcode == Opcode::GetChildren2};
        case Opcode::Sync:
            return SyncRequest{r.readNullableString()};  // sync accepts any path, even null
        case Opcode::Ping:
            return PingRequest{};
        case Opcode::CloseSession:
            return tree::CloseSessionRequest{};
        case Opcode::Auth:  // A null scheme becomes "", which matches no scheme.
            return AuthRequest{.type = r.readInt32(), .scheme = r.readNullableString(), .credentials = r.readBuffer()};
        case Opcode::SetWatches:
        case Opcode::SetWatches2: {
            SetWatchesRequest out{.relativeZxid = r.readZxid(),
                                  .dataWatches = r.readStrings(),
                                  .existWatches = r.readStrings(),
                                  .childWatches = r.readStrings()};
            out.isSetWatches2 = opcode == Opcode::SetWatches2;
            if (!out.isSetWatches2) return out;
            out.persistentWatches = r.readStrings();
            out.persistentRecursiveWatches = r.readStrings();
            return out;
        }
        case Opcode::AddWatch:
            return AddWatchRequest{.path = r.readString(), .mode = r.readInt32()};
        case Opcode::CheckWatches:
            return CheckWatchesRequest{.path = r.readString(), .type = r.readInt32()};
        case Opcode::RemoveWatches:
            return RemoveWatchesRequest{.path = r.readString(), .type = r.readInt32()};
        case Opcode::GetEphemerals:
            return GetEphemeralsRequest{r.readNullableString()};
        case Opcode::GetAllChildrenNumber:
            return GetAllChildrenNumberRequest{r.readString()};
        case Opcode::WhoAmI:
            return WhoAmIRequest{};
        case Opcode::Sasl:
            return SaslRequest{r.readBuffer()};
        case Opcode::Reconfig:
            return tree::ReconfigRequest{.joining = r.readBuffer(),
                                         .leaving = r.readBuffer(),
                                         .newMembers = r.readBuffer(),
                                         .fromVersion = r.readInt64()};
        case Opcode::Check:
            return UnsupportedRequest{};
    }
    return UnsupportedRequest{};
}

/// The requests whose members are the fields of their record.
template <class T>
concept PlainRequest = OneOf<T, tree::DeleteRequest, tree::SetDataRequest, tree::SetAclRequest, tree::ReconfigRequest,
                             tree::CloseSessionRequest, AddWatchRequest, CheckWatchesRequest, RemoveWatchesRequest,
                             GetEphemeralsRequest, GetAllChildrenNumberRequest, WhoAmIRequest, SaslRequest, SyncRequest,
                             ExistsRequest, GetDataRequest, GetAclRequest, PingRequest, AuthRequest>;

void writeBody(JuteWriter& w, const Request& request) {
    std::visit(overload{
                   [&](const PlainRequest auto& r) { w.write(r); },
                   [&](const OneOf<tree::CreateRequest, tree::MultiRequest, MultiReadRequest> auto& r) { write(w, r); },
                   [&](const tree::DeleteContainerRequest& r) { w.writeRaw(r.path); },
                   [&](const GetChildrenRequest& r) { w.write(r.path, r.watch); },
                   [&](const SetWatchesRequest& r) {
                       w.write(r.relativeZxid, r.dataWatches, r.existWatches, r.childWatches);
                       if (r.isSetWatches2) w.write(r.persistentWatches, r.persistentRecursiveWatches);
                   },
                   [](const OneOf<UnsupportedRequest, MalformedRequest> auto&) { QS_CHECK(false); },
               },
               request);
}

}  // namespace

bool isKnownOpcode(std::int32_t opcode) {
    return std::find(KnownOpcodes.begin(), KnownOpcodes.end(), opcode) != KnownOpcodes.end();
}

bool isFailure(std::int32_t opcode, tree::ErrorCode error) {
    const bool isAnswer = static_cast<Opcode>(opcode) == Opcode::Exists && error == tree::ErrorCode::NoNode;
    return error != tree::ErrorCode::Ok && !isAnswer;
}

bool isWriteOpcode(std::int32_t opcode) {
    switch (static_cast<Opcode>(opcode)) {
        case Opcode::Create:
        case Opcode::Create2:
        case Opcode::CreateContainer:
        case Opcode::CreateTtl:
        case Opcode::Delete:
        case Opcode::DeleteContainer:
        case Opcode::SetData:
        case Opcode::SetAcl:
        case Opcode::Multi:
        case Opcode::Reconfig:
        case Opcode::CloseSession:
            return true;
        default:
            return false;
    }
}

Request readRequest(JuteReader& r, std::int32_t opcode) {
    Request out = readBody(r, static_cast<Opcode>(opcode));
    if (!r.ok()) out = MalformedRequest{r.error("request").message()};
    return out;
}

Result<DecodedRequest> decodeRequest(std::string_view payload) {
    JuteReader r(payload);
    const std::int32_t xid = r.readInt32();
    const std::int32_t opcode = r.readInt32();
    if (!r.ok()) return r.error("request header");
    return DecodedRequest{xid, opcode, readRequest(r, opcode)};
}

std::int32_t opcodeOf(const Request& request) {
    const Opcode op = std::visit(
        overload{
            [](const tree::CreateRequest& r) { return opcodeOf(r); },
            [](const tree::DeleteRequest&) { return Opcode::Delete; },
            [](const tree::SetDataRequest&) { return Opcode::SetData; },
            [](const tree::SetAclRequest&) { return Opcode::SetAcl; },
            [](const tree::MultiRequest&) { return Opcode::Multi; },
            [](const tree::DeleteContainerRequest&) { return Opcode::DeleteContainer; },
            [](const tree::CloseSessionRequest&) { return Opcode::CloseSession; },
            [](const MultiReadRequest&) { return Opcode::MultiRead; },
            [](const AddWatchRequest&) { return Opcode::AddWatch; },
            [](const CheckWatchesRequest&) { return Opcode::CheckWatches; },
            [](const RemoveWatchesRequest&) { return Opcode::RemoveWatches; },
            [](const GetEphemeralsRequest&) { return Opcode::GetEphemerals; },
            [](const GetAllChildrenNumberRequest&) { return Opcode::GetAllChildrenNumber; },
            [](const WhoAmIRequest&) { return Opcode::WhoAmI; },
            [](const SaslRequest&) { return Opcode::Sasl; },
            [](const tree::ReconfigRequest&) { return Opcode::Reconfig; },
            [](const SyncRequest&) { return Opcode::Sync; },
            [](const ExistsRequest&) { return Opcode::Exists; },
            [](const GetDataRequest&) { return Opcode::GetData; },
            [](const GetAclRequest&) { return Opcode::GetAcl; },
            [](const GetChildrenRequest& r) { return r.includesStat ? Opcode::GetChildren2 : Opcode::GetChildren; },
            [](const PingRequest&) { return Opcode::Ping; },
            [](const SetWatchesRequest& r) { return r.isSetWatches2 ? Opcode::SetWatches2 : Opcode::SetWatches; },
            [](const AuthRequest&) { return Opcode::Auth; },
            [](const UnsupportedRequest&) { return Opcode{}; },
            [](const MalformedRequest&) { return Opcode{}; },
        },
        request);
    return static_cast<std::int32_t>(op);
}

void writeRequest(JuteWriter& w, const Request& request) {
    w.writeInt32(opcodeOf(request));
    writeBody(w, request);
}

std::string encodeRequest(std::int32_t xid, const Request& request) {
    JuteWriter w;
    w.write(xid);
    writeRequest(w, request);
    return w.takeFrame();
}

bool changesClientState(const Request& request) {
    if (const auto* r = std::get_if<ExistsRequest>(&request)) return r->watch;
    if (const auto* r = std::get_if<GetDataRequest>(&request)) return r->watch;
    if (const auto* r = std::get_if<GetChildrenRequest>(&request)) return r->watch;
    return isOneOf<SetWatchesRequest, AddWatchRequest, RemoveWatchesRequest, AuthRequest>(request);
}

std::string_view pathOf(const Request& request) {
    if (std::holds_alternative<tree::ReconfigRequest>(request)) return tree::ConfigZnodePath;
    const auto path = [](const auto& r) -> std::string_view {
        if constexpr (requires { r.path; }) return r.path;
        return {};
    };
    return std::visit(path, request);
}

QS_DEFINE_SPECIAL_MEMBERS(Request);

}  // namespace qs::codec
