#include "app/views/znodes/editor/text_merge.h"

#include <QStringTokenizer>
#include <algorithm>
#include <span>
#include <utility>

namespace qs::app {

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

using Lines = std::span<const QStringView>;

Lines partOf(const TextLines& lines, LineRange run) {
    return {lines.data() + run.begin, lines.data() + run.end};
}

/// A range of base lines and the lines with which one side replaced them.
struct Change {
    LineRange baseRange;
    Lines replacement;
    bool isMine = false;

    bool addsLines() const { return std::ssize(replacement) > baseRange.end - baseRange.begin; }
};

/// Appends the changes that `side` made to `base`. If a range is replaced by the same number of lines, each line counts
/// as a separate change.
void addChanges(std::vector<Change>& out, const TextLines& base, const TextLines& side, bool isMine) {
    for (const TextDifference& difference :
         differencesOf({originalLineIndices(base, base), originalLineIndices(side, base)})) {
        const Lines replacement = partOf(side, difference[1]);
        if (std::ssize(replacement) != difference[0].end - difference[0].begin) {
            out.push_back({difference[0], replacement, isMine});
            continue;
        }
        for (int line = difference[0].begin; const QStringView& now : replacement) {
            if (now != base[line]) out.push_back({{line, line + 1}, {&now, 1}, isMine});
            ++line;
        }
    }
}

/// A group of overlapping changes and the base lines that they cover. Only one side's changes can be applied.
struct ChangeGroup {
    std::span<const Change> changes;
    LineRange baseRange;
};

/// Returns the first change together with those that overlap it. `changes` must be sorted by position and not empty.
ChangeGroup firstGroupOf(std::span<const Change> changes) {
    LineRange baseRange = changes.front().baseRange;
    bool addsAtEnd = changes.front().addsLines();
    std::size_t count = 1;
    for (; count < changes.size(); ++count) {
        const Change& next = changes[count];
        if (next.baseRange.begin > baseRange.end ||
            (next.baseRange.begin == baseRange.end && !(addsAtEnd && next.addsLines())))
            break;
        if (next.baseRange.end > baseRange.end) addsAtEnd = false;
        baseRange.end = std::max(baseRange.end, next.baseRange.end);
        addsAtEnd = addsAtEnd || (next.baseRange.end == baseRange.end && next.addsLines());
    }
    return {changes.first(count), baseRange};
}

void append(QString& text, Lines lines) {
    for (const QStringView line : lines)
        text.append(line).append(u'\n');
}

/// Appends one side's version of the lines that the group covers.
void appendSide(QString& text, const TextLines& base, const ChangeGroup& group, bool isMine) {
    int done = group.baseRange.begin;
    for (const Change& change : group.changes) {
        if (change.isMine != isMine) continue;
        append(text, partOf(base, {done, change.baseRange.begin}));
        append(text, change.replacement);
        done = change.baseRange.end;
    }
    append(text, partOf(base, {done, group.baseRange.end}));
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

std::vector<TextDifference> differencesOf(const std::vector<std::vector<int>>& origins) {
    std::vector<std::size_t> textCounts;  // For each base line, the number of texts that contain it.
    for (const std::vector<int>& text : origins) {
        for (const int origin : text) {
            if (origin < 0) continue;
            if (origin >= std::ssize(textCounts)) textCounts.resize(static_cast<std::size_t>(origin) + 1);
            ++textCounts[static_cast<std::size_t>(origin)];
        }
    }
    const auto isCommon = [&](int origin) {
        return origin >= 0 && textCounts[static_cast<std::size_t>(origin)] == origins.size();
    };
    std::vector<TextDifference> out;
    for (TextDifference difference; difference[0].end <= std::ssize(origins[0]);) {
        bool differs = false;
        for (std::size_t i = 0; i < origins.size(); ++i) {
            const auto common = std::find_if(origins[i].begin() + difference[i].begin, origins[i].end(), isCommon);
            difference[i].end = static_cast<int>(common - origins[i].begin());
            differs = differs || difference[i].begin < difference[i].end;
        }
        if (differs) out.push_back(difference);
        for (LineRange& run : difference)
            run.begin = ++run.end;
    }
    return out;
}

MergeResult mergeLines(const QString& base, const QString& mine, const QString& theirs) {
    const TextLines b = splitIntoLines(base);
    const TextLines m = splitIntoLines(mine);
    const TextLines t = splitIntoLines(theirs);
    std::vector<Change> changes;
    addChanges(changes, b, m, true);
    addChanges(changes, b, t, false);
    std::ranges::sort(changes, {}, [](const Change& c) { return std::pair(c.baseRange.begin, c.baseRange.end); });
    MergeResult result;
    QString& text = result.text;
    text.reserve(mine.size() + 1);
    QString others;
    int done = 0;           // Base lines consumed so far.
    int lastConflict = -1;  // The base line at which the last conflict ended.
    for (std::span<const Change> rest = changes; !rest.empty();) {
        const ChangeGroup group = firstGroupOf(rest);
        rest = rest.subspan(group.changes.size());
        append(text, partOf(b, {std::exchange(done, group.baseRange.end), group.baseRange.begin}));
        const bool isBoth = group.changes.size() > 1;
        const qsizetype begin = text.size();
        appendSide(text, b, group, isBoth || group.changes.front().isMine);
        if (!isBoth) continue;
        others.resize(0);
        appendSide(others, b, group, false);
        if (others == QStringView(text).sliced(begin)) continue;
        if (result.conflictCount == 0)
            result.firstConflictLine = 1 + static_cast<int>(QStringView(text).first(begin).count(u'\n'));
        if (std::exchange(lastConflict, group.baseRange.end) != group.baseRange.begin) ++result.conflictCount;
    }
    append(text, partOf(b, {done, static_cast<int>(b.size())}));
    text.chop(1);
    return result;
}

MergeResult mergeJsonLines(const QString& base, const QString& mine, const QString& theirs) {
    const auto bare = [](QString text) { return text.replace(QStringLiteral(",\n"), QStringLiteral("\n")); };
    MergeResult result = mergeLines(bare(base), bare(mine), bare(theirs));
    const QString merged = std::exchange(result.text, {});
    const auto isAmong = [](QChar c, QStringView all) { return all.contains(c); };
    qsizetype valueEnd = -1;  // The offset in the merged text just past the last line that ended a JSON value.
    for (const QStringView line : splitIntoLines(merged)) {
        const QStringView tokens = line.trimmed();
        if (!tokens.isEmpty() && valueEnd >= 0 && !isAmong(tokens.front(), u"}]")) result.text.insert(valueEnd, u',');
        result.text.append(line);
        if (!tokens.isEmpty()) valueEnd = isAmong(tokens.back(), u"{[:") ? -1 : result.text.size();
        result.text.append(u'\n');
    }
    result.text.chop(1);
    return result;
}

}  // namespace qs::app
