// Scroll area whose widget fills the width and has word-wrapped text. QScrollArea handles a change of the widget's size
// at once. Narrower text is higher, so handling one change can cause another without end. Here, a change during the
// handling waits for the next event.
#pragma once

#include <QScrollArea>
#include <QScrollBar>

namespace qs::app {

class StableScrollArea : public QScrollArea {
public:
    explicit StableScrollArea(QWidget* parent = nullptr) : QScrollArea(parent) {
        setWidgetResizable(true);
        setFocusPolicy(Qt::NoFocus);  // a click on a button in it leaves the keyboard where it was
        setFrameShape(QFrame::NoFrame);
        setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        // A scroll bar shown only as needed would make the text narrower and so higher, which changes the need for it.
        setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
    }

    /// Margins for the content of a panel: the scroll bar stands in the right one.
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
