// A fake ensemble. It has a leader with a tree, a follower that may lag, and clients that get immediate responses. Like
// a real ensemble, it executes commands and produces trace records.
#pragma once

#include <map>

#include "engine/zookeeper/codec/client_protocol.h"
#include "tests/support/handwritten_trace.h"

namespace qs::test {

class ScriptedEnsemble : public HandwrittenTrace {
public:
    static constexpr NodeId Leader{1};
    static constexpr NodeId Follower{2};
    static constexpr std::int32_t SessionTimeoutMs = 4000;

    bool responds = true;  ///< If false, the leader neither executes requests nor responds.
    bool followed = true;  ///< If false, the follower stops applying transactions.

    ScriptedEnsemble() {
        for (const NodeId node : {Leader, Follower})
            add(node, trace::NodeStarted{1});
        add(Leader, trace::RoleChanged{trace::Role::Leading, trace::Phase::Broadcast, Leader, Epoch{1}, {}});
        add(Follower, trace::RoleChanged{trace::Role::Following, trace::Phase::Broadcast, Leader, Epoch{1}, {}});
        for (const NodeId node : {Leader, Follower}) {
            add(node, trace::TreeReset{{}, {}});
            add(node, trace::ServingStarted{Epoch{1}, {}, {}, 0});
        }
    }

    /// Adds the record of the command. If the command is a client request, the leader also serves it.
    void execute(const command::Command& command) {
        issue(command);
        if (const auto* request = std::get_if<command::ClientRequest>(&command)) receiveRequest(*request);
    }
    void execute(const std::string& line) { execute(command::parse(line).value()); }

    /// Proposes and applies a transaction.
    trace::TxnRef apply(tree::TxnBody body, SessionId session = {}, std::int32_t cxid = 0) {
        const Zxid zxid = Zxid::of(Epoch{1}, ++m_counter);
        const tree::Txn value{session, cxid, zxid, 1'700'000'000'000 + now().ms(), std::move(body)};
        m_head = txn(value);
        m_tree.apply(value);

        m_proposed[zxid] = add(Leader, trace::Proposed{m_head, zxid});
        add(Leader, trace::Applied{m_head, zxid});
        if (followed) add(Follower, trace::Applied{m_head, zxid});
        return m_head;
    }
    void create(const std::string& path, const std::string& data = {},
                tree::ZnodeKind kind = tree::ZnodeKind::Persistent, SessionId session = {}) {
        apply(tree::CreateTxn{path, tree::Data(data), tree::openAcl(), kind, nextCversion(path),
                              kind == tree::ZnodeKind::Ttl ? 1000 : 0},
              session);
    }
    void set(const std::string& path, const std::string& data) {
        apply(tree::SetDataTxn{path, tree::Data(data), m_tree.find(path)->version + 1});
    }
    void remove(const std::string& path) { apply(tree::DeleteTxn{path}); }

    /// Adds the records of a connection to the leader that opens a session. It does not add the session's transaction.
    /// The client is external unless it has a name.
    void openSession(ConnectionId connection, SessionId session, const std::string& builtInName = {},
                     std::int32_t timeoutMs = SessionTimeoutMs) {
        add(Leader, trace::ClientConnected{connection, builtInName.empty(), text(builtInName)});
        add(Leader, trace::SessionOpened{connection, session, timeoutMs, false});
    }
    /// Ends the connection of a built-in client, and returns the sequence number of that record.
    std::uint64_t disconnect(const std::string& client) {
        return add(Leader, trace::ClientDisconnected{connectionOf(client), {}, {}});
    }

    const tree::Tree& tree() const { return m_tree; }
    trace::TxnRef head() const { return m_head; }
    std::uint64_t proposedAt(Zxid zxid) const { return m_proposed.at(zxid); }
    SessionId sessionOf(const std::string& client) { return connect(client).session; }
    ConnectionId connectionOf(const std::string& client) { return connect(client).connection; }

private:
    struct Client {
        ConnectionId connection;
        SessionId session;
        std::int32_t xid = 0;
    };

    std::int32_t nextCversion(const std::string& path) const {
        const tree::Znode* parent = m_tree.find(tree::parentPath(path));
        return parent ? parent->cversion + 1 : 1;
    }

    Client& connect(const std::string& name) {
        const auto known = m_clients.find(name);
        if (known != m_clients.end()) return known->second;

        const auto number = static_cast<std::uint32_t>(m_clients.size() + 1);
        Client& client = m_clients[name] = {ConnectionId{2 * number}, SessionId{0x1000 + number}, 0};
        apply(tree::CreateSessionTxn{SessionTimeoutMs}, client.session);
        openSession(client.connection, client.session, name);
        return client;
    }

    void receiveRequest(const command::ClientRequest& request) {
        Client& client = connect(request.client);
        const std::int32_t xid = ++client.xid;
        add(Leader,
            trace::ClientCall{client.connection, client.session, xid, opcode(request.verb), text(request.path)});
        if (!responds) return;

        const tree::ErrorCode error = executeRequest(request, client, xid);
        const bool multi = request.verb == command::ClientVerb::Multi;
        add(Leader, trace::ClientReturn{client.connection, client.session, xid, opcode(request.verb),
                                        multi ? tree::ErrorCode::Ok : error, Zxid::of(Epoch{1}, m_counter), 0});
    }

    static std::int32_t opcode(command::ClientVerb verb) {
        using enum command::ClientVerb;
        using codec::Opcode;
        static const std::map<command::ClientVerb, Opcode> codes{{Create, Opcode::Create2},
                                                                 {Set, Opcode::SetData},
                                                                 {Delete, Opcode::Delete},
                                                                 {Get, Opcode::GetData},
                                                                 {Exists, Opcode::Exists},
                                                                 {List, Opcode::GetChildren2},
                                                                 {Multi, Opcode::Multi},
                                                                 {SetAcl, Opcode::SetAcl},
                                                                 {GetAcl, Opcode::GetAcl},
                                                                 {Auth, Opcode::Auth},
                                                                 {Close, Opcode::CloseSession},
                                                                 {AddWatch, Opcode::AddWatch},
                                                                 {RemoveWatches, Opcode::RemoveWatches}};
        return static_cast<std::int32_t>(codes.at(verb));
    }

    tree::ErrorCode executeRequest(const command::ClientRequest& request, const Client& client, std::int32_t xid) {
        using enum command::ClientVerb;
        const tree::Znode* znode = m_tree.find(request.path);
        const bool isBadVersion = znode && request.version != -1 &&
                                  request.version != (request.verb == SetAcl ? znode->aversion : znode->version);

        switch (request.verb) {
            case Create: {
                if (znode) return tree::ErrorCode::NodeExists;
                const auto kind = request.ephemeral   ? tree::ZnodeKind::Ephemeral
                                  : request.container ? tree::ZnodeKind::Container
                                  : request.ttlMs > 0 ? tree::ZnodeKind::Ttl
                                                      : tree::ZnodeKind::Persistent;
                apply(tree::CreateTxn{request.path, tree::Data(request.data), tree::openAcl(), kind,
                                      nextCversion(request.path), request.ttlMs},
                      client.session, xid);
                return tree::ErrorCode::Ok;
            }
            case Set:
                if (!znode) return tree::ErrorCode::NoNode;
                if (isBadVersion) return tree::ErrorCode::BadVersion;
                fire(request.path, tree::WatchEventType::NodeDataChanged);
                apply(tree::SetDataTxn{request.path, tree::Data(request.data), znode->version + 1}, client.session,
                      xid);
                return tree::ErrorCode::Ok;
            case Delete:
                if (!znode) return tree::ErrorCode::NoNode;
                if (isBadVersion) return tree::ErrorCode::BadVersion;
                apply(tree::DeleteTxn{request.path}, client.session, xid);
                return tree::ErrorCode::Ok;
            case SetAcl: {
                if (isBadVersion) return tree::ErrorCode::BadVersion;
                apply(tree::SetAclTxn{request.path, tree::openAcl(), znode->aversion + 1}, client.session, xid);
                return tree::ErrorCode::Ok;
            }
            case Multi:
                return executeMulti(request, client, xid);
            case Get:
            case AddWatch:
                if (request.watch || request.verb == AddWatch) {
                    const auto kind = request.watch       ? tree::WatchKind::DataWatch
                                      : request.recursive ? tree::WatchKind::PersistentRecursive
                                                          : tree::WatchKind::Persistent;
                    add(Leader, trace::WatchSet{client.connection, client.session, kind, text(request.path)});
                    m_watchers[request.path] = {client.connection, client.session};
                }
                return tree::ErrorCode::Ok;
            default:
                return tree::ErrorCode::Ok;
        }
    }

    tree::ErrorCode executeMulti(const command::ClientRequest& request, const Client& client, std::int32_t xid) {
        tree::MultiTxn multi;
        tree::Tree after = m_tree;
        bool failed = false;
        for (const command::MultiOperation& operation : request.parts) {
            const tree::Znode* znode = after.find(operation.path);
            const bool creates = operation.verb == command::ClientVerb::Create;
            tree::ErrorCode error = tree::ErrorCode::Ok;
            if (creates && znode) error = tree::ErrorCode::NodeExists;
            if (!creates && !znode) error = tree::ErrorCode::NoNode;
            if (znode && !creates && operation.version != -1 && operation.version != znode->version)
                error = tree::ErrorCode::BadVersion;
            if (failed) error = tree::ErrorCode::RuntimeInconsistency;
            if (error != tree::ErrorCode::Ok) {
                failed = true;
                multi.parts.push_back(tree::ErrorTxn{error});
                continue;
            }

            tree::TxnPart part = tree::DeleteTxn{operation.path};
            if (creates) {
                part = tree::CreateTxn{operation.path, tree::Data(operation.data), tree::openAcl(),
                                       tree::ZnodeKind::Persistent, nextCversion(operation.path)};
            } else if (operation.verb == command::ClientVerb::Set) {
                part = tree::SetDataTxn{operation.path, tree::Data(operation.data), znode->version + 1};
            }

            after.apply({{}, 0, Zxid::of(Epoch{1}, m_counter + 1), 0, tree::bodyOf(part)});
            multi.parts.push_back(std::move(part));
        }
        apply(multi, client.session, xid);
        return tree::ErrorCode::Ok;
    }

    void fire(const std::string& path, tree::WatchEventType type) {
        const auto watcher = m_watchers.find(path);
        if (watcher == m_watchers.end()) return;
        add(Leader, trace::WatchFired{watcher->second.first, watcher->second.second, type, text(path)});
        m_watchers.erase(watcher);
    }

    std::uint32_t m_counter = 0;
    trace::TxnRef m_head;
    tree::Tree m_tree;
    std::map<std::string, Client> m_clients;
    std::map<std::string, std::pair<ConnectionId, SessionId>> m_watchers;
    std::map<Zxid, std::uint64_t> m_proposed;
};

}  // namespace qs::test
