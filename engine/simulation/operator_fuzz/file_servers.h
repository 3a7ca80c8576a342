// Servers in virtual time whose files are real: each has its directory with zoo.cfg and a data directory, which are
// read and written by the same functions as those of a server process (engine/server/files/start_state.h). Network,
// timers and clients are simulated. A crash or a loss of power can fall between any two file operations of the log and
// the snapshots. After a crash, all that was written by then stays. A loss of power takes any part of what the running
// process had not synced.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <set>

#include "engine/base/rng.h"
#include "engine/protocols/common/outbox.h"
#include "engine/server/files/data_directory.h"
#include "engine/server/net/election_links.h"
#include "engine/server/replica/replica.h"
#include "engine/simulation/operator_fuzz/vote_network.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::campaign {

/// One directory with zoo.cfg, and the process that runs there.
struct FileServer {
    /// Member: with zoo.cfg. Whole: the same, with all of the log in memory. Alone: as a standalone server.
    enum class Start : std::uint8_t { Member, Whole, Alone };
    struct Timer {
        std::optional<VirtualTime> due;    ///< time at which the replica's timer fires; nullopt: not set
        std::optional<VirtualTime> armed;  ///< time of the event that looks at `due`; nullopt: there is none
    };
    /// The connection of this server's only client.
    struct Client {
        ConnectionId connection;  ///< none: not connected
        codec::FrameReader replies;
        bool greeted = false;
        std::int32_t lastXid = 0;
        std::map<std::int32_t, std::string> creates;  ///< by xid: path of a persistent znode that was asked for
    };
    /// The links over which a member votes, with all that they refer to.
    struct Votes {
        wire::Speaker speaker;
        host::Members members;
        host::LinkFaults faults = {};  ///< none: VoteNetwork has its own
        std::unique_ptr<host::Transport> port;
        std::unique_ptr<host::ElectionLinks> links = {};
    };
    struct Process {
        Start start;
        config::ZooConfig config;
        host::DataDirectory files;
        storage::Store store;
        std::size_t sinceSnapshot = 0;
        node::Replica replica;
        bool over = false;  ///< nothing reaches the replica any more: the process is about to end
        std::vector<zab::Persist> ordered = {};
        bool writing = false;
        machine::Outbox<zab::PeerMessage> outbox = {};
        std::map<TimerKind, Timer> timers = {};
        Client client = {};
        std::unique_ptr<Votes> votes = {};  ///< null: a standalone server
    };

    bool alone() const { return process && process->start == Start::Alone; }
    const zab::Peer& peer() const { return process->replica.peer(); }
    /// Whether the server serves as a member of the ensemble.
    bool serves() const { return process && !alone() && !process->over && peer().serving(); }
    std::filesystem::path disk() const { return folder / "data" / "version-2"; }

    NodeId id;
    std::filesystem::path folder;
    bool listIsFixed = false;          ///< zoo.cfg cannot be replaced
    bool keepsNothing = false;         ///< nor can the configuration be kept in the data directory
    bool diskIsNamed = false;          ///< the name of disk() is synced, so that a loss of power keeps the directory
    std::uint32_t life = 0;            ///< number of processes so far
    std::unique_ptr<Process> process;  ///< null: the server is down
};

class FileServers {
public:
    /// The line of a server in the list of its ensemble.
    static config::ServerLine lineOf(NodeId id, bool observer);

    struct Settings {
        std::filesystem::path folder;  ///< existing directory, for the servers' own ones
        int servers = 5;
        NodeSet members;          ///< voters of the first configuration; zoo.cfg of each other server adds itself
        std::size_t window = 20;  ///< Config::committedWindow, and the part of the log that a start reads into memory
        std::size_t snapCount = 50;
    };
    struct Reports {
        std::function<void(const FileServer&, const trace::Emitted&)> event;
        /// The client of a server was told that a znode is made.
        std::function<void(const FileServer&, const std::string& path, Zxid)> acknowledged;
        /// A server refuses to start with the files that it has.
        std::function<void(const FileServer&, const std::string& why)> refused;
        /// A process has ended by itself, to start again with another history; nullopt: because it cannot keep its
        /// configuration.
        std::function<void(const FileServer&, std::optional<zab::StartAgain::With>)> ended;
        /// A server keeps its configuration in the data directory, because zoo.cfg cannot be replaced.
        std::function<void(const FileServer&)> keptInside;
        /// A loss of power took something that a server had written.
        std::function<void(const FileServer&)> forgot;
        /// A server has heard of a configuration.
        std::function<void(const zab::Ensemble&)> configured;
    };

    FileServers(Settings settings, Rng rng, Reports reports);
    ~FileServers();
    FileServers(const FileServers&) = delete;
    FileServers& operator=(const FileServers&) = delete;

    VirtualTime now() const { return m_now; }
    void later(VirtualTime delay, std::function<void()> what);
    /// Handles events until `end`, or until `stop` returns true.
    void runUntil(VirtualTime end, const std::function<bool()>& stop);

    FileServer& at(NodeId id) { return m_servers.at(id); }
    std::map<NodeId, FileServer>& all() { return m_servers; }
    /// The leader that serves the ensemble in the latest epoch; null: there is none.
    FileServer* leading();

    /// Requires: the server is down.
    void start(NodeId id, FileServer::Start how = FileServer::Start::Member);
    /// Ends the process, if there is one, after any of the file operations that it has ordered.
    void crash(NodeId id);
    /// Ends the process, if there is one, and takes a part of what it had not synced.
    void losePower(NodeId id);
    /// From now on, the server can write neither beside zoo.cfg nor its configuration to the data directory.
    void loseFolders(NodeId id);
    /// Ends loseFolders() as far as the data directory is concerned.
    void letKeep(NodeId id);
    void cut(NodeId a, NodeId b);
    void isolate(NodeId id);
    void heal() { m_cut.clear(); }
    /// Sends a request of the server's client. `creates`: path of the persistent znode that it makes; empty: none.
    /// Does nothing if the server is down.
    void ask(NodeId id, const codec::Request& request, const std::string& creates = {});
    /// Longest transaction that learners accept, in bytes.
    static constexpr std::size_t LongestTxn = 2048;

private:
    struct Connection {
        NodeId dialer;
        NodeId acceptor;
        NodeSet open;                        ///< the ends that are open
        std::map<NodeId, VirtualTime> busy;  ///< by receiver: arrival time of the last message
    };

    std::string configText(const FileServer& s, FileServer::Start how) const;
    VirtualTime soon(std::int64_t mostMs);
    VirtualTime way();
    void feed(FileServer& s, const node::Input& input);
    void carryOut(FileServer& s, node::Effects& effects);
    void end(FileServer& s, std::optional<zab::StartAgain::With> again);
    void vanish(FileServer& s);
    void keep(FileServer& s, const zab::EnsembleChanged& ensemble);
    void arm(FileServer& s, TimerKind kind);
    void onTimer(FileServer& s, TimerKind kind);
    void onReply(FileServer& s, const std::string& bytes);

    // file_servers_links.cpp: disk and network
    void writeOn(FileServer& s);
    static void carryOut(FileServer::Process& p, const storage::Steps& steps, std::size_t count);
    storage::Steps stepsUnderWay(FileServer::Process& p);
    void loseUnsynced(FileServer& s);
    void saveSnapshotWhenDue(FileServer& s);
    void openVotes(FileServer& s, const zab::EnsemblePtr& ensemble);
    void transmit(FileServer& s, const zab::Send& send);
    void deliver(NodeId from, NodeId to, std::uint32_t connection, const zab::PeerMessage& message);
    void dial(FileServer& s, NodeId to);
    void close(std::uint32_t number, NodeId by);
    void breakConnection(std::uint32_t number);

    const Settings m_settings;
    Rng m_rng;
    const Reports m_reports;
    VirtualTime m_now;
    std::uint64_t m_seq = 0;
    std::map<std::pair<VirtualTime, std::uint64_t>, std::function<void()>> m_events;
    std::map<NodeId, FileServer> m_servers;
    std::map<std::uint32_t, Connection> m_connections;
    std::uint32_t m_lastConnection = 0;
    std::uint32_t m_lastClient = 0;
    std::set<std::pair<NodeId, NodeId>> m_cut;
    VoteNetwork m_votes;
};

}  // namespace qs::campaign
