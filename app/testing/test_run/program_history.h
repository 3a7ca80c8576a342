// What the program under test did in one run, and the data that it left, according to the run's recording.
#pragma once

#include <QByteArray>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "engine/base/request_fault.h"
#include "engine/trace/recording/recording.h"
#include "engine/zookeeper/tree/tree.h"
#include "engine/zookeeper/tree/watch_table.h"

namespace qs::testing {

struct ProgramEvent {
    enum class Kind { Request, WatchEvent, NewSession, Reconnected, Fault };
    enum class Watch { None, Waiting, Fired };

    Kind kind = Kind::Request;
    VirtualTime time;
    std::string client;
    RequestPattern request = {};                   ///< A watch event has only the path.
    std::optional<tree::ErrorCode> response = {};  ///< Unset if the server has sent no response.
    tree::TxnPtr write = {};                       ///< Null unless the request has changed the tree.
    Watch watch = Watch::None;                     ///< The fate of the watch that the request has set.
};

struct WatchTarget {
    std::string path;
    tree::WatcherType type = tree::WatcherType::DataWatches;
    auto operator<=>(const WatchTarget&) const = default;
};

/// A write of another session that has outdated the response to a delayed read.
struct RacingWrite {
    std::string client;  ///< Empty unless the session belongs to the program.
    RequestPattern change;
    bool isInTime = false;  ///< The write has preceded the reader's next request.
};

struct FinalZnode {
    std::string data;
    std::string owner = {};  ///< The client of an ephemeral znode, or empty.
    /// A correct program may or may not have this ephemeral znode. It has started over in a new session after the
    /// fault, or had nothing left to do when it lost the znode.
    bool isOptional = false;
    std::optional<std::string> previousData = {};  ///< The data that the last change has replaced.
    std::uint64_t version = 0;
    std::string acl = {};  ///< See tree::formatAcl(). It has no password hashes.
};
/// The znodes after the last request of the program, by path. This includes the ephemeral znodes that a session owned
/// when the program closed it or exited, because an orphaned znode disappears with its session. It leaves out
/// /zookeeper, empty containers, and the znodes of the sessions that the program has lost.
using FinalData = std::map<std::string, FinalZnode>;

/// Returns the znodes that match the patterns. See ValuePattern.
std::vector<FinalData::const_iterator> findZnodes(const FinalData& znodes, const std::string& path,
                                                  const std::optional<std::string>& data = {});

/// The number of final znodes that match the patterns. See findZnodes().
struct ZnodeCount {
    std::string path;
    std::optional<std::string> data;
    std::size_t count = 0;
    std::uint64_t minVersion = 0;
    std::optional<std::string> acl = {};
};
/// Returns the znodes to which `expected` refers.
std::vector<FinalData::const_iterator> findZnodes(const FinalData& znodes, const ZnodeCount& expected);
/// Returns the number of matching znodes. Optional ones count only as far as they are expected.
std::size_t countZnodes(const FinalData& znodes, const ZnodeCount& expected);
/// Fails if another number of znodes matches.
Result<void> checkZnodeCount(const FinalData& znodes, const ZnodeCount& expected);
/// Returns an empty string for a znode without data.
std::string dataOf(const tree::Znode& znode);
/// Returns true for /zookeeper and its descendants.
bool isSystemPath(std::string_view path);

/// Returns the paths of the ephemeral znodes that the transaction creates.
std::vector<std::string> ephemeralsCreatedBy(const tree::Txn& txn);

/// How often a program has printed each line.
using PrintedLines = std::map<std::string, std::size_t>;
/// Leaves out blank lines and the white space around a line. `output` is from ProgramProcess::captured(). Returns
/// nullopt if it is incomplete.
std::optional<PrintedLines> printedLinesOf(const QByteArray& output);
/// Returns the number of lines that match the pattern. See ValuePattern.
std::size_t countLines(const PrintedLines& lines, const std::string& pattern);

/// Returns the number that a name ends with, if that has the ten digits of a sequence number.
std::optional<std::int64_t> sequenceSuffixOf(std::string_view name);

struct ProgramHistory {
    std::vector<ProgramEvent> events;  ///< Oldest first.
    FinalData data = {};
    std::optional<std::size_t> fault = {};               ///< The index of the first fault of an `inject` command.
    std::optional<std::size_t> faultedRequest = {};      ///< The index of the request that has triggered that fault.
    RequestFault faultKind = RequestFault::RequestLost;  ///< Valid if `fault` is set.
    bool hasReturnedTooLate = false;  ///< After the fault, a client came back to a session that had timed out.
    std::optional<RacingWrite> racingWrite = {};  ///< The first one. Set only for RequestFault::SlowResponse.
    VirtualTime endTime = {};
    std::int64_t startUnixMs = 0;                      ///< The wall-clock time at time 0.
    tree::Tree lastTree = {};                          ///< The committed tree at the end of the recording.
    std::set<std::uint64_t> identifiers = {};          ///< The zxids and the session IDs.
    std::multiset<std::int64_t> sequenceNumbers = {};  ///< One for each sequential znode that was created.
    VirtualTime sessionTimeout = {};  ///< The longest one that the servers have granted to the program.
    // These three describe the end of the recording.
    std::size_t connectedSessionCount = 0;
    std::map<std::string, std::string> ephemerals = {};          ///< The clients that own them, by path.
    std::map<WatchTarget, std::set<std::string>> watchers = {};  ///< The clients that have each watch.
    /// When a service first worked. The recording does not contain it.
    VirtualTime readyTime = {};
    /// The program's standard output, if it is known. The recording does not contain it.
    std::optional<PrintedLines> printedLines = {};

    /// Returns the paths in `ephemerals` that match the pattern. See matchesPathGlob().
    std::vector<std::string> ephemeralsMatching(const std::string& pattern) const;
    /// Returns the request that has triggered the fault if it has changed the tree, or else null.
    const ProgramEvent* committedFaultedRequest() const;
    /// Returns true if the fault has only delayed messages.
    bool hasKeptConnections() const {
        return faultKind == RequestFault::SlowResponse || faultKind == RequestFault::StaleRead;
    }
    /// Returns true if the data of a delayed read has changed before the reader's next request.
    bool hasRace() const { return racingWrite && racingWrite->isInTime; }
    /// Returns true if the fault has hit a request, and the program has never sent that request again.
    bool hasDroppedFaultedRequest() const;
    /// Returns the instance that the fault has hit. Requires: `fault` is set.
    std::size_t faultedInstance() const;
    /// Requires: `fault` is set.
    std::span<const ProgramEvent> eventsAfterFault() const { return std::span(events).subspan(*fault + 1); }
};

/// Fails if the recording lacks the start of its cluster, or is too large to read at once.
Result<ProgramHistory> readProgramHistory(trace::Recording& recording);

}  // namespace qs::testing
