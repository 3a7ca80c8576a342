#include "app/views/znodes/actions/write_batch.h"

#include <utility>

#include "app/common/async.h"
#include "app/common/plain_text.h"
#include "app/model/store/znode_text.h"

namespace qs::app {

WriteBatch::WriteBatch(SendFunction send, QObject* parent) : QObject(parent), m_send(std::move(send)) {}

WriteBatch::WriteBatch(GuiClient& client, QObject* parent)
    : WriteBatch([&client](const command::ClientRequest& request) { client.send(request); }, parent) {}

void WriteBatch::start(const QString& title, std::vector<command::ClientRequest> requests) {
    if (isRunning() || requests.empty()) return;
    // The extra 20 characters allow for the verb that precedes the path.
    m_title = abbreviated(title, MaxNameLength + 20);
    m_requests = std::move(requests);
    sendNext();
}

QString WriteBatch::appendRemainingWork(const QString& unsaved) const {
    if (!isRunning()) return unsaved;
    const QString rest = tr("the rest of \"%1\"").arg(m_title);
    return unsaved.isEmpty() ? rest : tr("%1, and %2").arg(unsaved, rest);
}

void WriteBatch::sendNext() {
    m_send(m_requests[m_next++]);
    emit changed();
}

bool WriteBatch::isWaitingFor(const command::ClientRequest& request) const {
    if (!isRunning() || !isGuiClient(request.client)) return false;
    command::ClientRequest awaited = m_requests[m_next - 1];
    awaited.client = request.client;
    return request == awaited;
}

void WriteBatch::handleRejection(const command::ClientRequest& request, const QString& cause) {
    if (!isWaitingFor(request)) return;
    const QString reason =
        request.path.empty() ? cause : tr("%1: %2").arg(abbreviated(QString::fromStdString(request.path)), cause);
    stop(false, tr("%1: step %2 of %3 failed (%4).")
                    .arg(m_title, QString::number(m_next), QString::number(m_requests.size()), reason));
}

void WriteBatch::handleResponse(const RequestOutcome& response) {
    if (!isWaitingFor(response.request)) return;
    if (!response.isOutcomeKnown) {
        stop(false, tr("%1: connection lost. The outcome of step %2 of %3 is unknown.")
                        .arg(m_title, QString::number(m_next), QString::number(m_requests.size())));
    } else if (response.error != tree::ErrorCode::Ok) {
        handleRejection(response.request, errorReasonText(response.error));
    } else if (m_next == m_requests.size()) {
        stop(true, tr("%1: done.").arg(m_title));
    } else {
        sendNext();
    }
}

void WriteBatch::cancel() {
    if (!isRunning()) return;
    stop(false, tr("%1: stopped after %2 of %3 steps. The request in flight may still be applied.")
                    .arg(m_title, QString::number(completedCount()), QString::number(totalCount())));
}

void WriteBatch::stop(bool ok, const QString& message) {
    m_next = 0;
    destroyAsync(std::exchange(m_requests, {}));
    emit changed();
    emit finished(ok, message);
}

}  // namespace qs::app

#include "moc_write_batch.cpp"
