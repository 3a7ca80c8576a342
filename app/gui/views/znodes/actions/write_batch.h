// A batch of writes from the GUI's client. Each write is sent after the response to the previous one. The batch can be
// canceled between requests, and stops at the first write that fails or whose response is lost. An import
// decides itself how to continue after a failure.
#pragma once

#include <QObject>
#include <QString>
#include <functional>
#include <memory>
#include <vector>

#include "app/model/clients/gui_client.h"
#include "engine/analysis/request_tracker.h"

namespace qs::client {
struct Request;
}

namespace qs::model {
class SubtreeImport;
}

namespace qs::views {

class WriteBatch : public QObject {
    Q_OBJECT
public:
    /// Sends one request. `exact` is the same request for a client session, which can also send null data and any ACL.
    /// The response must be passed to handleResponse().
    using SendFunction = std::function<void(const command::ClientRequest& request, const client::Request& exact)>;

    explicit WriteBatch(SendFunction send, QObject* parent = nullptr);
    explicit WriteBatch(model::GuiClient& client, QObject* parent = nullptr);

    /// `title` is a description such as "Deleting /a". Does nothing if a batch is already running or `requests` is
    /// empty.
    void start(const QString& title, std::vector<command::ClientRequest> requests);
    /// Runs the import. Does nothing if a batch is already running.
    void start(const QString& title, std::shared_ptr<model::SubtreeImport> copy);
    /// Stops sending requests. The request in flight may still be applied.
    void cancel();
    void handleResponse(const analysis::RequestOutcome& response);
    /// Handles a request that the ensemble did not accept. `cause` is a sentence fragment.
    void handleRejection(const command::ClientRequest& request, const QString& cause);

    bool isRunning() const { return m_next > 0 || m_import; }
    const QString& title() const { return m_title; }
    /// `unsaved` describes what would be lost if the window closed. Returns that description with the remainder of any
    /// running batch appended.
    QString appendRemainingWork(const QString& unsaved) const;
    int completedCount() const;
    int totalCount() const;

signals:
    void changed();
    /// `message` reports completion, or why the batch stopped and how far it got.
    void finished(bool ok, const QString& message);
    /// Emitted after finished() if the batch was an import.
    void importEnded(const qs::model::SubtreeImport& copy);

private:
    bool isWaitingFor(const command::ClientRequest& request) const;
    void send(const command::ClientRequest& request, const client::Request& exact);
    void sendNext();
    void continueImport();
    void stop(bool ok, const QString& message);

    const SendFunction m_send;
    QString m_title;
    std::vector<command::ClientRequest> m_requests;
    std::size_t m_next = 0;                          ///< Number of requests sent, or 0 if m_requests is empty.
    std::shared_ptr<model::SubtreeImport> m_import;  ///< The running import, or null. It replaces m_requests.
    command::ClientRequest m_awaited;                ///< The request in flight.
};

}  // namespace qs::views
