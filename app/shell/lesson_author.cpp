#include "app/shell/lesson_author.h"

#include <QClipboard>
#include <QFutureWatcher>
#include <QGuiApplication>

#include "app/common/async.h"
#include "app/common/plain_error.h"
#include "app/common/web_site.h"
#include "app/model/store/text.h"
#include "app/shell/ensemble_actions.h"
#include "app/shell/main_window.h"
#include "app/shell/run_files.h"
#include "app/shell/run_link.h"
#include "app/ui/widgets/builders.h"
#include "app/workspaces/authoring/goal_dialog.h"
#include "app/workspaces/authoring/lesson_assembly.h"
#include "app/workspaces/authoring/lesson_dialog.h"
#include "app/workspaces/authoring/question_dialog.h"

namespace qs::shell {

namespace {

/// Returns the last page before a goal at `moment`, or nullopt. The goal cannot start before the end of that page.
std::optional<workspaces::DraftPage> previousPage(const std::vector<workspaces::DraftPage>& pages,
                                                  const Cursor& moment) {
    std::optional<workspaces::DraftPage> out;
    for (const workspaces::DraftPage& page : pages)
        if (workspaces::isEarlier(page.start(), moment)) out = page;
    return out;
}

}  // namespace

LessonAuthor::LessonAuthor(const BranchController& branches, model::Run& run, model::LiveStatus& live,
                           RunSource requestRun)
    : m_branches(branches), m_run(run), m_live(live), m_requestRun(std::move(requestRun)) {
    connect(&branches, &BranchController::forked, this, &LessonAuthor::onForked);
    connect(&branches, &BranchController::removed, this, &LessonAuthor::onBranchRemoved);
}

void LessonAuthor::setWindow(MainWindow& window) {
    m_window = &window;
    reportUnsavedPages();

    EnsembleActions& actions = window.ensembleActions();
    const auto addPage = [this, &actions](const decltype(DraftPage::content)& content) {
        actions.pauseWhileOpen(*openPage({displayedMoment(m_run.index), content}, std::nullopt, *m_window));
    };
    connect(&actions, &EnsembleActions::questionRequested, this, [addPage] { addPage(scenario::AskQuestion()); });
    connect(&actions, &EnsembleActions::goalRequested, this, [addPage] { addPage(workspaces::DraftGoal()); });
    connect(&actions, &EnsembleActions::lessonDraftRequested, this, &LessonAuthor::showDraft);
}

template <class Value, class Work>
void LessonAuthor::withRun(QObject& context, const Work& work,
                           const std::function<void(const Result<Value>&)>& onDone) {
    if (!m_live.failureReason().isEmpty()) return onDone(plainError(m_live.failureReason()));
    if (m_live.branches().mode() != model::BranchState::Mode::Ready)
        return onDone(plainError(EnsembleActions::tr("Wait until the lesson or the replay has ended.")));

    const auto workOn = [work](const QString& text) -> Result<Value> {
        try {
            const Result<backend::RunActions> run = workspaces::readRun(text.toStdString());
            QS_TRY(run);
            return work(*run);
        } catch (const CheckFailed& failure) {
            return Error{{}, std::string(failure.what())};
        }
    };

    using Outcome = std::shared_ptr<const Result<Value>>;
    const QPointer watcher(new QFutureWatcher<Outcome>(&context));
    connect(watcher, &QFutureWatcherBase::finished, &context, [watcher, onDone] {
        watcher->deleteLater();
        onDone(*watcher->result());
    });
    m_requestRun([watcher, workOn](const QString& text) {
        if (!watcher) return;
        watcher->setFuture(runAsync([workOn, text] { return std::make_shared<const Result<Value>>(workOn(text)); }));
    });
}

void LessonAuthor::assemble(const workspaces::LessonDraft& draft, QObject& context,
                            const std::function<void(const Result<std::string>&)>& onDone) {
    std::string title = draft.title();
    if (title.empty()) title = workspaces::LessonDialog::defaultTitle().toStdString();

    const auto work = [title, recap = draft.recap(), pages = draft.pagesOf(branch())](const backend::RunActions& run) {
        return workspaces::assembleLesson(run, title, recap, pages);
    };
    withRun<std::string>(context, work, onDone);
}

// --- Pages ---------------------------------------------------------------------------------------------------------

workspaces::PageDialog* LessonAuthor::openPage(const DraftPage& page, Index index, QWidget& parent) {
    workspaces::PageDialog* dialog =
        page.goal() ? makeGoalDialog(page, index, parent) : new workspaces::QuestionDialog(page, &parent);
    connect(dialog, &workspaces::PageDialog::submitted, this,
            [this, dialog, index](const DraftPage& entered) { submitPage(*dialog, entered, index); });

    ui::openDialog(dialog);
    return dialog;
}

workspaces::PageDialog* LessonAuthor::makeGoalDialog(const DraftPage& page, Index index, QWidget& parent) {
    workspaces::LessonDraft others = m_draft;
    if (index) others.remove(*index);
    const std::optional<DraftPage> previous = previousPage(others.pagesOf(branch()), page.moment);
    const Cursor earliest = previous ? previous->moment : Cursor();
    const bool followsQuestion = previous && !previous->goal();

    using Starts = std::vector<workspaces::GoalStart>;
    auto* dialog = new workspaces::GoalDialog(page, m_run.index.settings().protocol, &parent);
    const auto find = [earliest, moment = page.moment](const backend::RunActions& run) {
        return workspaces::findGoalStarts(run, earliest, moment);
    };
    withRun<Starts>(*dialog, find, [dialog, followsQuestion](const Result<Starts>& starts) {
        if (!starts) return dialog->showProgress(model::translated(starts.error()));
        dialog->setStarts(*starts, workspaces::suggestedStart(*starts, followsQuestion));
    });
    return dialog;
}

void LessonAuthor::submitPage(workspaces::PageDialog& dialog, const DraftPage& page, Index index) {
    workspaces::LessonDraft changed = m_draft;
    if (index) {
        changed.replace(*index, page, branch());
    } else {
        changed.add(page, branch());
    }

    assemble(changed, dialog, [this, &dialog, changed, index](const Result<std::string>& lesson) {
        if (!dialog.isVisible()) return;  // The author has canceled.
        if (!lesson) return dialog.showProblem(model::translated(lesson.error()));

        m_draft = changed;
        reportUnsavedPages();
        dialog.accept();
        if (!index) emit m_live.noticePosted(tr("Added the step. Ensemble > Edit lesson lists and saves the steps."));
    });
}

void LessonAuthor::showDraft() {
    using workspaces::LessonDialog;
    auto* dialog = new LessonDialog(m_draft, branch(), m_window);
    const auto edit = [this, dialog](std::size_t index, Cursor moment) {
        DraftPage page = m_draft.entries()[index].page;
        page.moment = moment;
        connect(openPage(page, index, *dialog), &QDialog::accepted, dialog, &LessonDialog::refresh);
    };

    connect(dialog, &LessonDialog::editRequested, this,
            [this, edit](std::size_t index) { edit(index, m_draft.entries()[index].page.moment); });
    connect(dialog, &LessonDialog::moveRequested, this,
            [this, edit](std::size_t index) { edit(index, displayedMoment(m_run.index)); });
    connect(dialog, &LessonDialog::removeRequested, this, [this, dialog](std::size_t index) {
        m_draft.remove(index);
        reportUnsavedPages();
        dialog->refresh();
    });
    connect(dialog, &LessonDialog::titleEdited, this, [this](const QString& title) {
        m_draft.setTitle(title.trimmed().toStdString());
        reportUnsavedPages();
    });
    connect(dialog, &LessonDialog::recapEdited, this, [this](const QString& recap) {
        m_draft.setRecap(recap.trimmed().toStdString());
        reportUnsavedPages();
    });
    connect(dialog, &LessonDialog::saveRequested, this, &LessonAuthor::save);
    connect(dialog, &LessonDialog::linkRequested, this, &LessonAuthor::copyLink);
    connect(dialog, &LessonDialog::runSaveRequested, this, &LessonAuthor::runSaveRequested);

    ui::openDialog(dialog);
    m_window->ensembleActions().pauseWhileOpen(*dialog);
}

// --- Branches ------------------------------------------------------------------------------------------------------

void LessonAuthor::onForked(std::size_t parent, const Cursor& moment) {
    if (m_draft.fork(parent, moment, branch()) == 0) return;

    emit m_live.noticePosted(
        tr("The later steps of your lesson stay in branch %1. Ensemble > Edit lesson can move them.")
            .arg(model::BranchState::letterOf(parent)));
}

void LessonAuthor::onBranchRemoved(std::size_t index) {
    if (m_draft.removeBranch(index) == 0) return;

    emit m_live.noticePosted(tr("The deleted branch had steps of your lesson. Ensemble > Edit lesson can move them."));
}

// --- Saving --------------------------------------------------------------------------------------------------------

void LessonAuthor::save() {
    assemble(m_draft, *m_window, [this, savedBranch = branch()](const Result<std::string>& lesson) {
        if (!lesson) return ui::showWarning(m_window, RunFiles::tr("Not saved"), model::translated(lesson.error()));

        m_window->runFiles().saveLesson(model::toQString(*lesson), [this, savedBranch] {
            m_draft.markSaved(savedBranch);
            reportUnsavedPages();
        });
    });
}

void LessonAuthor::copyLink() {
    assemble(m_draft, *m_window, [this](const Result<std::string>& lesson) {
        const Result<QString> fragment = lesson ? encodeLink(model::toQString(*lesson)) : lesson.error();
        if (!fragment)
            return ui::showWarning(m_window, RunFiles::tr("Link not copied"), model::translated(fragment.error()));

        QGuiApplication::clipboard()->setText(webSiteUrl() + u'#' + *fragment);
        emit m_live.noticePosted(tr("Copied a link that opens your lesson at %1").arg(webSiteUrl()));
    });
}

void LessonAuthor::reportUnsavedPages() {
    m_window->runFiles().setHasUnsavedLesson(m_draft.unsavedCount() > 0);
}

}  // namespace qs::shell

#include "moc_lesson_author.cpp"
