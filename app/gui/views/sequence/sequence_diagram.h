// The sequence diagram of a run. The row of the cursor is highlighted, and clicking a row moves the cursor there. While
// the view is live and scrolled to the end, it follows new rows.
#pragma once

#include <QAbstractScrollArea>
#include <optional>

#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/views/sequence/sequence_painter.h"
#include "app/model/store/view_state.h"

namespace qs::views {

class SequenceDiagram : public QAbstractScrollArea {
    Q_OBJECT
public:
    SequenceDiagram(const model::TraceIndex& index, const model::ClientInfo& clients, model::ViewState& state,
                    QWidget* parent = nullptr);

    const SequenceIndex& sequenceIndex() const { return *m_sequence; }
    bool isCatchingUp() const { return m_catchUpTimer.isActive(); }
    SequenceGeometry sequenceGeometry() const;

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void rebuild();
    /// Returns true if the rows end so far before the cursor that a placeholder is shown instead.
    bool isFarBehind() const;
    void readNewRecords();
    void updateScrollBar();
    void revealCursor();
    void goToRow(std::size_t row);
    std::optional<std::size_t> rowAt(QPointF point) const;

    const model::TraceIndex& m_index;
    const model::ClientInfo& m_clients;
    model::ViewState& m_state;
    std::optional<SequenceIndex> m_sequence;  ///< Always set. It is replaced when pings are shown or hidden.
    /// Calls readNewRecords() again while there are records left to index.
    ui::SingleShotTimer m_catchUpTimer{this, &SequenceDiagram::readNewRecords};
};

}  // namespace qs::views
