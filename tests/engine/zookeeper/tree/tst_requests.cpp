// Tests the transaction that the leader creates for each write request, and its effect on the tree. This file mainly
// covers what clients cannot see. tests/interop/test_oracle.py compares the responses with Apache ZooKeeper's.
#include <QTest>

#include "engine/base/rng.h"
#include "engine/zookeeper/tree/content_hash.h"
#include "engine/zookeeper/tree/request.h"

namespace tst_requests {

using namespace qs;
using namespace qs::tree;

namespace {

constexpr SessionId Me{0x100};

struct Server {
    Tree tree;
    ValidationOptions rules;
    std::int64_t nowMs = 1000;
    std::uint32_t counter = 0;

    Server() { run(CreateSessionRequest{4000}); }
    ApplyOutcome run(const WriteRequest& request, Identities who = {}, SessionId session = Me) {
        Txn txn;
        txn.session = session;
        txn.zxid = Zxid::of(Epoch{1}, ++counter);
        txn.timeMs = nowMs;
        txn.body = prepareTxn(tree, {session, std::move(who)}, request, rules);
        return tree.apply(txn);
    }
    ApplyOutcome create(const std::string& path, CreateMode mode = CreateMode::Persistent, std::int64_t ttlMs = -1,
                        std::string data = "") {
        return run(CreateRequest{path, Data(std::move(data)), *openAcl(), static_cast<std::int32_t>(mode),
                                 CreateOpcode::CreateTtl, ttlMs});
    }
    MultiRequest::Part part(const std::string& path) const { return CreateRequest{path, Data(""), *openAcl()}; }
};

std::vector<int> codes(const ApplyOutcome& outcome) {
    std::vector<int> out;
    for (const ApplyOutcome& part : outcome.partOutcomes)
        out.push_back(static_cast<int>(part.code));
    return out;
}

}  // namespace

class TestRequests : public QObject {
    Q_OBJECT
private slots:
    void multiTakesEffectUnderOneZxid() {
        Server server;
        const ApplyOutcome out =
            server.run(MultiRequest{{server.part("/a"), server.part("/a/b"), SetDataRequest{"/a", Data("x"), 0}}});
        QCOMPARE(codes(out), (std::vector<int>{0, 0, 0}));
        QVERIFY(server.tree.find("/a")->czxid == server.tree.find("/a/b")->czxid);
        QCOMPARE(out.changes.size(), 3UZ);
        QCOMPARE(*server.tree.find("/a")->data, std::string("x"));
    }

    void failedMultiLeavesNoTrace() {
        Server server;
        server.create("/a");
        const auto digest = server.tree.digest();
        const ApplyOutcome out =
            server.run(MultiRequest{{server.part("/a/b"), CheckRequest{"/a", 5}, SetDataRequest{"/a", Data("x"), -1}}});
        QCOMPARE(codes(out), (std::vector<int>{0, -103, -2}));
        QVERIFY(out.code == ErrorCode::Ok);
        QVERIFY(out.changes.empty());
        QCOMPARE(server.tree.digest(), digest);
        QVERIFY(server.tree.lastZxid() == Zxid::of(Epoch{1}, server.counter));  // a failed multi still consumes a zxid
    }

    void failedMultiKeepsOperationsBeforeFailure() {
        Server server;
        const TxnBody body =
            prepareTxn(server.tree, {Me, {}}, MultiRequest{{server.part("/a"), DeleteRequest{"/no", -1}}});
        const auto& parts = std::get<MultiTxn>(body).parts;
        QVERIFY(std::holds_alternative<CreateTxn>(parts[0]));
        QVERIFY(std::holds_alternative<ErrorTxn>(parts[1]));
    }

    void containerExpiresOnlyAfterLastChildIsDeleted() {
        Server server;
        server.create("/k", CreateMode::Container);
        QVERIFY(server.tree.find("/k")->kind == ZnodeKind::Container);
        QVERIFY(!statOf(*server.tree.find("/k")).ephemeralOwner);
        QVERIFY(server.tree.findExpired(server.nowMs + 1000000).paths.empty());  // it never had a child

        server.create("/k/x");
        QVERIFY(server.tree.findExpired(server.nowMs).paths.empty());
        QVERIFY(server.run(DeleteContainerRequest{"/k"}).code == ErrorCode::NotEmpty);

        server.run(DeleteRequest{"/k/x", -1});
        QCOMPARE(server.tree.findExpired(server.nowMs).paths, (std::vector<std::string>{"/k"}));
        QVERIFY(server.run(DeleteContainerRequest{"/k"}, {}, SessionId{}).code == ErrorCode::Ok);
        QVERIFY(!server.tree.find("/k"));
        QVERIFY(server.tree.findExpired(server.nowMs).paths.empty());
    }

    void ttlCountsFromTheLastSetData() {
        Server server;
        server.create("/t", CreateMode::PersistentTtl, 500);
        QVERIFY(server.tree.find("/t")->kind == ZnodeKind::Ttl);
        QCOMPARE(server.tree.find("/t")->ttlMs(), std::int64_t{500});
        QVERIFY(server.tree.findExpired(1500).paths.empty());
        QCOMPARE(server.tree.findExpired(1501).paths, (std::vector<std::string>{"/t"}));

        server.nowMs = 1400;
        server.run(SetDataRequest{"/t", Data("x"), -1});
        QVERIFY(server.tree.findExpired(1900).paths.empty());

        server.create("/t/child");
        QVERIFY(server.tree.findExpired(100000).paths.empty());

        server.run(DeleteRequest{"/t/child", -1});
        QVERIFY(!server.tree.findExpired(100000).paths.empty());
    }

    void ttlRange() {
        Server server;
        QVERIFY(server.create("/x", CreateMode::PersistentTtl, 0).code == ErrorCode::BadArguments);
        QVERIFY(server.create("/x", CreateMode::PersistentTtl, MaxTtlMs + 1).code == ErrorCode::BadArguments);
        QVERIFY(server.create("/x", CreateMode::Persistent, 5).code == ErrorCode::BadArguments);
        QVERIFY(server.create("/x", CreateMode::PersistentTtl, MaxTtlMs).code == ErrorCode::Ok);
        server.rules.extendedTypes = false;
        QVERIFY(server.create("/y", CreateMode::PersistentTtl, 5).code == ErrorCode::Unimplemented);
    }

    void deleteContainerRejectsPlainZnode() {
        Server server;
        server.create("/plain");
        QVERIFY(server.run(DeleteContainerRequest{"/plain"}).code == ErrorCode::BadArguments);
        QVERIFY(server.tree.find("/plain"));
    }

    void quotaCountsWholeMulti() {
        Server server;
        server.create("/q", CreateMode::Persistent, -1, "four");
        server.create("/zookeeper/quota/q");
        const std::string stats = "/zookeeper/quota/q/zookeeper_stats";
        const auto make = [](const std::string& path, const char* data) {
            return CreateRequest{path, Data(data), *openAcl()};
        };
        server.run(MultiRequest{{make("/q/a", "x"), make("/zookeeper/quota/q/zookeeper_limits", "count=9"),
                                 make(stats, ""), make("/q/b", "yz")}});
        QCOMPARE(*server.tree.find(stats)->data, std::string("count=3,bytes=7"));
    }

    void tracksAndEnforcesQuota() {
        Server server;
        server.create("/q", CreateMode::Persistent, -1, "four");
        server.create("/q/a", CreateMode::Persistent, -1, "xy");
        server.create("/zookeeper/quota/q");
        server.create("/zookeeper/quota/q/zookeeper_limits", CreateMode::Persistent, -1,
                      "count=-1,bytes=-1=;byteHardLimit=10;countHardLimit=3");
        server.create("/zookeeper/quota/q/zookeeper_stats", CreateMode::Persistent, -1, "count=0,bytes=0");
        const auto usage = [&server] { return *server.tree.find("/zookeeper/quota/q/zookeeper_stats")->data; };
        QCOMPARE(usage(), std::string("count=2,bytes=6"));

        server.create("/q/b", CreateMode::Persistent, -1, "z");
        QCOMPARE(usage(), std::string("count=3,bytes=7"));
        QCOMPARE(server.tree.find("/zookeeper/quota/q/zookeeper_stats")->version, 0);
        QVERIFY(server.create("/q/c").code == ErrorCode::Ok);  // quotas are not enforced by default

        server.run(DeleteRequest{"/q/c", -1});
        server.rules.enforceQuota = true;
        QVERIFY(server.create("/q/c").code == ErrorCode::QuotaExceeded);
        QVERIFY(server.create("/elsewhere").code == ErrorCode::Ok);
        QVERIFY(server.run(SetDataRequest{"/q/b", Data("12345"), -1}).code == ErrorCode::QuotaExceeded);
        QVERIFY(server.run(SetDataRequest{"/q/b", Data("1234"), -1}).code == ErrorCode::Ok);

        server.run(DeleteRequest{"/q/a", -1});
        QCOMPARE(usage(), std::string("count=2,bytes=8"));

        server.run(DeleteRequest{"/zookeeper/quota/q/zookeeper_limits", -1});
        QVERIFY(server.create("/q/c", CreateMode::Persistent, -1, "as much as one likes").code == ErrorCode::Ok);
    }

    void toleratesHostileQuotaValues() {
        Server server;
        server.rules.enforceQuota = true;
        server.create("/q");
        server.create("/zookeeper/quota/q");
        server.create("/zookeeper/quota/q/zookeeper_limits", CreateMode::Persistent, -1, "count=9223372036854775807");
        server.create("/zookeeper/quota/q/zookeeper_stats");
        server.run(SetDataRequest{"/zookeeper/quota/q/zookeeper_stats",
                                  Data("count=9223372036854775807,bytes=-9223372036854775808,=,==;count=x"), -1});
        QVERIFY(server.create("/q/a", CreateMode::Persistent, -1, "data").code == ErrorCode::Ok);

        server.create("/zookeeper/quota_of_mine");
        server.create("/zookeeper/quota_of_mine/zookeeper_limits");  // not below /zookeeper/quota
        QVERIFY(server.tree.findQuotaRoot("/elsewhere").empty());
    }

    void limitsQuotaDepth() {
        Server server;
        std::string path;
        for (std::size_t level = 0; level <= MaxQuotaDepth; ++level) {
            server.create(path += "/a");
            server.create(std::string(QuotaRoot) + path);
        }
        const std::string deepest(parentPath(path));
        QVERIFY(server.create(quotaLimitsPath(path)).code == ErrorCode::BadArguments);
        QVERIFY(server.create(quotaLimitsPath("/a")).code == ErrorCode::Ok);
        QCOMPARE(server.tree.findQuotaRoot(path), std::string("/a"));
        QVERIFY(server.create(quotaLimitsPath(deepest)).code == ErrorCode::Ok);
        QCOMPARE(server.tree.findQuotaRoot(path + "/b"), deepest);
        QCOMPARE(server.tree.findQuotaRoot(parentPath(deepest)), std::string("/a"));
    }

    /// Compares with a naive count of all znodes. Some names sort before the slash.
    void countsNewQuotaUsageIncrementally() {
        Server server;
        Rng rng(1);
        std::vector<std::string> paths{""};
        for (int i = 0; i < 1000; ++i) {
            const std::string path = paths[rng.uniformBelow(std::min<std::size_t>(paths.size(), 12))] + "/a" +
                                     "!/z"[rng.uniformBelow(3)] + std::to_string(rng.uniformBelow(100));
            if (server.create(std::string(parentPath(path)), CreateMode::Persistent, -1, "x").code == ErrorCode::Ok)
                paths.emplace_back(parentPath(path));
            if (server.create(path, CreateMode::Persistent, -1, path).code == ErrorCode::Ok) paths.push_back(path);
        }
        MultiRequest quotas;
        for (std::size_t i = 0; i < MaxNewQuotasPerMulti; ++i) {
            server.create(std::string(QuotaRoot) + paths[i]);
            quotas.parts.push_back(server.part(quotaStatsPath(paths[i])));
        }
        const auto txn = std::make_shared<Txn>();
        txn->body = prepareTxn(server.tree, {Me, {}}, quotas);
        Tree::IncrementalApplier application(server.tree, txn);
        int calls = 1;
        for (; !application.advance(1); ++calls) {
        }
        QVERIFY(calls > 30);

        std::move(application).finish(server.tree);
        for (std::size_t i = 0; i < MaxNewQuotasPerMulti; ++i) {
            QuotaValues real{0, 0};
            server.tree.forEach([&](std::string_view path, const Znode& znode) {
                if (path != paths[i] && !path.starts_with(paths[i] + "/")) return;
                ++real.znodeCount;
                real.totalDataBytes += znode.data.length();
            });
            QCOMPARE(server.tree.quotaUsage(paths[i]).znodeCount, real.znodeCount);

            // The root's usage includes the stats znodes.
            if (i > 0) QCOMPARE(server.tree.quotaUsage(paths[i]).totalDataBytes, real.totalDataBytes);
        }
    }

    void limitsNewQuotasPerMulti() {
        Server server;
        MultiRequest many;
        for (std::size_t i = 0; i <= MaxNewQuotasPerMulti; ++i) {
            server.create("/zookeeper/quota/" + std::to_string(i));
            many.parts.push_back(server.part(quotaStatsPath("/" + std::to_string(i))));
        }
        QCOMPARE(codes(server.run(many)).back(), static_cast<int>(ErrorCode::BadArguments));

        many.parts.pop_back();
        QCOMPARE(codes(server.run(many)), std::vector<int>(MaxNewQuotasPerMulti, 0));
    }

    void limitsPathLength() {
        Server server;
        const std::string longest = "/" + std::string(MaxPathBytes - 1, 'x');
        QVERIFY(server.create(longest + "x").code == ErrorCode::BadArguments);
        QVERIFY(server.create(longest, CreateMode::PersistentSequential).code == ErrorCode::BadArguments);
        QVERIFY(server.create(longest).code == ErrorCode::Ok);
    }

    /// Compares with a naive ordering, using names both shorter and longer than the length at which the search strategy
    /// changes.
    void ordersPathsByParentThenName() {
        Rng rng(1);
        std::vector<std::string> paths{""};
        for (int i = 0; i < 300; ++i) {
            const std::string parent = paths[rng.uniformBelow(paths.size())];
            const char letter = "!az"[rng.uniformBelow(3)];
            paths.push_back(parent + "/" + std::string(1 + rng.uniformBelow(60), letter));
        }
        paths.erase(paths.begin());
        const auto split = [](std::string_view path) { return std::pair(parentPath(path), baseName(path)); };
        for (const std::string& a : paths)
            for (const std::string& b : paths)
                QVERIFY2(PathLess()(a, b) == (split(a) < split(b)), (a + " " + b).c_str());
    }

    void countsDeepTreeWithoutRecursion() {
        Server server;
        std::string path;
        for (int depth = 0; depth < 3000; ++depth) {
            path += "/d";
            server.create(path);
        }
        QCOMPARE(server.tree.descendantCount("/d"), 2999);
        QCOMPARE(server.tree.descendantCount("/"), 3003);
        QCOMPARE(server.tree.descendantCount("/none"), 0);
    }

    /// Compares one-shot and incremental counts with a naive count. Some names sort before the slash.
    void countsDescendants() {
        Server server;
        Rng rng(1);
        std::vector<std::string> paths{""};
        for (int i = 0; i < 3000; ++i) {
            const std::string& parent = paths[rng.uniformBelow(paths.size()) * rng.uniformBelow(2)];
            const std::string path = parent + "/" + "!az"[rng.uniformBelow(3)] + std::to_string(rng.uniformBelow(300));
            if (server.create(path).code == ErrorCode::Ok) paths.push_back(path);
        }
        for (const std::string& top : paths) {
            if (top.empty()) continue;
            std::int32_t below = 0;
            server.tree.forEach([&](std::string_view path, const Znode&) { below += path.starts_with(top + "/"); });
            QVERIFY2(server.tree.descendantCount(top) == below, top.c_str());

            Tree::PartialDescendantCount batch;
            do {
                batch = server.tree.countDescendants(top, batch.resumePath,
                                                     [&](std::string_view) { return rng.withProbability(2, 3); });
                below -= batch.znodeCount;
            } while (!batch.resumePath.empty());
            QVERIFY2(below == 0, top.c_str());
        }
    }

    void contentHashCoversEveryField() {
        Txn a;
        a.body = MultiTxn{{CreateTxn{"/x", Data(""), openAcl(), ZnodeKind::Persistent, 1}}};
        Txn b = a;
        std::get<CreateTxn>(std::get<MultiTxn>(b.body).parts[0]).kind = ZnodeKind::Container;
        QVERIFY(contentHash(a) != contentHash(b));
        b.body = CreateTxn{"/x", Data(""), openAcl(), ZnodeKind::Persistent, 1};
        QVERIFY(contentHash(a) != contentHash(b));
    }

    void hashesOfLongData() {
        Txn a;
        a.body = SetDataTxn{"/x", Data(std::string(1000, 'a')), 1};
        QCOMPARE(contentHash(a), std::uint64_t{8885775060037794695U});  // Traces of the AP store contain this hash.

        Txn b = a;
        b.body = SetDataTxn{"/x", Data(std::string(1000, 'a')), 1};
        QCOMPARE(fingerprint(a), fingerprint(b));

        b.body = SetDataTxn{"/x", Data(std::string(999, 'a') + 'b'), 1};
        QVERIFY(fingerprint(a) != fingerprint(b));
    }
};

QTEST_APPLESS_MAIN(TestRequests)

}  // namespace tst_requests

#include "tst_requests.moc"
