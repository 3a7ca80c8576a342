// The column beside the picture with the open panels: one, or two below each other. A panel can also have a window of
// its own. Each panel is made at its first opening, and then kept.
#pragma once

#include <QList>
#include <QWidget>

#include "app/ui/frame/panel.h"

class QSplitter;

namespace qs::app {

class PanelFrame;

class PanelColumn : public QWidget {
    Q_OBJECT
public:
    explicit PanelColumn(QWidget* parent);

    void setPanels(const QList<Panel>& panels) { m_panels = panels; }
    const QList<Panel>& panels() const { return m_panels; }

    /// The panel of that name, which is made if it was never open. Requires: there is such a panel.
    QWidget* panel(const QString& name);
    /// The same panel, for a picture that takes it as its child. The column takes it back when it is opened here.
    QWidget* releasePanel(const QString& name);
    /// True: there is a panel of that name, and it can be opened.
    bool isAvailable(const QString& name) const;
    /// True: the panel was made.
    bool isCreated(const QString& name) const { return frameOf(name) != nullptr; }
    /// Opens the panel alone, and gives it the keyboard if `focus`. A panel that is not offered stays closed.
    void open(const QString& name, bool focus = false);
    /// Handles a click on the rail: opens the panel alone, or closes it if it is open alone. `second`: opens it below
    /// the open panel instead, or closes it if it is open.
    void toggle(const QString& name, bool stacked);
    void closeAll();
    /// Puts exactly these panels into the column. A panel that has a window of its own keeps it, unless it is among
    /// them. If the keyboard was in a panel that goes, the opened panel gets it, or focusReleased() is emitted if none
    /// is open.
    void setOpenPanels(const QStringList& names);
    /// Names of the panels in the column, from top to bottom.
    QStringList openPanels() const;

signals:
    void changed();
    /// The user leaves a panel with Esc, or closes the panel that has the keyboard.
    void focusReleased();
    /// The panel has a window of its own now.
    void windowOpened(QWidget* window);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    PanelFrame* frameOf(const QString& name) const;
    PanelFrame* ensureFrame(const QString& name);
    void distributeHeight();
    bool closesFocusedPanel(const QStringList& names) const;
    void focusPanel(const QString& name);

    QList<Panel> m_panels;
    QList<PanelFrame*> m_frames;
    QSplitter* m_split;
};

}  // namespace qs::app
