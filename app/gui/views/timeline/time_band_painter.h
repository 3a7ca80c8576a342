// Paints one frame of the time band.
#pragma once

#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/time_strip.h"
#include "app/gui/views/timeline/holder_bars.h"
#include "app/gui/views/timeline/time_band_geometry.h"
#include "app/gui/views/timeline/time_band_labels.h"
#include "app/model/run/branch_state.h"

namespace qs::views {

class TimeBandPainter {
    Q_DECLARE_TR_FUNCTIONS(TimeBandPainter)
public:
    TimeBandPainter(const model::TraceIndex& index, const TimeBandGeometry& geometry, const TimeBandLabels& text,
                    const Theme& theme);

    /// Paints the band. If `holders` is not empty, lock holder bars replace the leader bars, starting at the first
    /// holder.
    void paint(QPainter& p, const std::vector<LockHolderBar>& holders,
               const std::vector<model::BranchFork>& forks) const;

private:
    void paintLeaderSpans(QPainter& p, double stripLeft) const;
    void paintFaultDurations(QPainter& p) const;
    void paintWrites(QPainter& p) const;
    void paintBallots(QPainter& p) const;
    void paintHolders(QPainter& p, const std::vector<LockHolderBar>& bars) const;
    void paintLabeledBar(QPainter& p, QRectF span, const ui::BarStyle& style, const QStringList& labels) const;
    void paintThinBar(QPainter& p, int lane, double left, double right, const QColor& color, const QColor& fill,
                      const QStringList& labels) const;
    /// Returns the rectangle of the fork's flag.
    QRectF paintFork(QPainter& p, VirtualTime time, const QString& letters) const;
    /// Omits the labels that would be under one of the `flags`.
    void paintAxis(QPainter& p, const std::vector<QRectF>& flags) const;
    void paintMarks(QPainter& p) const;
    void paintSymbol(QPainter& p, const TimeBandEvent& event, double x) const;
    void paintPlayhead(QPainter& p) const;

    const model::TraceIndex& m_index;
    const TimeBandIndex& m_band;
    const TimeBandGeometry m_geometry;
    const TimeBandLabels m_text;
    const Theme m_theme;
};

}  // namespace qs::views
