// Tests that the text form of an ACL loses nothing, and that it agrees with the ZooKeeper shell.
#include <QTest>
#include <ranges>

#include "engine/base/rng.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace tst_acl_text {

using namespace qs;
using namespace qs::tree;

namespace {

constexpr int Rounds = 50'000;
constexpr std::string_view Pieces[] = {",",  ":",      "\"",   "\\",           " ",    "\n",  "r",    "cdrwa",
                                       "\t", "digest", "x509", "world:anyone", "CN=a", "\":", "验证", "\xff"};

std::string randomText(Rng& rng, std::uint64_t maxPieces) {
    std::string out;
    for (std::uint64_t count = rng.uniformBelow(maxPieces + 1); count > 0; --count)
        out += Pieces[rng.uniformBelow(std::size(Pieces))];
    return out;
}

/// Splits the text at every comma, as the shell does. Earlier releases have stored commands with this meaning.
std::optional<std::vector<Acl>> parseAsShell(std::string_view text) {
    std::vector<Acl> out;
    for (const auto part : std::views::split(text, ',')) {
        const std::string entry(part.begin(), part.end());
        const std::size_t first = entry.find(':');
        const std::size_t last = entry.rfind(':');
        if (first == last || first == 0 || entry.find_first_not_of("cdrwa", last + 1) != std::string::npos)
            return std::nullopt;

        out.push_back({0, entry.substr(0, first), entry.substr(first + 1, last - first - 1)});
        for (const auto& [letter, permission] : PermissionLetters)
            if (entry.find(letter, last) != std::string::npos) out.back().perms |= std::to_underlying(permission);
    }
    return out.empty() ? std::nullopt : std::optional(out);
}

}  // namespace

class TestAclText : public QObject {
    Q_OBJECT
private slots:
    void readsBackEveryAcl() {
        Rng rng(1);
        for (int round = 0; round < Rounds; ++round) {
            std::vector<Acl> acl(1 + rng.uniformBelow(3));
            for (Acl& entry : acl) {
                entry.perms = static_cast<std::int32_t>(rng.uniformBelow(AllPermissions + 1));
                entry.scheme = randomText(rng, 2);
                entry.id = randomText(rng, 6);
            }
            QVERIFY2(parseAcl(formatAcl(acl)) == acl, formatAcl(acl).c_str());
        }
    }

    void keepsMeaningOfShellSyntax() {
        const auto hasQuotedScheme = [](const Acl& entry) { return entry.scheme.starts_with('"'); };
        Rng rng(2);
        int validCount = 0;
        for (int round = 0; round < Rounds; ++round) {
            const std::string text = randomText(rng, 2) + ":" + randomText(rng, 8) + ":r";
            const auto expected = parseAsShell(text);
            if (!expected || std::ranges::any_of(*expected, hasQuotedScheme)) continue;  // No server has such a scheme.

            ++validCount;
            QVERIFY2(parseAcl(text) == expected, text.c_str());
        }
        QVERIFY(validCount > Rounds / 10);
    }

    void readsCommaInId() {
        const std::vector<Acl> acl{
            {AllPermissions, "x509", "CN=kafka,OU=eng,O=Acme"}, {1, "digest", "Doe, J:hash="}, {2, "sasl", "a:r,\"b"}};
        const std::string text = "x509:CN=kafka,OU=eng,O=Acme:cdrwa,digest:Doe, J:hash=:r,\"sasl\":\"a:r,\\\"b\":w";
        QVERIFY(parseAcl(text) == acl);
        QCOMPARE(formatAcl(acl), text);
    }

    void doesNotTakeMistypedEntryForPartOfId() {
        for (const char* text : {"sasl:bob,world:anyone:r", "sasl:bob:rx,sasl:eve:r", "sasl:bob,auth::cdrwa",
                                 "x509:CN=a,O=b", "world:anyone:r,", "", "\"sasl\":\"a:b,c:r"})
            QVERIFY2(!parseAcl(text), text);
    }
};

QTEST_APPLESS_MAIN(TestAclText)

}  // namespace tst_acl_text

#include "tst_acl_text.moc"
