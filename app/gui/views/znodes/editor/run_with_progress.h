// Runs work that the user must wait for, behind a cancelable progress dialog.
#pragma once

#include <QCoreApplication>
#include <QFutureWatcher>
#include <QProgressDialog>
#include <memory>

#include "app/common/async.h"

namespace qs::views {

/// Deletes itself when the work ends or the user cancels it, so it can be the context object of that work.
class WaitDialog : public QProgressDialog {
public:
    WaitDialog(const QString& label, QWidget* parent) : QProgressDialog(parent) {
        setLabelText(label);
        setRange(0, 0);
        connect(this, &QProgressDialog::canceled, this, &QDialog::reject);
        connect(this, &QDialog::rejected, this, [this] { end(); });
    }

    bool hasEnded() const { return m_hasEnded; }

    /// Closes the dialog. Returns false if the user has already canceled.
    bool end() {
        hide();
        deleteLater();
        return !std::exchange(m_hasEnded, true);
    }

private:
    bool m_hasEnded = false;
};

/// Passes the result of `work` to `onDone`, or calls `onCanceled`. Runs `work` synchronously unless `isSlow` is true.
/// `work` must own all data that it reads.
template <class Work, class OnDone>
void runWithProgress(QWidget* parent, bool isSlow, Work work, const OnDone& onDone,
                     const std::function<void()>& onCanceled = {}) {
    if (!isSlow) return onDone(work());

    using Value = decltype(work());
    auto* dialog = new WaitDialog(QCoreApplication::translate("RunWithProgress", "Scanning znodes..."), parent);
    if (onCanceled) QObject::connect(dialog, &QDialog::rejected, dialog, onCanceled, Qt::SingleShotConnection);
    auto* watcher = new QFutureWatcher<std::shared_ptr<void>>(dialog);
    QObject::connect(watcher, &QFutureWatcherBase::finished, dialog, [dialog, watcher, onDone] {
        if (dialog->end()) onDone(std::move(*std::static_pointer_cast<Value>(watcher->result())));
    });
    watcher->setFuture(
        runAsync([work = std::move(work)]() -> std::shared_ptr<void> { return std::make_shared<Value>(work()); }));
    dialog->open();
}

}  // namespace qs::views
