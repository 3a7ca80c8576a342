// The main window. There is one for the whole life of the application: its frame, the controls at the top right, the
// guide, presenter mode, and the Start, Compare and Clusters tabs. It shows one run at a time, through RunViews, which
// showRun() replaces. It does not depend on the backend, so it can show a live run or a static snapshot.
#pragma once

#include <QMainWindow>
#include <memory>

#include "app/common/strings/language_manager.h"
#include "app/gui/tabs/compare/shared_comparison.h"
#include "app/gui/tabs/learn/workshop_position.h"
#include "app/gui/window/preferences.h"
#include "app/gui/window/run_views.h"
#include "app/gui/window/theme_manager.h"

class QSplitter;

namespace qs::window {

class EnsembleControls;
class GuidePanel;
class PresenterMode;
class RunFiles;
class SettingsDialog;

class MainWindow : public QMainWindow {
    Q_OBJECT
public:
    /// `theme` and `language` must outlive the window. Call showRun() before the window processes any event.
    MainWindow(ThemeManager& theme, const LanguageManager& language);
    ~MainWindow() override;

    /// Replaces the run, and opens `page`. Shows any records that the run already has. Requires: everything in
    /// `context` lives until the next call of this function or of closeRun().
    void showRun(const WindowInfo& info, const model::ViewContext& context,
                 const QString& page = QStringLiteral("explore"));
    /// Deletes the views of the run. Call showRun() before the window processes another event.
    void closeRun();

    /// Opens a page, which is a tab or the "recipes" view of the Explore tab. If the run cannot have that view,
    /// opens the tab without it.
    void openPage(const QString& name);
    QString currentPage() const;
    void openCluster(const QString& name, const QString& tab);
    void showSettings();
    GuidePanel& showGuide();

    /// Shows the window with the geometry and the panel width that it had when it was last closed.
    void showAsSaved();
    /// Saves the geometry and the panels as they are outside presenter mode.
    void saveLayout();

    RunViews& runViews() const { return *m_views; }
    const WindowInfo& info() const { return m_views->info(); }
    const model::ViewContext& context() const { return m_views->context(); }
    /// Returns the lesson that is being played, or null.
    LessonState* lesson() const { return info().lesson.get(); }
    views::PlaybackController& playbackController() const { return m_views->playbackController(); }

    ui::WindowFrame& frame() { return *m_frame; }
    PresenterMode& presenterMode() { return *m_presenter; }
    const Preferences& preferences() const { return m_preferences; }
    EnsembleControls& ensembleControls() { return *m_ensembleControls; }
    RunFiles& runFiles() { return *m_files; }
    const std::shared_ptr<tabs::WorkshopPosition>& workshopPosition() const { return m_workshop; }

signals:
    /// Emitted when the views of a new run exist, but no tab is open yet. The receiver can add tabs.
    void runAdded();
    /// Emitted when showRun() has finished.
    void runShown();
    /// Emitted when the user tries to close the window. The receiver calls `onConfirmed` if the run can end.
    void closeRequested(const std::function<void()>& onConfirmed);
    /// Emitted when closeRequested() has been confirmed. With `restarts`, the user wants the application to start
    /// again.
    void closed(bool restarts);

protected:
    void closeEvent(QCloseEvent* event) override;

private:
    void addOwnTabs();
    QWidget* makeStartTab();
    void updateAppearance();
    void requestClose(bool restarts);

    ThemeManager& m_theme;
    const LanguageManager& m_language;
    Preferences m_preferences;
    model::LiveStatus m_status;  ///< The appearance and the notices of the tabs that do not show the run.
    tabs::SharedComparison m_comparison;
    const std::shared_ptr<tabs::WorkshopPosition> m_workshop = std::make_shared<tabs::WorkshopPosition>();
    QSplitter* m_panes;  ///< The frame, and the guide beside it.
    ui::WindowFrame* m_frame;
    RunFiles* m_files;
    PresenterMode* m_presenter;
    EnsembleControls* m_ensembleControls;
    GuidePanel* m_guide = nullptr;
    SettingsDialog* m_settings = nullptr;
    std::unique_ptr<RunViews> m_views;
    bool m_isClosing = false;  ///< Set while closed() is emitted, so that close events are accepted.
};

}  // namespace qs::window
