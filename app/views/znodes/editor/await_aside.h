// Work that a deed of the user waits for, behind a dialog that can call it off.
#pragma once

#include <QCoreApplication>
#include <QProgressDialog>

#include "app/views/znodes/editor/latest_aside.h"

namespace qs::app {

/// Does the work at once unless it `isLong`. nullopt: the user has cancelled. Requires: `work` owns all that it reads.
template <class Work>
auto awaitAside(QWidget* over, bool isLong, Work work) -> std::optional<decltype(work())> {
    if (!isLong) return work();
    QProgressDialog wait(over);
    wait.setLabelText(QCoreApplication::translate("RunWithProgress", "Scanning znodes…"));
    wait.setRange(0, 0);
    LatestAside<decltype(work())> made([&wait] { wait.accept(); });
    made.make(true, std::move(work));
    if (wait.exec() != QDialog::Accepted) return std::nullopt;
    return made.take();
}

}  // namespace qs::app
