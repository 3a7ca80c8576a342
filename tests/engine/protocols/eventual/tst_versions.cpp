// Tests the data of an AP store server. The newest version wins regardless of arrival order, and the tree and the
// digests depend only on the versions.
#include <QTest>
#include <algorithm>
#include <array>

#include "engine/base/rng.h"
#include "engine/protocols/eventual/versions.h"

namespace tst_versions {

using namespace qs;
using eventual::Timestamp;
using eventual::Versions;

tree::TxnPtr version(const Timestamp& stamp, tree::TxnBody body) {
    return std::make_shared<const tree::Txn>(
        tree::Txn{SessionId{1}, 1, eventual::zxidOf(stamp), stamp.timeMs, std::move(body)});
}
tree::TxnPtr set(const Timestamp& stamp, const std::string& path, const std::string& value) {
    return version(stamp, tree::SetDataTxn{path, tree::Data(value), 0});
}
tree::TxnPtr erase(const Timestamp& stamp, const std::string& path) {
    return version(stamp, tree::DeleteTxn{path});
}
Timestamp at(std::int64_t ms, std::uint32_t counter = 1, std::uint16_t node = 1) {
    return {ms, counter, NodeId{node}};
}

/// Returns the path and data of every znode outside /zookeeper.
std::map<std::string, std::string> contentOf(const Versions& versions) {
    std::map<std::string, std::string> out;
    versions.tree().forEach([&](std::string_view path, const tree::Znode& znode) {
        if (!path.starts_with("/zookeeper")) out.emplace(path, znode.data ? *znode.data : std::string_view("null"));
    });
    return out;
}

class TestVersions : public QObject {
    Q_OBJECT

    /// Uses few paths and timestamps, so that versions conflict.
    static tree::TxnPtr anyVersion(Rng& rng, std::uint32_t counter) {
        static constexpr const char* Paths[] = {"/a", "/b", "/b/x", "/b/x/y", "/c"};
        const std::string path = Paths[rng.uniformBelow(5)];
        const std::int64_t ms = rng.uniformBetween(1, 4);
        const Timestamp stamp = at(ms, counter, static_cast<std::uint16_t>(rng.uniformBetween(1, 3)));
        return rng.withProbability(1, 3) ? erase(stamp, path) : set(stamp, path, std::to_string(counter));
    }

private slots:
    void lastWriterWins() {
        Versions v;
        QVERIFY(v.merge(set(at(5), "/a", "new")));
        QVERIFY(!v.merge(set(at(4, 9), "/a", "old")));
        QVERIFY(!v.merge(set(at(5), "/a", "new")));
        QCOMPARE(contentOf(v)["/a"], std::string("new"));
        QVERIFY(v.merge(erase(at(6, 2), "/a")));
        QVERIFY(!v.tree().find("/a"));
        QVERIFY(!v.merge(set(at(5, 1, 2), "/a", "late")));
        QVERIFY(!v.tree().find("/a"));
    }

    void parentExistsWhileItHasDescendants() {
        Versions v;
        v.merge(set(at(1), "/a/b/c", "x"));
        QCOMPARE(contentOf(v)["/a/b"], std::string("null"));
        v.merge(set(at(2, 2), "/a", "own"));
        v.merge(erase(at(3, 3), "/a"));
        QCOMPARE(contentOf(v)["/a"], std::string("null"));
        v.merge(erase(at(4, 4), "/a/b/c"));
        QCOMPARE(contentOf(v).size(), 1U);  // the root
    }

    /// Merging is commutative, associative and idempotent. Reordering or duplicating versions changes neither
    /// the data nor the digest of any subtree.
    void mergeIsOrderIndependent() {
        Rng rng(3);
        for (int run = 0; run < 20'000; ++run) {
            std::vector<tree::TxnPtr> versions;
            for (std::uint32_t i = 1; i <= 8; ++i)
                versions.push_back(anyVersion(rng, i));
            Versions one;
            for (const tree::TxnPtr& v : versions)
                one.merge(v);
            for (std::size_t i = versions.size(); i-- > 1;)
                std::swap(versions[i], versions[rng.uniformBelow(i + 1)]);
            Versions other;
            for (int twice = 0; twice < 2; ++twice)
                for (const tree::TxnPtr& v : versions)
                    other.merge(v);
            QCOMPARE(contentOf(one), contentOf(other));
            for (const char* path : {"/", "/a", "/b", "/b/x", "/b/x/y"}) {
                QCOMPARE(one.digest(path), other.digest(path));
                QCOMPARE(one.childDigests(path).size(), other.childDigests(path).size());
            }
        }
    }

    /// Two clients of one server read the same version and then write. The writes are concurrent, so both are kept as
    /// siblings. A client that has read both replaces both.
    void keepsConcurrentWritesAsSiblings() {
        const auto first = set(at(1, 1), "/a", "first");
        const eventual::VersionSet read = eventual::applyClientWrite(nullptr, first, {});
        const eventual::VersionSet one =
            eventual::applyClientWrite(&read, set(at(2, 2), "/a", "one"), read.versionVector);
        const eventual::VersionSet both =
            eventual::applyClientWrite(&one, set(at(3, 3), "/a", "other"), read.versionVector);
        Versions v;
        v.merge(read);
        v.merge(both);
        QCOMPARE(contentOf(v)["/a"], std::string("other\none"));
        QVERIFY(!v.merge(one));
        v.merge(eventual::applyClientWrite(&both, set(at(4, 4), "/a", "last"), both.versionVector));
        QCOMPARE(contentOf(v)["/a"], std::string("last"));
        QVERIFY(!v.merge(both));
    }

    /// The same properties hold for siblings. Marks grow with the set of known writes, so servers that have all
    /// writes have equal marks.
    void siblingsMergeInAnyOrder() {
        Rng rng(5);
        for (int run = 0; run < 20'000; ++run) {
            constexpr std::size_t Servers = 3;
            std::array<std::optional<eventual::VersionSet>, Servers> at;
            const auto learn = [&](std::size_t server, const eventual::VersionSet& update) {
                const eventual::VersionSet after =
                    at[server] ? eventual::mergeVersionSets(*at[server], update) : update;
                if (at[server]) {
                    const auto mark = eventual::revisionOf(after);
                    QVERIFY(mark >= eventual::revisionOf(*at[server]));
                    QVERIFY(mark >= eventual::revisionOf(update));
                    QVERIFY(eventual::revisionOf(eventual::mergeVersionSets(update, *at[server])) == mark);
                    QCOMPARE(eventual::digestOf(eventual::mergeVersionSets(update, *at[server]).versions),
                             eventual::digestOf(after.versions));
                }
                QCOMPARE(eventual::digestOf(eventual::mergeVersionSets(after, update).versions),
                         eventual::digestOf(after.versions));
                at[server] = after;
            };
            std::array<eventual::VersionVector, Servers> read;
            for (std::uint32_t i = 1; i <= 8; ++i) {
                const auto server = static_cast<std::size_t>(rng.uniformBelow(Servers));
                const auto other = static_cast<std::size_t>(rng.uniformBelow(Servers));
                if (at[server] && rng.withProbability(1, 2)) read[server] = at[server]->versionVector;
                const Timestamp stamp{i, i, NodeId{static_cast<std::uint16_t>(server + 1)}};
                at[server] = eventual::applyClientWrite(at[server] ? &*at[server] : nullptr,
                                                        set(stamp, "/a", std::to_string(i)), read[server]);
                if (at[other] && other != server) learn(server, *at[other]);
            }
            for (std::size_t twice = 0; twice < 2 * Servers; ++twice)
                for (std::size_t other = 0; other < Servers; ++other)
                    if (at[other]) learn(twice % Servers, *at[other]);
            for (const auto& each : at)
                QCOMPARE(eventual::digestOf(each->versions), eventual::digestOf(at[0]->versions));
        }
    }

    void purgedTombstonesLeaveNoTrace() {
        Versions v;
        v.merge(set(at(1), "/a", "x"));
        const std::uint64_t before = v.digest();
        v.merge(set(at(2, 2), "/b/c", "y"));
        v.merge(erase(at(3, 3), "/b/c"));
        QCOMPARE(v.size(), 2U);
        QVERIFY(v.oldestTombstoneTimestamp() == at(3, 3));
        QCOMPARE(v.digestWithoutTombstones(at(2, 9)), v.digest());
        QCOMPARE(v.digestWithoutTombstones(at(3, 3)), before);
        QCOMPARE(v.purgeTombstones(at(3, 3)).size(), 1U);
        QCOMPARE(v.digest(), before);
        QCOMPARE(v.childDigests("/").size(), 1U);
        QVERIFY(v.oldestTombstoneTimestamp() == Timestamp{});
    }

    void copiesAreIndependent() {
        Versions v;
        v.merge(set(at(1), "/a", "x"));
        const Versions copy = v;
        v.merge(set(at(2, 2), "/a", "y"));
        QCOMPARE(contentOf(copy).at("/a"), std::string("x"));
        QVERIFY(copy.digest() != v.digest());
    }
};

QTEST_APPLESS_MAIN(TestVersions)

}  // namespace tst_versions

#include "tst_versions.moc"
