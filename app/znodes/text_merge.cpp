#include "app/znodes/text_merge.h"

#include <QStringTokenizer>
#include <algorithm>
#include <span>

namespace qs::app {

namespace {

/// Limit of the pairs of lines that matchBetween() compares. Above it, all lines between the common beginning and the
/// common end count as changed.
constexpr int MostPairs = 1'000'000;

/// Notes in `out` for each line of `a` the line of `b` that it matches, plus `offset`.
/// The work grows with the changed lines of the shorter text, so that a long paste costs little. Source: Wu, Manber,
/// Myers and Miller, An O(NP) Sequence Comparison Algorithm, 1990; x is a line of `a`, and k = x - y.
void matchBetween(std::span<const QStringView> a, std::span<const QStringView> b, std::span<int> out, int offset) {
    /// Equal lines of `a` from `begin` to before `end`, on the diagonal k. `before`: index of the snake before it.
    struct Snake {
        int k = 0;
        int begin = -1;
        int end = -1;
        std::size_t before = 0;
    };
    const auto n = static_cast<int>(a.size());
    const auto m = static_cast<int>(b.size());
    std::vector<Snake> snakes(1);  // the first one stands for none
    std::vector<std::size_t> furthest(a.size() + b.size() + 3);
    const auto on = [&](int k) -> std::size_t& { return furthest[static_cast<std::size_t>(k + m + 1)]; };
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
        if (pairs >= MostPairs) return;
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

TextLines linesOf(const QString& text) {
    TextLines out;
    for (const QStringView line : QStringTokenizer(text, u'\n'))
        out.append(line);
    return out;
}

std::vector<int> originsOf(const TextLines& lines, const TextLines& before) {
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

MergeResult mergeLines(const QString& base, const QString& mine, const QString& theirs) {
    const TextLines b = linesOf(base);
    const TextLines m = linesOf(mine);
    const TextLines t = linesOf(theirs);
    const std::vector<int> toMine = originsOf(b, m);
    const std::vector<int> toTheirs = originsOf(b, t);
    MergeResult result;
    result.text.reserve(mine.size() + 1);
    const auto part = [](const TextLines& lines, qsizetype begin, qsizetype end) {
        return std::span(lines.data() + begin, lines.data() + end);
    };
    const auto add = [&result](std::span<const QStringView> lines) {
        for (const QStringView line : lines)
            result.text.append(line).append(u'\n');
    };
    qsizetype i = 0;
    qsizetype j = 0;
    qsizetype k = 0;
    while (i < b.size() || j < m.size() || k < t.size()) {
        // The next line of the base that both sides kept. The lines before it are merged as one place.
        qsizetype next = i;
        while (next < b.size() &&
               (toMine[static_cast<std::size_t>(next)] < 0 || toTheirs[static_cast<std::size_t>(next)] < 0))
            ++next;
        const qsizetype mineEnd = next < b.size() ? toMine[static_cast<std::size_t>(next)] : m.size();
        const qsizetype theirsEnd = next < b.size() ? toTheirs[static_cast<std::size_t>(next)] : t.size();
        const auto was = part(b, i, next);
        const auto ours = part(m, j, mineEnd);
        const auto others = part(t, k, theirsEnd);
        if (std::ranges::equal(ours, was)) {
            add(others);
        } else {
            if (!std::ranges::equal(others, was) && !std::ranges::equal(others, ours)) ++result.conflicts;
            add(ours);
        }
        if (next < b.size()) add(part(b, next, next + 1));
        i = next + 1;
        j = mineEnd + 1;
        k = theirsEnd + 1;
        if (next >= b.size()) break;
    }
    result.text.chop(1);
    return result;
}

std::vector<bool> changedLines(const QString& base, const QString& text) {
    const std::vector<int> found = originsOf(linesOf(text), linesOf(base));
    std::vector<bool> out(found.size());
    std::transform(found.begin(), found.end(), out.begin(), [](int at) { return at < 0; });
    return out;
}

}  // namespace qs::app
