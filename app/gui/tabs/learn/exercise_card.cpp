#include "app/gui/tabs/learn/exercise_card.h"

#include <QCoreApplication>
#include <QPainter>
#include <QToolButton>
#include <algorithm>
#include <functional>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/learn/move_text.h"
#include "app/gui/tabs/learn/task_card.h"
#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/wrapped_label.h"
#include "app/model/index/trace_index.h"
#include "app/model/text/rule_text.h"
#include "app/model/text/site_text.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;
using Attempt = LessonPosition::Attempt;
using Stage = LessonPosition::Stage;

namespace {

constexpr QMargins HeaderMargins(12, 6, 10, 0);  ///< They align the card with the tool bar below it.
constexpr QMargins ExerciseCardPadding(12, 6, 8, 6);

int countedMoves(const std::vector<LessonMove>& moves) {
    return static_cast<int>(countMoves(moves));
}

bool allowsPlacing(const LessonPage& page) {
    return std::ranges::contains(page.goalOptions->allowedMoves, MoveKind::Place);
}

/// Names a site whose failure leaves no quorum. Returns an empty string if there is none.
QString criticalSiteText(const model::ClusterState& state) {
    const Membership& members = state.membership();
    for (const Site& site : state.sites().list) {
        const NodeSet remaining = members.voters.without(site.nodes);
        if (members.isQuorum(remaining)) continue;

        return ExerciseCard::tr("If %1 fails, it leaves %2 of %3 voters, which is not a quorum.")
            .arg(model::siteName(site))
            .arg(remaining.size())
            .arg(members.voters.size());
    }
    return {};
}

}  // namespace

ExerciseCard::ExerciseCard(LessonState& lesson, const model::TraceIndex& index, Placement placement, QWidget* parent)
    : QWidget(parent),
      m_lesson(lesson),
      m_index(index),
      m_placement(placement),
      m_goal(ui::named(new ui::WrappedLabel(this), u"exerciseGoal"_s)),
      m_rules(ui::named(new ui::Label(this), u"exerciseRules"_s)),
      m_status(ui::named(new ui::WrappedLabel(this), u"exerciseStatus"_s)),
      m_details(ui::named(new ui::WrappedLabel(this), u"exerciseDetails"_s)),
      m_summary(ui::named(new ui::WrappedLabel(this), u"exerciseSummary"_s)),
      m_terms(ui::named(new ui::WrappedLabel(this), u"exerciseTerms"_s)) {
    setObjectName(u"exerciseCard"_s);
    m_rules->setContentsMargins(6, 2, 6, 2);
    m_status->setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_terms->setForegroundRole(QPalette::PlaceholderText);

    QHBoxLayout* title = ui::hbox({{m_goal, 1}, {m_rules, 0, Qt::AlignTop}});
    QHBoxLayout* progress = ui::hbox({{m_status, 1}, createButtons()});
    if (placement == Placement::Header) {
        setContentsMargins(HeaderMargins);
    } else {
        progress->setDirection(QBoxLayout::TopToBottom);
    }
    ui::vbox(this, ExerciseCardPadding, {title, progress, m_details, m_summary, m_terms})->setSpacing(4);

    ui::onStyleChange(this, [this] { applyStyle(); });
    connect(&lesson, &LessonState::changed, this, &ExerciseCard::refresh);
    // The names of the nodes, their sites and the verdicts of the checkers can arrive after the lesson's position.
    connect(&index, &model::TraceIndex::updated, this, [this] {
        const Attempt attempt = m_lesson.position().attempt;
        const bool isPlacing = attempt == Attempt::Open && allowsPlacing(*m_lesson.page());
        const bool hasNewStatus = isPlacing && m_status->text() != statusText();
        if (attempt == Attempt::Playing || attempt == Attempt::Missed || hasNewStatus) refresh();
    });

    applyStyle();
    refresh();
}

QBoxLayout* ExerciseCard::createButtons() {
    QHBoxLayout* row = ui::hbox({});
    row->setSpacing(6);
    const auto add = [&](const QString& name, const QString& text, const QString& toolTip, const auto& onClicked) {
        QToolButton* button = ui::makeToolButton(name, text, toolTip, this);
        connect(button, &QToolButton::clicked, this, onClicked);
        row->addWidget(button);
        return button;
    };

    m_hint = add(u"exerciseHint"_s, tr("Hint"), tr("Show the next hint"), [this] { m_lesson.showNextHint(); });
    m_undo = add(u"exerciseUndo"_s, tr("Undo move"), tr("Return to the moment before your last move (Ctrl+Z)"),
                 [this] { m_lesson.undoMove(); });
    add(u"exerciseStartOver"_s, tr("Start over"), tr("Discard your moves and start again"),
        [this] { m_lesson.startOver(); });
    m_solution = add(u"exerciseSolution"_s, tr("Show solution"), tr("Discard your moves and watch one solution"),
                     [this] { m_lesson.showSolution(); });
    m_replay = add(u"exerciseReplay"_s, {}, tr("Watch the same moves against the correct protocol"),
                   [this] { m_lesson.replayWith(disabledRules(), m_index.liveState().now()); });
    m_next = add(u"exerciseNext"_s, {}, {}, [this] { emit nextRequested(); });
    row->addStretch();
    return row;
}

void ExerciseCard::setNextLesson(const QString& title) {
    m_nextLesson = title;
    refresh();
}

void ExerciseCard::applyStyle() {
    const bool isHeader = m_placement == Placement::Header;
    m_goal->setFont(ui::boldFont(isHeader ? ui::FontSize::Button : ui::FontSize::Body));
    for (QWidget* each : findChildren<QWidget*>())
        if (each != m_goal) each->setFont(ui::uiFont(ui::FontSize::Table, each == m_next || each == m_summary));

    const Theme theme = ui::themeOf(palette());
    const bool isOff = !disabledRules().empty();
    QPalette colors = palette();
    colors.setColor(QPalette::WindowText, isOff ? theme.statusError : theme.statusOk);
    colors.setColor(QPalette::Window, isOff ? theme.errorTint : theme.okTint);
    m_rules->setPalette(colors);
    m_rules->setBackgroundRole(QPalette::Window);
    m_rules->setForegroundRole(QPalette::WindowText);
    m_rules->setAutoFillBackground(true);
}

std::vector<Rule> ExerciseCard::disabledRules() const {
    return m_index.settings().variant.disabledRules();
}

void ExerciseCard::refresh() {
    setVisible(m_lesson.hasAttempt());
    if (!m_lesson.hasAttempt()) return;

    const LessonPage& page = *m_lesson.page();
    const QString title = page.isExercise() ? tr("Exercise: %1") : TaskCard::tr("Try it: %1");
    m_goal->setWrappedText(title.arg(translated(page.task)));

    const QString outcome = outcomeText();
    m_status->setWrappedText(outcome.isEmpty() ? statusText() : outcome);
    m_status->setForegroundRole(outcome.isEmpty() ? QPalette::PlaceholderText : QPalette::WindowText);

    const QString details = detailsText();
    m_details->setWrappedText(details);
    m_details->setVisible(!details.isEmpty());

    refreshRecap();
    refreshRules();
    refreshButtons();
    update();
}

bool ExerciseCard::showsExplanation() const {
    // The explanation describes the run without the rule.
    const bool isSolved = m_lesson.position().attempt == Attempt::Reached && m_lesson.attempt().restoredRules.empty();
    return isSolved && m_placement == Placement::Header;
}

/// A lesson without questions has no page for its recap, so the recap follows the last explanation.
void ExerciseCard::refreshRecap() {
    const bool isShown = showsExplanation() && m_lesson.isOnLastPage() && !m_lesson.lesson().hasQuestion();
    const LessonRecap recap = isShown ? m_lesson.lesson().recap : LessonRecap();
    const auto termText = [](const LessonTerm& term) {
        return tr("%1: %2").arg(translated(term.name), translated(term.definition));
    };

    m_summary->setWrappedText(translated(recap.summary));
    m_summary->setVisible(!recap.summary.text.empty());
    m_terms->setWrappedText(toStringList(recap.terms, termText).join(u'\n'));
    m_terms->setVisible(!recap.terms.empty());
}

void ExerciseCard::refreshRules() {
    const bool isOff = !disabledRules().empty();
    const std::vector<Rule> rules = isOff ? disabledRules() : m_lesson.attempt().restoredRules;

    const auto stateText = [isOff](Rule rule) { return model::ruleStateText(rule, !isOff); };
    const auto ruleText = [](Rule rule) { return model::translatedRuleText(typeOf(rule).text); };
    m_rules->setText(toStringList(rules, stateText).join(u'\n'));
    m_rules->setToolTip(toStringList(rules, ruleText).join(u'\n'));
    m_rules->setVisible(!rules.empty());
}

void ExerciseCard::refreshButtons() {
    const Attempt attempt = m_lesson.position().attempt;
    const bool isReached = attempt == Attempt::Reached;
    const bool hasRestoredRules = !m_lesson.attempt().restoredRules.empty();

    // The hints and the solution rely on the missing rule.
    m_hint->setVisible(!isReached && !hasRestoredRules && !m_lesson.page()->goalOptions->hints.empty());
    m_hint->setEnabled(attempt != Attempt::Playing && m_lesson.hasHints());
    m_solution->setVisible(!isReached && !hasRestoredRules);
    m_solution->setEnabled(attempt != Attempt::Playing);
    m_undo->setVisible(!isReached);
    m_undo->setEnabled(m_lesson.canUndoMove());

    m_replay->setVisible(isReached && !disabledRules().empty());
    m_replay->setText(disabledRules().size() > 1 ? tr("Replay with the rules on") : tr("Replay with the rule on"));

    const bool endsHere = m_lesson.isOnLastPage() && !m_lesson.lesson().hasQuestion();
    const QString lastText = m_nextLesson.isEmpty() ? tr("All lessons") : tr("Next lesson");
    m_next->setVisible(m_placement == Placement::Header && m_lesson.wasGoalReached());
    m_next->setText(endsHere ? lastText : tr("Next"));
    m_next->setToolTip(endsHere ? m_nextLesson : QString());
}

QString ExerciseCard::statusText() const {
    const int moves = countedMoves(m_lesson.position().moves);
    const LessonPage& page = *m_lesson.page();
    QString advice = describeAllowedMoves(*page.goalOptions);
    if (moves > 0 && allowsPlacing(page)) {
        if (const QString critical = criticalSiteText(m_index.liveState()); !critical.isEmpty()) advice = critical;
    }
    return joinSentences({tr("Moves so far: %1.").arg(moves), advice});
}

QString ExerciseCard::playbackText() const {
    const std::vector<LessonMove>& moves = m_lesson.position().moves;
    const bool isReplay = m_lesson.attempt().kind == AttemptStart::Kind::Replay;
    const auto last = std::find_if(moves.rbegin(), moves.rend(), std::mem_fn(&LessonMove::isCounted));
    if (last == moves.rend()) return isReplay ? tr("Replaying the same moves...") : tr("Playing a solution...");

    const QString pattern = isReplay ? tr("Replay, move %1: %2") : tr("Solution, move %1: %2");
    return pattern.arg(countedMoves(moves)).arg(describeMove(*last, m_index.tables()));
}

/// Returns an empty string while the student is trying.
QString ExerciseCard::outcomeText() const {
    const LessonPosition& position = m_lesson.position();
    if (position.stage == Stage::Failed) return tr("The run did not go as this exercise expects. Start over.");

    switch (position.attempt) {
        case Attempt::None:
        case Attempt::Open:
            return {};
        case Attempt::Playing:
            return playbackText();
        case Attempt::Missed:
            return tr("The same moves did not reach the goal. You can keep trying.");
        case Attempt::Impossible:
            return tr("The goal can no longer be reached. Undo a move, or start over.");
        case Attempt::Reached:
            break;
    }

    const AttemptStart& start = m_lesson.attempt();
    const int moves = countedMoves(position.moves);
    if (!start.restoredRules.empty()) return tr("The goal was reached even with the rule on. Moves: %1.").arg(moves);
    const QString pattern =
        start.usesSolution ? tr("The solution has reached the goal. Moves: %1.") : tr("Solved. Moves: %1.");
    return pattern.arg(moves);
}

QString ExerciseCard::missedReplayText() const {
    const auto isViolated = [](const trace::CheckerStatus& check) { return check.violationCount > 0; };
    const auto violated = std::ranges::count_if(m_index.checkerStatuses(), isViolated);
    QStringList out{violated == 0 ? tr("No invariant has been violated in this run.")
                                  : tr("Invariants violated in this run: %1. See the Rules panel.").arg(violated)};

    const int wanted = countedMoves(m_lesson.attempt().moves);
    const int skipped = wanted - countedMoves(m_lesson.position().moves);
    if (skipped > 0) out << tr("Moves that were no longer possible: %1 of %2.").arg(skipped).arg(wanted);
    return joinSentences(out);
}

QString ExerciseCard::detailsText() const {
    const LessonPage& page = *m_lesson.page();
    const AttemptStart& start = m_lesson.attempt();
    const Attempt attempt = m_lesson.position().attempt;
    if (attempt == Attempt::Missed) return missedReplayText();
    if (showsExplanation()) return translated(page.explanation);

    // The hints describe the run without the rule.
    if (!start.restoredRules.empty() || attempt == Attempt::Playing || attempt == Attempt::Reached) return {};

    const std::vector<BilingualText>& hints = page.goalOptions->hints;
    if (start.hintCount == 0) {
        if (!page.isExercise()) return {};

        QStringList differences;
        for (const Rule rule : disabledRules())
            differences << model::translatedRuleText(typeOf(rule).textWhenOff);
        return joinSentences(differences);
    }

    return tr("Hint %1 of %2: %3")
        .arg(start.hintCount)
        .arg(hints.size())
        .arg(translated(hints.at(start.hintCount - 1)));
}

void ExerciseCard::paintEvent(QPaintEvent*) {
    const Theme theme = ui::themeOf(palette());
    const Attempt attempt = m_lesson.position().attempt;
    QColor border = theme.controlBorder;
    if (attempt == Attempt::Reached) border = theme.statusOk;
    if (attempt == Attempt::Impossible) border = theme.statusWarning;

    QPainter painter(this);
    ui::paintRoundedBox(painter, contentsRect(), theme.surface, border, border == theme.controlBorder ? 1 : 2);
}

}  // namespace qs::tabs

#include "moc_exercise_card.cpp"
