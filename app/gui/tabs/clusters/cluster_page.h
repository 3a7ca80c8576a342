// The right side of the Clusters tab for one local cluster: its actions, servers, logs, configuration and recordings.
#pragma once

#include <QWidget>

#include "app/gui/tabs/clusters/cluster_monitor.h"

class QMenu;
class QTabWidget;

namespace qs::ui {
class CopyField;
class Label;
class MasterList;
class Notice;
class PageButton;
class PageHeader;
}  // namespace qs::ui

namespace qs::tabs {

class ClusterConfigView;
class ClusterLogView;
class ClusterServerTable;

class ClusterPage : public QWidget {
    Q_OBJECT
public:
    ClusterPage();

    /// Empties the page until the details of this cluster arrive.
    void reset(const QString& name);
    void setDetails(const ClusterDetails& details);

signals:
    /// Requests a `quorumscope cluster` command.
    void commandRequested(const QStringList& arguments);
    void startRequested(const qs::cluster::ClusterStatus& cluster);
    void openRequested(const QString& name, const QString& tab);
    void recordingRequested(const QString& file);

private:
    void setUpHeader();
    void fillMenu(QMenu& menu);
    QString fixedMembershipReason() const;
    QTabWidget* createTabs();
    QWidget* createRecordings();
    void showRecordings();
    void request(const QString& action, const QStringList& arguments = {});
    bool isRunning() const { return m_details.status.state == cluster::Cluster::State::Running; }
    bool canRestartRolling() const;
    void setRunsInBackground(bool on);
    void confirmRemove();
    /// Requests the command after the user has confirmed `text`.
    void confirm(const QString& title, const QString& text, const QStringList& command);
    void updateBanner();
    void updatePrometheusHint();

    ClusterDetails m_details;
    ui::PageHeader* m_header;
    ui::PageButton* m_explore;
    ui::PageButton* m_debug;
    ui::PageButton* m_startStop;
    ui::CopyField* m_address;
    /// Shows the progress of a rolling restart, an error, or that the configuration needs a restart.
    ui::Notice* m_banner;
    ui::PageButton* m_bannerButton;
    ClusterServerTable* m_servers;
    ClusterLogView* m_logs;
    ClusterConfigView* m_config;
    ui::Label* m_prometheus;
    ui::MasterList* m_recordings;
    ui::PageButton* m_record;
};

}  // namespace qs::tabs
