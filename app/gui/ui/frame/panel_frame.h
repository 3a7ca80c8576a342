// The frame around an open panel, with a title and buttons to close the panel or move it to a separate window.
#pragma once

#include <QWidget>

class QAbstractButton;
class QLabel;
class QScrollArea;

namespace qs::ui {

class PanelFrame : public QWidget {
    Q_OBJECT
public:
    /// Takes ownership of `content`.
    PanelFrame(const QString& name, const QString& title, QWidget* content);

    const QString& name() const { return m_name; }
    QWidget* content() const { return m_content; }
    /// Releases the content so that another widget can embed it.
    QWidget* releaseContent();
    /// Moves the content back into this frame.
    void reclaimContent();
    /// Returns the height needed to show the whole panel.
    int requiredHeight() const { return m_header->height() + m_content->minimumSizeHint().height(); }
    /// If `on` is true, turns the frame into a window next to (or on top of) the window of `owner`. Otherwise, makes
    /// the frame a hidden child of `owner`.
    void setFloating(bool on, QWidget* owner);

signals:
    void closeRequested();
    void floatRequested();
    /// Emitted when Esc is pressed and no widget in the panel handles it. A floating panel also activates the main
    /// window.
    void focusReleased();

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void closeEvent(QCloseEvent* event) override;

private:
    void updateAppearance();

    const QString m_name;
    QWidget* m_header;
    QLabel* m_title;
    QAbstractButton* m_floatButton;
    QAbstractButton* m_closeButton;
    QScrollArea* m_scroll;
    QWidget* m_content;
};

}  // namespace qs::ui
