// Waits for another thread or process while the event loop runs. All waits have the same time limit. It only catches
// hangs, so it is generous enough for a busy machine and for the sanitizers.
#pragma once

#include <QTest>

namespace qs::test {

constexpr int TimeoutMs = 60'000;

/// Returns false if the condition does not become true. Use it where the macros cannot return from the test.
[[nodiscard]] bool eventually(const auto& condition) {
    return QTest::qWaitFor(condition, TimeoutMs);
}

}  // namespace qs::test

/// Like QVERIFY, QVERIFY2 and QCOMPARE, for a check that may take a while to hold.
#define EVENTUALLY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, qs::test::TimeoutMs)
#define EVENTUALLY_VERIFY2(condition, message) QTRY_VERIFY2_WITH_TIMEOUT(condition, message, qs::test::TimeoutMs)
#define EVENTUALLY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, qs::test::TimeoutMs)
