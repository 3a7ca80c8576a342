#include "app/cli/history_output.h"

#include <QJsonDocument>
#include <QRegularExpression>

#include <QJsonArray>
#include "app/common/process/diagnostic.h"
#include "app/common/process/quit_signals.h"
#include "app/common/strings/translation.h"
#include "engine/base/printable.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

namespace {

/// A command that follows a cluster for months must not remember all of its remarks.
constexpr qsizetype MaxRememberedRemarks = 10'000;

QByteArray printableBytes(const QString& text) {
    return QByteArray::fromStdString(toPrintable(text.toStdString()));
}

}  // namespace

QByteArray printableJson(const QJsonValue& json, QJsonDocument::JsonFormat format) {
    static const QRegularExpression control(uR"([\x{7f}-\x{9f}])"_s);
    const QJsonDocument document = json.isArray() ? QJsonDocument(json.toArray()) : QJsonDocument(json.toObject());
    QString text = QString::fromUtf8(document.toJson(format).trimmed());
    for (qsizetype at = text.indexOf(control); at >= 0; at = text.indexOf(control, at))
        text.replace(at, 1, u"\\u00"_s + QString::number(text[at].unicode(), 16));
    return text.toUtf8();
}

QString isoTime(const QDateTime& local) {
    return local.toOffsetFromUtc(local.offsetFromUtc()).toString(Qt::ISODateWithMs);
}

void HistoryOutput::printLine(const QString& line) {
    if (!isClosed()) m_results.writeLine(printableBytes(line));
}

void HistoryOutput::printJson(const QJsonObject& object) {
    if (!isClosed()) m_results.writeLine(printableJson(object));
}

void HistoryOutput::reserve(const QStringList& cells) {
    m_widths.resize(std::max(m_widths.size(), cells.size()));
    for (qsizetype i = 0; i < cells.size(); ++i)
        m_widths[i] = std::max(m_widths[i], cells[i].size());
}

void HistoryOutput::printTitles(const QStringList& titles) {
    if (!std::exchange(m_hasTitles, true)) printCells(titles);
}

void HistoryOutput::printRow(const QStringList& titles, const QStringList& cells) {
    reserve(cells);
    printTitles(titles);
    printCells(cells);
}

void HistoryOutput::printCells(const QStringList& cells) {
    reserve(cells);
    QString line;
    for (qsizetype i = 0; i + 1 < cells.size(); ++i)
        line += cells[i].leftJustified(m_widths[i] + 2);
    printLine(line + cells.last());
}

void HistoryOutput::note(const QString& remark) {
    if (isClosed() || m_printedRemarks.contains(remark)) return;

    if (m_printedRemarks.size() == MaxRememberedRemarks) m_printedRemarks.clear();
    m_printedRemarks.insert(remark);
    m_remarks.writeLine(printableBytes(remark));
}

void HistoryOutput::warn(const Error& error) {
    note(u"quorumscope: warning: "_s + translated(error));
    m_exitCode = std::max(m_exitCode, process::ExitRefused);
}

void HistoryOutput::fail(const Error& error) {
    note(u"quorumscope: "_s + translated(error));
    m_exitCode = process::ExitBadInput;
}

bool HistoryOutput::isClosed() const {
    return m_results.error() != 0 || process::QuitSignals::lastSignalNumber() != 0;
}

}  // namespace qs::cli
