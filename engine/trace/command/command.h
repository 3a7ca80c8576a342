// The command language. Every action on an ensemble is a value with a text form. The GUI, the console, standard input
// and scenario files share these values, their parser and their formatter. The trace records each command as the cause
// of its effects.
//
// The commands that inject and clear lasting faults, such as `cut` and `heal`, are defined by engine/base/faults.def.
// Faults marked with * are outside the fault model (verification.md 3) and can lose committed transactions.
//
// Processes and machines
//   kill NODES            crash the process, which closes its connections
//   restart NODES         start crashed nodes from their disks
//   poweroff NODES        power off the machine; peers are not notified, and unsynced writes may be lost
//   fire TIMER NODES      fire a running timer now: notification, finalizeWait, initLimit, leaderTick, syncLimit,
//                         redial, sessionTick, containers or readOnlyWait; for Paxos, repeat, backoff or ask
//
// Links and messages
//   heal all              clear all faults of links and clients, and release all timers
//   release all           release all messages and timers
//   deliver [KIND] LINK [sent=N]
//                         deliver the first message of each connection if it is held and matches; with sent=N, deliver
//                         only the message whose MessageSent record has sequence number N, even if it is not held
//   drop [KIND] LINK [zxid=Z] [path=P] [sent=N]
//                         * drop matching in-flight or held messages; dropping a NOTIFICATION is within the fault model
//   duplicate [KIND] LINK [zxid=Z] [path=P] [sent=N]
//                         * queue a copy of matching in-flight or held messages; the same exception applies as for drop
//   reset LINK [after N]  reset the quorum connections between these nodes and drop their in-flight messages; with
//                         `after N`, wait until N more messages have arrived in that direction
//   reset client NAME [after N]
//                         reset the client's connection, optionally after N more bytes; `drop client NAME` is an alias
//   inject FAULT client NAME [on OPERATION PATH [occurrence=N] [after TIME]] [for TIME]
//                         inject one of the faults of engine/base/request_fault.h
//
// Sites
//   sites NAME=NODE,NODE... [NAME<->NAME=TIME...] | sites none
//                         place all nodes in up to three sites, and set the round-trip times between the sites
//
// Disks
//   disk NODES sync       complete a sync that `disk NODES hold` has blocked
//   disk NODES crash N    crash the process after N more file operations
//   disk NODES poweroff N power off the machine after N more file operations
//   disk NODES rot [zxid=Z]
//                         flip a bit in a crashed node's log, in record Z if given (outside the fault model if the
//                         next startup does not detect it)
//   disk NODES garbage    fill a sector of a crashed node's log or snapshot with random bytes
//   disk NODES misdirected
//                         copy a sector of a crashed node's log or snapshot over another sector of the same file
//   disk NODES vanish     * delete one of a crashed node's files
//   disk NODES tail       * make a crashed node's last log record look like a torn write
//   disk NODES wipe       * replace a crashed node's disk with an empty one
//   disk NODE swap NODE   * swap the disks of two crashed nodes
//
// Clients
//   conn N open NODE      open connection N from an external client to a node
//   conn N send HEX       send bytes on connection N
//   conn N close
//   name conn N NAME      name the external client on connection N; the name stays with its session and can be used in
//                         commands such as `reset client NAME`
//   client NAME at NODES [chroot PATH] [readonly] [misbehaving] [send-timeout TIME]
//                         start a built-in client that tries these nodes in order; repeating the command has no effect.
//                         readonly: allow read-only servers. misbehaving: see client::ClientConfig. send-timeout:
//                         cancel a request that cannot be sent within TIME
//   client NAME: create [-e] [-s] [-c] [-t TTL] PATH [DATA [ACL]] | set PATH DATA [VERSION] | delete PATH [VERSION] |
//                get [-w] PATH | exists [-w] PATH | ls [-w] PATH | sync PATH | close | multi PART; PART... |
//                setacl PATH ACL [VERSION] | getacl PATH | auth digest USER:PASSWORD | auth hashed USER:HASH |
//                addwatch [-r] PATH | removewatches PATH
//
//   kill client NAME | freeze client NAME | thaw client NAME
//                         crash, suspend or resume a built-in client or the program under test. A killed client's
//                         connection closes, but its session remains until it expires
//   restart client NAME   start an instance of the program under test again
//
// Recipes
//   recipe RECIPE PATH [clients=N] [SETTING...]
//                         run a recipe with N built-in clients under the znode PATH. Repeating the command updates the
//                         given settings. The recipes and their settings are:
//     lock [wake=next|all] [fence=on|off]
//                         clients (default 4) share a lock. wake: whether a release wakes the next waiter or all
//                         waiters. fence: whether the shared resource rejects stale fencing tokens
//     election [wake=next|all]
//                         clients (default 4) elect a leader, which leads until it resigns or its session ends
//     registry            two clients look up services, and the rest register one each (default 5 in total)
//     config [value=VALUE]
//                         one client publishes the value, and the rest read it (default 4 in total)
//     names [each=N]      clients (default 4) each allocate N unique names (default 1)
//   release lock          make the holder release the lock and queue for it again
//   release client NAME   do the same for a named lock holder or election leader
//   kill holder | freeze holder
//                         kill or freeze the client that holds the lock
//
// Paxos
//   propose NODES VALUE   submit a value of at most 100 bytes to proposers
//
// PART   create [-e] [-s] PATH [DATA] | set PATH DATA [VERSION] | delete PATH [VERSION] | check PATH [VERSION]
// flags  -e ephemeral, -s sequential, -c container, -t a time to live such as 5s, -w set a watch, -r recursive
// DATA   a word or "quoted text"
// ACL    a comma-separated list of SCHEME:ID:PERMS, where PERMS is a subset of cdrwa
// NODES  [any] SET [not SET]; `any` selects the first node in the set to which the command applies
// SET    a node number, a name bound by a scenario, leader, followers, follower (the first one), observers, minority
//        (the leader and as many voters as still leave a quorum), majority (the remaining voters), site:NAME, all or
//        *, or a comma-separated list of these; for Paxos, also proposers, acceptors, learners, P1, A2 and L1
// LINK   SET->SET, or SET<->SET for both directions. Between a site and a group, it leaves out the site's inner links
#pragma once

#include <cstdint>
#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "engine/base/command_enums.h"
#include "engine/base/fault.h"
#include "engine/base/ids.h"
#include "engine/base/message_kind.h"
#include "engine/base/request_fault.h"
#include "engine/base/result.h"
#include "engine/base/sites.h"
#include "engine/base/special_members.h"
#include "engine/base/timer_kind.h"
#include "engine/base/virtual_time.h"

namespace qs::command {

/// Selects nodes by number or by role. Roles are resolved when the command is executed.
struct NodeSelector {
    enum class Kind : std::uint8_t {
        Node,
        Leader,
        Follower,
        Followers,
        Observers,
        Minority,
        Majority,
        All,
        Proposer,
        Acceptor,
        Learner,
        Site,
    };
    Kind kind = Kind::All;
    /// For Kind::Node, the node ID. For a Paxos role, the node's number within that role (2 in "A2"), or None to select
    /// every node with the role.
    NodeId node;
    std::string site = {};  ///< For Kind::Site, the name of the site.
    static NodeSelector ofSite(std::string name) { return {Kind::Site, {}, std::move(name)}; }
    static NodeSelector of(NodeId n) { return {Kind::Node, n}; }
    static NodeSelector leader() { return {Kind::Leader, {}}; }
    static NodeSelector all() { return {Kind::All, {}}; }
    bool operator==(const NodeSelector&) const = default;
};
/// Returns the selector as written in a command, such as "3", "leader" or "A2".
std::string toString(const NodeSelector& s);
/// A selection of nodes, written as `[any] SET [not SET]`.
struct NodeSelection {
    NodeSelection() = default;
    NodeSelection(std::initializer_list<NodeSelector> nodes) : set(nodes) {}
    std::vector<NodeSelector> set;
    std::vector<NodeSelector> excluded;
    bool firstEligibleOnly = false;
    bool operator==(const NodeSelection&) const = default;
    /// Whether the selection is a group, meaning that it uses `any`, `not` or a collective keyword such as followers. A
    /// command skips ineligible members of a group, but fails if an explicitly listed node is ineligible.
    bool isGroup() const;
};
/// Returns a selection of one node.
inline NodeSelection selectNode(NodeId node) {
    return {NodeSelector::of(node)};
}

struct Kill {
    NodeSelection nodes;
    bool operator==(const Kill&) const = default;
};
/// Shuts servers down gracefully.
struct Stop {
    NodeSelection nodes;
    bool operator==(const Stop&) const = default;
};
/// Starts a new server with an unused ID, and makes it a member once it has synchronized with the leader.
struct AddServer {
    bool isObserver = false;
    bool operator==(const AddServer&) const = default;
};
/// Removes one server from the configuration, and then stops it and deletes its data.
struct RemoveServer {
    NodeSelection nodes;
    bool operator==(const RemoveServer&) const = default;
};
struct Restart {
    NodeSelection nodes;
    bool operator==(const Restart&) const = default;
};
struct HealAll {
    bool operator==(const HealAll&) const = default;
};

/// Replaces the sites. They are not a fault, so HealAll keeps them.
struct SetSites {
    Sites sites;
    bool operator==(const SetSites&) const = default;
};

/// A one-time action on a disk.
struct DiskFault {
    enum class Kind : std::uint8_t {
        Sync,
        Crash,
        PowerOff,
        BitRot,
        Garbage,
        Misdirected,
        MissingFile,
        Tail,
        Wipe,
        Swap,
    };
    NodeSelection nodes;
    Kind kind = Kind::Sync;
    /// For Crash and PowerOff, the number of file operations before the failure.
    std::uint32_t numericArgument = 0;
    std::optional<Zxid> zxid;       ///< For Kind::Rot, the log record to corrupt, or nullopt for a random position.
    NodeSelection swapTarget = {};  ///< For Kind::Swap, the node to swap disks with.
    bool operator==(const DiskFault&) const = default;
    bool hasNumericArgument() const { return kind == Kind::Crash || kind == Kind::PowerOff; }
};
std::string_view toString(DiskFault::Kind kind);

/// Selects the messages that a command applies to.
struct MessageSelector {
    NodeSelection from;
    NodeSelection to;
    bool bidirectional = false;
    std::optional<MessageKind> kind;
    std::optional<Zxid> zxid;  ///< The packet's zxid, or nullopt to match any.
    std::string path;          ///< The transaction path in a PROPOSAL or INFORM, or empty to match any.
    /// The sequence number of the MessageSent record to match, or 0 to match any message.
    std::uint64_t sentSeq = 0;
    bool operator==(const MessageSelector&) const = default;
};

/// Injects or clears a fault of engine/base/faults.def on the selected nodes or links, or on a client.
struct SetFault {
    /// Has no nodes. A command that clears a fault has no argument, unless that is a message filter.
    Fault fault;
    NodeSelection from = {};  ///< The nodes, or the senders of the links.
    /// The receivers of the links. For FaultKind::ClientCut, the client's peers, where empty means all nodes.
    NodeSelection to = {};
    bool bidirectional = false;

    /// Returns the command with this argument. The neutral amount yields the command that clears the fault.
    SetFault withAmount(std::int64_t amount) const;
    /// Returns the messages of a hold.
    MessageSelector messages() const;
    bool operator==(const SetFault&) const = default;
};
SetFault inject(FaultKind kind, NodeSelection from, NodeSelection to = {}, bool bidirectional = false);
SetFault clear(FaultKind kind, NodeSelection from, NodeSelection to = {}, bool bidirectional = false);
SetFault injectOnClient(FaultKind kind, std::string client, NodeSelection peers = {});
SetFault clearOnClient(FaultKind kind, std::string client);
/// Ignores MessageSelector::sentSeq.
SetFault hold(const MessageSelector& messages);
SetFault release(const MessageSelector& messages);
/// Returns the command that injects an active fault. Requires: the fault does not end by itself.
SetFault injectionOf(const Fault& fault);
/// Returns the command that clears an active fault, which may also clear the rest of its group.
SetFault recoveryFrom(const Fault& fault);

struct ReleaseAll {
    bool operator==(const ReleaseAll&) const = default;
};
struct Deliver {
    MessageSelector messages;
    bool operator==(const Deliver&) const = default;
};
struct Drop {
    MessageSelector messages;
    bool operator==(const Drop&) const = default;
};
struct Duplicate {
    MessageSelector messages;
    bool operator==(const Duplicate&) const = default;
};
struct Reset {
    NodeSelection from;
    NodeSelection to;
    /// Whether messages in both directions count toward `afterMessages`. The reset itself always closes both
    /// directions.
    bool bidirectional = false;
    std::uint32_t afterMessages = 0;  ///< The number of messages from `from` to `to` that arrive before the reset.
    bool operator==(const Reset&) const = default;
};
struct ResetClient {
    std::string client;
    std::uint32_t afterBytes = 0;  ///< The number of bytes, in both directions combined, transferred before the reset.
    bool operator==(const ResetClient&) const = default;
};
/// Makes the server close the client's current connection instead of responding to its next successful write. The write
/// is committed, but the client gets ConnectionLoss.
struct DropResponse {
    std::string client;
    bool operator==(const DropResponse&) const = default;
};
/// Injects a fault when a client sends a certain request. The trace has this command a second time, from
/// CommandSource::ExternalClient, at the moment of the fault.
struct Inject {
    RequestFault fault = RequestFault::RequestLost;
    std::string client;
    RequestPattern request = {};   ///< If it has no operation, the fault is injected immediately.
    std::uint32_t occurrence = 1;  ///< Counts the client's matching requests from 1.
    /// If not 0, the request passes, and the fault hits the idle client this much later. Only for disablesInstance().
    VirtualTime delay = {};
    /// How long the fault lasts, or 0 for its default. For disablesInstance(), this begins when the session has
    /// expired.
    VirtualTime duration = {};
    bool operator==(const Inject&) const = default;
};
/// Makes the leader expire a session as if it had timed out.
struct ExpireSession {
    std::string client;  ///< The client that owns the session, or empty to use `session`.
    SessionId session;
    bool operator==(const ExpireSession&) const = default;
};
struct PowerOff {
    NodeSelection nodes;
    bool operator==(const PowerOff&) const = default;
};

struct FireTimer {
    TimerKind timer = TimerKind::Notification;
    NodeSelection nodes;
    bool operator==(const FireTimer&) const = default;
};

/// Submits a client value to Paxos proposers.
struct Propose {
    NodeSelection nodes;
    std::string value;
    bool operator==(const Propose&) const = default;
};

struct OpenClientConnection {
    ConnectionId connection;
    NodeId node;
    bool operator==(const OpenClientConnection&) const = default;
};
struct SendClientBytes {
    ConnectionId connection;
    std::string bytes;
    bool operator==(const SendClientBytes&) const = default;
};
struct CloseClientConnection {
    ConnectionId connection;
    bool operator==(const CloseClientConnection&) const = default;
};

/// Names the external client on an open connection. The name stays with the client's session.
struct NameClient {
    ConnectionId connection;
    std::string name;
    std::int64_t processId = 0;       ///< The client's process, or 0 if it is unknown.
    std::string program = {};         ///< What that process runs, such as "worker.py". Empty if `processId` is 0.
    std::uint32_t processNumber = 0;  ///< Unique among the processes of a run, or 0. See process_label.h.
    bool operator==(const NameClient&) const = default;
};

struct StartClient {
    std::string name;
    NodeSelection nodes;
    std::string chroot = {};     ///< A prefix for all of this client's paths. May be empty.
    bool allowReadOnly = false;  ///< Whether the client may connect to a read-only server.
    /// Whether the client deliberately misbehaves, as described in client::ClientConfig.
    bool misbehaving = false;
    VirtualTime sendTimeout = {};  ///< An unsent request is canceled after this time. 0 disables the timeout.
    bool operator==(const StartClient&) const = default;
};
/// One operation of a multi.
struct MultiOperation {
    ClientVerb verb = ClientVerb::Check;
    std::string path;
    std::string data;
    std::int32_t version = -1;
    bool ephemeral = false;
    bool sequential = false;
    bool operator==(const MultiOperation&) const = default;
};
struct ClientRequest {
    std::string client;
    ClientVerb verb = ClientVerb::Get;
    std::string path;
    std::string data;  ///< The znode data, or "user:password" for an auth request.
    /// Whether the `data` of an auth request is "user:hash", as in an ACL. Only simulated servers accept this form.
    bool isPasswordHashed = false;
    std::int32_t version = -1;
    bool ephemeral = false;
    bool sequential = false;
    bool watch = false;
    bool container = false;
    std::int64_t ttlMs = 0;  ///< The time to live, or 0 if this is not a TTL znode.
    std::string acl;         ///< The ACL in text form (tree/acl_text.h). Empty means the open ACL.
    bool recursive = false;
    std::vector<MultiOperation> parts;
    bool operator==(const ClientRequest&) const = default;
};

/// Starts a recipe on built-in clients or changes its settings. Settings that are nullopt remain unchanged.
struct RunRecipe {
    static constexpr std::uint32_t MaxClients = 100;
    static constexpr std::uint32_t MaxNamesPerClient = 100;
    Recipe recipe = Recipe::Lock;
    /// For the Config recipe, the znode that stores the value. For other recipes, the parent znode.
    std::string path;
    std::optional<std::uint32_t> clientCount = {};  ///< From 1 to MaxClients.
    /// For the Lock and Election recipes, whether a release wakes all waiters. Initially false.
    std::optional<bool> wakesAllWaiters = {};
    /// For the Lock recipe, whether the shared resource rejects stale fencing tokens. Initially true.
    std::optional<bool> usesFencing = {};
    /// For the Config recipe, the value to publish (1 to 100 bytes). Initially unset.
    std::optional<std::string> value = {};
    /// For the Names recipe, the number of names that each client allocates (1 to MaxNamesPerClient). Initially 1.
    std::optional<std::uint32_t> namesPerClient = {};
    bool operator==(const RunRecipe&) const = default;
};
/// Acts on the process of a client, or makes a built-in client release its lock or leadership.
struct ClientAction {
    enum class Kind : std::uint8_t { Release, Kill, Freeze, Thaw, Restart };
    Kind kind = Kind::Release;
    /// The client name, or empty for the current lock holder. Never empty for Thaw and Restart.
    std::string client;
    bool operator==(const ClientAction&) const = default;
};

using CommandVariant =
    std::variant<Kill, Restart, SetFault, HealAll, OpenClientConnection, SendClientBytes, CloseClientConnection,
                 StartClient, ClientRequest, DiskFault, ReleaseAll, Deliver, Drop, Reset, ResetClient, ExpireSession,
                 PowerOff, FireTimer, Duplicate, NameClient, Propose, RunRecipe, ClientAction, Stop, AddServer,
                 RemoveServer, DropResponse, Inject, SetSites>;

template <class T, class Variant>
inline constexpr bool IsAlternative = false;
template <class T, class... Alternatives>
inline constexpr bool IsAlternative<T, std::variant<Alternatives...>> = (std::is_same_v<T, Alternatives> || ...);

/// A variant that holds any command.
struct Command : CommandVariant {
    Command();
    template <class Alternative>
    requires IsAlternative<Alternative, CommandVariant> Command(Alternative alternative)
        : CommandVariant(std::in_place_type<Alternative>, std::move(alternative)) {}
    QS_DECLARE_SPECIAL_MEMBERS(Command);
    bool operator==(const Command& other) const;
    /// Deleted so that QMetaType does not instantiate the variant's operator<.
    bool operator<(const Command&) const = delete;
};

/// Returns whether the command injects or clears a fault of this kind.
bool injects(const Command& command, FaultKind kind);
bool clears(const Command& command, FaultKind kind);
/// Returns the forms of the commands for those of the table's faults that the backend can inject, such as
/// "delay LINK TIME|ok".
std::vector<std::string> faultUsages(FaultSupport backend = FaultSupport::Simulator);

/// Nodes that a scenario has bound to names (`expect leader as A`).
using NodeBindings = std::map<std::string, NodeId, std::less<>>;

/// Parses one command. On failure, the error's location is "column N", and its text names the expected and the actual
/// token.
Result<Command> parse(std::string_view text, const NodeBindings& bindings = {});
/// Returns the canonical text of a command, such that parse(format(c)) == c.
std::string format(const Command& command);
/// Like format(), but replaces a password with its hash. Use this for traces, logs and files.
std::string formatRedacted(const Command& command);
std::string_view verbKeyword(ClientVerb verb);  ///< Such as "create" or "ls".
/// Returns the text of a request without its client, such as `set /hello "c"`.
std::string formatOperation(const ClientRequest& request);
/// Returns the arguments of the `sites` command that defines the sites, such as "east=1,2 west=3 east<->west=70ms".
std::string formatSites(const Sites& sites);
/// Returns the request with its password, if any, replaced by the hash.
ClientRequest withoutPassword(ClientRequest request);
/// Parses a standalone node selection, as used in scenario steps.
Result<NodeSelection> parseNodeSelection(std::string_view text, const NodeBindings& bindings = {});
/// Whether `word` is a role keyword such as "leader" or "followers". A scenario cannot use a role keyword as a node
/// name.
bool isRoleKeyword(std::string_view word);
/// Whether `word` is a valid client name: one or more letters, digits, underscores, hyphens or periods, or a program
/// name.
bool isValidClientName(std::string_view word);
/// Returns the name of a session of the program under test: "program" for number 1, then "program#2" and so on. Those
/// of instance 3 are "program@3" and "program@3#2". Instance 0 stands for a program that has no numbered instances.
std::string programName(std::size_t number, std::size_t instance = 0);
bool isProgramName(std::string_view word);
/// Returns the instance in a program name, or 0 if the word has none.
std::size_t instanceOf(std::string_view word);
/// Returns the name of the client that the command acts on from outside, or null if it has none.
const std::string* clientFieldOf(const Command& command);
/// Returns the same command for another client. Requires: clientFieldOf(command).
Command withClient(Command command, std::string client);
/// Returns the name of the client whose fault the command injects or clears, or an empty string if there is none.
std::string faultedClientOf(const Command& command);
/// Whether the command starts a built-in client, or sends one of its requests.
bool drivesBuiltInClient(const Command& command);
/// Whether the command injects a lasting or one-time fault into a server, a link or a client's connection.
bool injectsFault(const Command& command);

}  // namespace qs::command
