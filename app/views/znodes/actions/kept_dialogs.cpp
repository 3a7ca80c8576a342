#include "app/views/znodes/actions/kept_dialogs.h"

#include <QApplication>
#include <QKeyEvent>
#include <QPointer>
#include <QTimer>
#include <algorithm>

#include "app/ui/widgets/second_click.h"

namespace qs::app {

void RequestDialog::comeBack() {
    open();
    setFocus();
}

void RequestDialog::keyPressEvent(QKeyEvent* event) {
    if (focusWidget() != this || event->matches(QKeySequence::Cancel)) QDialog::keyPressEvent(event);
}

KeptDialogs::KeptDialogs(QWidget& panel) : m_panel(panel), m_input(panel) {}

void KeptDialogs::keep(RequestDialog* dialog) {
    connect(dialog, &QDialog::rejected, this, [this, dialog] {
        dialog->deleteLater();
        forget(dialog);
        m_panel.activateWindow();  // after the dialog's question, a window manager may choose another one
    });
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        ignoreSecondClick();
        forget(dialog);
        m_kept.push_back({dialog, dialog->request()});
        m_input.begin();
        emit changed();
        emit asked(*dialog);
    });
}

void KeptDialogs::takeFrom(KeptDialogs& before) {
    for (Kept& kept : std::exchange(before.m_kept, {})) {
        kept.dialog->disconnect(&before);
        kept.dialog->setParent(&m_panel, kept.dialog->windowFlags());
        keep(kept.dialog);
        m_kept.push_back(std::move(kept));
    }
    emit changed();
}

void KeptDialogs::handleResponse(const command::ClientRequest& request, const QString& why, bool isKnown,
                                 const tree::Znode* present) {
    const auto kept = std::ranges::find_if(m_kept, [&request](const Kept& each) {
        return !each.hasResponse && each.sent.verb == request.verb && each.sent.path == request.path;
    });
    if (kept == m_kept.end()) return;
    RequestDialog* dialog = kept->dialog;
    kept->hasResponse = true;
    if (why.isEmpty()) {
        if (dialog->request() != kept->sent) return;  // it was opened again, and holds newer text
        dialog->hide();
        dialog->deleteLater();
        forget(dialog);
        return emit carriedOut(*dialog);
    }
    dialog->sayRefused(why, isKnown, present);
    if (dialog != m_kept.back().dialog) return;
    // The answer can come before the dialog has closed.
    QTimer::singleShot(0, this, [this, dialog = QPointer(dialog)] {
        if (dialog && !dialog->isVisible() && m_input.isQuiet() && !QApplication::activeModalWidget())
            dialog->comeBack();
    });
}

std::vector<std::string> KeptDialogs::paths() const {
    std::vector<std::string> out;
    for (const Kept& kept : m_kept)
        out.push_back(kept.sent.path);
    return out;
}

bool KeptDialogs::reopen(const std::string& path) {
    const auto kept = std::ranges::find_if(m_kept, [&path](const Kept& each) { return each.sent.path == path; });
    if (kept == m_kept.end()) return false;
    if (!kept->hasResponse) kept->dialog->sayRefused(tr("no response yet"), false, nullptr);
    kept->dialog->comeBack();
    return true;
}

void KeptDialogs::forget(const RequestDialog* dialog) {
    if (std::erase_if(m_kept, [dialog](const Kept& kept) { return kept.dialog == dialog; }) > 0) emit changed();
}

}  // namespace qs::app

#include "moc_kept_dialogs.cpp"
