// Panel for outside clients: the connect string, the line with which the chosen client library connects, and a list of
// the connected clients.
#pragma once

#include <QWidget>
#include <map>

#include "app/common/clients.h"

class QBoxLayout;
class QComboBox;
class QLabel;
class QTreeWidget;

namespace qs::app {

class CodeText;

class ConnectionPanel : public QWidget {
    Q_OBJECT
public:
    /// `host`: the address at which the ensemble listens.
    explicit ConnectionPanel(const QString& host, QWidget* parent = nullptr);

    /// A node that does not listen at present keeps its last port in the lines, since a program needs all nodes to find
    /// the ensemble after a crash.
    void setEndpoints(const QList<Endpoint>& endpoints);
    /// `sessions` and `names` have an entry for each connection that has a session or a name.
    void setClients(const QList<ExternalClient>& clients, const std::map<ConnectionId, SessionId>& sessions = {},
                    const std::map<ConnectionId, QString>& names = {});

private:
    void addCopyableText(QBoxLayout& column, QWidget* head, CodeText* text, const QString& tip);
    void updateSnippets();
    void updateClientList();

    const QString m_host;
    QList<Endpoint> m_endpoints;  ///< port 0: the node has never listened
    QList<ExternalClient> m_clients;
    std::map<ConnectionId, SessionId> m_sessions;
    std::map<ConnectionId, QString> m_names;
    CodeText* m_connect;
    QComboBox* m_library;
    CodeText* m_snippet;
    QLabel* m_noClients;
    QTreeWidget* m_list;
};

}  // namespace qs::app
