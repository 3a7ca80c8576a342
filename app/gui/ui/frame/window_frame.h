// Lays out the main window. The tabs, the main view, the sidebar and the panels are at the top. The caption, the
// control bar and the time bar have fixed positions below them. The frame only arranges widgets and does not depend on
// the ensemble or the trace.
#pragma once

#include <QList>
#include <QTimer>
#include <QWidget>

#include "app/gui/ui/frame/caption_bar.h"
#include "app/gui/ui/frame/frame_body.h"
#include "app/gui/ui/frame/tab.h"

class QMenuBar;

namespace qs::ui {

class TabStrip;

class WindowFrame : public QWidget {
    Q_OBJECT
public:
    static constexpr int TimeBarHeight = 52;  ///< Height of the time bar in unscaled pixels.

    /// Takes ownership of the three widgets. The focus proxy of `timeBar` is the timeline, which gets TimeBarHeight.
    WindowFrame(CaptionBar* captionBar, QWidget* playbackControls, QWidget* timeBar, QWidget* parent = nullptr);

    void setPanels(const QList<Panel>& panels) { m_body->setPanels(panels); }
    void addTab(const Tab& tab);
    void setCornerWidget(QWidget* corner);
    /// Adds a bar that can appear at any time. Above the controls, it never moves a button away from the pointer.
    void addBarAboveControls(QWidget* bar);
    /// Adds a bar below all others. It is visible on every tab and in presenter mode, unless it hides itself.
    void setFooter(QWidget* footer);
    /// Moves the notice from the tab strip to the free end of the menu bar, which has more space.
    void showNoticesIn(QMenuBar& menuBar);

    const QList<Tab>& tabs() const { return m_tabs; }
    /// Opens the tab, creating its view on first use.
    void open(int index);
    /// Opens the named tab, which must exist.
    void open(const QString& name) { open(indexOf(name)); }
    /// Reports whether the current tab now shows the ensemble, and whether it needs the caption and the time bar.
    void setEnsembleShown(bool shown, bool hasTimeBar);
    /// Changes Tab::allowsOverlays of the named tab.
    void setOverlaysAllowed(const QString& name, bool allowed);
    int currentIndex() const { return m_current; }
    const Tab& currentTab() const { return m_tabs.at(m_current); }
    /// Returns the main view of the current tab.
    QWidget* currentView() const { return m_views.at(m_current); }
    /// Returns the main view of the named tab, creating it if necessary. The name must be valid.
    QWidget* view(const QString& name);
    PanelColumn& panelColumn() { return m_body->panelColumn(); }
    FrameBody& body() { return *m_body; }
    NavigationRail& rail() { return m_body->rail(); }

    /// Turns presenter mode on or off. Presenter mode hides everything but the main view and the caption.
    void setPresenterMode(bool on);
    /// In presenter mode, shows the tabs at the top, or the controls and the time bar at the bottom, for a few seconds.
    void revealBars(Qt::Edges edges = Qt::TopEdge | Qt::BottomEdge);
    /// Reveals the bars of the edge that the pointer reaches, and keeps them visible while it moves over them.
    void trackPointer(QPoint position);
    /// Shows a notice that is unrelated to the events of the run. An empty string clears it.
    void setNotice(const QString& message);

signals:
    void tabOpened(const qs::ui::Tab& tab);
    void exitPresenterModeRequested();
    void noticeCloseRequested();

protected:
    /// Moves through the tabs, the main view, the large buttons, the caption, the playback controls, the time bar, the
    /// sidebar, the open panels and the footer.
    bool focusNextPrevChild(bool next) override;
    bool event(QEvent* event) override;

private:
    int indexOf(const QString& name) const;
    void ensureView(int index);
    void updateTimelineHeight();
    void updateBarVisibility();
    void placeOverlays();

    TabStrip* m_tabStrip;
    FrameBody* m_body;
    CaptionBar* m_captionBar;
    QWidget* m_buttonArea;  ///< Holds the button rows. Only one row is visible at a time.
    QWidget* m_playbackControls;
    QWidget* m_timeBar;
    QWidget* m_upperBar = nullptr;
    QWidget* m_footer = nullptr;
    QWidget* m_lowerBars;  ///< The control bar and the time bar.
    QTimer m_revealTimer;  ///< Hides the revealed bars.
    Qt::Edges m_revealedEdges;
    QList<Tab> m_tabs;
    QList<QWidget*> m_views;
    /// The button row of each tab. An entry is null if the tab has no row or its row has not been created yet.
    QList<QWidget*> m_rows;
    int m_current = -1;
    bool m_presenterMode = false;
};

}  // namespace qs::ui
