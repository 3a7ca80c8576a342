// A batch of writes from the GUI's client. Each write is sent after the response to the previous one, and the batch can
// be canceled between requests. The writes come from one of two sources:
//  - A fixed list, which stops at the first write that fails or whose response is lost.
//  - A SubtreeImport, which receives every result and decides itself how to continue.
#pragma once

#include <QObject>
#include <QString>
#include <functional>
#include <memory>
#include <variant>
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
    void start(const QString& title, std::shared_ptr<model::SubtreeImport> subtreeImport);
    /// Stops sending requests. The request in flight may still be applied.
    void cancel();
    void handleResponse(const analysis::RequestOutcome& response);
    /// Handles a request that the ensemble did not accept. `cause` is a sentence fragment.
    void handleRejection(const command::ClientRequest& request, const QString& cause);

    bool isRunning() const { return !std::holds_alternative<Idle>(m_source); }
    const QString& title() const { return m_title; }
    /// `unsaved` describes what would be lost if the window closed. Returns that description with the remainder of any
    /// running batch appended.
    QString appendRemainingWork(const QString& unsaved) const;
    /// Both counts require that the batch is running.
    int completedCount() const;
    int totalCount() const;

signals:
    void changed();
    /// `message` reports completion, or why the batch stopped and how far it got.
    void finished(bool ok, const QString& message);
    /// Emitted after finished() if the batch was an import.
    void importEnded(const qs::model::SubtreeImport& ended);

private:
    struct Idle {};
    struct RequestList {
        std::vector<command::ClientRequest> requests;
        int sentCount = 0;  ///< Includes the request in flight.
    };
    using ImportPtr = std::shared_ptr<model::SubtreeImport>;
    enum class Outcome { Completed, Stopped };

    bool isWaitingFor(const command::ClientRequest& request) const;
    void send(const command::ClientRequest& request, const client::Request& exact);
    /// These two functions send the next request, or finish the batch if there is none.
    void continueList();
    void continueImport();
    /// Returns the running import, or null if the batch is idle or runs a list.
    model::SubtreeImport* runningImport() const;
    void finish(Outcome outcome, const QString& message);

    const SendFunction m_send;
    QString m_title;
    /// start() replaces Idle with a source, and finish() returns to Idle.
    std::variant<Idle, RequestList, ImportPtr> m_source;
    command::ClientRequest m_awaited;  ///< The request in flight.
};

}  // namespace qs::views
