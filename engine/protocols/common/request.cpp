#include "engine/protocols/common/request.h"

#include <utility>

#include "engine/base/overload.h"

namespace qs::protocols {

namespace {

/// ZooDefs.OpCode.createSession. Only servers send it, because a client opens a session with a connect request.
constexpr std::int32_t CreateSessionType = -10;

}  // namespace

std::optional<ForwardedOp> forwardedOp(const codec::DecodedRequest& frame) {
    using Out = std::optional<ForwardedOp>;
    const auto write = [](tree::WriteRequest r) { return Out(std::move(r)); };
    return std::visit(
        overload{
            [&](const OneOf<tree::CreateRequest, tree::DeleteRequest, tree::SetDataRequest, tree::SetAclRequest,
                            tree::MultiRequest, tree::CloseSessionRequest, tree::ReconfigRequest> auto& r) {
                return write(r);
            },
            // Only the leader may issue deleteContainer. Like ZooKeeper 3.8, reject it with BadArguments if a client
            // sends it.
            [&](const tree::DeleteContainerRequest&) {
                return write(tree::RejectedRequest{tree::ErrorCode::BadArguments});
            },
            [&](const codec::MalformedRequest&) {
                if (!codec::isWriteOpcode(frame.opcode)) return Out();
                return write(tree::RejectedRequest{tree::ErrorCode::MarshallingError});
            },
            [](const codec::SyncRequest&) { return Out(SyncRequest{}); },
            [](const OneOf<codec::ExistsRequest, codec::GetDataRequest, codec::GetAclRequest, codec::GetChildrenRequest,
                           codec::MultiReadRequest, codec::PingRequest, codec::SetWatchesRequest,
                           codec::AddWatchRequest, codec::CheckWatchesRequest, codec::RemoveWatchesRequest,
                           codec::GetEphemeralsRequest, codec::GetAllChildrenNumberRequest, codec::WhoAmIRequest,
                           codec::SaslRequest, codec::AuthRequest, codec::UnsupportedRequest> auto&) { return Out(); },
        },
        frame.request);
}

void writeForwardedOp(codec::JuteWriter& w, const ForwardedOp& op) {
    const auto asClient = [&w](const codec::Request& r) { codec::writeRequest(w, r); };
    const overload write{
        [&](const tree::CreateSessionRequest& r) {
            w.writeInt32(CreateSessionType);
            w.write(r.timeoutMs);
        },
        // The original bytes of a rejected request are gone, so write a substitute that is rejected for the same
        // reason. A create without a body is malformed, and deleteContainer on the root is a bad argument.
        [&](const tree::RejectedRequest& r) {
            if (r.code == tree::ErrorCode::BadArguments) return asClient(tree::DeleteContainerRequest{"/"});
            w.writeInt32(std::to_underlying(codec::Opcode::Create));
        },
        [&](const auto& r) { asClient(r); },
    };

    if (const auto* request = std::get_if<tree::WriteRequest>(&op)) {
        std::visit(write, *request);
    } else {
        // A sync applies to the whole tree, so SyncRequest keeps no path. The root is a placeholder.
        asClient(codec::SyncRequest{"/"});
    }
}

Result<ForwardedOp> decodeForwardedOp(std::string_view bytes) {
    codec::JuteReader r(bytes);
    const std::int32_t type = r.readInt32();
    if (!r.ok()) return r.error("operation");

    if (type == CreateSessionType) {
        const tree::CreateSessionRequest create{.timeoutMs = r.readInt32()};
        if (!r.ok()) return r.error("operation");
        return ForwardedOp{tree::WriteRequest{create}};
    }

    std::optional<ForwardedOp> op = forwardedOp({.xid = 0, .opcode = type, .request = codec::readRequest(r, type)});
    if (!op) return Error{{}, "a server must not forward requests of type " + std::to_string(type)};
    return std::move(*op);
}

}  // namespace qs::protocols
