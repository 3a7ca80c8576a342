// The most recently opened or saved scenarios and runs, newest first. The list is stored in the user's settings.
#pragma once

#include <QList>
#include <QString>
#include <QStringList>

namespace qs::window {

struct RecentFile {
    QString path;                ///< An absolute path.
    bool isSavedRun = false;     ///< True for a saved run, false for a scenario.
    qint64 durationSeconds = 0;  ///< The virtual duration of a saved run, or 0 if unknown.
    bool operator==(const RecentFile&) const = default;
};

class RecentFiles {
public:
    static constexpr int MaxRecentFiles = 10;

    RecentFiles();

    const QList<RecentFile>& files() const { return m_files; }
    /// Adds the file or moves it to the front. `path` may be relative. If `seconds` is 0, the stored duration is kept.
    void add(const QString& path, bool isSavedRun, qint64 seconds = 0);
    void remove(const QString& path);
    void clear();
    /// Deletes the oldest kept runs in keptRunsFolder() beyond twice MaxRecentFiles, except those that are listed.
    void pruneKeptRuns() const;

private:
    void store() const;

    QList<RecentFile> m_files;
};

/// Returns the folder in which runs are kept when they end without having been saved.
QString keptRunsFolder();
/// Creates keptRunsFolder(), and returns the path of a scenario file in it that does not exist yet.
QString newKeptRunPath(const QString& baseName);

/// Returns each file name with just enough parent folders to make it unique. Requires: all paths differ.
QStringList uniqueDisplayNames(const QStringList& paths);

}  // namespace qs::window
