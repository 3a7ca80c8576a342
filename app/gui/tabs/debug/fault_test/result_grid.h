// The results of a fault test, with a row for each request and a column for each fault. Rows and columns
// without a run that the user has asked for are hidden.
#pragma once

#include <QTableView>

#include "app/gui/tabs/debug/fault_test/fault_test_session.h"

namespace qs::tabs {

class ResultGrid : public QTableView {
    Q_OBJECT
public:
    explicit ResultGrid(FaultTestSession& session);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void hideUnusedSections(const QList<QJsonObject>& runs);
    void layoutCells();
};

}  // namespace qs::tabs
