// The transaction log below the topology: a title that collapses the log, a legend, and the grid.
#pragma once

#include <QWidget>

#include "app/gui/views/txn_log/log_grid.h"

class QToolButton;

namespace qs::views {

class LogPane : public QWidget {
    Q_OBJECT
public:
    LogPane(const model::TraceIndex& index, model::ViewState& state, QWidget* parent = nullptr);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void paintLegend(QPainter& p, QRect area) const;

    QToolButton* m_title;
    QWidget* m_grid;         ///< A VersionGrid for an AP store, and a LogGrid otherwise.
    LogLegend m_lastLegend;  ///< The legend when the grid was last painted.
};

}  // namespace qs::views
