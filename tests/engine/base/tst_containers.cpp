// Tests for PersistentMap, PersistentVector and Rng. Each container must behave like its standard counterpart, and a
// copy must not change with the original. Rng must produce the same sequence on every platform.
#include <QTest>
#include <atomic>
#include <deque>
#include <map>
#include <thread>

#include "engine/base/persistent_map.h"
#include "engine/base/persistent_vector.h"
#include "engine/base/rng.h"
#include "tests/support/weighted_draw.h"

namespace tst_containers {

using namespace qs;

class TestContainers : public QObject {
    Q_OBJECT
private slots:
    void verifyDifferences(const PersistentMap<int, int>& before, const std::map<int, int>& beforeReference,
                           const PersistentMap<int, int>& after, const std::map<int, int>& afterReference) {
        std::map<int, int> patched = beforeReference;
        int last = -1;
        after.forEachDifference(before, [&](int key, const int* then, const int* now) {
            if (key <= last) qFatal("out of order");
            last = key;
            const auto was = beforeReference.find(key);
            if ((then != nullptr) != (was != beforeReference.end()) || (then && *then != was->second))
                qFatal("wrong old value");
            patched.erase(key);
            if (now) patched[key] = *now;
            return true;
        });
        QVERIFY(patched == afterReference);
    }
    void diffSkipsSharedSubtrees() {
        constexpr int Size = 100'000;
        constexpr int Erased = 17;
        constexpr int Changed = Size / 2;
        PersistentMap<int, int> before;
        for (int i = 0; i < Size; ++i)
            before.insertOrAssign(i, i);
        PersistentMap<int, int> after = before;
        after.erase(Erased);
        after.insertOrAssign(Changed, -1);
        after.insertOrAssign(Size, 0);

        // Besides the three differences, the diff visits only the unchanged entries next to them.
        int callbacks = 0;
        std::vector<int> changed;
        after.forEachDifference(before, [&](int key, const int* then, const int* now) {
            ++callbacks;
            if (!then || !now || *then != *now) changed.push_back(key);
            return true;
        });
        QVERIFY(changed == (std::vector<int>{Erased, Changed, Size}));
        QVERIFY2(callbacks < 150, qPrintable(QString::number(callbacks)));

        // The diff stops when the callback returns false.
        int first = 0;
        after.forEachDifference(before, [&](int, const int*, const int*) { return ++first < 2; });
        QCOMPARE(first, 2);
    }

    void mapBehavesLikeStdMap() {
        constexpr int Keys = 300;
        Rng rng(7);
        PersistentMap<int, int> map;
        std::map<int, int> reference;
        std::vector<std::pair<PersistentMap<int, int>, std::map<int, int>>> copies;

        // Change both maps in the same way, and keep a copy of them now and then.
        for (int i = 0; i < 6000; ++i) {
            const int key = static_cast<int>(rng.uniformBelow(Keys));
            if (rng.withProbability(2, 5)) {
                QCOMPARE(map.erase(key), reference.erase(key) == 1);
            } else {
                map.insertOrAssign(key, i);
                reference[key] = i;
            }
            if (i % 500 == 0) copies.emplace_back(map, reference);
        }
        copies.emplace_back(map, reference);

        // No copy has changed with the original.
        for (const auto& [copy, expected] : copies) {
            std::map<int, int> seen;
            copy.forEach([&](int k, int v) { seen.emplace_hint(seen.end(), k, v); });
            QVERIFY(seen == expected);
            QCOMPARE(copy.size(), expected.size());
        }

        // The diff between any two copies is correct.
        for (const auto& [copy, expected] : copies) {
            for (const auto& [other, otherExpected] : copies)
                verifyDifferences(copy, expected, other, otherExpected);
        }

        // An iteration can start in the middle.
        std::vector<int> tail;
        map.forEachFrom(Keys / 2, [&](int k, int) {
            tail.push_back(k);
            return true;
        });
        QCOMPARE(tail.size(),
                 static_cast<std::size_t>(std::distance(reference.lower_bound(Keys / 2), reference.end())));
    }

    void supportsInlineStringKeys() {
        constexpr int Steps = 4000;
        Rng rng(11);
        PersistentMap<std::string, std::string> map;
        std::map<std::string, std::string> reference;
        PersistentMap<std::string, std::string> copy;
        std::map<std::string, std::string> copyReference;
        for (int i = 0; i < Steps; ++i) {
            const std::string key(rng.uniformBelow(40), static_cast<char>('a' + rng.uniformBelow(3)));
            if (i == Steps / 2) {
                copy = map;
                copyReference = reference;
            }
            if (rng.withProbability(1, 3)) {
                QCOMPARE(map.erase(key), reference.erase(key) == 1);
            } else {
                map.insertOrAssign(key, std::to_string(i));
                reference[key] = std::to_string(i);
            }
        }

        const auto contentOf = [](const PersistentMap<std::string, std::string>& of) {
            std::map<std::string, std::string> out;
            of.forEach([&](std::string_view key, const std::string& value) { out.emplace(key, value); });
            return out;
        };
        QVERIFY(contentOf(map) == reference);
        QVERIFY(contentOf(copy) == copyReference);
    }

    /// A thread reads and destroys a copy while the original changes, as happens when a snapshot is written.
    /// ThreadSanitizer reports any data race.
    void copiesAreSafeOnOtherThreads() {
        constexpr int Keys = 2000;
        PersistentMap<std::string, Shared<std::string>> map;
        for (int i = 0; i < Keys; ++i)
            map.insertOrAssign(std::to_string(i), Shared(std::to_string(i)));

        std::atomic<int> wrong = 0;
        for (int round = 0; round < 20; ++round) {
            std::thread reader([copy = map, &wrong] {
                std::size_t seen = 0;
                copy.forEach([&](std::string_view key, const Shared<std::string>& value) {
                    ++seen;
                    if (!value->starts_with(key)) ++wrong;
                });
                if (seen != copy.size()) ++wrong;
            });
            for (int i = round; i < Keys; i += 7) {
                if (i % 2 == 0) {
                    map.erase(std::to_string(i));
                } else {
                    map.insertOrAssign(std::to_string(i), Shared(std::to_string(i) + "!"));
                }
            }
            reader.join();
        }
        QCOMPARE(wrong.load(), 0);
    }

    void mapIsBuiltFromEntriesInAnyOrder_data() {
        QTest::addColumn<bool>("ascending");
        QTest::newRow("ascending") << true;
        QTest::newRow("shuffled, with duplicates") << false;
    }
    void mapIsBuiltFromEntriesInAnyOrder() {
        constexpr int FirstKey = 10'000;  // All keys have five digits, so they sort like the numbers.
        QFETCH(bool, ascending);
        Rng rng(5);
        for (const int count : {0, 1, 2, 3, 100, 1000}) {
            PersistentMap<std::string, int>::Builder builder;
            std::map<std::string, int> reference;
            int duplicates = 0;
            for (int i = 0; i < count; ++i) {
                const int number = ascending ? FirstKey + i : FirstKey + static_cast<int>(rng.uniformBelow(900));
                if (!reference.emplace(std::to_string(number), i).second) ++duplicates;
                builder.add(std::to_string(number), i);
            }

            // The builder reports each duplicate, and keeps the first value.
            int callbacks = 0;
            PersistentMap<std::string, int> map = std::move(builder).build([&](std::string_view) { ++callbacks; });
            QCOMPARE(callbacks, duplicates);
            QCOMPARE(map.size(), reference.size());

            // The result can be changed like any other map.
            for (int i = 0; i < 50; ++i) {
                const std::string key = std::to_string(FirstKey + rng.uniformBelow(2000));
                QCOMPARE(map.erase(key), reference.erase(key) == 1);
                map.insertOrAssign(key, i);
                reference[key] = i;
            }
            std::map<std::string, int> seen;
            map.forEach([&](std::string_view key, int value) { seen.emplace(key, value); });
            QVERIFY(seen == reference);
        }
    }

    void vectorCopiesAreIndependent() {
        constexpr int Size = 1000;
        constexpr int Kept = 130;
        PersistentVector<int> v;
        for (int i = 0; i < Size; ++i)
            v.push_back(i);
        const PersistentVector<int> copy = v;

        v.truncate(Kept);
        v.push_back(-1);
        QCOMPARE(v.size(), std::size_t{Kept + 1});
        QCOMPARE(v.back(), -1);

        QCOMPARE(copy.size(), std::size_t{Size});
        QCOMPARE(copy[Kept], Kept);
        QCOMPARE(copy.back(), Size - 1);
        QVERIFY_THROWS_EXCEPTION(CheckFailed, (void)copy[Size]);
    }

    void vectorBehavesLikeADeque() {
        enum Action { DropFront, Truncate, Copy, Append };
        Rng rng(3);
        PersistentVector<int> v;
        std::deque<int> reference;
        PersistentVector<int> copy;
        std::deque<int> copyReference;
        const auto same = [](const PersistentVector<int>& a, const std::deque<int>& b) {
            if (a.size() != b.size()) return false;
            for (std::size_t i = 0; i < b.size(); ++i)
                if (a[i] != b[i]) return false;
            return true;
        };

        for (int step = 0; step < 3000; ++step) {
            switch (test::draw<Action>(rng, {{DropFront, 1}, {Truncate, 1}, {Copy, 1}, {Append, 5}})) {
                case DropFront: {
                    const auto count = static_cast<std::size_t>(rng.uniformBelow(reference.size() + 1));
                    v.dropFront(count);
                    reference.erase(reference.begin(), reference.begin() + static_cast<std::ptrdiff_t>(count));
                    break;
                }
                case Truncate: {
                    const auto count =
                        reference.size() - static_cast<std::size_t>(rng.uniformBelow(reference.size() / 2 + 1));
                    v.truncate(count);
                    reference.resize(count);
                    break;
                }
                case Copy:
                    copy = v;
                    copyReference = reference;
                    break;
                case Append:
                    for (int i = 0; i < 60; ++i) {
                        v.push_back(step * 100 + i);
                        reference.push_back(step * 100 + i);
                    }
            }
            QVERIFY(same(v, reference));
            QVERIFY(same(copy, copyReference));
        }
        QVERIFY_THROWS_EXCEPTION(CheckFailed, v.dropFront(v.size() + 1));
    }

    void rngIsPortable() {
        Rng rng(1);
        QCOMPARE(rng.next(), std::uint64_t{12966619160104079557ULL});
        QCOMPARE(rng.next(), std::uint64_t{9600361134598540522ULL});
        for (int i = 0; i < 1000; ++i) {
            const auto n = rng.uniformBetween(-3, 3);
            QVERIFY(n >= -3);
            QVERIFY(n <= 3);
        }
    }
};

QTEST_APPLESS_MAIN(TestContainers)

}  // namespace tst_containers

#include "tst_containers.moc"
