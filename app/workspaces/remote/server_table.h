// Item model of the servers of an ensemble that others run. Asks each of them for its state every five seconds.
#pragma once

#include <QTimer>
#include <vector>

#include "app/backend/net/server_socket.h"
#include "app/backend/remote/server_report.h"
#include "app/ui/widgets/table_model.h"
#include "engine/client/session/connect_string.h"

namespace qs::app {

class ServerTable : public TableModel {
    Q_OBJECT
public:
    enum Column { Address, Role, Zxid, Latency, Connections, Outstanding, Znodes, Version };

    ServerTable(const std::vector<client::ServerAddress>& servers, const std::optional<Tls>& tls,
                QObject* parent = nullptr);

    std::size_t size() const override { return m_rows.size(); }
    QVariant data(const QModelIndex& index, int role) const override;

signals:
    /// A server has answered; nullopt: it has not, or does not serve. `server`: its row.
    void reported(int server, const std::optional<qs::app::ServerReport>& report);

private:
    struct Row {
        client::ServerAddress address;
        std::optional<ServerReport> report = {};
        QString problem = {};    ///< why there is no report, in a few words; empty: nobody has answered yet
        QString details = {};    ///< the same in a sentence
        bool isPolling = false;  ///< a question is under way
    };

    void pollAll();
    void poll(std::size_t row);
    void onResponse(std::size_t row, const QByteArray& response, const QString& why);
    QString cellText(const ServerReport& report, int column) const;

    std::vector<Row> m_rows;
    const std::optional<Tls> m_tls;
    QTimer m_timer;
};

}  // namespace qs::app
