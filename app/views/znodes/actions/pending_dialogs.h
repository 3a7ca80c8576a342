// Dialogs that make a request, kept with all that was typed until the servers have carried it out. A dialog whose
// request is refused comes back: at once if the user is waiting for it, else when the user asks for it.
#pragma once

#include <QDialog>
#include <string>
#include <vector>

#include "app/views/znodes/actions/input_monitor.h"
#include "engine/trace/command/command.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

class RequestDialog : public QDialog {
    Q_OBJECT
public:
    using QDialog::QDialog;

    /// Requires: the dialog was accepted.
    virtual command::ClientRequest request() const = 0;
    /// `why`: reason of the refusal, or if not `isKnown`, that the outcome is unknown. `present`: the znode with its
    /// present ACL; null: not known.
    virtual void showFailure(const QString& reason, bool isKnown, const tree::Znode* current) = 0;
    /// Opens the dialog with the keyboard in none of its fields. Keys that were meant for something else, like a second
    /// Enter, then do nothing.
    void reopenUnfocused();

protected:
    void keyPressEvent(QKeyEvent* event) override;
};

class PendingDialogs : public QObject {
    Q_OBJECT
public:
    /// The dialogs open over `panel`.
    explicit PendingDialogs(QWidget& panel);

    /// Takes a new dialog, and deletes it when it is rejected or its request is carried out.
    void track(RequestDialog* dialog);
    /// Takes over the dialogs of a panel that is about to be deleted.
    void takeFrom(PendingDialogs& other);
    /// Takes the answer to a request; the arguments are those of showFailure(). `why` is empty if it was carried out.
    /// Does nothing unless a dialog waits for that request.
    void handleResponse(const command::ClientRequest& request, const QString& reason, bool isKnown = true,
                        const tree::Znode* current = nullptr);

    /// The znodes of the dialogs that wait for an answer or for the user.
    std::vector<std::string> paths() const;
    /// Opens the dialog of that znode, also if it still waits: the answer may never come. False: there is none.
    bool reopen(const std::string& path);

signals:
    /// A dialog was accepted: its request is to be sent.
    void submitted(const qs::app::RequestDialog& dialog);
    void succeeded(const qs::app::RequestDialog& dialog);
    /// paths() has changed.
    void changed();

private:
    struct Entry {
        RequestDialog* dialog = nullptr;
        command::ClientRequest sent;
        bool hasResponse = false;
    };

    void forget(const RequestDialog* dialog);

    QWidget& m_panel;
    std::vector<Entry> m_entries;  ///< the dialogs that were accepted, in that order
    InputMonitor m_input;          ///< since the last of them was accepted
};

}  // namespace qs::app
