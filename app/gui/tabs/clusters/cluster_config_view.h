// The settings of a cluster's zoo.cfg files, and a field that changes one setting on all servers.
#pragma once

#include <QWidget>

#include "app/cluster/directory/cluster_config.h"

class QLineEdit;
class QPushButton;
class QTreeWidget;

namespace qs::tabs {

class ClusterConfigView : public QWidget {
    Q_OBJECT
public:
    ClusterConfigView();

    void setSettings(const QList<cluster::ConfigEntry>& settings);

signals:
    /// The arguments follow `quorumscope cluster config NAME`.
    void changeRequested(const QStringList& arguments);

private:
    QString typedKey() const;
    void updateButtons();

    QList<cluster::ConfigEntry> m_settings;
    QTreeWidget* m_table;
    QLineEdit* m_setting;
    QPushButton* m_set;
    QPushButton* m_unset;
};

}  // namespace qs::tabs
