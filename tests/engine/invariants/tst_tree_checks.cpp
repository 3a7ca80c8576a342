// Tests the checkers that compare a trace with the committed tree (verification.md 2) on handwritten traces. Each
// checker must accept correct traces and detect violations.
#include <QTest>

#include "engine/invariants/opcodes.h"
#include "engine/invariants/properties.h"
#include "engine/zookeeper/tree/content_hash.h"
#include "history.h"

namespace tst_tree_checks {

using namespace qs;
using namespace qs::invariants;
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
        m_history.committed(1, m_last);
        m_outcome = m_tree.apply(*m_history.tables().txn(m_last));
        return *this;
    }
    Server& propose(std::int32_t cxid, tree::TxnBody body) {
        tree::Txn t;
        t.session = A;
        t.cxid = cxid;
        t.zxid = Zxid::of(Epoch{1}, ++m_counter);
        t.timeMs = 1000 + m_counter;
        t.body = std::move(body);
        m_last = m_history.intern(t, m_last);
        return *this;
    }
    Server& proposed() {
        m_history.add(1, trace::Proposed{m_last, now()});
        return *this;
    }
    Server& apply(std::uint64_t wrong = 0) {
        m_history.add(1, trace::Applied{m_last, now(), m_tree.digest() + wrong});
        return *this;
    }
    Server& call(std::int32_t xid, std::int32_t code, const std::string& path = {}) {
        m_history.add(1, trace::ClientCall{Conn, A, xid, code, m_history.text(path)});
        return *this;
    }
    Server& respond(std::int32_t xid, std::int32_t code, ErrorCode error, Zxid zxid, std::uint64_t content = empty()) {
        m_history.add(1, trace::ClientReturn{Conn, A, xid, code, error, zxid, error == ErrorCode::Ok ? content : 0});
        return *this;
    }
    /// Adds the call, commit, apply and correct response of a create. `requested` is the path prefix of a sequential
    /// znode, and defaults to `path`.
    Server& create(std::int32_t xid, const std::string& path, tree::AclList acl = tree::openAcl(),
                   const std::string& requested = {}) {
        call(xid, opcode::Create, requested.empty() ? path : requested);
        commit(xid, createTxn(path, std::move(acl))).apply();
        return respond(xid, opcode::Create, ErrorCode::Ok, now(), textOf(path));
    }
    Server& set(std::int32_t xid, const std::string& path) {
        call(xid, opcode::SetData, path);
        commit(xid, tree::SetDataTxn{path, tree::Data("new"), node(path).version + 1}).apply();
        return respond(xid, opcode::SetData, ErrorCode::Ok, now(), statContent());
    }
    Server& remove(std::int32_t xid, const std::string& path) {
        call(xid, opcode::Delete, path).commit(xid, tree::DeleteTxn{path, false}).apply();
        return respond(xid, opcode::Delete, ErrorCode::Ok, now());
    }
    Server& authenticate(const std::string& id, std::string_view scheme = "digest") {
        m_history.add(1, trace::Authenticated{Conn, A, tree::identityHash(scheme, id)});
        return *this;
    }
    Server& fire(WatchEventType type, const std::string& path) {
        m_history.add(1, trace::WatchFired{Conn, A, type, m_history.text(path)});
        return *this;
    }
    Server& restored(WatchKind kind, const std::string& path, Zxid seen) {
        m_history.add(1, trace::WatchRestored{Conn, A, kind, seen, m_history.text(path)});
        return *this;
    }
    Server& watch(WatchKind kind, const std::string& path) {
        m_history.add(1, trace::WatchSet{Conn, A, kind, m_history.text(path)});
        return *this;
    }
    Server& established(trace::TxnRef initial, std::uint32_t epoch = 2) {
        m_history.established(1, epoch, initial);
        return *this;
    }

    tree::CreateTxn createTxn(const std::string& path, tree::AclList acl = tree::openAcl()) const {
        return {path, tree::Data("old"), std::move(acl), tree::ZnodeKind::Persistent,
                node(tree::parentPath(path)).cversion + 1};
    }
    const tree::Znode& node(std::string_view path) const { return *m_tree.find(path); }
    Zxid now() const { return Zxid::of(Epoch{1}, m_counter); }
    Zxid at(std::uint32_t counter) const { return Zxid::of(Epoch{1}, counter); }
    trace::TxnRef last() const { return m_last; }
    static std::uint64_t empty() { return tree::ContentHash().value(); }
    static std::uint64_t textOf(const std::string& text) {
        tree::ContentHash h;
        h.addText(text);
        return h.value();
    }
    std::uint64_t statContent() const {
        tree::ContentHash h;
        h.addStat(m_outcome.stat);
        return h.value();
    }
    /// Returns the hash of the response that getData would return now.
    std::uint64_t dataContent(const std::string& path) const {
        tree::ContentHash h;
        h.addData(node(path).data);
        h.addStat(tree::statOf(node(path)));
        return h.value();
    }
    std::uint64_t aclContent(const std::string& path, const Acls& shown) const {
        tree::ContentHash h;
        h.addAcl(shown);
        h.addStat(tree::statOf(node(path)));
        return h.value();
    }

    std::size_t violations(std::unique_ptr<Checker> check) const {
        return m_history.evaluate(std::move(check)).violations.size();
    }
    std::uint64_t premise(std::unique_ptr<Checker> check) const {
        return m_history.evaluate(std::move(check)).checkerStatuses.front().exercisedCount;
    }

private:
    History m_history;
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
        Server s;
        s.create(1, "/a").set(2, "/a").create(3, "/a/b").remove(4, "/a/b").set(5, "/a");
        QCOMPARE(s.violations(makeLinearizableWritesChecker()), std::size_t{0});
        QCOMPARE(s.violations(makeConsistentPrefixReadsChecker()), std::size_t{0});
        QCOMPARE(s.violations(makeReliabilityChecker()), std::size_t{0});
        QCOMPARE(s.violations(makeZnodeVersionsChecker()), std::size_t{0});
        QCOMPARE(s.violations(makeAccessControlChecker()), std::size_t{0});
        QVERIFY(s.premise(makeLinearizableWritesChecker()) > 0);
        QVERIFY(s.premise(makeZnodeVersionsChecker()) > 0);
    }

    void matchesReusedXidsInOrder() {
        Server s;
        s.create(1, "/open").create(2, "/closed", only("a:x"));
        s.call(3, opcode::GetData, "/open").call(3, opcode::GetData, "/closed").call(3, opcode::Exists, "/missing");
        s.respond(3, opcode::GetData, ErrorCode::Ok, s.now(), s.dataContent("/open"));
        s.respond(3, opcode::GetData, ErrorCode::NoAuth, s.now());
        s.respond(3, opcode::Exists, ErrorCode::NoNode, s.now());
        s.call(4, opcode::Create, "/a").commit(4, s.createTxn("/a")).proposed();
        s.call(4, opcode::Create, "/b").commit(4, s.createTxn("/b")).proposed();
        s.respond(4, opcode::Create, ErrorCode::Ok, s.at(3), Server::textOf("/a"));
        s.respond(4, opcode::Create, ErrorCode::Ok, s.at(4), Server::textOf("/b"));
        QCOMPARE(s.violations(makeLinearizableWritesChecker()), std::size_t{0});
        QCOMPARE(s.violations(makeConsistentPrefixReadsChecker()), std::size_t{0});
        QCOMPARE(s.violations(makeAccessControlChecker()), std::size_t{0});
        QCOMPARE(s.premise(makeConsistentPrefixReadsChecker()), std::uint64_t{1});
    }

    // --- S-01: linearizable writes ---------------------------------------------------------------------------------

    void flagsResponseBeforeCommit() {
        Server s;
        s.call(1, opcode::Create, "/a").respond(1, opcode::Create, ErrorCode::Ok, s.at(1), Server::textOf("/a"));
        QCOMPARE(s.violations(makeLinearizableWritesChecker()), std::size_t{1});
    }

    void flagsResponseWithWrongZxid() {
        Server s;
        s.create(1, "/a").call(2, opcode::Create, "/b").commit(2, s.createTxn("/b"));
        s.respond(2, opcode::Create, ErrorCode::Ok, s.at(1), Server::textOf("/b"));
        QCOMPARE(s.violations(makeLinearizableWritesChecker()), std::size_t{2});  // the zxid also contradicts real time
    }

    void flagsWritesOrderedAgainstRealTime() {
        Server t;
        t.commit(2, t.createTxn("/a")).call(3, opcode::Create, "/b").commit(3, t.createTxn("/b"));
        t.respond(3, opcode::Create, ErrorCode::Ok, t.at(2), Server::textOf("/b"));
        t.call(2, opcode::Create, "/a").respond(2, opcode::Create, ErrorCode::Ok, t.at(1), Server::textOf("/a"));
        QCOMPARE(t.violations(makeLinearizableWritesChecker()), std::size_t{1});
    }

    /// A client that reconnects may restart its xids at 1.
    void flagsResponseFromEarlierWriteWithSameXid() {
        Server s;
        s.commit(1, s.createTxn("/a")).proposed().call(1, opcode::Create, "/a");
        s.respond(1, opcode::Create, ErrorCode::Ok, s.now(), Server::textOf("/a"));
        QCOMPARE(s.violations(makeLinearizableWritesChecker()), std::size_t{1});
    }

    void responseMustMatchCommittedTxn() {
        Server s;
        s.call(1, opcode::Create, "/a").commit(1, s.createTxn("/a"));
        s.respond(1, opcode::Create, ErrorCode::NodeExists, s.now());
        QCOMPARE(s.violations(makeLinearizableWritesChecker()), std::size_t{1});
        Server t;
        t.call(1, opcode::Create, "/a").commit(1, t.createTxn("/a"));
        t.respond(1, opcode::Create, ErrorCode::Ok, t.now(), Server::textOf("/b"));
        QCOMPARE(t.violations(makeLinearizableWritesChecker()), std::size_t{1});
    }

    // --- S-03: reads show a prefix ---------------------------------------------------------------------------------

    void readMustMatchStateAtItsZxid() {
        Server s;
        s.create(1, "/a");
        const std::uint64_t old = s.dataContent("/a");
        s.set(2, "/a");
        Server t = s;
        t.call(3, opcode::GetData, "/a").respond(3, opcode::GetData, ErrorCode::Ok, t.now(), t.dataContent("/a"));
        QCOMPARE(t.violations(makeConsistentPrefixReadsChecker()), std::size_t{0});
        QCOMPARE(t.premise(makeConsistentPrefixReadsChecker()), std::uint64_t{1});
        s.call(3, opcode::GetData, "/a").respond(3, opcode::GetData, ErrorCode::Ok, s.now(), old);
        QCOMPARE(s.violations(makeConsistentPrefixReadsChecker()), std::size_t{1});
    }

    void syncMustReachLastCommit() {
        Server s;
        s.create(1, "/a").set(2, "/a").call(3, opcode::Sync, "/");
        Server t = s;
        QCOMPARE(s.respond(3, opcode::Sync, ErrorCode::Ok, s.now()).violations(makeConsistentPrefixReadsChecker()),
                 std::size_t{0});
        QCOMPARE(t.respond(3, opcode::Sync, ErrorCode::Ok, t.at(1)).violations(makeConsistentPrefixReadsChecker()),
                 std::size_t{1});
    }

    void flagsReadThatGoesBackInTime() {
        Server s;
        s.create(1, "/a");
        const std::uint64_t old = s.dataContent("/a");
        s.set(2, "/a").call(3, opcode::GetData, "/a").respond(3, opcode::GetData, ErrorCode::Ok, s.at(1), old);
        QCOMPARE(s.violations(makeConsistentPrefixReadsChecker()), std::size_t{1});
    }

    void flagsNoNodeForExistingZnode() {
        Server s;
        s.create(1, "/a").call(2, opcode::Exists, "/a").respond(2, opcode::Exists, ErrorCode::NoNode, s.now());
        s.call(3, opcode::Exists, "/b").respond(3, opcode::Exists, ErrorCode::NoNode, s.now());
        QCOMPARE(s.violations(makeConsistentPrefixReadsChecker()), std::size_t{1});
    }

    /// Only the /zookeeper subtree can change without a transaction.
    void exemptsOnlyZookeeperSubtree() {
        for (const char* path : {"/zookeeper", "/zookeeper/config", "/zookeeper2"}) {
            Server s;
            s.create(1, "/zookeeper2").call(2, opcode::Exists, path);
            s.respond(2, opcode::Exists, ErrorCode::NoNode, s.now());
            QCOMPARE(s.violations(makeConsistentPrefixReadsChecker()), std::size_t{path == std::string("/zookeeper2")});
        }
    }

    void flagsUncommittedRead() {
        Server s;
        s.propose(1, s.createTxn("/a"))
            .call(2, opcode::Exists, "/a")
            .respond(2, opcode::Exists, ErrorCode::NoNode, s.now());
        QCOMPARE(s.violations(makeConsistentPrefixReadsChecker()), std::size_t{1});
    }

    // --- S-04, S-06, S-09: every replica has the committed tree ------------------------------------------------------

    void multiMustBeAtomic() {
        for (const std::uint64_t wrong : {0U, 1U}) {
            Server s;
            s.commit(1, tree::MultiTxn{{s.createTxn("/a"), tree::CheckTxn{"/a", 1}}}).apply(wrong);
            QCOMPARE(s.violations(makeAtomicMultiChecker()), std::size_t{wrong});
            QCOMPARE(s.premise(makeAtomicMultiChecker()), std::uint64_t{1});
            QCOMPARE(s.violations(makeZnodeVersionsChecker()), std::size_t{wrong});
        }
    }

    void doesNotBlameMultiForEarlierDivergence() {
        Server s;
        s.commit(1, s.createTxn("/a")).apply(1).commit(2, tree::MultiTxn{{s.createTxn("/b")}}).apply(1);
        QCOMPARE(s.violations(makeAtomicMultiChecker()), std::size_t{0});
        QCOMPARE(s.violations(makeZnodeVersionsChecker()), std::size_t{1});  // reported only once
    }

    void failedMultiHasNoEffect() {
        Server s;
        s.commit(1, tree::MultiTxn{{s.createTxn("/a"), tree::ErrorTxn{ErrorCode::BadVersion}}}).apply();
        QCOMPARE(s.violations(makeAtomicMultiChecker()), std::size_t{0});
    }

    void versionsMustIncrementByOne() {
        Server s;
        s.create(1, "/a").commit(2, tree::SetDataTxn{"/a", tree::Data("x"), 2}).apply();
        QCOMPARE(s.violations(makeZnodeVersionsChecker()), std::size_t{1});
        Server t;
        t.create(1, "/a").commit(2, tree::SetAclTxn{"/a", tree::openAcl(), 0});
        QCOMPARE(t.violations(makeZnodeVersionsChecker()), std::size_t{1});
        Server u;
        tree::CreateTxn create = u.createTxn("/a");
        create.parentCversion += 5;
        u.commit(1, create);
        QCOMPARE(u.violations(makeZnodeVersionsChecker()), std::size_t{1});
    }

    void closeMustDeleteEphemeralsOnEveryReplica() {
        for (const std::uint64_t wrong : {0U, 1U}) {
            Server s;
            s.commit(1, tree::CreateTxn{"/e", nullptr, tree::openAcl(), tree::ZnodeKind::Ephemeral, 1}).apply();
            s.commit(2, tree::CloseSessionTxn{{"/e"}}).apply(wrong);
            QCOMPARE(s.violations(makeEphemeralCleanupChecker()), std::size_t{wrong});
        }
    }

    // --- S-05: reliability -----------------------------------------------------------------------------------------

    void successfulWriteMustBeCommitted() {
        Server s;
        s.call(1, opcode::Create, "/a").propose(1, s.createTxn("/a"));
        s.respond(1, opcode::Create, ErrorCode::Ok, s.now(), Server::textOf("/a"));
        QCOMPARE(s.violations(makeReliabilityChecker()), std::size_t{1});
    }

    void failedWriteMustNeverCommit() {
        Server s;
        s.call(1, opcode::Create, "/a").respond(1, opcode::Create, ErrorCode::NoNode, s.now());
        s.commit(1, s.createTxn("/a"));
        QCOMPARE(s.violations(makeReliabilityChecker()), std::size_t{1});
        Server t;
        t.call(1, opcode::Create, "/a").commit(1, t.createTxn("/a"));
        t.respond(1, opcode::Create, ErrorCode::NoNode, t.now());
        QCOMPARE(t.violations(makeReliabilityChecker()), std::size_t{1});
    }

    void newEpochMustKeepAcknowledgedWrites() {
        Server s;
        s.create(1, "/a");
        const trace::TxnRef first = s.last();
        Server kept = s;
        s.create(2, "/b").established(first);
        QCOMPARE(s.violations(makeReliabilityChecker()), std::size_t{1});
        Server late = s;
        late.established(first, 1);
        // The write's own epoch is established again, without the write.
        QCOMPARE(late.violations(makeReliabilityChecker()), std::size_t{2});
        kept.established(first);
        QCOMPARE(kept.violations(makeReliabilityChecker()), std::size_t{0});
    }

    void ignoresAmbiguousXids() {
        Server s;
        s.call(1, opcode::Create, "/a").call(1, opcode::Create, "/a").commit(1, s.createTxn("/a"));
        s.respond(1, opcode::Create, ErrorCode::NodeExists, s.now());
        QCOMPARE(s.violations(makeReliabilityChecker()), std::size_t{0});
    }

    // --- S-07: sequential names ------------------------------------------------------------------------------------

    void sequenceNumbersMustIncrease() {
        Server s;
        s.create(1, "/q0000000003", tree::openAcl(), "/q").create(2, "/q0000000004", tree::openAcl(), "/q");
        QCOMPARE(s.violations(makeSequentialNamesChecker()), std::size_t{0});
        QCOMPARE(s.premise(makeSequentialNamesChecker()), std::uint64_t{1});
        s.create(3, "/p0000000004", tree::openAcl(), "/p");  // different prefix, same parent
        QCOMPARE(s.violations(makeSequentialNamesChecker()), std::size_t{1});
    }

    void sequenceNumbersHaveTenDigits() {
        Server s;
        s.create(1, "/q3", tree::openAcl(), "/q");
        QCOMPARE(s.violations(makeSequentialNamesChecker()), std::size_t{1});
    }

    void sequenceWrapsToNegative() {
        Server s;
        s.create(1, "/q2147483647", tree::openAcl(), "/q").create(2, "/q-2147483648", tree::openAcl(), "/q");
        s.create(3, "/q-2147483647", tree::openAcl(), "/q");
        QCOMPARE(s.violations(makeSequentialNamesChecker()), std::size_t{0});
        s.create(4, "/q2147483646", tree::openAcl(), "/q");
        QCOMPARE(s.violations(makeSequentialNamesChecker()), std::size_t{1});
    }

    void recreatedParentResetsSequence() {
        Server s;
        s.create(1, "/p").create(2, "/p/q0000000009", tree::openAcl(), "/p/q").remove(3, "/p/q0000000009");
        s.remove(4, "/p").create(5, "/p").create(6, "/p/q0000000000", tree::openAcl(), "/p/q");
        QCOMPARE(s.violations(makeSequentialNamesChecker()), std::size_t{0});
    }

    // --- S-14: no event lost ---------------------------------------------------------------------------------------

    void setWatchesMustReportMissedChange() {
        Server s;
        s.create(1, "/a").set(2, "/a").call(-8, opcode::SetWatches).restored(WatchKind::DataWatch, "/a", s.at(1));
        Server notified = s;
        notified.fire(WatchEventType::NodeDataChanged, "/a")
            .respond(-8, opcode::SetWatches, ErrorCode::Ok, notified.now());
        QCOMPARE(notified.violations(makeLostEventChecker()), std::size_t{0});
        QCOMPARE(notified.premise(makeLostEventChecker()), std::uint64_t{1});
        Server setAgain = s;
        setAgain.watch(WatchKind::DataWatch, "/a").respond(-8, opcode::SetWatches, ErrorCode::Ok, s.now());
        QCOMPARE(setAgain.violations(makeLostEventChecker()), std::size_t{1});
        s.respond(-8, opcode::SetWatches, ErrorCode::Ok, s.now());
        // SetWatches produced neither an event nor a new watch.
        QCOMPARE(s.violations(makeLostEventChecker()), std::size_t{1});
    }

    void allowsChangeBetweenTimeSlicesOfSetWatches() {
        Server s;
        s.create(1, "/a").call(-8, opcode::SetWatches).restored(WatchKind::DataWatch, "/a", s.at(1));
        s.watch(WatchKind::DataWatch, "/a").set(2, "/a").fire(WatchEventType::NodeDataChanged, "/a");
        Server late = s;
        s.respond(-8, opcode::SetWatches, ErrorCode::Ok, s.now());
        QCOMPARE(s.violations(makeLostEventChecker()), std::size_t{0});
        late.restored(WatchKind::DataWatch, "/a", late.at(1)).watch(WatchKind::DataWatch, "/a").set(3, "/a");
        late.respond(-8, opcode::SetWatches, ErrorCode::Ok, late.now());
        QCOMPARE(late.violations(makeLostEventChecker()), std::size_t{1});
    }

    void setWatchesChecksChildAndExistsWatches() {
        Server s;
        s.create(1, "/a").create(2, "/a/b").remove(3, "/a/b").call(-8, opcode::SetWatches);
        s.restored(WatchKind::ChildWatch, "/a", s.at(2)).watch(WatchKind::ChildWatch, "/a");
        s.restored(WatchKind::ExistsWatch, "/a", s.at(2)).watch(WatchKind::ExistsWatch, "/a");
        // ZooKeeper also loses the events of a znode that was created and deleted while the client was disconnected.
        s.restored(WatchKind::ExistsWatch, "/a/b", s.at(1)).watch(WatchKind::ExistsWatch, "/a/b");
        s.restored(WatchKind::PersistentRecursive, "/a", s.at(1)).watch(WatchKind::PersistentRecursive, "/a");
        s.respond(-8, opcode::SetWatches, ErrorCode::Ok, s.now());
        QCOMPARE(s.violations(makeLostEventChecker()), std::size_t{2});
    }

    void allowsEventWithheldWithoutReadPermission() {
        Server s;
        s.create(1, "/a", only("b:x")).set(2, "/a").call(-8, opcode::SetWatches);
        s.restored(WatchKind::DataWatch, "/a", s.at(1)).respond(-8, opcode::SetWatches, ErrorCode::Ok, s.now());
        QCOMPARE(s.violations(makeLostEventChecker()), std::size_t{0});
    }

    // --- S-16: events need READ ------------------------------------------------------------------------------------

    void eventsNeedPermission() {
        Server s;
        s.create(1, "/a", only("a:x"));
        Server authorized = s;
        authorized.authenticate("a:x").set(2, "/a").fire(WatchEventType::NodeDataChanged, "/a");
        QCOMPARE(authorized.violations(makeEventPermissionChecker()), std::size_t{0});
        QCOMPARE(authorized.premise(makeEventPermissionChecker()), std::uint64_t{1});
        s.set(2, "/a").fire(WatchEventType::NodeDataChanged, "/a");
        QCOMPARE(s.violations(makeEventPermissionChecker()), std::size_t{1});
    }

    void usesLastAclOfDeletedZnode() {
        Server s;
        s.create(1, "/a", only("a:x")).remove(2, "/a").fire(WatchEventType::NodeDeleted, "/a");
        QCOMPARE(s.violations(makeEventPermissionChecker()), std::size_t{1});
    }

    // --- S-18: access control --------------------------------------------------------------------------------------

    void writesNeedPermission() {
        Server s;
        s.create(1, "/a", only("a:x"));
        Server owner = s;
        owner.authenticate("a:x").set(2, "/a").create(3, "/a/b").remove(4, "/a/b");
        QCOMPARE(owner.violations(makeAccessControlChecker()), std::size_t{0});
        QCOMPARE(owner.premise(makeAccessControlChecker()), std::uint64_t{3});
        s.set(2, "/a").create(3, "/a/b").remove(4, "/a/b").call(5, opcode::Multi);
        s.commit(5, tree::MultiTxn{{tree::CheckTxn{"/a", 2}}});
        QCOMPARE(s.violations(makeAccessControlChecker()), std::size_t{4});
    }

    void flagsUnjustifiedNoAuth() {
        Server s;
        s.create(1, "/a").call(2, opcode::SetData, "/a").commit(2, tree::ErrorTxn{ErrorCode::NoAuth});
        QCOMPARE(s.violations(makeAccessControlChecker()), std::size_t{1});
    }

    void readsNeedPermission() {
        Server s;
        s.create(1, "/a", only("a:x")).call(2, opcode::GetData, "/a");
        Server refused = s;
        refused.respond(2, opcode::GetData, ErrorCode::NoAuth, s.now());
        QCOMPARE(refused.violations(makeAccessControlChecker()), std::size_t{0});
        QCOMPARE(refused.violations(makeConsistentPrefixReadsChecker()), std::size_t{0});
        s.respond(2, opcode::GetData, ErrorCode::Ok, s.now(), s.dataContent("/a"));
        QCOMPARE(s.violations(makeAccessControlChecker()), std::size_t{1});
        Server open;
        open.create(1, "/a").call(2, opcode::GetData, "/a").respond(2, opcode::GetData, ErrorCode::NoAuth, open.now());
        QCOMPARE(open.violations(makeAccessControlChecker()), std::size_t{1});
    }

    void onlyAdminsSeeDigestHashes() {
        const Acls whole{{tree::AllPermissions, "digest", "a:hash"}, {1, "world", "anyone"}};
        const Acls masked{{tree::AllPermissions, "digest", "a:x"}, {1, "world", "anyone"}};
        const auto ask = [&](bool admin, const Acls& shown) {
            Server s;
            s.create(1, "/a", tree::makeAcl(whole)).call(2, opcode::GetAcl, "/a");
            if (admin) s.authenticate("a:hash");
            s.respond(2, opcode::GetAcl, ErrorCode::Ok, s.now(), s.aclContent("/a", shown));
            return s.violations(makeAccessControlChecker());
        };
        QCOMPARE(ask(true, whole), std::size_t{0});
        QCOMPARE(ask(false, masked), std::size_t{0});
        QCOMPARE(ask(false, whole), std::size_t{1});
        QCOMPARE(ask(true, masked), std::size_t{1});
    }

    void superuserHasAllPermissions() {
        Server s;
        s.create(1, "/a", only("a:x")).authenticate("", tree::SuperuserScheme);
        Server refused = s;
        s.set(2, "/a").fire(WatchEventType::NodeDataChanged, "/a").call(3, opcode::GetData, "/a");
        s.respond(3, opcode::GetData, ErrorCode::Ok, s.now(), s.dataContent("/a"));
        QCOMPARE(s.violations(makeAccessControlChecker()), std::size_t{0});
        QCOMPARE(s.violations(makeEventPermissionChecker()), std::size_t{0});
        refused.call(2, opcode::SetData, "/a").commit(2, tree::ErrorTxn{ErrorCode::NoAuth});
        QCOMPARE(refused.violations(makeAccessControlChecker()), std::size_t{1});
    }

    /// An ip ACL entry may grant or deny access. Traces contain no addresses, so the checkers accept both outcomes.
    void doesNotCheckIpAcls() {
        Server s;
        s.create(1, "/a", tree::makeAcl({{tree::AllPermissions, "ip", "10.0.0.0/8"}, {1, "digest", "a:x"}}));
        Server refused = s;
        s.set(2, "/a").fire(WatchEventType::NodeDataChanged, "/a").call(3, opcode::GetData, "/a");
        s.respond(3, opcode::GetData, ErrorCode::Ok, s.now(), s.dataContent("/a"));
        QCOMPARE(s.violations(makeAccessControlChecker()), std::size_t{0});
        QCOMPARE(s.violations(makeEventPermissionChecker()), std::size_t{0});
        refused.call(2, opcode::SetData, "/a").commit(2, tree::ErrorTxn{ErrorCode::NoAuth});
        refused.call(3, opcode::GetData, "/a").respond(3, opcode::GetData, ErrorCode::NoAuth, refused.now());
        refused.call(-8, opcode::SetWatches).restored(WatchKind::DataWatch, "/a", refused.at(1));
        refused.respond(-8, opcode::SetWatches, ErrorCode::Ok, refused.now());
        QCOMPARE(refused.violations(makeAccessControlChecker()), std::size_t{0});
        QCOMPARE(refused.violations(makeLostEventChecker()), std::size_t{0});
        // The digest entry grants read access regardless of the address.
        refused.authenticate("a:x").call(4, opcode::GetData, "/a");
        refused.respond(4, opcode::GetData, ErrorCode::NoAuth, refused.now());
        QCOMPARE(refused.violations(makeAccessControlChecker()), std::size_t{1});
    }

    // --- Sharing the tree ------------------------------------------------------------------------------------------

    void checkersCanShareTreeThatIsAhead() {
        Server s;
        s.create(1, "/a").set(2, "/a").call(3, opcode::GetData, "/a");
        s.respond(3, opcode::GetData, ErrorCode::Ok, s.now(), s.dataContent("/a")).remove(4, "/a");
        const SharedGhostState shared(trace::EnsembleSettings{Membership::ofSize(3, 0)});
        const auto sharing = [&](std::unique_ptr<Checker> checker) {
            checker->setSharedState(shared);
            return checker;
        };
        QCOMPARE(s.violations(sharing(makeLinearizableWritesChecker())),
                 std::size_t{0});  // applies the whole trace to the tree
        QCOMPARE(s.violations(sharing(makeConsistentPrefixReadsChecker())), std::size_t{0});
        QCOMPARE(s.violations(sharing(makeZnodeVersionsChecker())), std::size_t{0});
    }
};

QTEST_APPLESS_MAIN(TestTreeChecks)

}  // namespace tst_tree_checks

#include "tst_tree_checks.moc"
