#include "app/shell/start_controller.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/built_in_scenarios.h"
#include "app/model/store/text.h"
#include "app/shell/guide_window.h"
#include "app/shell/run_files.h"
#include "app/ui/style/event_watcher.h"
#include "app/workspaces/learn/lesson_progress.h"
#include "app/workspaces/start/start_page.h"

#if QS_LOCAL_CLUSTERS
#include "app/workspaces/clusters/cluster_monitor.h"
#endif

namespace qs::app {

namespace {

/// Keeps the next lesson and the Continue row of a page up to date. The page owns this object.
class StartContent : public QObject {
    Q_DECLARE_TR_FUNCTIONS(StartContent)
public:
    StartContent(StartPage& page, RunFiles& files, std::function<void(const QString&)> showCluster)
        : QObject(&page), m_page(page), m_files(files), m_showCluster(std::move(showCluster)) {
        std::erase_if(m_lessons, [](const BuiltInScenario& each) { return each.pageCount == 0; });
        connect(&page, &StartPage::lessonRequested, this, [this] { openLesson(m_lessons.at(nextLesson())); });
        connect(&files, &RunFiles::recentFilesChanged, this, [this] { refresh(); });
#if QS_LOCAL_CLUSTERS
        connect(new ClusterMonitor(page), &ClusterMonitor::clustersRead, this, [this](const QList<ClusterStatus>& all) {
            QStringList running;
            for (const ClusterStatus& each : all)
                if (each.state == Cluster::State::Running) running << each.name;
            if (std::exchange(m_clusters, running) != running) refresh();
        });
#endif
        onEvent(&page, QEvent::Show, [this] { refresh(); });
    }

private:
    static bool isCompleted(const BuiltInScenario& lesson) {
        return std::cmp_greater_equal(completedPageCount(lesson.file), lesson.pageCount);
    }

    /// Returns the index of the first unfinished lesson, or 0 if all are complete.
    std::size_t nextLesson() const {
        const auto next = std::ranges::find_if_not(m_lessons, isCompleted);
        return next == m_lessons.end() ? 0 : static_cast<std::size_t>(next - m_lessons.begin());
    }

    void openLesson(const BuiltInScenario& lesson) {
        const int page = pageToResume(lesson.file, static_cast<int>(lesson.pageCount));
        m_files.openScenarioFile(lesson.file, false, static_cast<std::size_t>(page));
    }

    void refresh() {
        QList<ContinueEntry> entries;
        const auto lesson = std::ranges::find(m_lessons, lastOpenedLesson(), &BuiltInScenario::file);
        if (lesson != m_lessons.end() && !isCompleted(*lesson)) {
            const QString step = tr("step %1 of %2").arg(completedPageCount(lesson->file) + 1).arg(lesson->pageCount);
            entries.append({Icon::Book, translated(lesson->name), step, [this, lesson] { openLesson(*lesson); }});
        }
        for (const QString& name : m_clusters)
            entries.append({Icon::Servers, name, tr("running"), std::bind_front(m_showCluster, name)});
        QStringList names = uniqueDisplayNames(toStringList(m_files.recentFiles(), &RecentFile::path));
        for (const RecentFile& file : m_files.recentFiles()) {
            QString name = names.takeFirst();
            if (name.endsWith(u".scenario")) name.chop(9);
            entries.append({Icon::Topology, name, descriptionOf(file), [this, file] { m_files.openRecentFile(file); }});
        }
        m_page.setContinueEntries(entries);
        m_page.setNextLesson(static_cast<int>(nextLesson()) + 1);
    }

    static QString descriptionOf(const RecentFile& file) {
        constexpr qint64 Minute = 60;
        if (file.path.endsWith(u".qsrec")) return tr("recording");
        if (!file.isSavedRun) return tr("scenario");
        if (file.durationSeconds == 0) return tr("run");
        if (file.durationSeconds < Minute) return tr("run, %1 s").arg(file.durationSeconds);
        return tr("run, %1 min").arg((file.durationSeconds + Minute / 2) / Minute);
    }

    StartPage& m_page;
    RunFiles& m_files;
    const std::function<void(const QString&)> m_showCluster;
    std::vector<BuiltInScenario> m_lessons = listBuiltInScenarios();
    QStringList m_clusters;  ///< The names of the running clusters.
};

}  // namespace

LearnHooks makeLearnHooks(RunFiles& files, const std::function<QWidget*()>& makeView, const ViewFactory& lockView) {
    const auto list = [] {
        QList<LessonEntry> out;
        const QHash<QString, QString> keywords = searchKeywords();
        for (const BuiltInScenario& each : listBuiltInScenarios()) {
            QStringList terms;
            for (const LessonTerm& term : each.terms)
                terms << translated(term.name);
            if (terms.isEmpty()) terms << translated(each.name);
            out.append({translated(each.question), each.file, static_cast<int>(each.pageCount), each.chapter, terms,
                        translated(each.name) + u' ' + keywords.value(each.file)});
        }
        return out + GuideWindow::sections();
    };
    const auto open = [&files](const QString& file, int page) {
        files.openScenarioFile(file, false, static_cast<std::size_t>(page));
    };
    const auto openGuide = [&files](const QString& link, const QString& search) {
        auto* guide = new GuideWindow(qobject_cast<QWidget*>(files.parent()));
        guide->setAttribute(Qt::WA_DeleteOnClose);
        guide->show();
        guide->showSection(link, search);
    };
    return {list, open, makeView, lockView, openGuide};
}

StartPage* makeStartPage(RunFiles& files, const std::function<void(const QString&)>& showCluster) {
    auto* page = new StartPage;
    new StartContent(*page, files, showCluster);
    QObject::connect(page, &StartPage::ensembleRequested, &files, [&files](Protocol protocol) {
        simulator::SimulatorConfig config;
        config.protocol = protocol;
        files.startSimulator(config);
    });
    QObject::connect(page, &StartPage::localClusterRequested, &files, &RunFiles::defaultClusterRequested);
    QObject::connect(page, &StartPage::faultTestRequested, &files, &RunFiles::faultTestRequested);
    QObject::connect(page, &StartPage::connectRequested, &files, &RunFiles::connectDialogRequested);
    QObject::connect(page, &StartPage::openFileRequested, &files, &RunFiles::promptForFile);
    return page;
}

}  // namespace qs::app
