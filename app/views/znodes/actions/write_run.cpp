#include "app/views/znodes/actions/write_run.h"

#include <utility>

#include "app/common/plain_text.h"
#include "app/model/store/znode_text.h"
#include "app/views/znodes/editor/aside.h"

namespace qs::app {

QString rejectionReason(const command::ClientRequest& request, tree::ErrorCode error) {
    // The window names the version that it has read.
    if (error == tree::ErrorCode::BadVersion) return WriteRun::tr("another client has modified the znode");
    if (request.verb != command::ClientVerb::Create || error != tree::ErrorCode::NoNode) return errorReasonText(error);
    const std::string parent(tree::parentPath(request.path));
    return WriteRun::tr("the parent %1 does not exist").arg(QString::fromStdString(parent));
}

WriteRun::WriteRun(SendFunction send, QObject* parent) : QObject(parent), m_send(std::move(send)) {}

WriteRun::WriteRun(WindowClient& client, QObject* parent)
    : WriteRun([&client](const command::ClientRequest& request) { client.send(request); }, parent) {}

void WriteRun::start(const QString& title, std::vector<command::ClientRequest> requests) {
    if (running() || requests.empty()) return;
    m_title = abbreviated(title, MaxNameLength + 20);  // Leaves space for the verb.
    m_requests = std::move(requests);
    sendNext();
}

QString WriteRun::withRest(const QString& unsaved) const {
    if (!running()) return unsaved;
    const QString rest = tr("the rest of \"%1\"").arg(m_title);
    return unsaved.isEmpty() ? rest : tr("%1, and %2").arg(unsaved, rest);
}

void WriteRun::sendNext() {
    m_send(m_requests[m_next++]);
    emit changed();
}

bool WriteRun::awaits(const command::ClientRequest& request) const {
    if (!running() || !isWindowClient(request.client)) return false;
    command::ClientRequest awaited = m_requests[m_next - 1];
    awaited.client = request.client;
    return request == awaited;
}

void WriteRun::refused(const command::ClientRequest& request, const QString& why) {
    if (!awaits(request)) return;
    const QString reason =
        request.path.empty() ? why : tr("%1: %2").arg(abbreviated(QString::fromStdString(request.path)), why);
    stop(false, tr("%1: step %2 of %3 failed (%4).")
                    .arg(m_title, QString::number(m_next), QString::number(m_requests.size()), reason));
}

void WriteRun::handleResponse(const RequestOutcome& response) {
    if (!awaits(response.request)) return;
    if (!response.known) {
        stop(false, tr("%1: connection lost. The outcome of step %2 of %3 is unknown.")
                        .arg(m_title, QString::number(m_next), QString::number(m_requests.size())));
    } else if (response.error != tree::ErrorCode::Ok) {
        refused(response.request, errorReasonText(response.error));
    } else if (m_next == m_requests.size()) {
        stop(true, tr("%1: done.").arg(m_title));
    } else {
        sendNext();
    }
}

void WriteRun::cancel() {
    if (!running()) return;
    stop(false, tr("%1: stopped after %2 of %3 steps. The request in flight may still be applied.")
                    .arg(m_title, QString::number(done()), QString::number(total())));
}

void WriteRun::stop(bool ok, const QString& sentence) {
    m_next = 0;
    freeAside(std::exchange(m_requests, {}));
    emit changed();
    emit finished(ok, sentence);
}

}  // namespace qs::app

#include "moc_write_run.cpp"
