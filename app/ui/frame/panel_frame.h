// The frame of an open panel: its title, and buttons that close it or give it a window of its own.
#pragma once

#include <QWidget>

class QAbstractButton;
class QScrollArea;

namespace qs::app {

class PanelFrame : public QWidget {
    Q_OBJECT
public:
    /// Takes the content as its child.
    PanelFrame(const QString& name, const QString& title, QWidget* content);

    const QString& name() const { return m_name; }
    QWidget* content() const { return m_content; }
    /// Gives the content to another widget, which takes it as its child.
    QWidget* releaseContent();
    bool isContentReleased() const;
    /// Shows the content here again.
    void reclaimContent();
    /// Height in which the panel shows all of its parts.
    int requiredHeight() const { return m_header->height() + m_content->minimumSizeHint().height(); }
    /// `on`: the frame becomes a window beside that of `home`, or over it. Off: it becomes a hidden child of `home`.
    void setFloating(bool on, QWidget* owner);

signals:
    void closeRequested();
    void floatRequested();
    /// Esc was pressed, and nothing in the panel had a use for it. A panel in its own window closes that window
    /// instead.
    void focusReleased();

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void updateAppearance();

    const QString m_name;
    QWidget* m_header;
    QWidget* m_title;
    QAbstractButton* m_window;
    QAbstractButton* m_close;
    QScrollArea* m_scroll;
    QWidget* m_content;
};

}  // namespace qs::app
