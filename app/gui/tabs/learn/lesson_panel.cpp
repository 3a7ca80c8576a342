#include "app/gui/tabs/learn/lesson_panel.h"

#include <QApplication>
#include <QKeyEvent>
#include <QRegularExpression>
#include <QShortcut>
#include <QToolButton>
#include <algorithm>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/learn/choice_button.h"
#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/tabs/learn/quorum_diagram.h"
#include "app/gui/tabs/learn/step_bar.h"
#include "app/gui/tabs/learn/task_card.h"
#include "app/gui/tabs/learn/task_text.h"
#include "app/gui/tabs/learn/what_if_box.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/ui/widgets/stable_scroll_area.h"
#include "app/gui/ui/widgets/wrapped_label.h"
#include "app/model/index/trace_index.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;
using Stage = LessonPosition::Stage;

namespace {

constexpr int ColumnMargin = 24;
constexpr qsizetype MaxHeadingLength = 64;  ///< Longer questions are split into an introduction and a heading.

/// Returns the offset of the last sentence of `text`, which contains the actual question. Returns 0 if the text is too
/// short to need splitting.
qsizetype lastSentenceStart(const QString& text) {
    // A CJK character is about as wide as two Latin letters.
    constexpr char16_t FirstCjkCodePoint = 0x2E80;
    const auto wide = std::ranges::count_if(text, [](QChar c) { return c.unicode() >= FirstCjkCodePoint; });
    if (text.size() + wide <= MaxHeadingLength) return 0;

    const qsizetype chinese = text.lastIndexOf(u'。');
    return chinese >= 0 ? chinese + 1 : text.lastIndexOf(u". "_s) + 1;  // 0 if there is only one sentence
}

/// Inserts word joiners so that a path such as /hello does not wrap after its slash.
QString withNonBreakingPaths(QString text) {
    static const QRegularExpression begin(u"(?<![A-Za-z0-9])/(?=[A-Za-z0-9])"_s);
    return text.replace(begin, u"/\u2060"_s);
}

}  // namespace

LessonPanel::LessonPanel(LessonState& lesson, const model::TraceIndex& index) : m_lesson(lesson), m_index(index) {
    setObjectName(u"lessonColumn"_s);
    setFixedWidth(ui::scaled(PanelWidth));

    auto* column = ui::vbox(this, {ColumnMargin, 8, 0, 10}, {});
    column->setSpacing(0);
    createHeader(*column);
    createBody(*column);
    createFooter(*column);

    qApp->installEventFilter(this);
    connect(&m_lesson, &LessonState::changed, this, &LessonPanel::refresh);
    // The lesson's position can arrive before the last records of the step.
    connect(&index, &model::TraceIndex::updated, this, [this] {
        refreshQuorums();
        if (!m_lesson.hasAttempt()) return;
        refreshTask();
        refreshText();
    });
    refresh();
    ui::addEdgeLine(this, Qt::LeftEdge);
}

void LessonPanel::createHeader(QVBoxLayout& column) {
    m_name =
        ui::makeToolButton(u"lessonName"_s, toButtonText(translated(m_lesson.lesson().name)), tr("All lessons"), this);
    m_name->setAutoRaise(true);
    m_name->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_name->setIcon(ui::lineIcon(ui::Icon::Back));
    m_name->setFont(ui::uiFont(ui::FontSize::Table));
    m_name->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    connect(m_name, &QToolButton::clicked, this, &LessonPanel::lessonListRequested);

    QToolButton* rules = ui::makeToolButton(u"lessonRules"_s, {}, tr("Show the rules (Ctrl+Shift+U)"), this);
    rules->setAutoRaise(true);
    rules->setIcon(ui::lineIcon(ui::Icon::Invariants));
    rules->setAccessibleName(rules->toolTip());
    rules->setFocusPolicy(Qt::TabFocus);
    connect(rules, &QToolButton::clicked, this, &LessonPanel::rulesRequested);

    m_step = ui::muted(new ui::Label(this));
    m_step->setFont(ui::uiFont(ui::FontSize::Table));
    m_bar = new StepBar(static_cast<int>(m_lesson.lesson().pages.size()), this);

    auto* row = ui::hbox(nullptr, {0, 0, ColumnMargin, 0}, {m_name, ui::Stretch{1}, rules, m_step});
    auto* bar = ui::hbox(nullptr, {0, 0, ColumnMargin, 0}, {m_bar});
    column.addLayout(row);
    column.addSpacing(6);
    column.addLayout(bar);
    column.addSpacing(ui::scaled(10));
}

/// Creates the panel's body, which scrolls in a small window. The scroll bar occupies the panel's right margin.
void LessonPanel::createBody(QVBoxLayout& column) {
    m_area = new ui::StableScrollArea(this);
    auto* inside = new QWidget;

    const auto makeLabel = [inside](const QString& name, const QFont& font) {
        auto* label = ui::named(new ui::WrappedLabel(inside), name);
        label->setFont(font);
        return label;
    };

    m_question = makeLabel(u"lessonQuestion"_s, ui::boldFont(ui::FontSize::Heading));
    m_answers = new QVBoxLayout;
    m_answers->setSpacing(6);
    m_task = ui::named(new TaskCard(inside), u"lessonTask"_s);
    m_attemptButtons = createAttemptButtons();
    m_verdict = makeLabel(u"lessonVerdict"_s, ui::boldFont(ui::FontSize::Body));
    m_explanation = makeLabel(u"lessonWords"_s, ui::uiFont(ui::FontSize::Body));
    m_situation = makeLabel(u"lessonSituation"_s, ui::uiFont(ui::FontSize::Body));
    m_quorums = ui::named(new QuorumDiagram(inside), u"lessonQuorums"_s);
    m_recap = createRecap();

    const int rightMargin = ColumnMargin - m_area->verticalScrollBar()->sizeHint().width();
    auto* body = ui::vbox(
        inside, {0, 0, rightMargin, 0},
        {m_situation, m_question, m_answers, m_task, m_verdict, m_explanation, m_attemptButtons, m_quorums, m_recap});
    body->setSpacing(ui::scaled(8));
    body->addStretch(1);
    m_area->setWidget(inside);

    for (const QEvent::Type type : {QEvent::Resize, QEvent::Show})
        ui::onEvent(m_area->viewport(), type, [this] { collapseToFit(); });
    column.addWidget(m_area, 1);
}

QWidget* LessonPanel::createAttemptButtons() {
    auto* out = new QWidget;
    m_hint = ui::makeToolButton(u"exerciseHint"_s, tr("Hint"), tr("Show the next hint"), out);
    m_undo = ui::makeToolButton(u"exerciseUndo"_s, tr("Undo move"),
                                tr("Return to the moment before your last move (Ctrl+Z)"), out);
    m_replay =
        ui::makeToolButton(u"exerciseReplay"_s, {}, tr("Watch the same moves against the correct protocol"), out);
    ui::hbox(out, ui::NoMargins, {m_hint, m_undo, m_replay, ui::Stretch{1}});

    connect(m_hint, &QToolButton::clicked, &m_lesson, &LessonState::showNextHint);
    connect(m_undo, &QToolButton::clicked, &m_lesson, &LessonState::undoMove);
    connect(m_replay, &QToolButton::clicked, this,
            [this] { m_lesson.replayWith(m_index.settings().variant.disabledRules(), m_index.liveState().now()); });
    return out;
}

QWidget* LessonPanel::createRecap() {
    const LessonRecap& recap = m_lesson.lesson().recap;
    auto* out = ui::named(new QWidget, u"lessonRecap"_s);
    QVBoxLayout* column = ui::vbox(out, ui::NoMargins, {});
    column->setSpacing(0);

    const auto add = [&](const QString& heading, const QString& text) {
        if (column->count() > 0) column->addSpacing(ui::scaled(6));
        for (const bool isHeading : {true, false}) {
            auto* label = new ui::WrappedLabel(out);
            label->setFont(ui::uiFont(ui::FontSize::Table, isHeading));
            label->setForegroundRole(isHeading ? QPalette::Link : QPalette::WindowText);
            label->setWrappedText(isHeading ? heading : text);
            column->addWidget(label);
        }
    };

    for (const LessonTerm& term : recap.terms)
        add(translated(term.name), translated(term.definition));
    if (!recap.source.text.empty()) add(tr("Further reading"), translated(recap.source));
    return out;
}

void LessonPanel::createFooter(QVBoxLayout& column) {
    m_back = ui::named(new ui::PageButton(tr("Back"), this), u"lessonBack"_s);
    m_doIt = ui::named(new ui::PageButton(tr("Do it for me"), this), u"lessonDoIt"_s);
    m_next = ui::named(new ui::PageButton(tr("Next"), this), u"lessonNext"_s);
    m_next->setPrimary(true);

    // The navigation buttons do not take focus on click, because a clicked button may be hidden immediately.
    for (ui::PageButton* each : {m_back, m_doIt, m_next}) {
        each->setFocusPolicy(Qt::TabFocus);
        each->setCompact(true);
    }

    // Reserve space for this button while it is hidden, so that the other buttons do not move.
    ui::keepSpaceWhenHidden(*m_doIt);

    m_navigation = new QWidget;
    ui::hbox(m_navigation, ui::NoMargins, {m_back, ui::Stretch{1}, m_doIt, ui::Stretch{1}, m_next})->setSpacing(4);
    m_whatIf = ui::named(new WhatIfBox(m_lesson, Qt::Vertical), u"lessonWhatIf"_s);
    column.addLayout(ui::vbox(nullptr, {0, 8, ColumnMargin, 0}, {m_navigation, m_whatIf}));

    connect(m_back, &QPushButton::clicked, &m_lesson, &LessonState::goBack);
    connect(m_doIt, &QPushButton::clicked, this, [this] {
        if (m_lesson.hasAttempt()) return m_lesson.showSolution();
        emit m_lesson.taskRequested();
    });
    connect(m_next, &QPushButton::clicked, this, &LessonPanel::advance);
}

/// Takes Page Down, which a clicker sends, wherever the focus is. The window keeps the key while the lesson waits for
/// playback to move on, in history or at a pause. It also keeps the key if advancing would discard the user's moves.
bool LessonPanel::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress && event->type() != QEvent::ShortcutOverride) return false;

    const auto* key = static_cast<QKeyEvent*>(event);
    const auto* target = qobject_cast<QWidget*>(watched);
    const bool isInThisWindow = target && target->window() == window();
    if (!key->matches(QKeySequence::MoveToNextPage) || !isVisible() || !isInThisWindow) return false;

    const bool awaitsResume = m_playbackState == PlaybackState::Paused && m_lesson.position().stage == Stage::Playing;
    const bool isTrying = m_lesson.canShowSolution() && m_lesson.canUndoMove() && !m_lesson.canContinue();
    if (m_playbackState == PlaybackState::ViewingHistory) return false;
    if (!m_lesson.isLeft() && (awaitsResume || isTrying)) return false;

    event->accept();
    if (event->type() == QEvent::KeyPress && !key->isAutoRepeat()) advance();
    return true;
}

void LessonPanel::advance() {
    if (m_lesson.isLeft()) return m_lesson.returnToStep();

    const Stage stage = m_lesson.position().stage;
    if (stage == Stage::Task && !m_lesson.canContinue()) {
        if (m_doIt->isVisible()) m_doIt->click();
        return;
    }

    if (stage == Stage::Playing) return emit hurryRequested();
    if (stage == Stage::Failed) return m_back->click();
    if (stage != Stage::Finished) return m_lesson.advance();

    if (m_nextLesson.isEmpty()) {
        emit lessonListRequested();
    } else {
        emit nextLessonRequested();
    }
}

void LessonPanel::setNextLesson(const QString& question) {
    m_nextLesson = question;
    refreshButtons();
}

void LessonPanel::refreshQuorums() {
    const bool isShown =
        m_lesson.position().stage == Stage::Explanation && !m_lesson.isLeft() && m_lesson.page()->showsQuorums;
    if (isShown) m_quorums->showLatestQuorums(m_index);
    m_quorums->setVisible(isShown && !m_quorums->rows().isEmpty());
}

void LessonPanel::refresh() {
    const LessonPosition& position = m_lesson.position();
    const bool hadFocus = isAncestorOf(QApplication::focusWidget());
    // Move focus to the panel before disabling the choices. Otherwise, Qt would move focus to the Back button.
    if (hadFocus && position.stage == Stage::Playing) setFocus(Qt::OtherFocusReason);

    if (position.pageNumber != m_loadedPage) loadPage();

    refreshChoices();
    refreshTask();
    refreshText();
    refreshButtons();
    refreshQuorums();
    collapseToFit();

    if (hadFocus) restoreFocus();
}

void LessonPanel::setPlaybackState(PlaybackState playbackState) {
    if (std::exchange(m_playbackState, playbackState) == playbackState) return;

    refreshText();
    collapseToFit();
}

/// Moves focus to the control for the next step if the focused button was disabled or hidden. If there is no such
/// control, the panel itself takes focus, so that pressing Enter again does not trigger the Back button.
void LessonPanel::restoreFocus() {
    const QWidget* focused = QApplication::focusWidget();
    if (m_lesson.isLeft() && !m_whatIf->isAncestorOf(focused)) m_whatIf->setFocus(Qt::OtherFocusReason);
    if (m_lesson.isLeft()) return;

    const bool isUsable = focused != this && isAncestorOf(focused) && focused->isEnabled();
    if (isUsable && m_next->isEnabled() == m_next->hasFocus()) return;

    const bool mayChoose = !m_choices.isEmpty() && m_choices.first()->isEnabled() && m_lesson.selectedChoiceIndex() < 0;
    const bool hasFailed = m_lesson.position().stage == Stage::Failed;

    QWidget* next = this;
    if (m_next->isEnabled()) {
        next = m_next;
    } else if (mayChoose) {
        next = m_choices.first();
    } else if (m_doIt->isVisible()) {
        next = m_doIt;
    } else if (hasFailed) {
        next = m_back;
    }
    next->setFocus(Qt::OtherFocusReason);
}

/// Loads the question, choices and task of the current page.
void LessonPanel::loadPage() {
    m_loadedPage = m_lesson.position().pageNumber;
    const LessonPage& page = *m_lesson.page();

    const QString question =
        withNonBreakingPaths(translated(page.isExercise() ? m_lesson.lesson().question : page.question));
    const qsizetype last = lastSentenceStart(question);
    m_situation->setWrappedText(question.left(last).trimmed());
    m_situation->setVisible(last > 0);
    m_question->setWrappedText(question.mid(last).trimmed());

    qDeleteAll(m_choices);
    m_choices.clear();

    QWidget* before = m_name;  // previous widget in the tab order
    for (const LessonChoice& each : page.choices) {
        auto* button = new ChoiceButton(translated(each.label));
        const auto index = static_cast<int>(m_choices.size());
        button->setObjectName(u"lessonChoice%1"_s.arg(index + 1));
        new QShortcut(Qt::Key_1 + index, button, [button] { button->click(); });
        connect(button, &ChoiceButton::clicked, this, [this, index] { m_lesson.selectChoice(index); });
        m_answers->addWidget(button);
        m_choices.append(button);
        setTabOrder(before, button);
        before = button;
    }

    const auto count = static_cast<int>(m_lesson.lesson().pages.size());
    m_step->setText(tr("step %1 of %2").arg(m_loadedPage).arg(count));
    m_bar->setFilled(static_cast<int>(m_loadedPage));
    m_area->verticalScrollBar()->setValue(0);
}

void LessonPanel::refreshChoices() {
    const Stage stage = m_lesson.position().stage;
    const bool isLate = stage == Stage::Playing && m_lesson.selectedChoiceIndex() < 0;
    const bool acceptsAnswer = (stage == Stage::Question || stage == Stage::Task || isLate) && !m_lesson.isLeft();
    const bool isGraded = stage == Stage::Explanation;
    for (int i = 0; i < m_choices.size(); ++i) {
        ChoiceButton& button = *m_choices.at(i);
        const bool isCorrect = m_lesson.page()->choices.at(static_cast<std::size_t>(i)).isCorrect();
        const bool isChosen = m_lesson.selectedChoiceIndex() == i;

        using Verdict = ChoiceButton::Verdict;
        Verdict verdict = Verdict::Ungraded;
        if (isGraded && isCorrect) {
            verdict = Verdict::Correct;
        } else if (isGraded && isChosen) {
            verdict = Verdict::Incorrect;
        }

        button.setVerdict(verdict);
        button.setChecked(isChosen);
        button.setEnabled(acceptsAnswer);
        button.setVisible(stage != Stage::Finished && !m_lesson.isLeft());
    }
}

bool LessonPanel::showsTask() const {
    const Stage stage = m_lesson.position().stage;
    const bool isOver = stage == Stage::Finished || stage == Stage::Failed;
    return m_lesson.page() && !m_lesson.page()->task.text.empty() && !isOver && !m_lesson.isLeft();
}

void LessonPanel::refreshTask() {
    if (!showsTask()) return m_task->hide();

    const QString title = m_lesson.page()->isExercise() ? tr("Exercise: %1") : tr("Try it: %1");
    m_task->setTask(title.arg(translated(m_lesson.page()->task)), taskStatusText(m_lesson, m_index),
                    m_lesson.isTaskDone());
}

void LessonPanel::refreshText() {
    const LessonPage* page = m_lesson.page();
    const Stage stage = m_lesson.position().stage;
    // The explanation describes the run with the lesson's own rules.
    const bool isExplained = stage == Stage::Explanation && m_lesson.attempt().restoredRules.empty();

    QString verdict;
    QString text;
    if (m_lesson.isLeft()) {
        text = tr("The ensemble now runs in a branch. Your moves stay there when you return to the lesson.");
    } else if (m_playbackState == PlaybackState::ViewingHistory && (stage == Stage::Task || stage == Stage::Playing)) {
        verdict = tr("You are viewing history. Press Page Down or Ctrl+End to continue.");
    } else if (m_playbackState == PlaybackState::Paused && stage == Stage::Playing) {
        verdict = tr("The simulation is paused. Press Page Down or Space to see the answer.");
    } else if (m_lesson.hasAttempt() && !isExplained) {
        text = attemptDetailsText(m_lesson, m_index);
    } else if (stage == Stage::Question && page->task.text.empty()) {
        text =
            m_lesson.canContinue() ? tr("Click Next to see what happens.") : tr("Paused until you select an answer.");
    } else if (stage == Stage::Playing) {
        text = tr("Watch the simulation to see the answer.");
    } else if (stage == Stage::Explanation && m_lesson.selectedChoiceIndex() < 0) {
        text = translated(page->explanation);
    } else if (stage == Stage::Explanation) {
        const auto guess = static_cast<std::size_t>(m_lesson.selectedChoiceIndex());
        const LessonChoice& chosen = page->choices.at(guess);
        verdict = chosen.isCorrect() ? tr("Correct.") : tr("Not quite.");
        if (!chosen.isCorrect()) text = translated(chosen.feedback) + u"\n\n"_s;
        text += translated(page->explanation);
    } else if (stage == Stage::Failed) {
        verdict = tr("The run did not go as this step expects.");
        text = tr("Click Back to replay the step, with the lesson's own moves in the earlier steps.");
    } else if (stage == Stage::Finished) {
        m_question->setWrappedText(tr("Recap"));
        m_situation->hide();
        const auto questions = std::ranges::count(m_lesson.lesson().pages, false, &LessonPage::isExercise);
        if (const int correct = correctAnswerCount(m_lesson.lesson().file); correct > 0)
            verdict = tr("You answered %1 of %2 correctly.").arg(correct).arg(questions);
        text = translated(m_lesson.lesson().recap.summary);
        if (const int done = completedPageCount(m_lesson.lesson().file); done < std::ssize(m_lesson.lesson().pages)) {
            verdict =
                tr("This lesson counts as done once you have done all its steps. Step %1 is still open.").arg(done + 1);
        } else if (text.isEmpty()) {
            text = tr("You have finished this lesson.");
        }
    }

    const bool isNewPage = stage == Stage::Question || (stage == Stage::Task && m_lesson.position().moves.empty());
    if (m_lesson.attempt().kind == AttemptStart::Kind::NextPage && isNewPage && verdict.isEmpty())
        verdict = tr("The lesson continues from its own solution of the previous step.");

    m_recap->setVisible(stage == Stage::Finished);
    m_verdict->setWrappedText(verdict);
    m_verdict->setVisible(!verdict.isEmpty());
    m_explanation->setWrappedText(withNonBreakingPaths(text));
    m_explanation->setVisible(!text.isEmpty());
}

void LessonPanel::refreshButtons() {
    const Stage stage = m_lesson.position().stage;
    const bool isLastPage = m_lesson.position().pageNumber == m_lesson.lesson().pages.size();

    QString text = tr("Next");
    QString toolTip;
    if (stage == Stage::Question && m_lesson.selectedChoiceIndex() < 0) {
        toolTip = tr("Select an answer first.");
    } else if (stage == Stage::Task && !m_lesson.canContinue()) {
        toolTip = tr("Complete the task first.");
    } else if (stage == Stage::Explanation && isLastPage) {
        text = tr("Finish");
    } else if (stage == Stage::Finished) {
        text = m_nextLesson.isEmpty() ? tr("All lessons") : tr("Next lesson");
        toolTip = m_nextLesson;
    }
    m_next->setText(text);
    m_next->setEnabled(stage == Stage::Finished || m_lesson.canContinue());
    m_next->setToolTip(toolTip);

    const std::size_t backPage = m_lesson.backPage();
    const bool hasAttempt = m_lesson.hasAttempt();
    const bool startsOver = hasAttempt && m_lesson.page()->isExercise() && backPage == m_lesson.position().pageNumber;
    m_back->setText(startsOver ? tr("Start over") : tr("Back"));
    m_back->setEnabled(backPage > 0);
    m_back->setToolTip(backPage > 0 ? tr("Replay the lesson up to step %1").arg(backPage) : QString());

    m_doIt->setText(hasAttempt ? tr("Show solution") : tr("Do it for me"));
    m_doIt->setVisible(hasAttempt ? m_lesson.canShowSolution() : stage == Stage::Task);
    m_doIt->setToolTip(hasAttempt ? tr("Discard your moves and watch one solution")
                                  : toStringList(m_lesson.position().taskCommands).join(u'\n'));

    const std::size_t disabledRuleCount = m_index.settings().variant.disabledRules().size();
    m_hint->setVisible(m_lesson.hasHints());
    m_undo->setEnabled(m_lesson.canUndoMove());
    m_replay->setVisible(m_lesson.isTaskDone() && disabledRuleCount > 0);
    m_replay->setText(disabledRuleCount > 1 ? tr("Replay with the rules on") : tr("Replay with the rule on"));
    m_attemptButtons->setVisible(hasAttempt && !m_lesson.isLeft());
    m_navigation->setVisible(!m_lesson.isLeft());
    m_whatIf->setVisible(m_lesson.isLeft());
}

/// Hides the parts that the current stage needs least, until the rest fits without scrolling.
void LessonPanel::collapseToFit() {
    const Stage stage = m_lesson.position().stage;
    const LessonPage* page = m_lesson.page();
    m_question->setVisible(!m_question->text().isEmpty());
    if (!page || stage == Stage::Failed || m_lesson.isLeft()) return;
    if (stage == Stage::Finished) return m_area->verticalScrollBar()->setValue(0);

    QList<QWidget*> otherChoices;
    QList<QWidget*> gradedChoices;
    for (int i = 0; i < m_choices.size(); ++i) {
        const bool isGraded =
            i == m_lesson.selectedChoiceIndex() || m_choices.at(i)->verdict() != ChoiceButton::Verdict::Ungraded;
        QList<QWidget*>& group = isGraded ? gradedChoices : otherChoices;
        group << m_choices.at(i);
    }

    const QList<QWidget*> task = showsTask() ? QList<QWidget*>{m_task} : QList<QWidget*>();
    const QList<QWidget*> situation = m_situation->text().isEmpty() ? QList<QWidget*>() : QList<QWidget*>{m_situation};

    for (QWidget* part : otherChoices + gradedChoices + task + situation)
        part->show();

    // The groups of parts, in the order in which they are hidden.
    using Groups = QList<QList<QWidget*>>;
    Groups expendable{otherChoices, situation};
    if (stage == Stage::Question) expendable = Groups{task};
    if (stage == Stage::Explanation) expendable = Groups{task, otherChoices, situation, {m_question}, gradedChoices};
    if (stage != Stage::Explanation && m_lesson.hasAttempt()) expendable << gradedChoices;
    if (page->isExercise() && stage == Stage::Explanation) expendable = Groups{situation, {m_question}, task};

    const QWidget& inside = *m_area->widget();
    for (const QList<QWidget*>& group : expendable) {
        // The parts know their heights only after the layout has given them their widths.
        inside.layout()->activate();
        m_answers->invalidate();
        if (inside.layout()->heightForWidth(m_area->viewport()->width()) <= m_area->viewport()->height()) break;
        for (QWidget* part : group)
            part->hide();
    }
}

}  // namespace qs::tabs

#include "moc_lesson_panel.cpp"
