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
    m_source = RequestList{std::move(requests)};
    continueList();
}

void WriteBatch::start(const QString& title, ImportPtr subtreeImport) {
    if (isRunning()) return;

    m_title = abbreviated(title, MaxTitleLength);
    m_source = std::move(subtreeImport);
    continueImport();
}

model::SubtreeImport* WriteBatch::runningImport() const {
    const auto* running = std::get_if<ImportPtr>(&m_source);
    return running ? running->get() : nullptr;
}

int WriteBatch::completedCount() const {
    if (const auto* list = std::get_if<RequestList>(&m_source)) return list->sentCount - 1;
    return static_cast<int>(runningImport()->completedStepCount());
}

int WriteBatch::totalCount() const {
    if (const auto* list = std::get_if<RequestList>(&m_source)) return static_cast<int>(list->requests.size());
    return static_cast<int>(runningImport()->plan().steps.size());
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

void WriteBatch::continueList() {
    auto& list = std::get<RequestList>(m_source);
    if (list.sentCount == totalCount()) return finish(Outcome::Completed, tr("%1: done.").arg(m_title));

    const command::ClientRequest& request = list.requests[static_cast<std::size_t>(list.sentCount++)];
    send(request, client::requestOf(request));
}

void WriteBatch::continueImport() {
    if (const auto request = runningImport()->nextRequest()) return send(model::commandOf(*request), *request);

    // Take the import, because importEnded() needs it after finish() has dropped the source.
    ImportPtr ended = std::move(std::get<ImportPtr>(m_source));
    const auto count = static_cast<int>(ended->plan().differences.size());
    const QString message =
        count == 0 ? tr("%1: done.") : tr("%1: the copy has %n difference(s) from the source.", nullptr, count);
    finish(ended->wasStopped() ? Outcome::Stopped : Outcome::Completed, message.arg(m_title));

    emit importEnded(*ended);
    destroyAsync(std::move(ended));
}

bool WriteBatch::isWaitingFor(const command::ClientRequest& request) const {
    if (!isRunning() || !model::isGuiClient(request.client)) return false;

    // The GUI's client fills in its own name, so the name is not compared.
    command::ClientRequest awaited = m_awaited;
    awaited.client = request.client;
    return request == awaited;
}

void WriteBatch::handleRejection(const command::ClientRequest& request, const QString& cause) {
    if (!isWaitingFor(request)) return;

    if (runningImport()) {
        runningImport()->handleResult(client::OperationTimeout);  // The request was never sent.
        return continueImport();
    }

    const QString reason = request.path.empty() ? cause : tr("%1: %2").arg(abbreviated(toQString(request.path)), cause);
    finish(Outcome::Stopped,
           tr("%1: step %2 of %3 failed (%4).")
               .arg(m_title, QString::number(completedCount() + 1), QString::number(totalCount()), reason));
}

void WriteBatch::handleResponse(const analysis::RequestOutcome& response) {
    if (!isWaitingFor(response.request)) return;

    if (runningImport()) {
        runningImport()->handleResult(response.isOutcomeKnown ? response.error : client::ConnectionLoss);
        return continueImport();
    }

    if (!response.isOutcomeKnown)
        return finish(Outcome::Stopped,
                      tr("%1: connection lost. The outcome of step %2 of %3 is unknown.")
                          .arg(m_title, QString::number(completedCount() + 1), QString::number(totalCount())));
    if (response.error != tree::ErrorCode::Ok)
        return handleRejection(response.request, model::errorReasonText(response.error));
    continueList();
}

void WriteBatch::cancel() {
    if (!isRunning()) return;

    if (runningImport()) {
        runningImport()->stop();
        return continueImport();
    }

    finish(Outcome::Stopped, tr("%1: stopped after %2 of %3 steps. The request in flight may still be applied.")
                                 .arg(m_title, QString::number(completedCount()), QString::number(totalCount())));
}

void WriteBatch::finish(Outcome outcome, const QString& message) {
    m_awaited = {};
    destroyAsync(std::exchange(m_source, Idle{}));
    emit changed();
    emit finished(outcome == Outcome::Completed, message);
}

}  // namespace qs::views

#include "moc_write_batch.cpp"
