// The state of the configuration management recipe, derived from one znode and its watches: the latest values, and
// which value each client has. A value can be overwritten before any client reads it.
#pragma once

#include <QString>
#include <optional>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"

namespace qs::model {

struct ConfigValue {
    std::int32_t version = 0;  ///< The znode's data version.
    Zxid zxid;
    QString text;
    QString writerName;    ///< The client that wrote the value.
    bool wasRead = false;  ///< Whether the trace has a read of the value.
    SessionId writer = {};
};

struct ConfigReader {
    QString clientLabel;
    /// Index into ConfigState::values of the newest value that the client has read or written, or nullopt if that value
    /// is too old to be listed.
    std::optional<std::size_t> valueIndex;
    bool isFrozen = false;
    bool isUncertain = false;  ///< The client may have read a newer value in a request that was not recorded.
};

struct ConfigState {
    static constexpr std::size_t MaxRecentValues = 8;

    std::string path;
    std::vector<ConfigValue> values;  ///< The latest MaxRecentValues values, oldest first. The last is current.
    std::vector<ConfigReader> readers;
    bool areReadsComplete = false;  ///< See RecordedReads::isComplete.
};

/// Returns the state of the configuration recipe at `path`, or an empty state if the znode does not exist.
ConfigState configStateOf(const std::string& path, bool tracesAllReads, const TraceIndex& index,
                          const ClientInfo& clients);

}  // namespace qs::model
