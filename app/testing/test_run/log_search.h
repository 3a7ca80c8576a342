// Searches what the servers of a local cluster log during a run, for the step `expect log`.
#pragma once

#include <QString>
#include <map>
#include <string>

#include "app/backend/local/server_set.h"

namespace qs::testing {

class LogSearch {
public:
    /// Ignores what the servers have logged so far.
    explicit LogSearch(const backend::ServerSet& servers);

    /// Whether the server has logged `text`. Repeating a search reads only what is new.
    bool hasLogged(NodeId server, const std::string& text);

private:
    struct Log {
        QString path;
        qint64 start = 0;                        ///< The offset at which the run began.
        std::optional<qint64> backupStart = {};  ///< The same in the rotated file, once the log has been rotated.
        std::string text = {};                   ///< The last search.
        qint64 searched = 0;                     ///< The offset up to which that search has read the log.
        bool isFound = false;
    };

    std::map<NodeId, Log> m_logs;
};

}  // namespace qs::testing
