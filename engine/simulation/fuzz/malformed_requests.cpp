#include "engine/simulation/fuzz/malformed_requests.h"

#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::fuzz {

namespace {

void mutate(std::string& bytes, Rng& rng) {
    const auto at = static_cast<std::size_t>(rng.uniformBelow(bytes.size()));
    switch (rng.uniformBelow(5)) {
        case 0:
            bytes[at] = static_cast<char>(bytes[at] ^ (1 << rng.uniformBelow(8)));
            break;
        case 1:
            bytes[at] = static_cast<char>(rng.uniformBelow(256));
            break;
        case 2:
            bytes.resize(at + 1);
            break;
        case 3: {
            const auto byte = static_cast<char>(rng.uniformBelow(256));
            const auto index = static_cast<std::size_t>(rng.uniformBelow(4));  // A byte of the frame's length prefix.
            if (index < bytes.size()) bytes[index] = byte;  // The frame may have been truncated before this byte.
            break;
        }
        default:
            bytes.insert(at, 1, static_cast<char>(rng.uniformBelow(256)));
            break;
    }
}

std::string handshake(Rng& rng) {
    codec::ConnectRequest request;
    request.timeoutMs = static_cast<std::int32_t>(rng.uniformBetween(-1, 20000));
    request.readOnly = rng.withProbability(1, 2);
    request.hasReadOnlyByte = !rng.withProbability(1, 4);
    if (rng.withProbability(1, 4))
        request.session = SessionId{static_cast<std::int64_t>(rng.uniformBelow(1ULL << 62U))};
    return codec::encodeConnectRequest(request);
}

std::string request(std::int32_t xid, Rng& rng) {
    static const std::string hostilePath = "/hostile";
    switch (rng.uniformBelow(7)) {
        case 0:
            return codec::encodeRequest(xid, tree::CreateRequest{hostilePath, nullptr, *tree::openAcl(), 0});
        case 1:
            return codec::encodeRequest(xid, tree::SetDataRequest{hostilePath, tree::Data("x"), -1});
        case 2:
            return codec::encodeRequest(xid, codec::GetDataRequest{hostilePath, true});
        case 3:
            return codec::encodeRequest(xid, codec::GetChildrenRequest{"/", true, false});
        case 4:
            return codec::encodeRequest(xid, codec::SyncRequest{hostilePath});
        case 5:
            return codec::encodeRequest(codec::XidPing, codec::PingRequest{});
        default:
            return codec::encodeRequest(xid, tree::CloseSessionRequest{});
    }
}

}  // namespace

std::vector<std::string> drawMalformedRequests(Rng& rng) {
    std::vector<std::string> out{handshake(rng)};
    if (rng.withProbability(1, 2)) mutate(out.front(), rng);
    const auto requests = static_cast<std::int32_t>(rng.uniformBetween(0, 4));
    for (std::int32_t xid = 1; xid <= requests; ++xid) {
        out.push_back(request(xid, rng));
        for (auto changes = rng.uniformBelow(3); changes > 0; --changes)
            mutate(out.back(), rng);
    }
    return out;
}

}  // namespace qs::fuzz
