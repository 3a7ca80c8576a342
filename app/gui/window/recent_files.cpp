#include "app/gui/window/recent_files.h"

#include <QDir>
#include <QFileInfo>
#include <QHash>
#include <QSettings>
#include <QStandardPaths>
#include <algorithm>

namespace qs::window {

using namespace Qt::StringLiterals;

RecentFiles::RecentFiles() {
    QSettings settings;
    const int count = std::min(settings.beginReadArray(u"recentFiles"_s), MaxRecentFiles);
    for (int i = 0; i < count; ++i) {
        settings.setArrayIndex(i);
        m_files.append({settings.value(u"path"_s).toString(), settings.value(u"repeat"_s).toBool(),
                        settings.value(u"seconds"_s).toLongLong()});
    }
}

void RecentFiles::store() const {
    QSettings settings;
    settings.remove(u"recentFiles"_s);
    settings.beginWriteArray(u"recentFiles"_s, static_cast<int>(m_files.size()));
    for (int i = 0; i < m_files.size(); ++i) {
        settings.setArrayIndex(i);
        settings.setValue(u"path"_s, m_files.at(i).path);
        settings.setValue(u"repeat"_s, m_files.at(i).isSavedRun);
        settings.setValue(u"seconds"_s, m_files.at(i).durationSeconds);
    }
}

void RecentFiles::add(const QString& path, bool isSavedRun, qint64 seconds) {
    *this = RecentFiles();  // Another window may have changed the list.

    const QString absolute = QFileInfo(path).absoluteFilePath();
    for (const RecentFile& each : m_files)
        if (each.path == absolute && seconds == 0) seconds = each.durationSeconds;

    m_files.removeIf([&](const RecentFile& each) { return each.path == absolute; });
    m_files.prepend({absolute, isSavedRun, seconds});
    if (m_files.size() > MaxRecentFiles) m_files.resize(MaxRecentFiles);
    store();
}

void RecentFiles::remove(const QString& path) {
    *this = RecentFiles();
    m_files.removeIf([&](const RecentFile& each) { return each.path == path; });
    store();
}

void RecentFiles::clear() {
    m_files.clear();
    store();
}

void RecentFiles::pruneKeptRuns() const {
    const QFileInfoList newestFirst =
        QDir(keptRunsFolder())
            .entryInfoList({u"*-[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]-*.scenario"_s}, QDir::Files, QDir::Time);
    for (const QFileInfo& file : newestFirst.mid(qsizetype{2} * MaxRecentFiles))
        if (!std::ranges::contains(m_files, file.absoluteFilePath(), &RecentFile::path)) QFile::remove(file.filePath());
}

QString keptRunsFolder() {
    return QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation) + u"/recent-runs"_s;
}

QString newKeptRunPath(const QString& baseName) {
    QDir().mkpath(keptRunsFolder());
    const QString stem = keptRunsFolder() + u'/' + baseName;
    QString path = stem + u".scenario"_s;
    for (int number = 2; QFileInfo::exists(path); ++number)
        path = u"%1-%2.scenario"_s.arg(stem, QString::number(number));
    return path;
}

QStringList uniqueDisplayNames(const QStringList& paths) {
    QStringList out(paths.size());
    QList<int> parts(paths.size(), 1);

    // Each round adds one parent folder to the names that still clash.
    for (bool clash = true; clash;) {
        QHash<QString, int> seen;
        for (int i = 0; i < paths.size(); ++i) {
            out[i] = paths.at(i).section(u'/', -parts.at(i));
            ++seen[out.at(i)];
        }

        clash = false;
        for (int i = 0; i < paths.size(); ++i) {
            if (seen.value(out.at(i)) == 1 || out.at(i) == paths.at(i)) continue;
            ++parts[i];
            clash = true;
        }
    }
    return out;
}

}  // namespace qs::window
