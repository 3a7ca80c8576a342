// The file of the failures that a project has decided to live with. Each line is "SYMPTOM FAULT OPERATION PATH
// [DAMAGE]", with "ready" instead of a request for an idle service. A word that begins with # starts a comment.
// A release that writes lines of another form must add the line "version N", with an N above 1.
#pragma once

#include <QStringList>
#include <map>

#include "engine/base/result.h"

namespace qs::testing {

/// Returns the lines in the form of FaultRun::acceptanceLine(). A missing file has none. An error names the line.
Result<QStringList> readAcceptedFindings(const QString& file);
/// Appends the lines that the file lacks, and keeps its comments. A line that is a key of `replacements` becomes its
/// value.
Result<void> addAcceptedFindings(const QString& file, const QStringList& lines,
                                 const std::map<QString, QString>& replacements);

}  // namespace qs::testing
