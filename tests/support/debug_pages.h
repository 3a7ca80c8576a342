// Helpers for tests of the Debug tab.
#pragma once

#include <QAbstractButton>
#include <QLabel>
#include <QListWidget>
#include <QTableView>
#include <QTest>

#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/window/main_window.h"
#include "tests/support/sliced_work.h"

namespace qs::test {

/// `button` is "showIncidents", "showPrograms" or "showFaultTest".
inline void openDebugPage(window::MainWindow& window, const char* button) {
    window.frame().open(QStringLiteral("debug"));
    window.findChild<QAbstractButton*>(QLatin1String(button))->click();
}

/// Waits until the named view shows a report, and not a message.
inline bool waitForReport(const QWidget& window, const char* view) {
    constexpr int TimeoutMs = 60'000;
    const auto* title =
        window.findChild<QWidget*>(QLatin1String(view))->findChild<QLabel*>(QStringLiteral("reportTitle"));
    return QTest::qWaitFor([title] { return title->isVisible(); }, TimeoutMs);
}

/// Calls `visit` for the overview, for each incident, for the explanation of a request, and for the Programs
/// page. Requires: the run has sessions and a request.
template <class Look>
void eachDebugPage(window::MainWindow& window, Look visit) {
    const auto settleAndVisit = [&] {
        finishLayout();
        visit();
    };

    openDebugPage(window, "showIncidents");
    QVERIFY(waitForReport(window, "incidentDetails"));
    auto* incidents = window.findChild<QListWidget*>(QStringLiteral("incidentList"));
    for (int row = 0; row < incidents->count(); ++row) {
        incidents->setCurrentRow(row);
        settleAndVisit();
    }

    openDebugPage(window, "showPrograms");
    auto* requests = window.findChild<QTableView*>(QStringLiteral("requestTable"));
    auto* explain = window.findChild<QAbstractButton*>(QStringLiteral("explainRequest"));
    for (int row = 0; row < requests->model()->rowCount() && !explain->isEnabled(); ++row)
        requests->selectRow(row);
    QVERIFY(explain->isEnabled());
    explain->click();
    QVERIFY(waitForReport(window, "incidentDetails"));
    settleAndVisit();

    openDebugPage(window, "showPrograms");
    settleAndVisit();
}

}  // namespace qs::test
