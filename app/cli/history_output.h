// Writes the results of `quorumscope history` to standard output, and remarks about them to standard error. Each line
// is written at once, with its control characters escaped.
#pragma once

#include <QDateTime>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>
#include <QStringList>

#include "app/common/process/output_stream.h"
#include "engine/base/result.h"

namespace qs::cli {

/// Serializes an array or an object. Unlike Qt, also escapes DEL and the C1 control characters, which terminals
/// interpret.
QByteArray printableJson(const QJsonValue& json, QJsonDocument::JsonFormat format = QJsonDocument::Compact);

/// Formats a local time for JSON: ISO 8601 with milliseconds and the offset from UTC.
QString isoTime(const QDateTime& local);

class HistoryOutput {
public:
    /// Requires: the streams outlive this object.
    HistoryOutput(process::OutputStream& results, process::OutputStream& remarks)
        : m_results(results), m_remarks(remarks) {}

    void printLine(const QString& line);
    void printJson(const QJsonObject& object);
    /// Prints a row of the table, after its `titles` if it is the first. The rows are not known in advance, so a column
    /// has the width of its longest cell so far. A title can be padded to reserve more.
    void printRow(const QStringList& titles, const QStringList& cells);
    /// Widens the columns for a row that will be printed later.
    void reserve(const QStringList& cells);
    /// Prints the titles of the table, unless they have been printed.
    void printTitles(const QStringList& titles);

    /// Prints a remark, unless it has been printed before.
    void note(const QString& remark);
    /// Reports why the results are incomplete.
    void warn(const Error& error);
    /// Reports why the command ends without a result.
    void fail(const Error& error);

    /// Returns true if nobody reads the results any more, or Ctrl+C has been pressed.
    bool isClosed() const;
    int exitCode() const { return m_exitCode; }

private:
    void printCells(const QStringList& cells);

    process::OutputStream& m_results;
    process::OutputStream& m_remarks;
    QList<qsizetype> m_widths;
    bool m_hasTitles = false;
    QSet<QString> m_printedRemarks;
    int m_exitCode = 0;
};

}  // namespace qs::cli
