#include "app/shell/start_controller.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/built_in_scenarios.h"
#include "app/model/store/text.h"
#include "app/shell/guide_window.h"
#include "app/shell/run_files.h"
#include "app/workspaces/clusters/cluster_monitor.h"
#include "app/workspaces/learn/lesson_progress.h"
#include "app/workspaces/start/start_page.h"

namespace qs::app {

namespace {

class StartContentBuilder {
    Q_DECLARE_TR_FUNCTIONS(StartContentBuilder)
public:
    static StartPageContent content(const QList<RecentFile>& recent) {
        StartPageContent out;
        const QHash<QString, QString> topics = searchKeywords();
        for (const BuiltInScenario& each : listBuiltInScenarios()) {
            const int pages = static_cast<int>(each.pageCount);
            const int done = pages > 0 ? completedPageCount(each.file) : 0;
            out.builtInScenarios.append({translated(each.question), translated(each.name), each.file,
                                         topics.value(each.file), pages, progressText(done, pages),
                                         done > 0 && done >= pages});
        }
        const QStringList paths = toStringList(recent, &RecentFile::path);
        const QStringList names = uniqueDisplayNames(paths);
        for (qsizetype i = 0; i < recent.size(); ++i) {
            QString name = names.at(i);
            if (name.endsWith(u".scenario")) name.chop(9);
            out.recentFiles.append({name, descriptionOf(recent.at(i)), paths.at(i)});
        }
        return out;
    }

private:
    static QString descriptionOf(const RecentFile& file) {
        constexpr qint64 Minute = 60;
        if (file.path.endsWith(u".qsrec") || file.path.endsWith(u".trace")) return tr("recording");
        if (!file.isSavedRun) return tr("scenario");
        if (file.durationSeconds == 0) return tr("run");
        if (file.durationSeconds < Minute) return tr("run, %1 s").arg(file.durationSeconds);
        return tr("run, %1 min").arg((file.durationSeconds + Minute / 2) / Minute);
    }
};

}  // namespace

LearnHooks makeLearnHooks(RunFiles& files, const std::function<QWidget*()>& makeView, const Workspace& lockWorkspace) {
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
    return {list, open, makeView, lockWorkspace, openGuide};
}

StartPage* makeStartPage(RunFiles& files) {
    auto* page = new StartPage(StartContentBuilder::content(files.recentFiles()));
    QObject::connect(page, &StartPage::scenarioSelected, &files, [&files](const QString& file) {
        const auto scenario = readScenario(file);
        const int pages = scenario ? static_cast<int>(lessonPages(*scenario).size()) : 0;
        files.openScenarioFile(file, false, static_cast<std::size_t>(pageToResume(file, pages)));
    });
    QObject::connect(page, &StartPage::fileSelected, &files, [&files](const QString& path) {
        const auto recent = files.recentFiles();
        const auto file = std::ranges::find(recent, path, &RecentFile::path);
        if (file != recent.end()) files.openRecentFile(*file);
    });
    QObject::connect(page, &StartPage::ensembleRequested, &files, &RunFiles::startSimulator);
    QObject::connect(page, &StartPage::paxosEnsembleRequested, &files, &RunFiles::startPaxos);
    QObject::connect(page, &StartPage::customEnsembleRequested, &files, &RunFiles::promptForNewEnsemble);
    QObject::connect(page, &StartPage::localClusterRequested, &files, &RunFiles::startDefaultCluster);
    QObject::connect(page, &StartPage::customClusterRequested, &files, [&files] { files.promptForLocalCluster(); });
    QObject::connect(new ClusterMonitor(*page), &ClusterMonitor::clustersRead, page,
                     [page](const QList<ClusterStatus>& all) {
                         QStringList running;
                         for (const ClusterStatus& each : all)
                             if (each.state == Cluster::State::Running) running << each.name;
                         page->setRunningClusters(running);
                     });
    QObject::connect(page, &StartPage::connectRequested, &files, &RunFiles::connectDialogRequested);
    QObject::connect(&files, &RunFiles::recentFilesChanged, page,
                     [page, &files] { page->setContent(StartContentBuilder::content(files.recentFiles())); });
    QObject::connect(page, &StartPage::openFileRequested, &files, [&files] { files.promptForFile(); });
    return page;
}

}  // namespace qs::app
