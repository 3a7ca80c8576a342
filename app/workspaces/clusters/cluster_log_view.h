// The merged logs of a cluster and its servers, with filters by server, level and text.
#pragma once

#include <QWidget>

#include "app/backend/cluster/cluster_log.h"
#include "app/common/server_status.h"

class QCheckBox;
class QComboBox;
class QLineEdit;
class QTableView;

namespace qs::app {

class ClusterLogView : public QWidget {
    Q_OBJECT
public:
    static constexpr qsizetype MaxEntries = 5'000;

    explicit ClusterLogView(QWidget* parent = nullptr);

    void clear();
    void setServers(const QList<ServerStatus>& servers);
    void append(const QList<LogEntry>& entries);

signals:
    void folderRequested();

private:
    class Model;

    QList<LogEntry> filtered(const QList<LogEntry>& entries) const;
    void refilter();

    QList<LogEntry> m_entries;
    Model* m_model;
    QComboBox* m_source;
    QComboBox* m_level;
    QLineEdit* m_search;
    QCheckBox* m_follows;
    QTableView* m_table;
};

}  // namespace qs::app
