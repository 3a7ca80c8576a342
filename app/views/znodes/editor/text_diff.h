// Finds the lines in which two texts differ.
#pragma once

#include <QList>
#include <QString>
#include <array>
#include <vector>

namespace qs::views {

using TextLines = QList<QStringView>;
/// Splits `text` into lines, which are views into `text`.
TextLines splitIntoLines(const QString& text);

/// Returns each line's index in `before`, based on a longest common subsequence, or -1 for a new line.
std::vector<int> originalLineIndices(const TextLines& lines, const TextLines& before);

/// The 0-based, half-open line range [begin, end).
struct LineRange {
    int begin = 0;
    int end = 0;
    bool operator==(const LineRange&) const = default;
};
/// A region where two texts differ, as a line range in the earlier and in the later text. One range may be empty.
using TextDifference = std::array<LineRange, 2>;
/// Returns the regions in which the texts differ, in order.
std::vector<TextDifference> differencesOf(const TextLines& before, const TextLines& after);

}  // namespace qs::views
