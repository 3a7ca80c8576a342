// A scroll area for a full-width widget with word-wrapped text. QScrollArea reacts to size changes immediately, and
// because narrower text is taller, this can recurse forever. This class ignores nested changes until the next event.
#pragma once

#include <QScrollArea>
#include <QScrollBar>

namespace qs::app {

class StableScrollArea : public QScrollArea {
public:
    explicit StableScrollArea(QWidget* parent = nullptr) : QScrollArea(parent) {
        setWidgetResizable(true);
        setFocusPolicy(Qt::NoFocus);  // Clicking a button inside must not move the focus.
        setFrameShape(QFrame::NoFrame);
        setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        // An as-needed scroll bar would change the text width, and therefore its height and the need for the scroll
        // bar.
        setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
    }

    /// Returns the content margins for a panel. The scroll bar counts toward the right margin.
    QMargins panelMargins() const { return {16, 0, 16 - verticalScrollBar()->sizeHint().width(), 16}; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        if (m_inEventFilter) return false;
        m_inEventFilter = true;
        const bool taken = QScrollArea::eventFilter(watched, event);
        m_inEventFilter = false;
        return taken;
    }

private:
    bool m_inEventFilter = false;
};

}  // namespace qs::app
