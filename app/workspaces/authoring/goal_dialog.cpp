#include "app/workspaces/authoring/goal_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QGridLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>

#include "app/common/plain_error.h"
#include "app/model/store/text.h"
#include "app/ui/widgets/builders.h"
#include "engine/simulation/scenario/scenario_bounds.h"

namespace qs::workspaces {

using namespace Qt::StringLiterals;

namespace {

constexpr int ConditionLines = 8;
constexpr int MoveColumns = 3;

QString hintLines(const TaskOptions& options) {
    const auto textOf = [](const BilingualText& hint) { return model::toQString(hint.text); };
    return model::toStringList(options.hints, textOf).join(u'\n');
}

}  // namespace

GoalDialog::GoalDialog(const DraftPage& initial, Protocol protocol, QWidget* parent)
    : PageDialog(initial, parent),
      m_protocol(protocol),
      m_initialStart(initial.start()),
      m_selected(initial.goal()->conditions),
      m_start(ui::named(new QComboBox(form().parentWidget()), u"goalStart"_s)),
      m_conditions(ui::named(new QListWidget(form().parentWidget()), u"goalConditions"_s)),
      m_task(ui::named(new QLineEdit(model::toQString(initial.text().text), form().parentWidget()), u"goalTask"_s)),
      m_hints(makeTextBox(u"goalHints"_s, hintLines(initial.goal()->task.options))) {
    setWindowTitle(tr("Goal at %1").arg(model::toQString(initial.moment.time)));
    const std::vector<MoveKind>& allowed = initial.goal()->task.options.allowedMoves;
    if (!m_selected.empty()) m_chosenMoves.insert(allowed.begin(), allowed.end());

    m_start->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_conditions->setFixedHeight(ConditionLines * m_conditions->fontMetrics().lineSpacing());
    m_hints->setPlaceholderText(tr("Optional. One hint per line, the vaguest first."));

    form().addRow(tr("&Start before"), m_start);
    form().addRow(tr("&Goal"), m_conditions);
    form().addRow(tr("&Task"), m_task);
    form().addRow(tr("&Hints"), m_hints);
    addMoveBoxes();
    finishForm(
        tr("The student may reach the goal in any way. Your own actions since the start become the solution. "
           "The explanation appears when all selected conditions hold."));

    connect(m_start, &QComboBox::currentIndexChanged, this, &GoalDialog::showStart);
    connect(m_conditions, &QListWidget::itemChanged, this, &GoalDialog::readConditions);
    showProgress(tr("Replaying the run..."));
}

void GoalDialog::addMoveBoxes() {
    const std::initializer_list<std::pair<MoveKind, QString>> kinds{{MoveKind::Crash, tr("Crash or freeze nodes")},
                                                                    {MoveKind::Cut, tr("Cut links")},
                                                                    {MoveKind::Delay, tr("Delay or deliver messages")},
                                                                    {MoveKind::Drop, tr("Drop messages")},
                                                                    {MoveKind::Timer, tr("Fire timers")},
                                                                    {MoveKind::Request, tr("Send requests")},
                                                                    {MoveKind::Client, tr("Disrupt clients")},
                                                                    {MoveKind::Place, tr("Move nodes between sites")},
                                                                    {MoveKind::Other, tr("Anything else")}};

    auto* grid = new QGridLayout;
    for (const auto& [kind, text] : kinds) {
        const int position = grid->count();
        auto* box = ui::named(new QCheckBox(text, form().parentWidget()), u"allowMove%1"_s.arg(position));
        grid->addWidget(box, position / MoveColumns, position % MoveColumns);
        m_moves[kind] = box;

        connect(box, &QCheckBox::clicked, this, [this, kind = kind](bool isAllowed) {
            m_chosenMoves.erase(kind);
            if (isAllowed) m_chosenMoves.insert(kind);
        });
    }
    form().addRow(tr("Allowed moves"), grid);
}

void GoalDialog::setStarts(std::vector<GoalStart> starts, std::size_t suggested) {
    m_starts = std::move(starts);
    if (m_starts.empty())
        return showProgress(
            tr("None of your actions since the previous step has led to a state that can be a goal. "
               "Act on the ensemble, let the run show the result, and then add the goal."));

    const QSignalBlocker blocker(m_start);
    for (const GoalStart& each : m_starts)
        m_start->addItem(tr("%1 at %2").arg(each.moveText, model::toQString(each.moment.time)));

    const auto initial = std::ranges::find(m_starts, m_initialStart, &GoalStart::moment);
    m_start->setCurrentIndex(static_cast<int>(suggested));
    if (initial != m_starts.end()) m_start->setCurrentIndex(static_cast<int>(initial - m_starts.begin()));

    showStart();
    showProblem({});
}

const GoalStart& GoalDialog::start() const {
    return m_starts.at(static_cast<std::size_t>(m_start->currentIndex()));
}

void GoalDialog::showStart() {
    for (const auto& [kind, box] : m_moves) {
        const bool isNeeded = start().moves.contains(kind);
        box->setChecked(isNeeded || m_chosenMoves.contains(kind));
        box->setEnabled(!isNeeded);
        box->setToolTip(isNeeded ? tr("Your own solution makes such a move") : QString());
    }

    showConditions(start());
    readConditions();
}

void GoalDialog::showConditions(const GoalStart& start) {
    const auto isSelected = [this](const OfferedCondition& each) {
        return std::ranges::count(m_selected, each.condition) > 0;
    };
    if (std::ranges::none_of(start.conditions, isSelected)) m_selected = {start.conditions.front().condition};

    const QSignalBlocker blocker(m_conditions);
    m_conditions->clear();
    for (const OfferedCondition& each : start.conditions) {
        const QString text = conditionText(each.condition, m_protocol);
        auto* item = new QListWidgetItem(each.holdsAtStart ? tr("%1 (as at the start)").arg(text) : text, m_conditions);
        item->setCheckState(isSelected(each) ? Qt::Checked : Qt::Unchecked);
    }
}

void GoalDialog::readConditions() {
    m_selected.clear();
    QStringList clauses;
    for (int row = 0; row < m_conditions->count(); ++row) {
        if (m_conditions->item(row)->checkState() != Qt::Checked) continue;
        m_selected.push_back(start().conditions[static_cast<std::size_t>(row)].condition);
        clauses << conditionText(m_selected.back(), m_protocol);
    }

    const QString suggested = tr("reach a state in which %1").arg(clauses.join(tr(" and ")));
    const QString previous = std::exchange(m_suggestedTask, suggested);
    if (m_task->text().isEmpty() || m_task->text() == previous) m_task->setText(suggested);
}

Result<PageDialog::Content> GoalDialog::content() const {
    const auto isNewAndSelected = [this](const OfferedCondition& each) {
        return !each.holdsAtStart && std::ranges::count(m_selected, each.condition) > 0;
    };
    if (std::ranges::none_of(start().conditions, isNewAndSelected))
        return plainError(tr("Select a condition that does not hold at the start."));

    scenario::AssignTask task{{m_task->text().trimmed().toStdString()}};
    if (task.text.text.empty()) return plainError(tr("Enter the task."));

    for (const QString& line : m_hints->toPlainText().split(u'\n'))
        if (!line.trimmed().isEmpty()) task.options.hints.push_back({line.trimmed().toStdString()});
    if (task.options.hints.size() > scenario::MaxHints)
        return plainError(tr("Enter at most %1 hints.").arg(scenario::MaxHints));

    task.options.isManual = start().isManual;
    task.options.allowedMoves.clear();
    for (const auto& [kind, box] : m_moves)
        if (box->isChecked()) task.options.allowedMoves.push_back(kind);

    return Content(DraftGoal{start().moment, std::move(task), m_selected});
}

}  // namespace qs::workspaces

#include "moc_goal_dialog.cpp"
