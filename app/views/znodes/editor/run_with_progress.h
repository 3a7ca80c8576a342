// Runs work that the user must wait for, behind a cancelable progress dialog.
#pragma once

#include <QCoreApplication>
#include <QProgressDialog>

#include "app/views/znodes/editor/latest_async_result.h"

namespace qs::app {

/// Runs `work` synchronously unless `isSlow` is true. Returns nullopt if the user cancels. `work` must own all data
/// that it reads.
template <class Work>
auto runWithProgress(QWidget* parent, bool isSlow, Work work) -> std::optional<decltype(work())> {
    if (!isSlow) return work();
    QProgressDialog progress(parent);
    progress.setLabelText(QCoreApplication::translate("RunWithProgress", "Scanning znodes..."));
    progress.setRange(0, 0);
    LatestAsyncResult<decltype(work())> task([&progress] { progress.accept(); });
    task.submit(true, std::move(work));
    if (progress.exec() != QDialog::Accepted) return std::nullopt;
    return task.takeResult();
}

}  // namespace qs::app
