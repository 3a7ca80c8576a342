// Lists the watches of a remote ensemble, using the four-letter word wchp or wchc. These commands are expensive for a
// server with many watches, so the page sends them only when the user asks.
#pragma once

#include <QStackedWidget>
#include <optional>
#include <vector>

#include "app/client/four_letter_word.h"
#include "app/client/session_report.h"
#include "engine/client/session/connect_string.h"

class QPushButton;

namespace qs::ui {
class WrappedLabel;
}

namespace qs::tabs {

class RemoteWatchPage : public QStackedWidget {
    Q_OBJECT
public:
    RemoteWatchPage(std::vector<client::ServerAddress> servers, const std::optional<net::TlsOptions>& tls,
                    QWidget* parent = nullptr);

signals:
    /// `path` is the server-side path, including the chroot.
    void znodeRequested(const QString& path);
    void sessionRequested(qs::SessionId session);

private:
    class Model;

    /// Queries the servers one at a time, starting at `server`, so that at most one of them is slowed down.
    void query(std::size_t server, const QByteArray& word);

    const std::vector<client::ServerAddress> m_servers;
    const std::optional<net::TlsOptions> m_tls;
    Model* m_model;
    QPushButton* m_list;
    ui::WrappedLabel* m_status;
    QStringList m_problems;
};

}  // namespace qs::tabs
