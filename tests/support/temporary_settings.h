// Gives a test private settings and application data in a temporary directory, isolated from the user's files and from
// parallel runs of the same test.
#pragma once

#include <QCoreApplication>
#include <QSettings>
#include <QTemporaryDir>

namespace qs::test {

/// After construction, every QSettings() in this process uses the temporary directory, which starts empty. The
/// destructor removes the directory but does not restore the old path.
class TemporarySettings {
public:
    TemporarySettings() {
        QCoreApplication::setOrganizationName(QStringLiteral("quorumscope-test"));
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_directory.path());
        qputenv("XDG_DATA_HOME", m_directory.path().toLocal8Bit());
        qputenv("XDG_CACHE_HOME", m_directory.path().toLocal8Bit());
    }

private:
    QTemporaryDir m_directory;
};

}  // namespace qs::test
