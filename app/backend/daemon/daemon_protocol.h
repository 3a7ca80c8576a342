// The messages between the keeper, a process that runs an ensemble without a window, and the windows that show it:
//   message = u32 length, then that many bytes: u8 kind, fields
// Integers are big-endian, as QDataStream writes them. The kind is the message's index in the variant below.
#pragma once

#include <QByteArray>
#include <QList>
#include <QString>
#include <variant>

#include "app/backend/api/backend.h"
#include "engine/base/result.h"

namespace qs::app::daemon_protocol {

inline constexpr quint32 Version = 2;

// --- From the keeper

/// The first message of a connection.
struct Hello {
    quint32 version = Version;
    bool operator==(const Hello&) const = default;
};
/// Sections of a trace stream (engine/trace/stream/stream_writer.h). The first Trace of a connection begins with the
/// stream's header.
struct Trace {
    VirtualTime upTo;     ///< the trace is complete up to this time
    QByteArray sections;  ///< the sections; may be empty
    bool operator==(const Trace&) const = default;
};
/// The answer to an Ask. Answers come in the order of the questions.
struct Response {
    bool ok = false;
    Text text;
    bool operator==(const Response&) const = default;
};
struct Endpoints {
    QList<Endpoint> endpoints;
    bool operator==(const Endpoints&) const = default;
};
struct Leader {
    NodeId leader;
    bool operator==(const Leader&) const = default;
};
struct Rate {
    double records = 0;  ///< trace records per wall second
    bool operator==(const Rate&) const = default;
};
struct Usage {
    QList<ReplicaUsage> usage;
    bool operator==(const Usage&) const = default;
};
struct LogLine {
    Text text;
    bool operator==(const LogLine&) const = default;
};
/// The keeper sends no further Trace, because it cannot store more of the trace. Other messages go on.
struct TraceUnavailable {
    Text reason;
    bool operator==(const TraceUnavailable&) const = default;
};
/// The ensemble has ended by itself.
struct ClusterFailed {
    Text reason;
    bool operator==(const ClusterFailed&) const = default;
};

// --- To the keeper

struct Request {
    QString command;  ///< the command as text; empty: a request for the status
    bool operator==(const Request&) const = default;
};
/// The request to end the ensemble with all its servers.
struct Shutdown {
    bool operator==(const Shutdown&) const = default;
};

using Message = std::variant<Hello, Trace, Response, Endpoints, Leader, Rate, Usage, LogLine, TraceUnavailable,
                             ClusterFailed, Request, Shutdown>;

QByteArray encode(Message message);

class Decoder {
public:
    void feed(const QByteArray& bytes) { m_input += bytes; }
    /// The next message; nullopt: more bytes are needed. After an error, no further message can be read.
    Result<std::optional<Message>> next();

private:
    QByteArray m_input;
    qsizetype m_offset = 0;  ///< index in m_input of the first byte that has not been read
};

/// Size of the length field before each message.
inline constexpr qint64 LengthBytes = 4;
/// Size of the message that `bytes` begins with, including its length field. Requires: at least LengthBytes bytes.
qint64 frameSize(QByteArrayView bytes);

}  // namespace qs::app::daemon_protocol
