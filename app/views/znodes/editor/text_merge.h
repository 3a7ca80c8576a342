// Three-way merge by lines. A change of one side is taken, and the same change of both sides is taken once. Different
// changes of the same lines, and different lines added at the same place, are a conflict. Departs from diff3, for which
// changes of neighbouring lines are one, too: the neighbours in a configuration are separate settings.
#pragma once

#include <QList>
#include <QString>
#include <array>
#include <vector>

namespace qs::app {

using TextLines = QList<QStringView>;
/// The lines point into `text`.
TextLines linesOf(const QString& text);

struct MergeResult {
    QString text;           ///< the merged text; `mine` wins in a conflict
    int conflicts = 0;      ///< number of places that both sides changed differently
    int firstConflict = 0;  ///< line of `text` at which the first conflict begins, from 1; 0: there is none
};
MergeResult mergeLines(const QString& base, const QString& mine, const QString& theirs);
/// The same for JSON with one value a line, in which a comma at the end of a line is no change: the line before a new
/// last key gains one. The result is not JSON if the texts are laid out in another way.
MergeResult mergeJsonLines(const QString& base, const QString& mine, const QString& theirs);

/// For each line its index in `before`, by a longest common subsequence; -1: it is not there.
std::vector<int> originsOf(const TextLines& lines, const TextLines& before);

/// The lines from `begin` to before `end`, counted from 0.
struct LineRange {
    int begin = 0;
    int end = 0;
    bool operator==(const LineRange&) const = default;
};
/// A place at which texts differ from their base: its lines in each of them. Some of the runs may be empty.
using TextDifference = std::array<LineRange, 3>;
/// The places between the lines that all texts have kept of their base, in order. `origins`: for each text, originsOf()
/// its lines in the base. Requires: two or three texts, of which one is the base itself.
std::vector<TextDifference> differencesOf(const std::vector<std::vector<int>>& origins);

}  // namespace qs::app
