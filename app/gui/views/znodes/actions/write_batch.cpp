#include "app/gui/views/znodes/actions/write_batch.h"

#include <utility>

#include "app/common/async.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/store/znode_text.h"
#include "app/model/znodes/subtree_import.h"
#include "engine/client/session/command_adapter.h"

namespace qs::views {

namespace {

/// The extra 20 characters allow for the verb that precedes the path.
constexpr qsizetype MaxTitleLength = MaxNameLength + 20;

}  // namespace

WriteBatch::WriteBatch(SendFunction send, QObject* parent) : QObject(parent), m_send(std::move(send)) {}

WriteBatch::WriteBatch(model::GuiClient& client, QObject* parent)
    : WriteBatch([&client](const command::ClientRequest& request, const auto&) { client.send(request); }, parent) {}

void WriteBatch::start(const QString& title, std::vector<command::ClientRequest> requests) {
    if (isRunning() || requests.empty()) return;

    m_title = abbreviated(title, MaxTitleLength);
    m_requests = std::move(requests);
    sendNext();
}

void WriteBatch::start(const QString& title, std::shared_ptr<model::SubtreeImport> copy) {
    if (isRunning()) return;

    m_title = abbreviated(title, MaxTitleLength);
    m_import = std::move(copy);
    continueImport();
}

int WriteBatch::completedCount() const {
    return m_import ? static_cast<int>(m_import->completedStepCount()) : static_cast<int>(m_next) - 1;
}

int WriteBatch::totalCount() const {
    return static_cast<int>(m_import ? m_import->plan().steps.size() : m_requests.size());
}

QString WriteBatch::appendRemainingWork(const QString& unsaved) const {
    if (!isRunning()) return unsaved;

    const QString rest = tr("the rest of \"%1\"").arg(m_title);
    return unsaved.isEmpty() ? rest : tr("%1, and %2").arg(unsaved, rest);
}

void WriteBatch::send(const command::ClientRequest& request, const client::Request& exact) {
    m_awaited = request;
    m_send(request, exact);
    emit changed();
}

void WriteBatch::sendNext() {
    const command::ClientRequest& request = m_requests[m_next++];
    send(request, client::requestOf(request));
}

void WriteBatch::continueImport() {
    if (const auto request = m_import->nextRequest()) return send(model::commandOf(*request), *request);

    std::shared_ptr<model::SubtreeImport> copy = std::exchange(m_import, nullptr);
    const auto count = static_cast<int>(copy->plan().differences.size());
    const QString message =
        count == 0 ? tr("%1: done.") : tr("%1: the copy has %n difference(s) from the source.", nullptr, count);
    stop(!copy->wasStopped(), message.arg(m_title));
    emit importEnded(*copy);
    destroyAsync(std::move(copy));
}

bool WriteBatch::isWaitingFor(const command::ClientRequest& request) const {
    if (!isRunning() || !model::isGuiClient(request.client)) return false;

    command::ClientRequest awaited = m_awaited;
    awaited.client = request.client;
    return request == awaited;
}

void WriteBatch::handleRejection(const command::ClientRequest& request, const QString& cause) {
    if (!isWaitingFor(request)) return;

    if (m_import) {
        m_import->handleResult(client::OperationTimeout);  // The request was never sent.
        return continueImport();
    }

    const QString reason = request.path.empty() ? cause : tr("%1: %2").arg(abbreviated(toQString(request.path)), cause);
    stop(false, tr("%1: step %2 of %3 failed (%4).")
                    .arg(m_title, QString::number(m_next), QString::number(m_requests.size()), reason));
}

void WriteBatch::handleResponse(const analysis::RequestOutcome& response) {
    if (!isWaitingFor(response.request)) return;

    if (m_import) {
        m_import->handleResult(response.isOutcomeKnown ? response.error : client::ConnectionLoss);
        continueImport();
    } else if (!response.isOutcomeKnown) {
        stop(false, tr("%1: connection lost. The outcome of step %2 of %3 is unknown.")
                        .arg(m_title, QString::number(m_next), QString::number(m_requests.size())));
    } else if (response.error != tree::ErrorCode::Ok) {
        handleRejection(response.request, model::errorReasonText(response.error));
    } else if (m_next == m_requests.size()) {
        stop(true, tr("%1: done.").arg(m_title));
    } else {
        sendNext();
    }
}

void WriteBatch::cancel() {
    if (!isRunning()) return;

    if (m_import) {
        m_import->stop();
        return continueImport();
    }

    stop(false, tr("%1: stopped after %2 of %3 steps. The request in flight may still be applied.")
                    .arg(m_title, QString::number(completedCount()), QString::number(totalCount())));
}

void WriteBatch::stop(bool ok, const QString& message) {
    m_next = 0;
    m_awaited = {};
    destroyAsync(std::exchange(m_requests, {}));
    emit changed();
    emit finished(ok, message);
}

}  // namespace qs::views

#include "moc_write_batch.cpp"
