// Owns the pages of the remote ensembles that the user is connected to. The Clusters tab borrows them.
#pragma once

#include <QList>
#include <QPointer>

#include "app/gui/tabs/clusters/remote/remote_ensemble_page.h"

namespace qs::tabs {

class ConnectDialog;

class RemoteEnsembles : public QObject {
    Q_OBJECT
public:
    ~RemoteEnsembles() override;

    /// Returns the page of the ensemble at `address`, or null if the user is not connected to it.
    RemoteEnsemblePage* find(const QString& address) const;
    /// Connects with the saved name, color and TLS files. Shows the connect dialog on top of `parent` if a file cannot
    /// be loaded, for example because the key needs a passphrase. The address must be valid.
    void connectTo(const QString& address, QWidget* parent);
    /// Starts with the saved connection for `address`, or else with the last one.
    void showConnectDialog(QWidget* parent, const QString& address = {});
    /// Closes all pages, and then calls `onClosed`, unless the user keeps a page open because of unsaved changes.
    void closeAll(const std::function<void()>& onClosed);

signals:
    /// Requests that the page for `address` be shown.
    void showRequested(const QString& address);
    void pageClosed();

private:
    /// Closes the page. If the page has unsaved input, it is shown first, because it will ask for confirmation.
    void close(RemoteEnsemblePage* page, const std::function<void()>& onClosed);
    ConnectDialog* makeDialog(QWidget* parent);
    void open(const client::SavedConnection& connection, const std::optional<net::TlsOptions>& tls);

    QList<QPointer<RemoteEnsemblePage>> m_pages;
};

}  // namespace qs::tabs
