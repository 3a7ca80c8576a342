// The client protocol: frames, the session handshake, requests and replies, as bytes and as values.
// Source: ZooKeeper 3.8.6 zookeeper.jute, ZooDefs, ZooKeeperServer; zookeeper-protocol.md 2.
//
// Payloads of frames (frame.h); the last column of the second table follows a reply header whose err is 0.
//
//   connect request  i32 0 | i64 lastZxidSeen | i32 timeOut | i64 sessionId | buffer passwd | [bool readOnly]
//   connect reply    i32 0 | i32 timeOut | i64 sessionId | buffer passwd | [bool readOnly]
//   request          i32 xid | i32 opcode | record of the opcode
//   reply            i32 xid | i64 zxid | i32 err | record of the opcode when err is 0
//   watch event      i32 -1 | i64 -1 | i32 0 | i32 type | i32 state (3: connected) | ustring path
//
//   opcode            request                                            reply
//   1 create          ustring path, buffer data, vector ACL, i32 flags   ustring path
//   15 create2        as create                                          ustring path, Stat
//   19 createContainer  as create                                        ustring path, Stat
//   21 createTTL      as create, i64 ttl                                 ustring path, Stat
//   20 deleteContainer  the bytes of the path, without a length          -
//   2 delete          ustring path, i32 version                          -
//   3 exists          ustring path, bool watch                           Stat
//   4 getData         ustring path, bool watch                           buffer data, Stat
//   5 setData         ustring path, buffer data, i32 version             Stat
//   6 getACL          ustring path                                       vector ACL, Stat
//   7 setACL          ustring path, vector ACL, i32 aversion             Stat
//   8 getChildren     ustring path, bool watch                           vector ustring
//   12 getChildren2   ustring path, bool watch                           vector ustring, Stat
//   9 sync            ustring path                                       ustring path
//   11 ping           - (xid -2)                                         -
//   100 auth          i32 type, ustring scheme, buffer auth (xid -4)     -
//   101 setWatches    i64 relativeZxid, 3 vector ustring: data, exist,   -
//                     child (xid -8)
//   105 setWatches2   as setWatches, 2 vector ustring: persistent,       -
//                     persistent recursive (xid -8)
//   106 addWatch      ustring path, i32 mode                             i32 0
//   17 checkWatches   ustring path, i32 watcherType                      -
//   18 removeWatches  ustring path, i32 watcherType                      -
//   103 getEphemerals ustring prefix                                     vector ustring
//   104 getAllChildrenNumber  ustring path                               i32
//   102 sasl          buffer token                                       buffer token (null; SASL is unsupported)
//   107 whoAmI        -                                                  vector {ustring scheme, ustring user}
//   16 reconfig       3 buffer: joining, leaving, newMembers;            buffer data, Stat
//                     i64 fromVersion
//   13 check          ustring path, i32 version (only in a multi)        -
//   14 multi          parts                                              results
//   22 multiRead      parts                                              results
//   -11 closeSession  -                                                  -
//
//   multi op, result  i32 opcode | bool done 0 | i32 err | record of the opcode; ends with -1 | bool done 1 | i32 -1
//   error result      opcode -1, with the code in both err and the record; ops after a failed write have code -2
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "engine/base/result.h"
#include "engine/zookeeper/codec/frame.h"
#include "engine/zookeeper/tree/request.h"
#include "engine/zookeeper/tree/watch_table.h"

namespace qs::codec {

enum class Opcode : std::int32_t {
    Create = 1,
    Delete = 2,
    Exists = 3,
    GetData = 4,
    SetData = 5,
    GetAcl = 6,
    SetAcl = 7,
    GetChildren = 8,
    Sync = 9,
    Ping = 11,
    GetChildren2 = 12,
    Check = 13,  ///< part of a multi; refused as a request of its own (zookeeper-protocol.md 9.13)
    Multi = 14,
    Create2 = 15,
    Reconfig = 16,
    CheckWatches = 17,
    RemoveWatches = 18,
    CreateContainer = 19,
    DeleteContainer = 20,
    CreateTtl = 21,
    MultiRead = 22,
    Auth = 100,
    SetWatches = 101,
    Sasl = 102,
    GetEphemerals = 103,
    GetAllChildrenNumber = 104,
    SetWatches2 = 105,
    AddWatch = 106,
    WhoAmI = 107,
    CloseSession = -11,
};
/// Whether ZooKeeper 3.8 has this opcode, served here or not.
bool isKnownOpcode(std::int32_t opcode);
/// Whether a request with this opcode becomes a transaction of the leader, even if the request is refused.
bool isWriteOpcode(std::int32_t opcode);

inline constexpr std::int32_t XidNotification = -1;
inline constexpr std::int32_t XidPing = -2;
inline constexpr std::int32_t XidAuth = -4;
inline constexpr std::int32_t XidSetWatches = -8;

// --- Handshake -----------------------------------------------------------------------------------------------------

struct ConnectRequest {
    Zxid lastZxidSeen;
    std::int32_t timeoutMs = 0;
    SessionId session;  ///< session to resume; 0: a new session
    std::string password;
    bool readOnly = false;
    bool hasReadOnlyByte = true;  ///< false from a client before 3.4, whose reply has no such byte either
};
struct ConnectResponse {
    std::int32_t timeoutMs = 0;  ///< negotiated session timeout; 0, with session 0, if the session cannot be resumed
    SessionId session;
    std::string password;
    bool hasReadOnlyByte = true;
    bool readOnly = false;  ///< the server has no leader and serves only reads
};
/// Errors: the record is cut short or its password's length does not fit. Bytes after the last field are ignored.
Result<ConnectRequest> decodeConnectRequest(std::string_view payload);
Result<ConnectResponse> decodeConnectResponse(std::string_view payload);
/// Encode whole frames. An empty password is sent as 16 zero bytes.
std::string encodeConnectRequest(const ConnectRequest& request);
std::string encodeConnectResponse(const ConnectResponse& response);
/// Password of a session: 16 bytes, a pure function of the id, the same on every server (zookeeper-protocol.md 2.1).
/// Session 0 cannot be resumed, whatever the password: in a ConnectRequest it asks for a new session.
/// Anybody can compute it, unless there is a `secret`. With one it is the start of HMAC-SHA256(secret, id), which
/// ZooKeeper's servers refuse.
std::string sessionPassword(SessionId session, std::string_view secret = {});

// --- Requests ------------------------------------------------------------------------------------------------------

struct ExistsRequest {
    std::string path;
    bool watch = false;
};
struct GetDataRequest {
    std::string path;
    bool watch = false;
};
struct GetAclRequest {
    std::string path;
};
struct GetChildrenRequest {
    std::string path;
    bool watch = false;
    bool withStat = false;  ///< getChildren2: the reply contains the Stat, too
};
struct SyncRequest {
    std::string path;
};
struct PingRequest {};
struct SetWatchesRequest {
    Zxid relativeZxid;
    std::vector<std::string> data;
    std::vector<std::string> exist;
    std::vector<std::string> child;
    std::vector<std::string> persistent{};
    std::vector<std::string> persistentRecursive{};
    bool isSetWatches2 = false;  ///< setWatches2: the request contains the last two lists, too
};
struct AddWatchRequest {
    std::string path;
    std::int32_t mode = 0;  ///< kind of watch: 0 persistent, 1 persistent recursive
};
struct CheckWatchesRequest {
    std::string path;
    std::int32_t type = 0;  ///< kind of watches, a value of tree::WatcherType
};
struct RemoveWatchesRequest {
    std::string path;
    std::int32_t type = 0;  ///< kind of watches, a value of tree::WatcherType
};
struct GetEphemeralsRequest {
    std::string path;  ///< prefix of the paths, compared as a plain string
};
struct GetAllChildrenNumberRequest {
    std::string path;
};
struct WhoAmIRequest {};
struct MultiReadRequest {
    using Part = std::variant<GetChildrenRequest, GetDataRequest>;  ///< their watch flags are ignored
    std::vector<Part> parts;
};
struct AuthRequest {
    std::int32_t type = 0;
    std::string scheme;
    tree::Data auth;
};
/// A step of SASL, which clients with a login configuration try on their own account. The null token in the answer
/// tells them that this server has no SASL.
struct SaslRequest {};
/// A request with an opcode that is not served here.
struct UnsupportedRequest {};
/// A request whose body cannot be decoded; it is answered with MarshallingError.
struct MalformedRequest {
    std::string error;
};
using Request = std::variant<tree::CreateRequest, tree::DeleteRequest, tree::SetDataRequest, tree::SetAclRequest,
                             tree::MultiRequest, tree::DeleteContainerRequest, tree::CloseSessionRequest, SyncRequest,
                             ExistsRequest, GetDataRequest, GetAclRequest, GetChildrenRequest, MultiReadRequest,
                             PingRequest, SetWatchesRequest, AddWatchRequest, CheckWatchesRequest, RemoveWatchesRequest,
                             GetEphemeralsRequest, GetAllChildrenNumberRequest, WhoAmIRequest, AuthRequest, SaslRequest,
                             tree::ReconfigRequest, UnsupportedRequest, MalformedRequest>;

struct ClientFrame {
    std::int32_t xid = 0;
    std::int32_t opcode = 0;
    Request request;
};
/// Errors: the payload is too short for xid and opcode.
Result<ClientFrame> decodeRequest(std::string_view payload);
/// Encodes a whole frame. Requires: not an UnsupportedRequest or MalformedRequest.
std::string encodeRequest(std::int32_t xid, const Request& request);
/// Opcode that encodeRequest() writes; 0 for a request that it cannot encode.
std::int32_t opcodeOf(const Request& request);
std::int32_t opcodeOf(const tree::MultiRequest::Part& part);
/// Opcode in front of the part's result: create2 for every create that is answered with a Stat.
std::int32_t resultOpcodeOf(const tree::MultiRequest::Part& part);
/// Whether the request changes what the server keeps for this client: its watches or its identities.
bool changesClientState(const Request& request);
/// Path of the znode that a request concerns; empty for requests that may concern none or several, such as a multi. For
/// getEphemerals, the prefix.
std::string_view pathOf(const Request& request);

// --- Replies -------------------------------------------------------------------------------------------------------

struct ReplyHeader {
    std::int32_t xid = 0;
    Zxid zxid;
    tree::ErrorCode error = tree::ErrorCode::Ok;
};
/// The record after a reply header without error. The opcode decides which fields are used.
struct ReplyBody {
    std::string path;
    tree::Data data;
    std::vector<std::string> children;
    std::vector<tree::Acl> acl;
    tree::Stat stat;
    std::int32_t number = 0;      ///< result of getAllChildrenNumber
    tree::Identities identities;  ///< result of whoAmI
    struct Part;
    std::vector<Part> parts;  ///< results of a multi or multiRead
};
struct ReplyBody::Part {
    std::int32_t opcode = 0;
    tree::ErrorCode error = tree::ErrorCode::Ok;
    /// The result is sent as an error. `error` is Ok in a part before the one that failed the multi.
    bool failed = false;
    ReplyBody body;
};
/// Encodes a whole frame: the header alone when it carries an error or the opcode has no record.
std::string encodeReply(const ReplyHeader& header, std::int32_t opcode, const ReplyBody& body);
Result<ReplyHeader> decodeReplyHeader(std::string_view payload);
/// tree::ContentHash of what a reply without error says about the tree. Leaves out the results of getEphemerals and
/// multiRead.
std::uint64_t contentHash(std::int32_t opcode, const ReplyBody& body);
/// Requires: the header decodes and carries no error.
Result<ReplyBody> decodeReplyBody(std::string_view payload, std::int32_t opcode);

struct WatcherEvent {
    tree::WatchEventType type{};
    std::string path;
};
/// Encodes a whole frame, with the header {-1, -1, 0} and state SyncConnected.
std::string encodeWatcherEvent(const WatcherEvent& event);
/// Requires: decodeReplyHeader(payload) has xid -1.
Result<WatcherEvent> decodeWatcherEvent(std::string_view payload);

}  // namespace qs::codec
