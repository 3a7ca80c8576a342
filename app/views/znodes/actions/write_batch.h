// A series of writes by the window's client. Each write is sent after the answer to the previous one. The series can be
// stopped between two requests, and stops by itself at the first write that is refused or whose answer is lost.
#pragma once

#include <QObject>
#include <QString>
#include <functional>
#include <vector>

#include "app/model/clients/gui_client.h"
#include "app/model/clients/request_tracker.h"

namespace qs::app {

/// The reason for which the servers refused the request, as the end of a sentence.
QString rejectionReason(const command::ClientRequest& request, tree::ErrorCode error);

class WriteBatch : public QObject {
    Q_OBJECT
public:
    /// Sends one request; its answer comes by handleResponse().
    using SendFunction = std::function<void(const command::ClientRequest&)>;

    explicit WriteBatch(SendFunction send, QObject* parent = nullptr);
    explicit WriteBatch(GuiClient& client, QObject* parent = nullptr);

    /// `title`: like "Deleting /a". Does nothing if a series runs already or `requests` is empty.
    void start(const QString& title, std::vector<command::ClientRequest> requests);
    /// Sends no further request. The request under way may still take effect.
    void cancel();
    void handleResponse(const RequestOutcome& response);
    /// The ensemble did not take the request. `why`: the reason, as the end of a sentence.
    void handleRejection(const command::ClientRequest& request, const QString& cause);

    bool isRunning() const { return m_next > 0; }
    const QString& title() const { return m_title; }
    /// `unsaved`, a list in words of what an end of the window would lose, with the rest of a series that is running.
    QString appendRemainingWork(const QString& unsaved) const;
    int completed() const { return static_cast<int>(m_next) - 1; }
    int total() const { return static_cast<int>(m_requests.size()); }

signals:
    void changed();
    /// `sentence` says that the run is done, or why it stopped and how far it came.
    void finished(bool ok, const QString& message);

private:
    bool isWaitingFor(const command::ClientRequest& request) const;
    void sendNext();
    void stop(bool ok, const QString& message);

    const SendFunction m_send;
    QString m_title;
    std::vector<command::ClientRequest> m_requests;
    std::size_t m_next = 0;  ///< number of requests sent; 0: not running
};

}  // namespace qs::app
