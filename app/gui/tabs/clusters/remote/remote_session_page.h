// Lists the clients of an external ensemble and their ephemeral znodes. It polls the servers only while visible.
#pragma once

#include <QTimer>
#include <QWidget>

#include "app/gui/tabs/clusters/remote/session_table.h"

class QLabel;
class QLineEdit;
class QSortFilterProxyModel;

namespace qs::client {
class RemoteClient;
}

namespace qs::ui {
class Notice;
}

namespace qs::tabs {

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

    const client::RemoteClient& m_client;
    SessionTableModel* m_table;
    QSortFilterProxyModel* m_proxy;
    views::SessionList* m_view;
    QLineEdit* m_filter;
    QLabel* m_offline;
    ui::Notice* m_warning;
    SessionId m_wanted;  ///< The argument of selectSession(), until any session is selected.
    QTimer m_timer;
};

}  // namespace qs::tabs
