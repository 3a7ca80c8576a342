// Helpers for tests of the Debug tab.
#pragma once

#include <QAbstractButton>
#include <QListWidget>
#include <QTableView>
#include <QTest>

#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/window/main_window.h"
#include "tests/support/sliced_work.h"
#include "tests/support/waiting.h"
#include "tests/support/widgets.h"

namespace qs::test {

/// `button` is "showIncidents", "showPrograms" or "showFaultTest".
inline void openDebugPage(window::MainWindow& window, const char* button) {
    window.frame().open(QStringLiteral("debug"));
    child<QAbstractButton>(window, button).click();
}

/// Waits until the named view shows a report, and not a message.
inline bool waitForReport(const QWidget& window, const char* view) {
    const QWidget& title = child(child(window, view), "reportTitle");
    return eventually([&title] { return title.isVisible(); });
}

/// Calls `visit` for the overview, for each incident, for the explanation of a request, and for the Programs
/// page. Requires: the run has sessions and a request.
template <class Visit>
void eachDebugPage(window::MainWindow& window, Visit visit) {
    const auto settleAndVisit = [&] {
        finishLayout();
        visit();
    };

    openDebugPage(window, "showIncidents");
    QVERIFY(waitForReport(window, "incidentDetails"));
    auto& incidents = child<QListWidget>(window, "incidentList");
    for (int row = 0; row < incidents.count(); ++row) {
        incidents.setCurrentRow(row);
        settleAndVisit();
    }

    openDebugPage(window, "showPrograms");
    auto& requests = child<QTableView>(window, "requestTable");
    auto& explain = child<QAbstractButton>(window, "explainRequest");
    for (int row = 0; row < requests.model()->rowCount() && !explain.isEnabled(); ++row)
        requests.selectRow(row);
    QVERIFY(explain.isEnabled());
    explain.click();
    QVERIFY(waitForReport(window, "incidentDetails"));
    settleAndVisit();

    openDebugPage(window, "showPrograms");
    settleAndVisit();
}

}  // namespace qs::test
