// The dialog for an ensemble of server processes. It asks for the folder, the number of servers, the first client port,
// further lines of zoo.cfg, and whether the servers outlive the window. If the folder holds an ensemble, the number of
// servers is fixed. Port and lines are fixed, too, if its servers run already or this program did not write their
// zoo.cfg files.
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

/// The ports and the folder that the present run frees when it ends.
struct ClosingRun {
    std::set<quint16> ports;
    QString folder = {};  ///< folder of its servers; empty: it has none, or they go on without it
};

class LocalClusterDialog : public QDialog {
    Q_OBJECT
public:
    /// `closing`: the present run, which ends before the servers start.
    LocalClusterDialog(const ManagedServers& initial, bool keepRunning, ClosingRun closing = {},
                       QWidget* parent = nullptr);

    /// The reason for which these servers cannot have their ports, in the language of the window; empty: they can.
    static QString checkPorts(const LocalBackendOptions& servers, const std::set<quint16>& closing);

    /// Requires: the dialog was accepted.
    LocalBackendOptions options() const;

public slots:
    /// Closes the dialog as accepted once the folder has been read, and made if there was none. The dialog stays open
    /// if no ensemble can start with these settings, or if the user changes one of them before. A dialog that was not
    /// shown yet shows itself then, and also if the folder is slow or holds an ensemble of another size.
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

    const ClosingRun m_closing;
    FolderScanner* m_scanner;
    FolderInfo m_info;
    QTimer m_slowTimer;            ///< fires if reading the folder takes long enough to tell the user
    bool m_acceptPending = false;  ///< accept() was called and waits for the folder to be read
    bool m_userKeepRunning;  ///< choice of the user for m_background, which a folder with running servers overrides
    int m_userPort;          ///< choice of the user for m_port; running servers and zoo.cfg files of others override it
    QLineEdit* m_folder;
    QSpinBox* m_voters;
    QSpinBox* m_observers;
    QSpinBox* m_port;
    QPlainTextEdit* m_extraConfig;
    QCheckBox* m_production;  ///< ticked while m_extraConfig has the lines of productionTimeouts()
    QCheckBox* m_background;
    QLabel* m_status;
    QPushButton* m_start;
};

}  // namespace qs::app
