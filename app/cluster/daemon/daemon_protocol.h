// The protocol between the daemon and its clients, which are GUIs and commands. Each Message is one frame of
// engine/trace/stream/member_codec.h.
#pragma once

#include <QByteArray>
#include <QList>
#include <QString>
#include <variant>

#include "app/backend/api/backend.h"
#include "engine/trace/stream/member_codec.h"

namespace qs::cluster::daemon_protocol {

/// A daemon can outlive an upgrade, so a client refuses a daemon with another version. Increase it whenever the same
/// bytes would be read differently. That happens if:
/// - Message gains, loses or reorders an alternative,
/// - the members of a message change, including those of types from other headers, such as ServersReport,
/// - an enum in a message is renumbered, or a phrase is renamed or gets another number of arguments, or
/// - the format of a recording changes.
/// Hello must stay the first alternative and keep its layout, so that all versions can read it.
inline constexpr quint32 Version = 18;

// --- Daemon to client

/// The first message of a connection.
struct Hello {
    quint32 version = Version;
};
/// The next block of the cluster's recording (trace::BlockReader). The first one starts a segment.
struct TraceBlock {
    QByteArray bytes;
};
/// The response to a Request, control::SetTrigger, RunScope, AwaitServers or EndRun. Responses are sent in
/// request order.
struct Response {
    bool ok = false;
    Text text;
};
struct EndpointsUpdate {
    QList<ReplicaEndpoint> endpoints;
};
struct LeaderUpdate {
    NodeId leader;
};
struct RecordRate {
    double recordsPerSecond = 0;  ///< trace records per real second
};
struct UsageReport {
    QList<ReplicaUsage> usage;
};
struct LogLine {
    Text text;
};
/// The cluster has stopped unexpectedly, or its trace cannot be sent.
struct ClusterFailed {
    Text reason;
};

/// A built-in client has received a response. See client::ResponseWithClientName. A client that has not
/// subscribed receives only the responses to its own requests.
struct ClientResponse {
    std::string client;
    quint64 requestNumber = 0;
    tree::ErrorCode error = tree::ErrorCode::Ok;
    bool connectionLoss = false;
    bool withdrawn = false;
    std::string path;
    std::string data;
    Text summary;
};
/// A trigger has paused a server. Only the client that set the trigger receives this message.
struct ServerPaused {
    NodeId server;
    VirtualTime time;
};

/// The first response to Subscribe.
struct TraceStart {
    VirtualTime origin;  ///< The monotonic time that is time 0 of the trace.
    QByteArray header;   ///< The header of the recording.
};

// --- Both directions

/// From a client, a call of ReadTracingControl. From the daemon, the current setting.
struct ReadTracing {
    bool isOn = false;
};

// --- Client to daemon

struct Request {
    QString command;  ///< the command text, or empty for a status request
};
/// Requests the trace and the updates that a GUI needs.
struct Subscribe {
    /// The trace starts with the current segment. If this is set and the history is not being stored, it starts with
    /// the oldest segment that the daemon has in memory.
    bool wantsHistory = false;
};
/// Requests a ServersReport.
struct ReportRequest {};
struct ResumeServer {
    NodeId server;
};
/// Requests a Response once every running server has executed the earlier commands and has sent its records.
struct AwaitServers {};
/// Ends the run that the client has begun by sending a RunScope. The end of the connection has the same effect.
struct EndRun {};

/// The order of the alternatives is part of the protocol. See Version.
using Message = std::variant<Hello, TraceBlock, Response, EndpointsUpdate, LeaderUpdate, RecordRate, UsageReport,
                             LogLine, ClusterFailed, Request, Subscribe, TraceStart, ReadTracing, ClientResponse,
                             ServerPaused, ReportRequest, ServersReport, control::SetTrigger, ResumeServer,
                             backend::RunScope, EndRun, AwaitServers>;

using Decoder = trace::FrameCodec<Message>;

inline QByteArray encode(const Message& message) {
    return QByteArray::fromStdString(Decoder::encode(message));
}

}  // namespace qs::cluster::daemon_protocol

extern template class qs::trace::FrameCodec<qs::cluster::daemon_protocol::Message>;
