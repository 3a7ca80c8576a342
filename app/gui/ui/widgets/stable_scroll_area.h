// A scroll area for a full-width widget with word-wrapped text. QScrollArea updates its layout as soon as a size
// changes, which rewraps the text and can recurse infinitely. This class prevents the recursion by ignoring nested size
// changes.
#pragma once

#include <QScrollArea>
#include <QScrollBar>

namespace qs::ui {

class StableScrollArea : public QScrollArea {
public:
    explicit StableScrollArea(QWidget* parent = nullptr) : QScrollArea(parent) {
        setWidgetResizable(true);
        setFocusPolicy(Qt::NoFocus);  // Clicking a button inside must not move the focus.
        setFrameShape(QFrame::NoFrame);
        setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        // Always show the scroll bar. Otherwise, showing it would rewrap the text, which could change whether the
        // scroll bar is needed.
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

}  // namespace qs::ui
