// The dialog for starting a local cluster. It asks for the folder, the number of servers, the first client port, extra
// zoo.cfg lines, and whether to keep running in the background. The number of servers is fixed if the folder already
// contains a cluster. The port and extra lines are also fixed if the servers are running or Quorumscope did not write
// their zoo.cfg files.
#pragma once

#include <QDialog>
#include <QTimer>
#include <set>

#include "app/backend/local/local_backend.h"
#include "app/workspaces/start/folder_scanner.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QSpinBox;

namespace qs::app {

/// The ports and folder that the current run uses. They become available when that run ends.
struct CurrentRunResources {
    std::set<quint16> ports;
    /// The folder of the run's servers. Empty if the run has no servers or they keep running in the background.
    QString folder = {};
};

class LocalClusterDialog : public QDialog {
    Q_OBJECT
public:
    /// `closing` describes the current run, which ends before the servers start.
    LocalClusterDialog(const ManagedClusterOptions& initial, bool keepRunning, CurrentRunResources closing = {},
                       QWidget* parent = nullptr);

    /// Returns a translated error message if the servers' ports are unavailable, or an empty string.
    static QString checkPorts(const LocalBackendOptions& servers, const std::set<quint16>& closing);

    /// Valid only after the dialog was accepted.
    LocalBackendOptions options() const;

public slots:
    /// Accepts the dialog once the folder has been scanned and, if necessary, created. The dialog stays open if the
    /// settings are invalid or the user edits them during the scan. A hidden dialog is shown in those cases, and also
    /// if the scan is slow or the folder contains a cluster of a different size.
    void accept() override;
    void done(int result) override;

private:
    void browse();
    void onFolderChanged();
    void onScanFinished(const FolderInfo& info);
    void onScanSlow();
    void finish();
    void refresh();
    QString validationError() const;
    QString summaryText() const;

    const CurrentRunResources m_closing;
    FolderScanner* m_scanner;
    FolderInfo m_info;
    QTimer m_slowTimer;            ///< Fires if the scan takes long enough to show a progress message.
    bool m_acceptPending = false;  ///< accept() was called and is waiting for the scan.
    /// The "Keep running" setting that the user chose. Overridden while the folder's servers are already running.
    bool m_userKeepRunning;
    /// The client port that the user chose. Overridden by running servers or external zoo.cfg files.
    int m_userPort;
    QLineEdit* m_folder;
    QSpinBox* m_voters;
    QSpinBox* m_observers;
    QSpinBox* m_port;
    QPlainTextEdit* m_extraConfig;
    QCheckBox* m_multiPaxos;  ///< Checked while m_extraConfig selects Multi-Paxos.
    QCheckBox* m_production;  ///< Checked while m_extraConfig contains the lines from productionTimeouts().
    QCheckBox* m_background;
    QLabel* m_status;
    QPushButton* m_start;
};

}  // namespace qs::app
