// Three-way merge by lines, as diff3 does it. A change of one side is taken, and the same change of both sides is taken
// once. Different changes at the same place are a conflict.
#pragma once

#include <QList>
#include <QString>
#include <vector>

namespace qs::app {

using TextLines = QList<QStringView>;
/// The lines point into `text`.
TextLines linesOf(const QString& text);

struct MergeResult {
    QString text;       ///< the merged text; `mine` wins in a conflict
    int conflicts = 0;  ///< number of places that both sides changed differently
};
MergeResult mergeLines(const QString& base, const QString& mine, const QString& theirs);

/// For each line its index in `before`, by a longest common subsequence; -1: it is not there.
std::vector<int> originsOf(const TextLines& lines, const TextLines& before);

/// Tells for each line of `text` whether it was changed or added since `base`.
std::vector<bool> changedLines(const QString& base, const QString& text);

}  // namespace qs::app
