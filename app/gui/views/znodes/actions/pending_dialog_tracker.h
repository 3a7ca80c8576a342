// Keeps each dialog and its input alive until the dialog's request succeeds. If the request fails, the dialog reopens
// immediately if the user is still waiting, and otherwise on demand.
#pragma once

#include <string>
#include <vector>

#include "app/gui/ui/widgets/form_dialog.h"
#include "app/gui/views/znodes/actions/input_monitor.h"
#include "app/gui/views/znodes/editor/save_state.h"
#include "engine/trace/command/command.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::views {

struct RequestFailure {
    QString reason;              ///< A sentence fragment.
    bool isOutcomeKnown = true;  ///< False if the request may have been applied.
    /// The target znode with its current ACL, or null if the znode is unavailable.
    const tree::Znode* current = nullptr;
};

class RequestDialog : public ui::FormDialog {
    Q_OBJECT
public:
    using FormDialog::FormDialog;

    /// Call only after the dialog has been accepted.
    virtual command::ClientRequest request() const = 0;
    virtual void showFailure(const RequestFailure& failure) = 0;
    /// Opens the dialog without focusing any field, so that stray key presses, such as a second Enter, have no effect.
    void reopenUnfocused();

protected:
    void keyPressEvent(QKeyEvent* event) override;
};

class PendingDialogTracker : public QObject {
    Q_OBJECT
public:
    /// The dialogs are shown on top of `panel`.
    explicit PendingDialogTracker(QWidget& panel);

    /// Tracks a new dialog, and deletes it when it is rejected or its request succeeds.
    void track(RequestDialog* dialog);
    /// These two functions do nothing unless a dialog is waiting for the request.
    void handleSuccess(const command::ClientRequest& request);
    void handleFailure(const command::ClientRequest& request, const RequestFailure& failure);

    /// Returns the znode paths of the dialogs that are waiting for a response or for the user.
    std::vector<std::string> paths() const;
    /// Returns the state of the newest dialog for `path`, which must be in paths().
    SaveState saveStateOf(const std::string& path) const;
    /// Reopens the dialog for `path` even if its response is pending, because the response may never arrive. Returns
    /// false if there is no such dialog.
    bool reopen(const std::string& path);

signals:
    /// Emitted when a dialog is accepted and its request should be sent.
    void submitted(const qs::views::RequestDialog& dialog);
    void succeeded(const qs::views::RequestDialog& dialog);
    /// Emitted when paths() or saveStateOf() changes.
    void pathsChanged();

private:
    struct Entry {
        RequestDialog* dialog = nullptr;
        command::ClientRequest sent;
        SaveState state = SaveState::Pending;
    };

    /// Sets the state of the oldest entry that waits for this request, and returns it. Returns null if there is none.
    const Entry* markAnswered(const command::ClientRequest& request, SaveState state);
    void forget(const RequestDialog* dialog);

    QWidget& m_panel;
    std::vector<Entry> m_entries;  ///< In order of acceptance.
    InputMonitor m_input;          ///< Monitors input since the last dialog was accepted.
};

}  // namespace qs::views
