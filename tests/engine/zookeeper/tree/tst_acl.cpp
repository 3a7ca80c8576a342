// Tests how ACLs are validated, expanded and checked, and that long ones stay cheap.
#include <QTest>
#include <algorithm>
#include <limits>

#include "engine/zookeeper/tree/acl.h"
#include "tests/support/cpu_clock.h"

namespace tst_acl {

using namespace qs::tree;
using qs::PasswordHashAlgorithm;

namespace {

// The permissions as bits of Acl::perms.
constexpr auto Read = static_cast<std::int32_t>(AclPermission::Read);
constexpr auto Write = static_cast<std::int32_t>(AclPermission::Write);
constexpr auto Create = static_cast<std::int32_t>(AclPermission::Create);

AclList list(std::vector<Acl> acl) {
    return makeAcl(std::move(acl));
}

const Identities Local{{"ip", "127.0.0.1"}};
const Identities Alice{{"ip", "127.0.0.1"}, {"digest", "alice:hash"}};

/// Returns `who` with the additional digest identities "0:hash", "1:hash" and so on.
Identities withUsers(int count, Identities who = {}) {
    for (int i = 0; i < count; ++i)
        who.push_back({"digest", std::to_string(i) + ":hash"});
    return who;
}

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
                                        << "anyone" << Read << true << true;
        QTest::newRow("world may write only") << "world"
                                              << "anyone" << Write << false << false;
        QTest::newRow("world is anyone") << "world"
                                         << "alice" << AllPermissions << false << false;
        QTest::newRow("digest") << "digest"
                                << "alice:hash" << Read << false << true;
        QTest::newRow("digest of another user") << "digest"
                                                << "bob:hash" << AllPermissions << false << false;
        QTest::newRow("digest, other hash") << "digest"
                                            << "alice:hush" << AllPermissions << false << false;
        QTest::newRow("address") << "ip"
                                 << "127.0.0.1" << Read << true << true;
        QTest::newRow("another address") << "ip"
                                         << "127.0.0.2" << AllPermissions << false << false;
        QTest::newRow("network") << "ip"
                                 << "127.0.0.2/8" << Read << true << true;
        QTest::newRow("another network") << "ip"
                                         << "10.0.0.0/8" << AllPermissions << false << false;
        QTest::newRow("every address") << "ip"
                                       << "10.0.0.0/0" << Read << true << true;
        QTest::newRow("no scheme") << ""
                                   << "" << AllPermissions << false << false;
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
        const auto found =
            resolved({{Read, "world", "anyone"}, {AllPermissions, "auth", ""}, {AllPermissions, "auth", "x"}}, Alice);
        QVERIFY(found.has_value());
        QVERIFY((*found == std::vector<Acl>{{Read, "world", "anyone"}, {AllPermissions, "digest", "alice:hash"}}));
        QVERIFY(
            !resolved({{AllPermissions, "auth", ""}}, Local));  // an IP address does not count as an identity for auth
    }

    void resolvesLongListInLinearTime() {
        const auto fastest = [](int entries) {
            std::vector<Acl> acl;
            for (int i = 0; i < entries; ++i)
                acl.push_back({AllPermissions, "digest", "somebody" + std::to_string(i) + ":hash"});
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
        constexpr int Distinct = 25;
        std::vector<Acl> acl;
        for (int i = 0; i < 4 * Distinct; ++i)
            acl.push_back({i % Distinct, "world", "anyone"});
        const auto found = resolved(acl, Local);
        QVERIFY((*found == std::vector<Acl>(acl.begin(), acl.begin() + Distinct)));
    }

    /// Each `auth` entry with different permissions expands to all identities again.
    void limitsAuthExpansion() {
        const Identities who = withUsers(100);
        std::vector<Acl> acl;
        for (int i = 0; i < 2000; ++i)
            acl.push_back({i, "auth", ""});
        QVERIFY(!resolved(acl, who));

        // One entry expands to about 2.5 KB, so 2,000 exceed MaxAuthExpansionBytes and 500 do not.
        acl.resize(500);
        QCOMPARE(resolved(acl, who)->size(), acl.size() * who.size());

        // The limit is exact to the byte.
        std::size_t budget = acl.size() * authExpansionSize(who) - 1;
        QVERIFY(!resolveAcl(acl, who, budget));
    }

    void limitsAddressLength() {
        QVERIFY(resolved({{AllPermissions, "ip", "010.000.000.001/008"}}, Local));
        QVERIFY(!resolved({{AllPermissions, "ip", std::string(100, '0') + "10.0.0.1"}}, Local));
    }

    /// Repeated checks for a client with many identities examine each entry only once.
    void manyIdentitiesDoNotMultiplyTheWork() {
        const Identities who = withUsers(100, Local);
        const AclList one = list({{AllPermissions, "digest", "a:hash"}, {AllPermissions, "digest", "b:hash"}});
        PermissionCache cache;
        for (int i = 0; i < 100; ++i)
            QVERIFY(!cache.permits(one, AclPermission::Read, who));
        QCOMPARE(cache.entriesExamined(), one->size());
    }

    /// Compares with permits(), which checks every entry against every identity.
    void longListCheckMatchesNaiveCheck() {
        const Identities who = withUsers(50, {{"ip", "::1"}, {"ip", "10.0.0.7"}, {"sasl", "bob:hash"}});
        std::vector<Acl> entries{{Read, "ip", "10.0.0.0/8"},  {Read, "ip", "10.0.0.8"},   {Read, "ip", "::1"},
                                 {Read, "world", "anyone"},   {Write, "world", "anyone"}, {Read, "sasl", "bob:hash"},
                                 {Read, "digest", "bob:hash"}};
        for (int i = 0; i < 100; ++i)
            entries.push_back({i % 2 == 0 ? Read : Write, "digest", std::to_string(i) + ":hash"});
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
        std::vector<Acl> others{{Write, "world", "anyone"}, {Write, "digest", "bob:hash"}, {Write, "ip", "10.0.0.7"}};
        for (int i = 0; i < 100; ++i)
            others.push_back({AllPermissions, "ip", "11.0." + std::to_string(i) + ".0/24"});
        for (const Acl& entry : std::vector<Acl>{{Read, "ip", "10.9.9.9/8"},
                                                 {Read, "ip", "10.0.0.7"},
                                                 {Read, "ip", "10.0.0.8"},
                                                 {Read, "ip", "10.0.0.6/31"},
                                                 {Read, "ip", "9.9.9.9/0"},
                                                 {Read, "ip", "::1"},
                                                 {Read, "world", "anyone"},
                                                 {Read, "world", "bob:hash"},
                                                 {Read, "digest", "anyone"},
                                                 {Read, "digest", "bob:hash"},
                                                 {Read, "digest", "eve:hash"},
                                                 {Read, "sasl", "eve:hash"},
                                                 {Read, "digest", "10.0.0.7"}}) {
            std::vector<Acl> all = others;
            all.push_back(entry);
            QVERIFY(!list(all)->index.empty());
            QVERIFY2(qs::tree::permits(list(all), AclPermission::Read, who) ==
                         qs::tree::permits(list({entry}), AclPermission::Read, who),
                     entry.id.c_str());
        }
    }

    /// An ACL can list one identity many times, by varying unused permission bits or the spelling of a network. The
    /// index keeps only the first entry of each identity, and the later ones that grant something new.
    void oneIdentityHasFewEntriesInTheIndex() {
        constexpr int UnusedBit = AllPermissions + 1;
        std::vector<Acl> acl;
        for (int i = 0; i < 250; ++i) {
            acl.push_back({UnusedBit * i, "world", "anyone"});
            acl.push_back({Write, "ip", "127.0.0." + std::to_string(i) + "/8"});
        }
        acl.push_back({UnusedBit | Read, "world", "anyone"});
        acl.push_back({Create, "ip", "127.9.9.9/8"});

        const AclList one = list(acl);
        QCOMPARE(one->index.size(), 4UZ);
        for (const AclPermission perm :
             {AclPermission::Read, AclPermission::Write, AclPermission::Create, AclPermission::Delete})
            QCOMPARE(qs::tree::permits(one, perm, Local), perm != AclPermission::Delete);
    }

    /// All 200 checks together examine fewer entries than a fraction of one scan.
    void doesNotScanLongList() {
        std::vector<Acl> acl;
        for (int i = 0; i < 1000; ++i)
            acl.push_back({AllPermissions, "digest", std::to_string(i) + ":hash"});
        const AclList one = list(acl);
        PermissionCache cache;
        for (int i = 0; i < 100; ++i) {
            QVERIFY(!cache.permits(one, AclPermission::Read, Local));
            QVERIFY(!cache.permits(one, AclPermission::Write, Local));
        }
        QVERIFY(cache.entriesExamined() < acl.size() / 5);
    }

    void rejectsInvalidLists() {
        for (const Acl& bad : std::vector<Acl>{{AllPermissions, "world", "bob"},
                                               {AllPermissions, "digest", "bob"},
                                               {AllPermissions, "digest", "a:b:c"},
                                               {AllPermissions, "ip", "300.1.1.1"},
                                               {AllPermissions, "ip", "1.2.3"},
                                               {AllPermissions, "ip", "1.2.3.4/33"},
                                               {AllPermissions, "ip", "1.2.3.4/"},
                                               {AllPermissions, "sasl", "x"},
                                               {AllPermissions, "", ""}}) {
            QVERIFY2(!resolved({bad}, Alice), (bad.scheme + ":" + bad.id).c_str());
            QVERIFY(!resolved({{AllPermissions, "world", "anyone"}, bad}, Alice));
        }
        QVERIFY(!resolved({}, Alice));
    }

    void masksOnlyDigests() {
        const auto masked = maskDigests({{AllPermissions, "digest", "alice:hash"}, {Read, "ip", "1.2.3.4"}});
        QCOMPARE(masked[0].id, std::string("alice:x"));
        QCOMPARE(masked[1].id, std::string("1.2.3.4"));
    }
};

QTEST_APPLESS_MAIN(TestAcl)

}  // namespace tst_acl

#include "tst_acl.moc"
