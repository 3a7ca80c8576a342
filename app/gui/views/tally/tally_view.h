// Shows the tallies of tally.h beside a caption: a mark for each voter, a title and a verdict. Its size depends only on
// the protocol and the number of voters, so the caption keeps its space while no vote is in progress.
#pragma once

#include <QWidget>
#include <vector>

#include "app/gui/views/tally/tally.h"
#include "app/model/run/view_context.h"

namespace qs::ui {
class CaptionBar;
}

namespace qs::views {

class TallyView : public QWidget {
    Q_OBJECT
public:
    TallyView(const model::TraceIndex& index, model::ViewState& state, QWidget* parent = nullptr);

    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    /// Selects the record of a proposal.
    void mousePressEvent(QMouseEvent* event) override;

private:
    void refresh();
    int preferredMarksWidth() const;
    QString describe(const Tally& tally) const;
    QString toolTipText() const;
    void paintTally(QPainter& p, const Tally& tally, const QRectF& area) const;
    void paintMarks(QPainter& p, const Tally& tally, const QRectF& area, const Theme& theme) const;

    const model::TraceIndex& m_index;
    model::ViewState& m_state;
    std::vector<Tally> m_tallies;
};

/// Shows the tally of the run at the right end of `bar`, if its protocol has one. Side by side, the bar has no tally,
/// because each pane has its own.
void addTally(ui::CaptionBar& bar, const model::ViewContext& context);

}  // namespace qs::views
