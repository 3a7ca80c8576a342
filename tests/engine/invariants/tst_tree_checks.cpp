// Tests the checkers that compare a trace with the committed tree (verification.md 2) on handwritten traces. Each
// checker must accept correct traces and detect violations.
#include <QTest>

#include "engine/invariants/opcodes.h"
#include "engine/invariants/properties.h"
#include "engine/zookeeper/tree/content_hash.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_tree_checks {

using namespace qs;
using namespace qs::invariants;
using namespace qs::test;
using tree::ErrorCode;
using tree::WatchEventType;
using tree::WatchKind;

namespace {

constexpr SessionId A{0x1};
constexpr ConnectionId Conn{7};
using Acls = std::vector<tree::Acl>;

/// Builds the trace of a single-server ensemble (node 1). m_tree holds the committed transactions and supplies the
/// correct responses.
class Server {
public:
    Server& commit(std::int32_t cxid, tree::TxnBody body) {
        propose(cxid, std::move(body));
        m_trace.committed(1, m_last);
        m_outcome = m_tree.apply(*m_trace.tables().txn(m_last));
        return *this;
    }
    Server& propose(std::int32_t cxid, tree::TxnBody body) {
        tree::Txn txn;
        txn.session = A;
        txn.cxid = cxid;
        txn.zxid = Zxid::of(Epoch{1}, ++m_counter);
        txn.timeMs = 1000 + m_counter;
        txn.body = std::move(body);
        m_last = m_trace.txn(txn, m_last);
        return *this;
    }
    Server& proposed() {
        m_trace.proposed(1, m_last);
        return *this;
    }
    Server& apply(std::uint64_t wrong = 0) {
        m_trace.add(1, trace::Applied{m_last, lastZxid(), m_tree.digest() + wrong});
        return *this;
    }
    Server& call(std::int32_t xid, std::int32_t code, const std::string& path = {}) {
        m_trace.add(1, trace::ClientCall{Conn, A, xid, code, m_trace.text(path)});
        return *this;
    }
    Server& respond(std::int32_t xid, std::int32_t code, ErrorCode error, Zxid zxid, std::uint64_t content = empty()) {
        m_trace.add(1, trace::ClientReturn{Conn, A, xid, code, error, zxid, error == ErrorCode::Ok ? content : 0});
        return *this;
    }
    /// Adds the call, commit, apply and correct response of a create. `requested` is the path prefix of a sequential
    /// znode, and defaults to `path`.
    Server& create(std::int32_t xid, const std::string& path, tree::AclList acl = tree::openAcl(),
                   const std::string& requested = {}) {
        call(xid, opcode::Create, requested.empty() ? path : requested);
        commit(xid, createTxn(path, std::move(acl))).apply();
        return respond(xid, opcode::Create, ErrorCode::Ok, lastZxid(), textOf(path));
    }
    Server& set(std::int32_t xid, const std::string& path) {
        call(xid, opcode::SetData, path);
        commit(xid, tree::SetDataTxn{path, tree::Data("new"), node(path).version + 1}).apply();
        return respond(xid, opcode::SetData, ErrorCode::Ok, lastZxid(), statContent());
    }
    Server& remove(std::int32_t xid, const std::string& path) {
        call(xid, opcode::Delete, path).commit(xid, tree::DeleteTxn{path, false}).apply();
        return respond(xid, opcode::Delete, ErrorCode::Ok, lastZxid());
    }
    Server& authenticate(const std::string& id, std::string_view scheme = "digest") {
        m_trace.add(1, trace::Authenticated{Conn, A, tree::identityHash(scheme, id)});
        return *this;
    }
    Server& fire(WatchEventType type, const std::string& path) {
        m_trace.add(1, trace::WatchFired{Conn, A, type, m_trace.text(path)});
        return *this;
    }
    Server& restored(WatchKind kind, const std::string& path, Zxid seen) {
        m_trace.add(1, trace::WatchRestored{Conn, A, kind, seen, m_trace.text(path)});
        return *this;
    }
    Server& watch(WatchKind kind, const std::string& path) {
        m_trace.add(1, trace::WatchSet{Conn, A, kind, m_trace.text(path)});
        return *this;
    }
    Server& established(trace::TxnRef initial, std::uint32_t epoch = 2) {
        m_trace.established(1, epoch, initial);
        return *this;
    }

    tree::CreateTxn createTxn(const std::string& path, tree::AclList acl = tree::openAcl()) const {
        return {path, tree::Data("old"), std::move(acl), tree::ZnodeKind::Persistent,
                node(tree::parentPath(path)).cversion + 1};
    }
    const tree::Znode& node(std::string_view path) const { return *m_tree.find(path); }
    Zxid lastZxid() const { return Zxid::of(Epoch{1}, m_counter); }
    Zxid zxidOf(std::uint32_t counter) const { return Zxid::of(Epoch{1}, counter); }
    trace::TxnRef last() const { return m_last; }
    static std::uint64_t empty() { return tree::ContentHash().value(); }
    static std::uint64_t textOf(const std::string& text) {
        tree::ContentHash hash;
        hash.addText(text);
        return hash.value();
    }
    std::uint64_t statContent() const {
        tree::ContentHash hash;
        hash.addStat(m_outcome.stat);
        return hash.value();
    }
    /// Returns the hash of the response that getData would return now.
    std::uint64_t dataContent(const std::string& path) const {
        tree::ContentHash hash;
        hash.addData(node(path).data);
        hash.addStat(tree::statOf(node(path)));
        return hash.value();
    }
    std::uint64_t aclContent(const std::string& path, const Acls& shown) const {
        tree::ContentHash hash;
        hash.addAcl(shown);
        hash.addStat(tree::statOf(node(path)));
        return hash.value();
    }

    std::size_t violationCount(std::unique_ptr<Checker> check) const {
        return m_trace.violationCount(std::move(check));
    }
    std::uint64_t exercisedCount(std::unique_ptr<Checker> check) const {
        return m_trace.exercisedCount(std::move(check));
    }

private:
    CheckedTrace m_trace;
    tree::Tree m_tree;
    tree::ApplyOutcome m_outcome;
    trace::TxnRef m_last;
    std::uint32_t m_counter = 0;
};

tree::AclList only(const std::string& id, std::int32_t perms = tree::AllPermissions) {
    return tree::makeAcl({{perms, "digest", id}});
}

}  // namespace

class TestTreeChecks : public QObject {
    Q_OBJECT
private slots:
    void acceptsCorrectRun() {
        Server server;
        server.create(1, "/a").set(2, "/a").create(3, "/a/b").remove(4, "/a/b").set(5, "/a");
        QCOMPARE(server.violationCount(makeLinearizableWritesChecker()), 0U);
        QCOMPARE(server.violationCount(makeConsistentPrefixReadsChecker()), 0U);
        QCOMPARE(server.violationCount(makeReliabilityChecker()), 0U);
        QCOMPARE(server.violationCount(makeZnodeVersionsChecker()), 0U);
        QCOMPARE(server.violationCount(makeAccessControlChecker()), 0U);
        QVERIFY(server.exercisedCount(makeLinearizableWritesChecker()) > 0);
        QVERIFY(server.exercisedCount(makeZnodeVersionsChecker()) > 0);
    }

    void matchesReusedXidsInOrder() {
        Server server;
        server.create(1, "/open").create(2, "/closed", only("a:x"));
        server.call(3, opcode::GetData, "/open")
            .call(3, opcode::GetData, "/closed")
            .call(3, opcode::Exists, "/missing");
        server.respond(3, opcode::GetData, ErrorCode::Ok, server.lastZxid(), server.dataContent("/open"));
        server.respond(3, opcode::GetData, ErrorCode::NoAuth, server.lastZxid());
        server.respond(3, opcode::Exists, ErrorCode::NoNode, server.lastZxid());
        server.call(4, opcode::Create, "/a").commit(4, server.createTxn("/a")).proposed();
        server.call(4, opcode::Create, "/b").commit(4, server.createTxn("/b")).proposed();
        server.respond(4, opcode::Create, ErrorCode::Ok, server.zxidOf(3), Server::textOf("/a"));
        server.respond(4, opcode::Create, ErrorCode::Ok, server.zxidOf(4), Server::textOf("/b"));
        QCOMPARE(server.violationCount(makeLinearizableWritesChecker()), 0U);
        QCOMPARE(server.violationCount(makeConsistentPrefixReadsChecker()), 0U);
        QCOMPARE(server.violationCount(makeAccessControlChecker()), 0U);
        QCOMPARE(server.exercisedCount(makeConsistentPrefixReadsChecker()), 1U);
    }

    // --- S-01: linearizable writes ---------------------------------------------------------------------------------

    void flagsResponseBeforeCommit() {
        Server server;
        server.call(1, opcode::Create, "/a")
            .respond(1, opcode::Create, ErrorCode::Ok, server.zxidOf(1), Server::textOf("/a"));
        QCOMPARE(server.violationCount(makeLinearizableWritesChecker()), 1U);
    }

    void flagsResponseWithWrongZxid() {
        Server server;
        server.create(1, "/a").call(2, opcode::Create, "/b").commit(2, server.createTxn("/b"));
        server.respond(2, opcode::Create, ErrorCode::Ok, server.zxidOf(1), Server::textOf("/b"));
        QCOMPARE(server.violationCount(makeLinearizableWritesChecker()), 2U);  // the zxid also contradicts real time
    }

    void flagsWritesOrderedAgainstRealTime() {
        Server server;
        server.commit(2, server.createTxn("/a")).call(3, opcode::Create, "/b").commit(3, server.createTxn("/b"));
        server.respond(3, opcode::Create, ErrorCode::Ok, server.zxidOf(2), Server::textOf("/b"));
        server.call(2, opcode::Create, "/a")
            .respond(2, opcode::Create, ErrorCode::Ok, server.zxidOf(1), Server::textOf("/a"));
        QCOMPARE(server.violationCount(makeLinearizableWritesChecker()), 1U);
    }

    /// A client that reconnects may restart its xids at 1.
    void flagsResponseFromEarlierWriteWithSameXid() {
        Server server;
        server.commit(1, server.createTxn("/a")).proposed().call(1, opcode::Create, "/a");
        server.respond(1, opcode::Create, ErrorCode::Ok, server.lastZxid(), Server::textOf("/a"));
        QCOMPARE(server.violationCount(makeLinearizableWritesChecker()), 1U);
    }

    void responseMustMatchCommittedTxn() {
        Server server;
        server.call(1, opcode::Create, "/a").commit(1, server.createTxn("/a"));
        server.respond(1, opcode::Create, ErrorCode::NodeExists, server.lastZxid());
        QCOMPARE(server.violationCount(makeLinearizableWritesChecker()), 1U);

        Server wrongPath;
        wrongPath.call(1, opcode::Create, "/a").commit(1, wrongPath.createTxn("/a"));
        wrongPath.respond(1, opcode::Create, ErrorCode::Ok, wrongPath.lastZxid(), Server::textOf("/b"));
        QCOMPARE(wrongPath.violationCount(makeLinearizableWritesChecker()), 1U);
    }

    // --- S-03: reads show a prefix ---------------------------------------------------------------------------------

    void readMustMatchStateAtItsZxid() {
        Server server;
        server.create(1, "/a");
        const std::uint64_t old = server.dataContent("/a");
        server.set(2, "/a");
        Server current = server;
        current.call(3, opcode::GetData, "/a")
            .respond(3, opcode::GetData, ErrorCode::Ok, current.lastZxid(), current.dataContent("/a"));
        QCOMPARE(current.violationCount(makeConsistentPrefixReadsChecker()), 0U);
        QCOMPARE(current.exercisedCount(makeConsistentPrefixReadsChecker()), 1U);

        server.call(3, opcode::GetData, "/a").respond(3, opcode::GetData, ErrorCode::Ok, server.lastZxid(), old);
        QCOMPARE(server.violationCount(makeConsistentPrefixReadsChecker()), 1U);
    }

    void syncMustReachLastCommit() {
        Server server;
        server.create(1, "/a").set(2, "/a").call(3, opcode::Sync, "/");
        Server stale = server;
        QCOMPARE(server.respond(3, opcode::Sync, ErrorCode::Ok, server.lastZxid())
                     .violationCount(makeConsistentPrefixReadsChecker()),
                 0U);
        QCOMPARE(stale.respond(3, opcode::Sync, ErrorCode::Ok, stale.zxidOf(1))
                     .violationCount(makeConsistentPrefixReadsChecker()),
                 1U);
    }

    void flagsReadThatGoesBackInTime() {
        Server server;
        server.create(1, "/a");
        const std::uint64_t old = server.dataContent("/a");
        server.set(2, "/a")
            .call(3, opcode::GetData, "/a")
            .respond(3, opcode::GetData, ErrorCode::Ok, server.zxidOf(1), old);
        QCOMPARE(server.violationCount(makeConsistentPrefixReadsChecker()), 1U);
    }

    void flagsNoNodeForExistingZnode() {
        Server server;
        server.create(1, "/a")
            .call(2, opcode::Exists, "/a")
            .respond(2, opcode::Exists, ErrorCode::NoNode, server.lastZxid());
        server.call(3, opcode::Exists, "/b").respond(3, opcode::Exists, ErrorCode::NoNode, server.lastZxid());
        QCOMPARE(server.violationCount(makeConsistentPrefixReadsChecker()), 1U);
    }

    /// Only the /zookeeper subtree can change without a transaction.
    void exemptsOnlyZookeeperSubtree() {
        for (const char* path : {"/zookeeper", "/zookeeper/config", "/zookeeper2"}) {
            Server server;
            server.create(1, "/zookeeper2").call(2, opcode::Exists, path);
            server.respond(2, opcode::Exists, ErrorCode::NoNode, server.lastZxid());
            QCOMPARE(server.violationCount(makeConsistentPrefixReadsChecker()),
                     std::size_t{path == std::string("/zookeeper2")});
        }
    }

    void flagsUncommittedRead() {
        Server server;
        server.propose(1, server.createTxn("/a"))
            .call(2, opcode::Exists, "/a")
            .respond(2, opcode::Exists, ErrorCode::NoNode, server.lastZxid());
        QCOMPARE(server.violationCount(makeConsistentPrefixReadsChecker()), 1U);
    }

    // --- S-04, S-06, S-09: every replica has the committed tree ------------------------------------------------------

    void multiMustBeAtomic() {
        for (const std::uint64_t wrong : {0U, 1U}) {
            Server server;
            server.commit(1, tree::MultiTxn{{server.createTxn("/a"), tree::CheckTxn{"/a", 1}}}).apply(wrong);
            QCOMPARE(server.violationCount(makeAtomicMultiChecker()), std::size_t{wrong});
            QCOMPARE(server.exercisedCount(makeAtomicMultiChecker()), 1U);
            QCOMPARE(server.violationCount(makeZnodeVersionsChecker()), std::size_t{wrong});
        }
    }

    void doesNotBlameMultiForEarlierDivergence() {
        Server server;
        server.commit(1, server.createTxn("/a")).apply(1).commit(2, tree::MultiTxn{{server.createTxn("/b")}}).apply(1);
        QCOMPARE(server.violationCount(makeAtomicMultiChecker()), 0U);
        QCOMPARE(server.violationCount(makeZnodeVersionsChecker()), 1U);  // reported only once
    }

    void failedMultiHasNoEffect() {
        Server server;
        server.commit(1, tree::MultiTxn{{server.createTxn("/a"), tree::ErrorTxn{ErrorCode::BadVersion}}}).apply();
        QCOMPARE(server.violationCount(makeAtomicMultiChecker()), 0U);
    }

    void versionsMustIncrementByOne() {
        Server server;
        server.create(1, "/a").commit(2, tree::SetDataTxn{"/a", tree::Data("x"), 2}).apply();
        QCOMPARE(server.violationCount(makeZnodeVersionsChecker()), 1U);

        Server wrongAclVersion;
        wrongAclVersion.create(1, "/a").commit(2, tree::SetAclTxn{"/a", tree::openAcl(), 0});
        QCOMPARE(wrongAclVersion.violationCount(makeZnodeVersionsChecker()), 1U);

        Server wrongCversion;
        tree::CreateTxn create = wrongCversion.createTxn("/a");
        create.parentCversion += 5;
        wrongCversion.commit(1, create);
        QCOMPARE(wrongCversion.violationCount(makeZnodeVersionsChecker()), 1U);
    }

    void closeMustDeleteEphemeralsOnEveryReplica() {
        for (const std::uint64_t wrong : {0U, 1U}) {
            Server server;
            server.commit(1, tree::CreateTxn{"/e", nullptr, tree::openAcl(), tree::ZnodeKind::Ephemeral, 1}).apply();
            server.commit(2, tree::CloseSessionTxn{{"/e"}}).apply(wrong);
            QCOMPARE(server.violationCount(makeEphemeralCleanupChecker()), std::size_t{wrong});
        }
    }

    // --- S-05: reliability -----------------------------------------------------------------------------------------

    void successfulWriteMustBeCommitted() {
        Server server;
        server.call(1, opcode::Create, "/a").propose(1, server.createTxn("/a"));
        server.respond(1, opcode::Create, ErrorCode::Ok, server.lastZxid(), Server::textOf("/a"));
        QCOMPARE(server.violationCount(makeReliabilityChecker()), 1U);
    }

    void failedWriteMustNeverCommit() {
        Server server;
        server.call(1, opcode::Create, "/a").respond(1, opcode::Create, ErrorCode::NoNode, server.lastZxid());
        server.commit(1, server.createTxn("/a"));
        QCOMPARE(server.violationCount(makeReliabilityChecker()), 1U);

        Server committedFirst;
        committedFirst.call(1, opcode::Create, "/a").commit(1, committedFirst.createTxn("/a"));
        committedFirst.respond(1, opcode::Create, ErrorCode::NoNode, committedFirst.lastZxid());
        QCOMPARE(committedFirst.violationCount(makeReliabilityChecker()), 1U);
    }

    void newEpochMustKeepAcknowledgedWrites() {
        Server server;
        server.create(1, "/a");
        const trace::TxnRef first = server.last();
        Server kept = server;
        server.create(2, "/b").established(first);
        QCOMPARE(server.violationCount(makeReliabilityChecker()), 1U);

        Server late = server;
        late.established(first, 1);
        // The write's own epoch is established again, without the write.
        QCOMPARE(late.violationCount(makeReliabilityChecker()), 2U);
        kept.established(first);
        QCOMPARE(kept.violationCount(makeReliabilityChecker()), 0U);
    }

    void ignoresAmbiguousXids() {
        Server server;
        server.call(1, opcode::Create, "/a").call(1, opcode::Create, "/a").commit(1, server.createTxn("/a"));
        server.respond(1, opcode::Create, ErrorCode::NodeExists, server.lastZxid());
        QCOMPARE(server.violationCount(makeReliabilityChecker()), 0U);
    }

    // --- S-07: sequential names ------------------------------------------------------------------------------------

    void sequenceNumbersMustIncrease() {
        Server server;
        server.create(1, "/q0000000003", tree::openAcl(), "/q").create(2, "/q0000000004", tree::openAcl(), "/q");
        QCOMPARE(server.violationCount(makeSequentialNamesChecker()), 0U);
        QCOMPARE(server.exercisedCount(makeSequentialNamesChecker()), 1U);
        server.create(3, "/p0000000004", tree::openAcl(), "/p");  // different prefix, same parent
        QCOMPARE(server.violationCount(makeSequentialNamesChecker()), 1U);
    }

    void sequenceNumbersHaveTenDigits() {
        Server server;
        server.create(1, "/q3", tree::openAcl(), "/q");
        QCOMPARE(server.violationCount(makeSequentialNamesChecker()), 1U);
    }

    void sequenceWrapsToNegative() {
        Server server;
        server.create(1, "/q2147483647", tree::openAcl(), "/q").create(2, "/q-2147483648", tree::openAcl(), "/q");
        server.create(3, "/q-2147483647", tree::openAcl(), "/q");
        QCOMPARE(server.violationCount(makeSequentialNamesChecker()), 0U);
        server.create(4, "/q2147483646", tree::openAcl(), "/q");
        QCOMPARE(server.violationCount(makeSequentialNamesChecker()), 1U);
    }

    void recreatedParentResetsSequence() {
        Server server;
        server.create(1, "/p").create(2, "/p/q0000000009", tree::openAcl(), "/p/q").remove(3, "/p/q0000000009");
        server.remove(4, "/p").create(5, "/p").create(6, "/p/q0000000000", tree::openAcl(), "/p/q");
        QCOMPARE(server.violationCount(makeSequentialNamesChecker()), 0U);
    }

    // --- S-14: no event lost ---------------------------------------------------------------------------------------

    void setWatchesMustReportMissedChange() {
        Server server;
        server.create(1, "/a")
            .set(2, "/a")
            .call(-8, opcode::SetWatches)
            .restored(WatchKind::DataWatch, "/a", server.zxidOf(1));
        Server notified = server;
        notified.fire(WatchEventType::NodeDataChanged, "/a")
            .respond(-8, opcode::SetWatches, ErrorCode::Ok, notified.lastZxid());
        QCOMPARE(notified.violationCount(makeLostEventChecker()), 0U);
        QCOMPARE(notified.exercisedCount(makeLostEventChecker()), 1U);

        Server setAgain = server;
        setAgain.watch(WatchKind::DataWatch, "/a").respond(-8, opcode::SetWatches, ErrorCode::Ok, server.lastZxid());
        QCOMPARE(setAgain.violationCount(makeLostEventChecker()), 1U);

        server.respond(-8, opcode::SetWatches, ErrorCode::Ok, server.lastZxid());
        // SetWatches produced neither an event nor a new watch.
        QCOMPARE(server.violationCount(makeLostEventChecker()), 1U);
    }

    void allowsChangeBetweenTimeSlicesOfSetWatches() {
        Server server;
        server.create(1, "/a").call(-8, opcode::SetWatches).restored(WatchKind::DataWatch, "/a", server.zxidOf(1));
        server.watch(WatchKind::DataWatch, "/a").set(2, "/a").fire(WatchEventType::NodeDataChanged, "/a");
        Server late = server;
        server.respond(-8, opcode::SetWatches, ErrorCode::Ok, server.lastZxid());
        QCOMPARE(server.violationCount(makeLostEventChecker()), 0U);

        late.restored(WatchKind::DataWatch, "/a", late.zxidOf(1)).watch(WatchKind::DataWatch, "/a").set(3, "/a");
        late.respond(-8, opcode::SetWatches, ErrorCode::Ok, late.lastZxid());
        QCOMPARE(late.violationCount(makeLostEventChecker()), 1U);
    }

    void setWatchesChecksChildAndExistsWatches() {
        Server server;
        server.create(1, "/a").create(2, "/a/b").remove(3, "/a/b").call(-8, opcode::SetWatches);
        server.restored(WatchKind::ChildWatch, "/a", server.zxidOf(2)).watch(WatchKind::ChildWatch, "/a");
        server.restored(WatchKind::ExistsWatch, "/a", server.zxidOf(2)).watch(WatchKind::ExistsWatch, "/a");
        // ZooKeeper also loses the events of a znode that was created and deleted while the client was disconnected.
        server.restored(WatchKind::ExistsWatch, "/a/b", server.zxidOf(1)).watch(WatchKind::ExistsWatch, "/a/b");
        server.restored(WatchKind::PersistentRecursive, "/a", server.zxidOf(1))
            .watch(WatchKind::PersistentRecursive, "/a");
        server.respond(-8, opcode::SetWatches, ErrorCode::Ok, server.lastZxid());
        QCOMPARE(server.violationCount(makeLostEventChecker()), 2U);
    }

    void allowsEventWithheldWithoutReadPermission() {
        Server server;
        server.create(1, "/a", only("b:x")).set(2, "/a").call(-8, opcode::SetWatches);
        server.restored(WatchKind::DataWatch, "/a", server.zxidOf(1))
            .respond(-8, opcode::SetWatches, ErrorCode::Ok, server.lastZxid());
        QCOMPARE(server.violationCount(makeLostEventChecker()), 0U);
    }

    // --- S-16: events need READ ------------------------------------------------------------------------------------

    void eventsNeedPermission() {
        Server server;
        server.create(1, "/a", only("a:x"));
        Server authorized = server;
        authorized.authenticate("a:x").set(2, "/a").fire(WatchEventType::NodeDataChanged, "/a");
        QCOMPARE(authorized.violationCount(makeEventPermissionChecker()), 0U);
        QCOMPARE(authorized.exercisedCount(makeEventPermissionChecker()), 1U);

        server.set(2, "/a").fire(WatchEventType::NodeDataChanged, "/a");
        QCOMPARE(server.violationCount(makeEventPermissionChecker()), 1U);
    }

    void usesLastAclOfDeletedZnode() {
        Server server;
        server.create(1, "/a", only("a:x")).remove(2, "/a").fire(WatchEventType::NodeDeleted, "/a");
        QCOMPARE(server.violationCount(makeEventPermissionChecker()), 1U);
    }

    // --- S-18: access control --------------------------------------------------------------------------------------

    void writesNeedPermission() {
        Server server;
        server.create(1, "/a", only("a:x"));
        Server owner = server;
        owner.authenticate("a:x").set(2, "/a").create(3, "/a/b").remove(4, "/a/b");
        QCOMPARE(owner.violationCount(makeAccessControlChecker()), 0U);
        QCOMPARE(owner.exercisedCount(makeAccessControlChecker()), 3U);

        server.set(2, "/a").create(3, "/a/b").remove(4, "/a/b").call(5, opcode::Multi);
        server.commit(5, tree::MultiTxn{{tree::CheckTxn{"/a", 2}}});
        QCOMPARE(server.violationCount(makeAccessControlChecker()), 4U);
    }

    void flagsUnjustifiedNoAuth() {
        Server server;
        server.create(1, "/a").call(2, opcode::SetData, "/a").commit(2, tree::ErrorTxn{ErrorCode::NoAuth});
        QCOMPARE(server.violationCount(makeAccessControlChecker()), 1U);
    }

    void readsNeedPermission() {
        Server server;
        server.create(1, "/a", only("a:x")).call(2, opcode::GetData, "/a");
        Server refused = server;
        refused.respond(2, opcode::GetData, ErrorCode::NoAuth, server.lastZxid());
        QCOMPARE(refused.violationCount(makeAccessControlChecker()), 0U);
        QCOMPARE(refused.violationCount(makeConsistentPrefixReadsChecker()), 0U);

        server.respond(2, opcode::GetData, ErrorCode::Ok, server.lastZxid(), server.dataContent("/a"));
        QCOMPARE(server.violationCount(makeAccessControlChecker()), 1U);

        Server open;
        open.create(1, "/a")
            .call(2, opcode::GetData, "/a")
            .respond(2, opcode::GetData, ErrorCode::NoAuth, open.lastZxid());
        QCOMPARE(open.violationCount(makeAccessControlChecker()), 1U);
    }

    void onlyAdminsSeeDigestHashes() {
        const Acls whole{{tree::AllPermissions, "digest", "a:hash"}, {1, "world", "anyone"}};
        const Acls masked{{tree::AllPermissions, "digest", "a:x"}, {1, "world", "anyone"}};
        const auto ask = [&](bool admin, const Acls& shown) {
            Server server;
            server.create(1, "/a", tree::makeAcl(whole)).call(2, opcode::GetAcl, "/a");
            if (admin) server.authenticate("a:hash");
            server.respond(2, opcode::GetAcl, ErrorCode::Ok, server.lastZxid(), server.aclContent("/a", shown));
            return server.violationCount(makeAccessControlChecker());
        };
        QCOMPARE(ask(true, whole), 0U);
        QCOMPARE(ask(false, masked), 0U);
        QCOMPARE(ask(false, whole), 1U);
        QCOMPARE(ask(true, masked), 1U);
    }

    void superuserHasAllPermissions() {
        Server server;
        server.create(1, "/a", only("a:x")).authenticate("", tree::SuperuserScheme);
        Server refused = server;
        server.set(2, "/a").fire(WatchEventType::NodeDataChanged, "/a").call(3, opcode::GetData, "/a");
        server.respond(3, opcode::GetData, ErrorCode::Ok, server.lastZxid(), server.dataContent("/a"));
        QCOMPARE(server.violationCount(makeAccessControlChecker()), 0U);
        QCOMPARE(server.violationCount(makeEventPermissionChecker()), 0U);

        refused.call(2, opcode::SetData, "/a").commit(2, tree::ErrorTxn{ErrorCode::NoAuth});
        QCOMPARE(refused.violationCount(makeAccessControlChecker()), 1U);
    }

    /// An ip ACL entry may grant or deny access. Traces contain no addresses, so the checkers accept both outcomes.
    void doesNotCheckIpAcls() {
        Server server;
        server.create(1, "/a", tree::makeAcl({{tree::AllPermissions, "ip", "10.0.0.0/8"}, {1, "digest", "a:x"}}));
        Server refused = server;
        server.set(2, "/a").fire(WatchEventType::NodeDataChanged, "/a").call(3, opcode::GetData, "/a");
        server.respond(3, opcode::GetData, ErrorCode::Ok, server.lastZxid(), server.dataContent("/a"));
        QCOMPARE(server.violationCount(makeAccessControlChecker()), 0U);
        QCOMPARE(server.violationCount(makeEventPermissionChecker()), 0U);

        refused.call(2, opcode::SetData, "/a").commit(2, tree::ErrorTxn{ErrorCode::NoAuth});
        refused.call(3, opcode::GetData, "/a").respond(3, opcode::GetData, ErrorCode::NoAuth, refused.lastZxid());
        refused.call(-8, opcode::SetWatches).restored(WatchKind::DataWatch, "/a", refused.zxidOf(1));
        refused.respond(-8, opcode::SetWatches, ErrorCode::Ok, refused.lastZxid());
        QCOMPARE(refused.violationCount(makeAccessControlChecker()), 0U);
        QCOMPARE(refused.violationCount(makeLostEventChecker()), 0U);

        // The digest entry grants read access regardless of the address.
        refused.authenticate("a:x").call(4, opcode::GetData, "/a");
        refused.respond(4, opcode::GetData, ErrorCode::NoAuth, refused.lastZxid());
        QCOMPARE(refused.violationCount(makeAccessControlChecker()), 1U);
    }

    // --- Sharing the tree ------------------------------------------------------------------------------------------

    void checkersCanShareTreeThatIsAhead() {
        Server server;
        server.create(1, "/a").set(2, "/a").call(3, opcode::GetData, "/a");
        server.respond(3, opcode::GetData, ErrorCode::Ok, server.lastZxid(), server.dataContent("/a")).remove(4, "/a");
        const SharedGhostState shared(trace::EnsembleSettings{Membership::ofSize(3, 0)});
        const auto sharing = [&](std::unique_ptr<Checker> checker) {
            checker->setSharedState(shared);
            return checker;
        };
        QCOMPARE(server.violationCount(sharing(makeLinearizableWritesChecker())),
                 0U);  // applies the whole trace to the tree
        QCOMPARE(server.violationCount(sharing(makeConsistentPrefixReadsChecker())), 0U);
        QCOMPARE(server.violationCount(sharing(makeZnodeVersionsChecker())), 0U);
    }
};

QTEST_APPLESS_MAIN(TestTreeChecks)

}  // namespace tst_tree_checks

#include "tst_tree_checks.moc"
