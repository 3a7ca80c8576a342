// The right side of the Clusters tab for one local cluster: its actions, servers, logs, configuration and recordings.
#pragma once

#include <QWidget>

#include "app/gui/tabs/clusters/cluster_monitor.h"
#include "app/gui/ui/widgets/elided_label.h"

class QCheckBox;
class QListWidget;
class QProgressBar;
class QTabWidget;

namespace qs::ui {
class CodeSnippetBox;
class Label;
class PageButton;
}  // namespace qs::ui

namespace qs::tabs {

class ClusterConfigView;
class ClusterLogView;
class ClusterServerTable;

class ClusterPage : public QWidget {
    Q_OBJECT
public:
    explicit ClusterPage(QWidget* parent = nullptr);

    /// Empties the page until the details of this cluster arrive.
    void reset(const QString& name);
    void setDetails(const ClusterDetails& details);

signals:
    /// Requests a `quorumscope cluster` command.
    void commandRequested(const QStringList& arguments);
    void startRequested(const qs::cluster::ClusterStatus& cluster);
    void openRequested(const QString& name);
    void recordingRequested(const QString& file);

private:
    QLayout* createHeader();
    QWidget* createBanner();
    QTabWidget* createTabs();
    QWidget* createRecordings();
    void request(const QString& action, const QStringList& arguments = {});
    bool canRestartRolling() const;
    void setRunsInBackground(bool on);
    void confirmRemove();
    /// Requests the command after the user has confirmed `text`.
    void confirm(const QString& title, const QString& text, const QStringList& command);
    void updateBanner();
    void updatePrometheusHint();

    ClusterDetails m_details;
    ui::Label* m_title;
    ui::Label* m_summary;
    ui::PageButton* m_startStop;
    ui::PageButton* m_rolling;
    ui::PageButton* m_add;
    ui::PageButton* m_remove;
    ui::PageButton* m_open;
    ui::CodeSnippetBox* m_address;
    QCheckBox* m_background;
    /// Shows the progress of a rolling restart, an error, or that the configuration needs a restart.
    QWidget* m_banner = nullptr;
    ui::Label* m_bannerText;
    QProgressBar* m_progress;
    ui::PageButton* m_bannerButton;
    ClusterServerTable* m_servers;
    ClusterLogView* m_logs;
    ClusterConfigView* m_config;
    ui::ElidedLabel* m_prometheus;
    QListWidget* m_recordings;
    ui::PageButton* m_record;
};

}  // namespace qs::tabs
