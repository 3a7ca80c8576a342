// A line-based three-way merge. A change made by one side is applied, and an identical change by both sides is applied
// once. A conflict occurs if the two sides change the same lines differently or insert different lines at the same
// position. Unlike in diff3, changes to adjacent lines do not conflict, because adjacent lines in a configuration are
// independent settings.
#pragma once

#include <QList>
#include <QString>
#include <array>
#include <vector>

namespace qs::app {

using TextLines = QList<QStringView>;
/// Splits `text` into lines, which are views into `text`.
TextLines splitIntoLines(const QString& text);

struct MergeResult {
    QString text;               ///< The merged text. Conflicts are resolved in favor of `mine`.
    int conflictCount = 0;      ///< Number of regions that the two sides changed differently.
    int firstConflictLine = 0;  ///< The 1-based line in `text` where the first conflict starts, or 0 if there is none.
};
MergeResult mergeLines(const QString& base, const QString& mine, const QString& theirs);
/// Like mergeLines(), but for JSON with one value per line. Trailing commas are ignored, because appending a key adds
/// one to the previous line. With any other layout, the result may not be valid JSON.
MergeResult mergeJsonLines(const QString& base, const QString& mine, const QString& theirs);

/// Returns each line's index in `before`, based on a longest common subsequence, or -1 for a new line.
std::vector<int> originalLineIndices(const TextLines& lines, const TextLines& before);

/// The 0-based, half-open line range [begin, end).
struct LineRange {
    int begin = 0;
    int end = 0;
    bool operator==(const LineRange&) const = default;
};
/// A region where the texts differ from their base, given as a line range in each text. Some ranges may be empty.
using TextDifference = std::array<LineRange, 3>;
/// Returns the regions in which the texts differ, in order. `origins` holds the result of originalLineIndices() against
/// the base for each text. There must be two or three texts, one of which is the base.
std::vector<TextDifference> differencesOf(const std::vector<std::vector<int>>& origins);

}  // namespace qs::app
