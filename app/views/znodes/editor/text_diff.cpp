#include "app/views/znodes/editor/text_diff.h"

#include <QStringTokenizer>
#include <algorithm>
#include <span>
#include <utility>

namespace qs::views {

namespace {

/// Maximum number of line pairs that matchBetween() compares. Beyond that, all lines between the common prefix and
/// suffix count as changed.
constexpr int MaxComparisons = 1'000'000;

/// For each line of `a`, stores the index of the matching line of `b`, plus `offset`, in `out`. The cost grows with the
/// number of changed lines in the shorter text, so a long paste is cheap. See Wu, Manber, Myers and Miller, "An O(NP)
/// Sequence Comparison Algorithm" (1990). Here, x is a line of `a` and k = x - y.
void matchBetween(std::span<const QStringView> a, std::span<const QStringView> b, std::span<int> out, int offset) {
    /// A run of matching lines (a "snake" in the diff algorithm): lines [begin, end) of `a` on diagonal k. `before` is
    /// the index of the previous snake.
    struct Snake {
        int k = 0;
        int begin = -1;
        int end = -1;
        std::size_t before = 0;
    };
    const auto n = static_cast<int>(a.size());
    const auto m = static_cast<int>(b.size());
    std::vector<Snake> snakes(1);  // Index 0 is a sentinel.
    std::vector<std::size_t> furthest(a.size() + b.size() + 3);
    const auto on = [&](int k) -> std::size_t& { return furthest[static_cast<std::size_t>(std::int64_t{k} + m + 1)]; };
    int pairs = 0;
    const auto extend = [&](int k) {
        const bool skipsInB = snakes[on(k + 1)].end > snakes[on(k - 1)].end;
        const std::size_t before = on(skipsInB ? k + 1 : k - 1);
        const int begin = snakes[before].end + (skipsInB ? 0 : 1);
        int x = begin;
        while (x < n && x - k < m && a[static_cast<std::size_t>(x)] == b[static_cast<std::size_t>(x - k)])
            ++x;
        pairs += 1 + x - begin;
        on(k) = snakes.size();
        snakes.push_back({k, begin, x, before});
    };
    const int last = n - m;
    for (int p = 0; snakes[on(last)].end < n; ++p) {
        if (pairs >= MaxComparisons) return;
        for (int k = std::min(0, last) - p; k < last; ++k)
            extend(k);
        for (int k = std::max(0, last) + p; k >= last; --k)
            extend(k);
    }
    for (std::size_t i = on(last); i != 0; i = snakes[i].before)
        for (int x = snakes[i].begin; x < snakes[i].end; ++x)
            out[static_cast<std::size_t>(x)] = offset + x - snakes[i].k;
}

}  // namespace

TextLines splitIntoLines(const QString& text) {
    TextLines out;
    for (const QStringView line : QStringTokenizer(text, u'\n'))
        out.append(line);
    return out;
}

std::vector<int> originalLineIndices(const TextLines& lines, const TextLines& before) {
    const TextLines& a = lines;
    const TextLines& b = before;
    std::vector<int> out(static_cast<std::size_t>(a.size()), -1);
    qsizetype head = 0;
    while (head < a.size() && head < b.size() && a[head] == b[head]) {
        out[static_cast<std::size_t>(head)] = static_cast<int>(head);
        ++head;
    }
    qsizetype tail = 0;
    while (tail < a.size() - head && tail < b.size() - head && a[a.size() - 1 - tail] == b[b.size() - 1 - tail]) {
        ++tail;
        out[static_cast<std::size_t>(a.size() - tail)] = static_cast<int>(b.size() - tail);
    }
    const auto middle = [&](auto& all) { return std::span(all.data() + head, all.data() + all.size() - tail); };
    if (head + tail < std::min(a.size(), b.size()))
        matchBetween(middle(a), middle(b), middle(out), static_cast<int>(head));
    return out;
}

std::vector<TextDifference> differencesOf(const TextLines& before, const TextLines& after) {
    std::vector<int> origins = originalLineIndices(after, before);
    origins.push_back(static_cast<int>(before.size()));  // The ends of the texts match.

    std::vector<TextDifference> out;
    int nextBefore = 0;
    int nextAfter = 0;
    for (int line = 0; line < std::ssize(origins); ++line) {
        const int origin = origins[static_cast<std::size_t>(line)];
        if (origin < 0) continue;

        if (origin > nextBefore || line > nextAfter) out.push_back({{{nextBefore, origin}, {nextAfter, line}}});
        nextBefore = origin + 1;
        nextAfter = line + 1;
    }
    return out;
}

}  // namespace qs::views
