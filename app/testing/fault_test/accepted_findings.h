// The file of the failures that a project has decided to live with. Each line is "SYMPTOM FAULT OPERATION PATH
// [DAMAGE]", with "ready" instead of a request for an idle service. A word that begins with # starts a comment.
#pragma once

#include <QStringList>

#include "engine/base/result.h"

namespace qs::testing {

/// Returns the lines in the form of FaultRun::acceptanceLine(). A missing file has none. An error names the line.
Result<QStringList> readAcceptedFindings(const QString& file);
/// Appends the lines that the file lacks, and keeps its comments.
Result<void> addAcceptedFindings(const QString& file, const QStringList& lines);

}  // namespace qs::testing
