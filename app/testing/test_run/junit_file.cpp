#include "app/testing/test_run/junit_file.h"

#include <QFile>
#include <QFileInfo>
#include <cerrno>
#include <cstring>

#include "app/common/save_file.h"

namespace qs::testing {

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

Result<void> JunitFile::renameEarlierReport() {
    if (!isJunitReport(m_path)) return {};
    Result<io::DirectoryEntry> file = io::DirectoryEntry::resolve(nativePath(m_path));
    QS_TRY(file);

    // Do not rename a file that is given as a descriptor link (/dev/fd/N). The parent process may have opened it for
    // appending.
    if (file->isFdLink()) return {};

    if (!file->renameFile(file->name(), file->name() + EarlierReportSuffix))
        return Error{m_path.toStdString(), std::string("cannot replace the earlier report: ") + std::strerror(errno)};
    m_renamed = std::move(file).value();
    return {};
}

Result<void> JunitFile::save(const std::string& xml) {
    if (m_path.isEmpty()) return {};
    if (m_renamed) m_renamed->renameFile(m_renamed->name() + EarlierReportSuffix, m_renamed->name());
    return saveFile(m_path, xml);
}

}  // namespace qs::testing
