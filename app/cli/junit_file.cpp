#include "app/cli/junit_file.h"

#include <QFile>
#include <QFileInfo>
#include <cerrno>
#include <cstdio>
#include <cstring>

#include "app/common/save_file.h"
#include "engine/base/io/trusted_path.h"

namespace qs::app {

namespace {

constexpr const char* EarlierReportSuffix = ".quorumscope-old";

bool isJunitReport(const QString& path) {
    constexpr qint64 HeaderBytes = 256;
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly)) return false;
    const QByteArray header = file.read(HeaderBytes).trimmed();
    return header.startsWith('<') && header.contains("<testsuite");
}

}  // namespace

QString JunitFile::renameEarlierReport() {
    // A path below /dev/fd or /dev/std names a descriptor, which the caller may have opened for appending.
    const bool isDescriptor = m_path.startsWith(u"/dev/fd/") || m_path.startsWith(u"/dev/std");
    if (isDescriptor || !isJunitReport(m_path)) return {};
    if (const auto unsafe = io::checkLinkOwners(nativePath(m_path))) return QString::fromStdString(unsafe->message());
    const std::string file = nativePath(QFileInfo(m_path).canonicalFilePath());
    if (std::rename(file.c_str(), (file + EarlierReportSuffix).c_str()) != 0)
        return m_path + QStringLiteral(": cannot replace the earlier report: ") +
               QString::fromLocal8Bit(std::strerror(errno));
    m_renamed = file;
    return {};
}

QString JunitFile::save(const std::string& xml) {
    if (m_path.isEmpty()) return {};
    if (!m_renamed.empty()) std::rename((m_renamed + EarlierReportSuffix).c_str(), m_renamed.c_str());
    return saveFile(m_path, xml);
}

}  // namespace qs::app
