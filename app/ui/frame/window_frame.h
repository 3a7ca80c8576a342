// The frame of the window: tabs, picture, rail and panels, and below them always in the same places the sentence, the
// large buttons and the time. It knows no ensemble and no trace: the shell fills it.
#pragma once

#include <QList>
#include <QWidget>

#include "app/ui/frame/caption_bar.h"
#include "app/ui/frame/frame_body.h"
#include "app/ui/frame/workspace.h"

class QVBoxLayout;

namespace qs::app {

class TabStrip;

class WindowFrame : public QWidget {
    Q_OBJECT
public:
    static constexpr int TimeBarHeight = 88;  ///< height of the row with the time, in pixels, to be scaled
    static constexpr int CompactTimeBarHeight = 72;
    static constexpr int CompactWindowHeight = 800;  ///< a window of less height has lower bars
    static constexpr int MinDiagramHeight = 160;     ///< least height of the lanes, and their height at first
    static constexpr int DefaultDiagramHeight = 240;

    /// Takes its children: `sentence`; `time`, the row with the time; and `lanes`, which opens above that row.
    WindowFrame(CaptionBar* captionBar, QWidget* diagram, QWidget* timeBar, QWidget* parent = nullptr);

    void setPanels(const QList<Panel>& panels) { m_body->setPanels(panels); }
    void addWorkspace(const Workspace& workspace);
    void setCorner(QWidget* corner);

    const QList<Workspace>& workspaces() const { return m_workspaces; }
    /// Opens the workspace, and makes its picture at the first time.
    void open(int workspace);
    /// Requires: there is a workspace of that name.
    void open(const QString& name) { open(indexOf(name)); }
    int current() const { return m_current; }
    /// The picture of the open workspace.
    QWidget* currentView() const { return m_views.at(m_current); }
    /// The picture of the workspace of that name, which is made if it was never open. Requires: there is such a
    /// workspace.
    QWidget* view(const QString& name);
    PanelColumn& panels() { return m_body->panels(); }
    FrameBody& body() { return *m_body; }
    Rail& rail() { return m_body->rail(); }

    /// Height of the lanes in pixels, which the user drags at their upper edge; 0: they are closed.
    int diagramHeight() const { return m_diagramHeight; }
    /// Less than half the least height closes them. They never take more than the picture can spare.
    void setDiagramHeight(int pixels);
    void toggleDiagram() { setDiagramHeight(m_diagramHeight > 0 ? 0 : defaultDiagramHeight()); }
    /// `on`: the window is shown to an audience, without tabs, rail and panels. Notices, and a button that leaves the
    /// stage, stand in the place of the tabs.
    void setPresenterMode(bool on);
    /// Shows a sentence that is about no event of the run; empty: there is none.
    void setNotice(const QString& message);

signals:
    void diagramToggled(bool open);
    void opened(const qs::app::Workspace& workspace);
    void exitPresenterModeRequested();
    void noticeCloseRequested();

protected:
    bool event(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    int indexOf(const QString& name) const;
    void ensureView(int workspace);
    /// The Tab key goes from the picture to the large buttons, the sentence, the time, the rail and the open panels.
    void updateTabOrder();
    void setBarHeights();
    void updateBarVisibility();
    static int defaultDiagramHeight();

    QVBoxLayout* m_column;
    TabStrip* m_tabs;
    FrameBody* m_body;
    CaptionBar* m_captionBar;
    QWidget* m_buttonArea;  ///< holds the rows of large buttons, of which one is shown
    Grip* m_diagramGrip;
    QWidget* m_diagram;
    QWidget* m_timeBar;
    QList<Workspace> m_workspaces;
    QList<QWidget*> m_views;
    QList<QWidget*> m_rows;  ///< row of large buttons of each workspace; null: none, or not made yet
    int m_current = -1;
    int m_diagramHeight = 0;
    int m_dragHeight = 0;  ///< height of the lanes as the mouse wants it
    bool m_presenterMode = false;
};

}  // namespace qs::app
