// The list of scenarios and saved runs that were opened or saved last, newest first. It is kept in the user's settings.
#pragma once

#include <QList>
#include <QString>
#include <QStringList>

namespace qs::app {

struct RecentFile {
    QString path;         ///< absolute path
    bool replay = false;  ///< the file was saved as a run, or opened as one; false: a scenario
    qint64 seconds = 0;   ///< length of a saved run in virtual time; 0: unknown
    bool operator==(const RecentFile&) const = default;
};

class RecentFiles {
public:
    static constexpr int MaxFiles = 10;

    RecentFiles();

    const QList<RecentFile>& files() const { return m_files; }
    /// Moves the file to the front of the list, or adds it there. `path` may be relative. `seconds`: as in RecentFile;
    /// 0 keeps the length that the list has.
    void add(const QString& path, bool replay, qint64 seconds = 0);
    void remove(const QString& path);
    void clear();

private:
    void store() const;

    QList<RecentFile> m_files;
};

/// For each path the file name, preceded by as many of its folders as are needed to make all results distinct.
/// Requires: all paths differ.
QStringList uniqueDisplayNames(const QStringList& paths);

}  // namespace qs::app
