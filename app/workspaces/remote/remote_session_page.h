// Lists the clients of an external ensemble and the ephemeral znodes of the selected session. It polls the servers only
// while visible.
#pragma once

#include <QTimer>
#include <QWidget>

#include "app/workspaces/remote/session_table.h"

class QLineEdit;
class QListWidget;
class QSortFilterProxyModel;
class QTableView;

namespace qs::client {
class RemoteClient;
}

namespace qs::ui {
class WrappedLabel;
}

namespace qs::workspaces {

class RemoteSessionPage : public QWidget {
    Q_OBJECT
public:
    RemoteSessionPage(const client::RemoteClient& client, const std::vector<client::ServerAddress>& servers,
                      const std::optional<net::TlsOptions>& tls, QWidget* parent = nullptr);

    /// Selects the session as soon as a server reports it.
    void selectSession(SessionId session);

signals:
    /// `path` is the server-side path, including the chroot.
    void znodeRequested(const QString& path);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void poll();
    void onTableUpdated();
    void updateEphemerals();

    const client::RemoteClient& m_client;
    SessionTableModel* m_table;
    QSortFilterProxyModel* m_proxy;
    QTableView* m_view;
    QLineEdit* m_filter;
    QListWidget* m_ephemerals;
    ui::WrappedLabel* m_warning;
    SessionId m_selected;  ///< The selected session, which is preserved when the table is reloaded.
    QTimer m_timer;
};

}  // namespace qs::workspaces
