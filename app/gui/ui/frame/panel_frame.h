// Holds one panel, in the column or as a separate window. A panel that does not fit scrolls instead of being squeezed.
#pragma once

#include <QScrollArea>

namespace qs::ui {

class PanelFrame : public QScrollArea {
    Q_OBJECT
public:
    /// Takes ownership of `content`.
    PanelFrame(const QString& title, QWidget* content, QWidget* parent);

    QWidget* content() const { return m_content; }
    /// Releases the content so that another widget can embed it.
    QWidget* releaseContent();
    /// Moves the content back into this frame.
    void reclaimContent();
    /// Turns the frame into a window next to, or on top of, the window of its parent.
    void detach();
    /// Turns a detached frame back into a hidden child of its parent.
    void dock();

signals:
    /// Emitted when Esc is pressed and no widget in the panel handles it. A detached panel also activates the main
    /// window.
    void focusReleased();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    QWidget* m_content;
};

}  // namespace qs::ui
