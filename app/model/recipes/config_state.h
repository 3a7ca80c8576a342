// The picture of a configuration centre, from one znode and the watches on it: its newest values, and which program has
// which of them. A value can come and go without being seen by anybody.
#pragma once

#include <QString>
#include <optional>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"

namespace qs::app {

struct ConfigValue {
    std::int32_t version = 0;  ///< version of the znode with that value
    Zxid zxid;
    QString text;
    QString writer;       ///< client that has set it
    bool isSeen = false;  ///< a client has read it with a watch
};

struct ConfigReader {
    QString clientLabel;
    /// Index in ConfigState::values of the value that the client takes for true; none: an older one.
    std::optional<std::size_t> value;
    bool isFrozen = false;
};

struct ConfigState {
    static constexpr std::size_t MaxValues = 8;

    std::string path;
    std::vector<ConfigValue> values;  ///< the newest MaxValues ones, oldest first; the last one stands now
    std::vector<ConfigReader> readers;
};

/// Empty: the znode does not exist.
ConfigState configStateOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients);

}  // namespace qs::app
