// Gives a test its own settings, in a temporary folder. They are separate from those of the user and from those of a
// parallel run of the same test.
#pragma once

#include <QCoreApplication>
#include <QSettings>
#include <QTemporaryDir>

namespace qs::test {

/// From construction on, every QSettings() of this process uses the temporary folder, which starts empty. The
/// destructor removes the folder, but does not restore the old path.
class TemporarySettings {
public:
    TemporarySettings() {
        QCoreApplication::setOrganizationName(QStringLiteral("quorumscope-test"));
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_directory.path());
    }

private:
    QTemporaryDir m_directory;
};

}  // namespace qs::test
