#include "app/gui/window/start_controller.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/built_in_scenarios.h"
#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/tabs/start/start_page.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/window/guide_panel.h"
#include "app/gui/window/run_files.h"
#include "app/gui/window/workshop_controller.h"

#if QS_LOCAL_CLUSTERS
#include "app/gui/tabs/clusters/cluster_monitor.h"
#endif

namespace qs::window {

namespace {

/// Keeps the next lesson and the Continue row of a page up to date. The page owns this object.
class StartContent : public QObject {
    Q_DECLARE_TR_FUNCTIONS(StartContent)
public:
    StartContent(tabs::StartPage& page, RunFiles& files, std::function<void(const QString&)> showCluster)
        : QObject(&page), m_page(page), m_files(files), m_showCluster(std::move(showCluster)) {
        std::erase_if(m_lessons, [](const backend::BuiltInScenario& each) { return each.pageCount == 0; });
        connect(&page, &tabs::StartPage::lessonRequested, this, [this] { openLesson(m_lessons.at(nextLesson())); });
        connect(&files, &RunFiles::recentFilesChanged, this, [this] { refresh(); });
#if QS_LOCAL_CLUSTERS
        connect(new tabs::ClusterMonitor(page), &tabs::ClusterMonitor::clustersRead, this,
                [this](const QList<cluster::ClusterStatus>& all) {
                    QStringList running;
                    for (const cluster::ClusterStatus& each : all)
                        if (each.state == cluster::Cluster::State::Running) running << each.name;
                    if (std::exchange(m_clusters, running) != running) refresh();
                });
#endif
        ui::onEvent(&page, QEvent::Show, [this] { refresh(); });
    }

private:
    static bool isCompleted(const backend::BuiltInScenario& lesson) {
        return std::cmp_greater_equal(tabs::completedPageCount(lesson.file), lesson.pageCount);
    }

    /// Returns the index of the first unfinished lesson, or 0 if all are complete.
    std::size_t nextLesson() const {
        const auto next = std::ranges::find_if_not(m_lessons, isCompleted);
        return next == m_lessons.end() ? 0 : static_cast<std::size_t>(next - m_lessons.begin());
    }

    void openLesson(const backend::BuiltInScenario& lesson) {
        const int page = tabs::pageToResume(lesson.file, static_cast<int>(lesson.pageCount));
        m_files.openScenarioFile(lesson.file, /*replay=*/false, static_cast<std::size_t>(page));
    }

    void refresh() {
        QList<tabs::ContinueEntry> entries;
        const auto lesson = std::ranges::find(m_lessons, tabs::lastOpenedLesson(), &backend::BuiltInScenario::file);
        if (lesson != m_lessons.end() && !isCompleted(*lesson)) {
            const QString step =
                tr("step %1 of %2").arg(tabs::completedPageCount(lesson->file) + 1).arg(lesson->pageCount);
            entries.append({ui::Icon::Book, translated(lesson->name), step, [this, lesson] { openLesson(*lesson); }});
        }

        for (const QString& name : m_clusters)
            entries.append({ui::Icon::Servers, name, tr("running"), std::bind_front(m_showCluster, name)});

        QStringList names = uniqueDisplayNames(toStringList(m_files.recentFiles(), &RecentFile::path));
        for (const RecentFile& file : m_files.recentFiles()) {
            QString name = names.takeFirst();
            if (name.endsWith(u".scenario")) name.truncate(name.lastIndexOf(u'.'));
            entries.append(
                {ui::Icon::Topology, name, descriptionOf(file), [this, file] { m_files.openRecentFile(file); }});
        }

        m_page.setContinueEntries(entries);
        m_page.setNextLesson(static_cast<int>(nextLesson()) + 1);
    }

    static QString descriptionOf(const RecentFile& file) {
        if (file.path.endsWith(u".qsrec")) return tr("recording");
        if (!file.isSavedRun) return tr("scenario");
        if (file.durationSeconds == 0) return tr("run");
        return tr("run, %1").arg(durationText(VirtualTime::ofMs(1000 * file.durationSeconds)));
    }

    tabs::StartPage& m_page;
    RunFiles& m_files;
    const std::function<void(const QString&)> m_showCluster;
    std::vector<backend::BuiltInScenario> m_lessons = backend::listBuiltInScenarios();
    QStringList m_clusters;  ///< The names of the running clusters.
};

}  // namespace

tabs::LearnHooks makeLearnHooks(RunFiles& files, const std::function<QWidget*()>& makeView) {
    const auto list = [] {
        QList<tabs::LessonEntry> out;
        const QHash<QString, QString> keywords = searchKeywords();
        for (const backend::BuiltInScenario& each : backend::listBuiltInScenarios()) {
            QStringList terms;
            for (const LessonTerm& term : each.terms)
                terms << translated(term.name);
            if (terms.isEmpty()) terms << translated(each.name);

            QFile file(each.file);
            const QString text = file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
            out.append({translated(each.question), each.file, static_cast<int>(each.pageCount), each.chapter, terms,
                        translated(each.name) + u' ' + keywords.value(each.file), each.isExercise, text});
        }

        // The workshops come between the path and the demos.
        const qsizetype pathLength = std::ranges::count_if(out, &tabs::LessonEntry::isLesson);
        const QList<tabs::Workshop> workshops = builtInWorkshops();
        for (qsizetype index = 0; index < workshops.size(); ++index)
            out.insert(pathLength + index, {.question = workshops[index].title,
                                            .chapter = QStringLiteral("workshops"),
                                            .workshopMinutes = workshops[index].minutes(),
                                            .workshop = index});
        // The notes of the workshops give away the answers.
        for (const tabs::LessonEntry& section : GuidePanel::sections())
            if (!section.filePath.startsWith(u"/workshops.md")) out << section;
        return out;
    };

    const auto open = [&files](const QString& file, int page) {
        files.openScenarioFile(file, /*replay=*/false, static_cast<std::size_t>(page));
    };

    tabs::LearnHooks out{list, open, makeView, {}};
    out.setUpState = [&files] { files.promptForGivenState(); };
    return out;
}

tabs::StartPage* makeStartPage(RunFiles& files, const std::function<void(const QString&)>& showCluster) {
    auto* page = new tabs::StartPage;
    new StartContent(*page, files, showCluster);

    QObject::connect(page, &tabs::StartPage::ensembleRequested, &files, [&files](Protocol protocol) {
        simulator::SimulatorConfig config;
        config.protocol = protocol;
        files.startSimulator(config);
    });

    QObject::connect(page, &tabs::StartPage::localClusterRequested, &files, &RunFiles::defaultClusterRequested);
    QObject::connect(page, &tabs::StartPage::faultTestRequested, &files, &RunFiles::faultTestRequested);
    QObject::connect(page, &tabs::StartPage::connectRequested, &files, &RunFiles::connectDialogRequested);
    QObject::connect(page, &tabs::StartPage::openFileRequested, &files, &RunFiles::promptForFile);
    return page;
}

}  // namespace qs::window
