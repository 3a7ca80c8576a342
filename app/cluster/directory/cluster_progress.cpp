#include "app/cluster/directory/cluster_progress.h"

#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/common/strings/to_qstring.h"

namespace qs::cluster {

namespace {

/// Spaces pad the JSON to this size. A disk writes it at once, because it is smaller than a sector.
constexpr qsizetype ProgressFileBytes = 256;
constexpr QLatin1String LastWriteKey("lastWrite");
constexpr QLatin1String LastWriteTimeKey("lastWriteTimeMs");
constexpr QLatin1String HistoryFileKey("historyFile");
constexpr QLatin1String LabelCountKey("labelCount");

}  // namespace

std::optional<ClusterProgress> readProgress(const Cluster& cluster) {
    QFile file(cluster.directory() + u'/' + ProgressFileName);
    if (!QFileInfo(file).isFile() || !file.open(QFile::ReadOnly)) return std::nullopt;

    const QJsonObject json = QJsonDocument::fromJson(file.read(ProgressFileBytes)).object();
    const std::optional<Zxid> zxid = parseZxid(json.value(LastWriteKey).toString().toStdString());
    if (!zxid) return std::nullopt;

    return ClusterProgress{.lastWrite = {.zxid = *zxid, .timeMs = json.value(LastWriteTimeKey).toInteger()},
                           .historyFile = json.value(HistoryFileKey).toInt(),
                           .labelCount = static_cast<std::uint32_t>(json.value(LabelCountKey).toInteger())};
}

void ProgressWriter::save(const ClusterProgress& progress) {
    if (progress == m_saved) return;
    if (!m_file.isOpen()) {
        const bool isOpen = m_file.open(QFile::ReadWrite | QFile::Unbuffered, QFile::ReadOwner | QFile::WriteOwner);
        if (!isOpen) return;
    }

    const QJsonObject json{{LastWriteKey, toQString(toHex(progress.lastWrite.zxid))},
                           {LastWriteTimeKey, qint64{progress.lastWrite.timeMs}},
                           {HistoryFileKey, progress.historyFile},
                           {LabelCountKey, qint64{progress.labelCount}}};
    const QByteArray bytes =
        QJsonDocument(json).toJson(QJsonDocument::Compact).leftJustified(ProgressFileBytes - 1) + '\n';
    const bool isWritten = m_file.seek(0) && m_file.write(bytes) == bytes.size();
    if (isWritten) m_saved = progress;
}

}  // namespace qs::cluster
