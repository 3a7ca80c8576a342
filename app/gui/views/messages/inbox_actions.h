// What the user can do with a pending message or timer. ZAB connections are FIFO, so only the first queued message of a
// connection can be delivered. The fault model allows only votes to be dropped or duplicated individually.
#pragma once

#include <QCoreApplication>

#include "app/gui/views/messages/inbox.h"
#include "app/model/store/command_sink.h"

namespace qs::views {

/// An action on an inbox item: either a command or the reason why the action is unavailable.
struct InboxAction {
    std::optional<command::Command> command = {};
    QString disabledReason = {};  ///< Empty if `command` is set.

    static InboxAction disabled(const QString& reason) { return {.disabledReason = reason}; }

    Q_DECLARE_TR_FUNCTIONS(InboxAction)
};

InboxAction deliverAction(const InboxItem& item, const model::TraceIndex& index);
InboxAction holdAction(const InboxItem& item);
InboxAction releaseAction(const InboxItem& item, const model::TraceIndex& index);
/// Returns the action that drops the message. `allowOutOfModel` permits the drop even if it is outside the fault model.
InboxAction dropAction(const InboxItem& item, const model::TraceIndex& index, bool allowOutOfModel);
InboxAction duplicateAction(const InboxItem& item, const model::TraceIndex& index, bool allowOutOfModel);
bool isLossOutsideFaultModel(const InboxItem& item);
/// Returns `action`, or a disabled action if `sink` rejects the command.
InboxAction disableIfNotPermitted(const InboxAction& action, const model::CommandSink& sink);

}  // namespace qs::views
