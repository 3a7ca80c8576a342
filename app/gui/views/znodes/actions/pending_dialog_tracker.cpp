#include "app/gui/views/znodes/actions/pending_dialog_tracker.h"

#include <QApplication>
#include <QKeyEvent>
#include <QPointer>
#include <QTimer>
#include <algorithm>

#include "app/gui/ui/widgets/second_click.h"

namespace qs::views {

void RequestDialog::reopenUnfocused() {
    open();
    setFocus();
}

void RequestDialog::keyPressEvent(QKeyEvent* event) {
    if (focusWidget() != this || event->matches(QKeySequence::Cancel)) QDialog::keyPressEvent(event);
}

PendingDialogTracker::PendingDialogTracker(QWidget& panel) : m_panel(panel), m_input(panel) {}

void PendingDialogTracker::track(RequestDialog* dialog) {
    connect(dialog, &QDialog::rejected, this, [this, dialog] {
        dialog->deleteLater();
        forget(dialog);
        // Reactivate the panel's window, because the window manager may activate a different one when the confirmation
        // box closes.
        m_panel.activateWindow();
    });

    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        ui::ignoreSecondClick();
        forget(dialog);  // A reopened dialog already has an entry.
        m_entries.push_back({dialog, dialog->request()});
        m_input.startMonitoring();
        emit pathsChanged();
        emit submitted(*dialog);
    });
}

const PendingDialogTracker::Entry* PendingDialogTracker::markAnswered(const command::ClientRequest& request,
                                                                      SaveState state) {
    const auto entry = std::ranges::find_if(m_entries, [&request](const Entry& each) {
        return each.state == SaveState::Pending && each.sent.verb == request.verb && each.sent.path == request.path;
    });
    if (entry == m_entries.end()) return nullptr;

    entry->state = state;
    emit pathsChanged();
    return &*entry;
}

void PendingDialogTracker::handleSuccess(const command::ClientRequest& request) {
    const Entry* entry = markAnswered(request, SaveState::Unsaved);  // The dialog stays only if it has newer input.
    if (!entry) return;

    RequestDialog* dialog = entry->dialog;
    if (dialog->request() != entry->sent) return;

    dialog->hide();
    dialog->deleteLater();
    forget(dialog);
    emit succeeded(*dialog);
}

void PendingDialogTracker::handleFailure(const command::ClientRequest& request, const RequestFailure& failure) {
    const Entry* entry = markAnswered(request, failure.isOutcomeKnown ? SaveState::Unsaved : SaveState::Unknown);
    if (!entry) return;

    RequestDialog* dialog = entry->dialog;
    dialog->showFailure(failure);
    if (dialog != m_entries.back().dialog) return;  // The user has moved on to a later dialog.

    // Defer to the event loop, because the response may arrive before the dialog has closed.
    QTimer::singleShot(0, this, [this, dialog = QPointer(dialog)] {
        const bool isUserWaiting = m_input.isUserIdle() && !QApplication::activeModalWidget();
        if (dialog && !dialog->isVisible() && isUserWaiting) dialog->reopenUnfocused();
    });
}

std::vector<std::string> PendingDialogTracker::paths() const {
    std::vector<std::string> out;
    out.reserve(m_entries.size());
    for (const Entry& entry : m_entries)
        out.push_back(entry.sent.path);
    return out;
}

SaveState PendingDialogTracker::saveStateOf(const std::string& path) const {
    const auto hasPath = [&path](const Entry& each) { return each.sent.path == path; };
    return std::find_if(m_entries.rbegin(), m_entries.rend(), hasPath)->state;
}

bool PendingDialogTracker::reopen(const std::string& path) {
    const auto entry = std::ranges::find_if(m_entries, [&path](const Entry& each) { return each.sent.path == path; });
    if (entry == m_entries.end()) return false;

    if (entry->state == SaveState::Pending)
        entry->dialog->showFailure({.reason = tr("no response yet"), .isOutcomeKnown = false});
    entry->dialog->reopenUnfocused();
    return true;
}

void PendingDialogTracker::forget(const RequestDialog* dialog) {
    if (std::erase_if(m_entries, [dialog](const Entry& entry) { return entry.dialog == dialog; }) > 0)
        emit pathsChanged();
}

}  // namespace qs::views

#include "moc_pending_dialog_tracker.cpp"
