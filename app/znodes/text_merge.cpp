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

std::vector<TextDifference> differencesOf(const std::vector<std::vector<int>>& origins) {
    std::vector<std::size_t> keepers;  // for each line of the base, the number of texts that have it
    for (const std::vector<int>& text : origins) {
        for (const int origin : text) {
            if (origin < 0) continue;
            if (origin >= std::ssize(keepers)) keepers.resize(static_cast<std::size_t>(origin) + 1);
            ++keepers[static_cast<std::size_t>(origin)];
        }
    }
    const auto isCommon = [&](int origin) {
        return origin >= 0 && keepers[static_cast<std::size_t>(origin)] == origins.size();
    };
    std::vector<TextDifference> out;
    for (TextDifference place; place[0].end <= std::ssize(origins[0]);) {
        bool differs = false;
        for (std::size_t i = 0; i < origins.size(); ++i) {
            const auto common = std::find_if(origins[i].begin() + place[i].begin, origins[i].end(), isCommon);
            place[i].end = static_cast<int>(common - origins[i].begin());
            differs = differs || place[i].begin < place[i].end;
        }
        if (differs) out.push_back(place);
        for (LineRun& run : place)
            run.begin = ++run.end;
    }
    return out;
}

MergeResult mergeLines(const QString& base, const QString& mine, const QString& theirs) {
    const TextLines b = linesOf(base);
    const TextLines m = linesOf(mine);
    const TextLines t = linesOf(theirs);
    MergeResult result;
    result.text.reserve(mine.size() + 1);
    const auto part = [](const TextLines& lines, LineRun run) {
        return std::span(lines.data() + run.begin, lines.data() + run.end);
    };
    const auto add = [&result](std::span<const QStringView> lines) {
        for (const QStringView line : lines)
            result.text.append(line).append(u'\n');
    };
    int done = 0;  // lines of the base
    for (const TextDifference& place : differencesOf({originsOf(b, b), originsOf(m, b), originsOf(t, b)})) {
        add(part(b, {done, place[0].begin}));
        done = place[0].end;
        const auto was = part(b, place[0]);
        const auto ours = part(m, place[1]);
        const auto others = part(t, place[2]);
        if (std::ranges::equal(ours, was)) {
            add(others);
        } else {
            if (!std::ranges::equal(others, was) && !std::ranges::equal(others, ours)) ++result.conflicts;
            add(ours);
        }
    }
    add(part(b, {done, static_cast<int>(b.size())}));
    result.text.chop(1);
    return result;
}

}  // namespace qs::app
