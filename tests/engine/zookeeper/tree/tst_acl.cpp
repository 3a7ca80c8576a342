#include <QTest>
#include <algorithm>
#include <limits>

#include "engine/zookeeper/tree/acl.h"
#include "tests/support/cpu_clock.h"

namespace tst_acl {

using namespace qs::tree;
using qs::PasswordHashAlgorithm;

namespace {

AclList list(std::vector<Acl> acl) {
    return makeAcl(std::move(acl));
}

const Identities Local{{"ip", "127.0.0.1"}};
const Identities Alice{{"ip", "127.0.0.1"}, {"digest", "alice:hash"}};

std::optional<std::vector<Acl>> resolved(const std::vector<Acl>& acl, const Identities& who) {
    std::size_t budget = MaxAuthExpansionBytes;
    return resolveAcl(acl, who, budget);
}

}  // namespace

class TestAcl : public QObject {
    Q_OBJECT
private slots:
    /// The identity that Apache ZooKeeper 3.8.0 stored after `addauth digest alice:secret`.
    void digestOfTheCapturedUser() {
        QCOMPARE(digestIdentity("alice:secret"), std::string("alice:aYXlLOpEooaV1cRAvUL1fp9Qt7E="));
        QCOMPARE(digestIdentity("alice:secret", PasswordHashAlgorithm::Sha256),
                 std::string("alice:PRHcR5wI47NodzED1kdmwuQgzjlyeTL88tj02dWZvlk="));
        QCOMPARE(digestIdentity("alice:secret", PasswordHashAlgorithm::Sha512),
                 std::string("alice:ijapT2BpR2dZTtIJMtre6K4Dtksd0AKHZ8aWvn1ddInhq6rzEJEoBCDU5zkYzaIsC/"
                             "Jjoxz149fvz2pBwpt4ag=="));
        QVERIFY(digestIdentity("alice:other") != digestIdentity("alice:secret"));
        QVERIFY(digestIdentity("nobody").starts_with("nobody:"));
    }

    void permits_data() {
        QTest::addColumn<QString>("scheme");
        QTest::addColumn<QString>("id");
        QTest::addColumn<int>("perms");
        QTest::addColumn<bool>("anonymous");
        QTest::addColumn<bool>("alice");
        QTest::newRow("world may read") << "world"
                                        << "anyone" << 1 << true << true;
        QTest::newRow("world may write only") << "world"
                                              << "anyone" << 2 << false << false;
        QTest::newRow("world is anyone") << "world"
                                         << "alice" << 31 << false << false;
        QTest::newRow("digest") << "digest"
                                << "alice:hash" << 1 << false << true;
        QTest::newRow("digest of another user") << "digest"
                                                << "bob:hash" << 31 << false << false;
        QTest::newRow("digest, other hash") << "digest"
                                            << "alice:hush" << 31 << false << false;
        QTest::newRow("address") << "ip"
                                 << "127.0.0.1" << 1 << true << true;
        QTest::newRow("another address") << "ip"
                                         << "127.0.0.2" << 31 << false << false;
        QTest::newRow("network") << "ip"
                                 << "127.0.0.2/8" << 1 << true << true;
        QTest::newRow("another network") << "ip"
                                         << "10.0.0.0/8" << 31 << false << false;
        QTest::newRow("every address") << "ip"
                                       << "10.0.0.0/0" << 1 << true << true;
        QTest::newRow("no scheme") << ""
                                   << "" << 31 << false << false;
    }
    void permits() {
        QFETCH(QString, scheme);
        QFETCH(QString, id);
        QFETCH(int, perms);
        const auto acl = list({{perms, scheme.toStdString(), id.toStdString()}});
        QTEST(qs::tree::permits(acl, AclPermission::Read, Local), "anonymous");
        QTEST(qs::tree::permits(acl, AclPermission::Read, Alice), "alice");
        QVERIFY(!qs::tree::permits(acl, AclPermission::Read, {}) || scheme == "world");
    }

    void superuserBypassesAcl() {
        const auto closed = list({{AllPermissions, "digest", "alice:hash"}});
        QVERIFY(!qs::tree::permits(closed, AclPermission::Admin, {{"digest", "super:hash"}}));
        QVERIFY(qs::tree::permits(closed, AclPermission::Admin, {{std::string(SuperuserScheme), ""}}));
    }

    void emptyListIsOpen() { QVERIFY(qs::tree::permits(list({}), AclPermission::Admin, {})); }

    void authExpandsToCallerIdentities() {
        const auto found = resolved({{1, "world", "anyone"}, {31, "auth", ""}, {31, "auth", "x"}}, Alice);
        QVERIFY(found.has_value());
        QVERIFY((*found == std::vector<Acl>{{1, "world", "anyone"}, {31, "digest", "alice:hash"}}));
        QVERIFY(!resolved({{31, "auth", ""}}, Local));  // an IP address does not count as an identity for auth
    }

    void resolvesLongListInLinearTime() {
        const auto fastest = [](int entries) {
            std::vector<Acl> acl;
            for (int i = 0; i < entries; ++i)
                acl.push_back({31, "digest", "somebody" + std::to_string(i) + ":hash"});
            double out = std::numeric_limits<double>::max();
            for (int times = 0; times < 3; ++times) {
                const double begun = qs::test::cpuMs();
                if (resolved(acl, Local)->size() != acl.size()) qFatal("entries are missing");
                out = std::min(out, qs::test::cpuMs() - begun);
            }
            return out;
        };
        QVERIFY(fastest(20'000) < 150 * fastest(1000));  // a quadratic algorithm would take 400 times as long
    }

    void removesDuplicateEntries() {
        std::vector<Acl> acl;
        for (int i = 0; i < 100; ++i)
            acl.push_back({i % 25, "world", "anyone"});
        const auto found = resolved(acl, Local);
        QVERIFY((*found == std::vector<Acl>(acl.begin(), acl.begin() + 25)));
    }

    /// Each `auth` entry with different permissions expands to all identities again.
    void limitsAuthExpansion() {
        Identities who;
        for (int i = 0; i < 100; ++i)
            who.push_back({"digest", std::to_string(i) + ":hash"});
        std::vector<Acl> acl;
        for (int i = 0; i < 2000; ++i)
            acl.push_back({i, "auth", ""});
        QVERIFY(!resolved(acl, who));
        acl.resize(500);
        QCOMPARE(resolved(acl, who)->size(), std::size_t{50'000});
        std::size_t budget = acl.size() * authExpansionSize(who) - 1;
        QVERIFY(!resolveAcl(acl, who, budget));
    }

    void limitsAddressLength() {
        QVERIFY(resolved({{31, "ip", "010.000.000.001/008"}}, Local));
        QVERIFY(!resolved({{31, "ip", std::string(100, '0') + "10.0.0.1"}}, Local));
    }

    void manyIdentitiesDoNotMultiplyTheWork() {
        Identities who = Local;
        for (int i = 0; i < 100; ++i)
            who.push_back({"digest", std::to_string(i) + ":hash"});
        const AclList one = list({{31, "digest", "a:hash"}, {31, "digest", "b:hash"}});
        PermissionCache cache;
        for (int i = 0; i < 100; ++i)
            QVERIFY(!cache.permits(one, AclPermission::Read, who));
        QCOMPARE(cache.entriesExamined(), one->size());
    }

    /// Compares with permits(), which checks every entry against every identity.
    void longListCheckMatchesNaiveCheck() {
        Identities who{{"ip", "::1"}, {"ip", "10.0.0.7"}, {"sasl", "bob:hash"}};
        for (int i = 0; i < 50; ++i)
            who.push_back({"digest", std::to_string(i) + ":hash"});
        std::vector<Acl> entries{{1, "ip", "10.0.0.0/8"},  {1, "ip", "10.0.0.8"},  {1, "ip", "::1"},
                                 {1, "world", "anyone"},   {2, "world", "anyone"}, {1, "sasl", "bob:hash"},
                                 {1, "digest", "bob:hash"}};
        for (int i = 0; i < 100; ++i)
            entries.push_back({1 + i % 2, "digest", std::to_string(i) + ":hash"});
        PermissionCache cache;
        for (const Acl& entry : entries) {
            const AclList one = list({entry});
            QVERIFY(PermissionCache::isWorthCaching(one, who));
            QCOMPARE(cache.permits(one, AclPermission::Read, who), qs::tree::permits(one, AclPermission::Read, who));
        }
    }

    /// Compares with a list that contains only the entry.
    void indexedCheckMatchesNaiveCheck() {
        const Identities who{{"ip", "::1"}, {"ip", "10.0.0.7"}, {"digest", "bob:hash"}, {"sasl", "eve:hash"}};
        std::vector<Acl> others{{2, "world", "anyone"}, {2, "digest", "bob:hash"}, {2, "ip", "10.0.0.7"}};
        for (int i = 0; i < 100; ++i)
            others.push_back({31, "ip", "11.0." + std::to_string(i) + ".0/24"});
        for (const Acl& entry : std::vector<Acl>{{1, "ip", "10.9.9.9/8"},
                                                 {1, "ip", "10.0.0.7"},
                                                 {1, "ip", "10.0.0.8"},
                                                 {1, "ip", "10.0.0.6/31"},
                                                 {1, "ip", "9.9.9.9/0"},
                                                 {1, "ip", "::1"},
                                                 {1, "world", "anyone"},
                                                 {1, "world", "bob:hash"},
                                                 {1, "digest", "anyone"},
                                                 {1, "digest", "bob:hash"},
                                                 {1, "digest", "eve:hash"},
                                                 {1, "sasl", "eve:hash"},
                                                 {1, "digest", "10.0.0.7"}}) {
            std::vector<Acl> all = others;
            all.push_back(entry);
            QVERIFY(!list(all)->index.empty());
            QVERIFY2(qs::tree::permits(list(all), AclPermission::Read, who) ==
                         qs::tree::permits(list({entry}), AclPermission::Read, who),
                     entry.id.c_str());
        }
    }

    void oneIdentityHasFewEntriesInTheIndex() {
        std::vector<Acl> acl;
        for (int i = 0; i < 250; ++i) {
            acl.push_back({32 * i, "world", "anyone"});
            acl.push_back({2, "ip", "127.0.0." + std::to_string(i) + "/8"});
        }
        acl.push_back({33, "world", "anyone"});
        acl.push_back({4, "ip", "127.9.9.9/8"});
        const AclList one = list(acl);
        QCOMPARE(one->index.size(), std::size_t{4});
        for (const AclPermission perm :
             {AclPermission::Read, AclPermission::Write, AclPermission::Create, AclPermission::Delete})
            QCOMPARE(qs::tree::permits(one, perm, Local), perm != AclPermission::Delete);
    }

    void doesNotScanLongList() {
        std::vector<Acl> acl;
        for (int i = 0; i < 1000; ++i)
            acl.push_back({31, "digest", std::to_string(i) + ":hash"});
        const AclList one = list(acl);
        PermissionCache cache;
        for (int i = 0; i < 100; ++i) {
            QVERIFY(!cache.permits(one, AclPermission::Read, Local));
            QVERIFY(!cache.permits(one, AclPermission::Write, Local));
        }
        QVERIFY(cache.entriesExamined() < acl.size() / 5);
    }

    void rejectsInvalidLists() {
        for (const Acl& bad : std::vector<Acl>{{31, "world", "bob"},
                                               {31, "digest", "bob"},
                                               {31, "digest", "a:b:c"},
                                               {31, "ip", "300.1.1.1"},
                                               {31, "ip", "1.2.3"},
                                               {31, "ip", "1.2.3.4/33"},
                                               {31, "ip", "1.2.3.4/"},
                                               {31, "sasl", "x"},
                                               {31, "", ""}}) {
            QVERIFY2(!resolved({bad}, Alice), (bad.scheme + ":" + bad.id).c_str());
            QVERIFY(!resolved({{31, "world", "anyone"}, bad}, Alice));
        }
        QVERIFY(!resolved({}, Alice));
    }

    void masksOnlyDigests() {
        const auto masked = maskDigests({{31, "digest", "alice:hash"}, {1, "ip", "1.2.3.4"}});
        QCOMPARE(masked[0].id, std::string("alice:x"));
        QCOMPARE(masked[1].id, std::string("1.2.3.4"));
    }
};

QTEST_APPLESS_MAIN(TestAcl)

}  // namespace tst_acl

#include "tst_acl.moc"
