#include "app/gui/views/rules/rules_panel.h"

#include <QPushButton>
#include <algorithm>
#include <utility>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/stable_scroll_area.h"
#include "app/gui/ui/widgets/wrapped_label.h"
#include "app/gui/views/rules/invariant_list.h"
#include "app/gui/views/rules/rule_row.h"
#include "app/model/text/rule_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr int RuleRefreshMs = 250;
/// The lines that are reserved for the values of a step. Only a step that applies many rules needs more.
constexpr int ReservedStepLines = 3;

/// Returns the IDs of the few invariants that are always listed. Those of the safety rules come first.
std::vector<std::string_view> mainInvariantsOf(std::vector<Rule> rules) {
    constexpr std::size_t MaxMainInvariants = 5;
    std::ranges::stable_partition(rules, [](Rule rule) { return typeOf(rule).kind == RuleKind::Safety; });

    std::vector<std::string_view> out;
    for (const Rule rule : rules) {
        const std::string_view id = typeOf(rule).invariant;
        if (out.size() < MaxMainInvariants && !std::ranges::contains(out, id)) out.push_back(id);
    }
    return out;
}

std::vector<Rule> listedRulesOf(const model::TraceIndex& index) {
    return listedRules(index.settings().protocol, index.settings().variant);
}

}  // namespace

RulesPanel::RulesPanel(const model::ViewContext& context)
    : m_context(context),
      m_index(context.run.index),
      m_scroll(ui::named(new ui::StableScrollArea(this), u"ruleList"_s)),
      m_invariants(new InvariantList(mainInvariantsOf(listedRulesOf(m_index)))),
      m_violatedLabel(ui::named(new ui::WrappedLabel, u"violatedInvariants"_s)),
      m_violationBar(makeViolationBar()),
      m_stepLabel(ui::named(new ui::WrappedLabel(this), u"ruleStep"_s)),
      m_refreshTimer(this, [this] {
          if (m_isStale) refreshSoon();
      }) {
    auto* column = ui::vbox(new QWidget, {0, 0, 0, 16}, {});
    column->setSpacing(0);
    addRules(*column);
    column->addWidget(m_invariants);
    column->addStretch(1);
    m_invariants->setContentsMargins(16, m_rows.empty() ? 8 : 0, m_scroll->panelMargins().right(), 0);
    m_scroll->setWidget(column->parentWidget());
    // With its preferred height, the list would push the values out of the panel's frame.
    m_scroll->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);

    auto* stepBox = ui::onSurface(new QWidget(this));
    ui::hbox(stepBox, {16, 6, 16, 6}, {{m_stepLabel, 1}});
    stepBox->setVisible(!m_rows.empty());
    ui::vbox(this, ui::NoMargins, {{m_scroll, 1}, m_violationBar, stepBox})->setSpacing(0);

    connect(m_invariants, &InvariantList::jumpToRecordRequested, this, &RulesPanel::jumpToRecordRequested);
    connect(&m_index, &model::TraceIndex::updated, this, &RulesPanel::refreshSoon);
    connect(&m_index, &model::TraceIndex::cursorChanged, this, &RulesPanel::refreshSoon);
    connect(&m_index, &model::TraceIndex::restarted, this, [this] {
        // Another branch may have replaced the run, together with its violations.
        m_violationsRead = 0;
        m_step = {};
    });
    connect(&context.live, &model::LiveStatus::refreshRequested, this, &RulesPanel::refresh);
    connect(&context.live, &model::LiveStatus::playbackChanged, this, &RulesPanel::updateSwitches);

    ui::onEvent(this, QEvent::Show, [this] {
        m_step = {};  // Scroll to the highlight again.
        refresh();
    });
    ui::onEvent(this, QEvent::PaletteChange, [this] { refresh(); });
    ui::followFont(this, [this] { updateFonts(); });
    updateSwitches();
}

void RulesPanel::addRules(QVBoxLayout& column) {
    std::string_view group;
    for (const Rule rule : listedRulesOf(m_index)) {
        if (std::exchange(group, typeOf(rule).group) != typeOf(rule).group)
            column.addWidget(makeHeading(model::translatedRuleText(typeOf(rule).group)));

        auto* row = new RuleRow(rule, m_index.settings().variant);
        connect(row, &RuleRow::switchRequested, this, &RulesPanel::ruleSwitchRequested);
        column.addWidget(row);
        m_rows.push_back(row);
    }
    if (m_rows.empty()) return;

    column.addSpacing(8);
    column.addWidget(makeHeading(tr("What the rules guarantee")));
}

ui::Label* RulesPanel::makeHeading(const QString& text) {
    ui::Label* heading = ui::muted(new ui::Label(text));
    heading->setContentsMargins(16, 8, 0, 3);
    m_headings.push_back(heading);
    return heading;
}

QWidget* RulesPanel::makeViolationBar() {
    auto* bar = new QWidget(this);
    auto* button = ui::named(new QPushButton(tr("Details"), bar), u"showViolations"_s);
    button->setFocusPolicy(Qt::TabFocus);
    connect(button, &QPushButton::clicked, this,
            [this] { m_scroll->verticalScrollBar()->setValue(m_headings.back()->y()); });

    ui::hbox(bar, {16, 4, 16, 4}, {{m_violatedLabel, 1}, button});
    m_violatedLabel->setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    bar->setAutoFillBackground(true);
    bar->hide();
    return bar;
}

void RulesPanel::updateFonts() {
    for (ui::Label* heading : m_headings)
        heading->setFont(ui::boldFont(ui::FontSize::Small));
    m_violatedLabel->setFont(ui::boldFont(ui::FontSize::Table));
    m_stepLabel->setFont(ui::uiFont(ui::FontSize::Table));

    QWidget* stepBox = m_stepLabel->parentWidget();
    const QMargins margins = stepBox->layout()->contentsMargins();
    const int textHeight = ReservedStepLines * m_stepLabel->fontMetrics().lineSpacing();
    stepBox->setMinimumHeight(margins.top() + textHeight + margins.bottom());
    m_scroll->setMinimumHeight(textHeight);
}

void RulesPanel::updateSwitches() {
    const Capabilities& capabilities = m_context.live.capabilities();
    QString reason;
    if (!capabilities.isInMemory) reason = tr("Rules can be turned off only in the simulator.");
    if (capabilities.isReadOnly) reason = tr("A recording cannot be changed.");

    for (RuleRow* row : m_rows)
        row->setDisabledReason(reason);
}

bool RulesPanel::isRunningLive() const {
    return m_index.isLive() && !m_context.live.speedSetting().paused;
}

void RulesPanel::refreshSoon() {
    const bool isCursorAtRecord = m_context.run.viewState.cursor().value_or(Cursor()).recordSeq != 0;
    const bool isStepping = m_index.isLive() ? !isRunningLive() : isCursorAtRecord;
    m_isStale = true;
    if (m_refreshTimer.isActive() && !isStepping) return;

    refresh();
    m_refreshTimer.start(RuleRefreshMs);
}

void RulesPanel::refresh() {
    m_isStale = false;
    if (!isVisible()) return;

    refreshInvariants();
    if (!m_rows.empty()) showStep(latestRuleStep(m_index.records(), m_index.shownState().seq()));
}

void RulesPanel::refreshInvariants() {
    const std::vector<trace::CheckerStatus>& checks = m_index.checkerStatuses();
    const std::span violations(m_index.violations());
    if (m_violationsRead > violations.size()) m_violationsRead = 0;
    if (m_violationsRead == 0) m_invariants->clearViolations();

    m_invariants->setScope({.isViewingHistory = !m_index.isLive(),
                            .isInferred = m_index.settings().coverage.state == trace::Evidence::Inferred});
    m_invariants->showResults(checks, violations.subspan(std::exchange(m_violationsRead, violations.size())));

    for (RuleRow* row : m_rows) {
        const auto check = std::ranges::find(checks, typeOf(row->rule()).invariant, &trace::CheckerStatus::id);
        if (check == checks.end()) continue;
        row->setInvariant(model::translatedInvariantText(check->name),
                          model::translatedInvariantText(check->description));
    }

    const QStringList violated = m_invariants->violatedNames();
    m_violationBar->setVisible(!violated.isEmpty() && !m_rows.empty());
    if (violated.isEmpty()) return;

    QString names = violated.front();
    if (violated.size() > 1) names = tr("%1, and %2 more").arg(names).arg(violated.size() - 1);
    m_violatedLabel->setWrappedText(
        (m_index.isLive() ? tr("Violated: %1") : tr("Violated in this run: %1")).arg(names));

    const Theme theme = ui::themeOf(palette());
    QPalette colored = palette();
    colored.setColor(QPalette::Window, theme.errorTint);
    colored.setColor(QPalette::WindowText, theme.statusError);
    m_violationBar->setPalette(colored);
}

void RulesPanel::showStep(const RuleStep& step) {
    using enum RuleRow::Highlight;
    const RuleRow::Highlight highlight = step.isLatest ? LatestStep : EarlierStep;
    for (RuleRow* row : m_rows) {
        const bool isApplied = std::ranges::contains(step.uses, row->rule(), &RuleUse::rule);
        row->setHighlight(isApplied ? highlight : None);
    }

    m_stepLabel->setForegroundRole(step.isLatest ? QPalette::Link : QPalette::PlaceholderText);
    m_stepLabel->setWrappedText(textOf(step));

    // A running ensemble must not move a checkbox away from the pointer.
    const bool isNewStep = std::exchange(m_step, step).uses != step.uses;
    const bool isInUse = underMouse() && isRunningLive();
    // The new text may change the height of the list, so scroll after the next layout.
    if (isNewStep && !isInUse) QTimer::singleShot(0, this, &RulesPanel::scrollToHighlight);
}

QString RulesPanel::textOf(const RuleStep& step) const {
    if (m_index.settings().coverage.state != trace::Evidence::Recorded)
        return tr("Apache ZooKeeper does not report the rules that it applies, so none is highlighted.");
    if (step.uses.empty()) return tr("When a node applies a rule, the values that it has compared appear here.");

    QStringList lines;
    for (const RuleUse& use : step.uses) {
        QString text = model::appliedRuleText(m_index.records().at(use.seq), m_index.tables(), m_context.run.clients);
        if (use.count > 1) text = tr("%1 (Applied %2 times in this step.)").arg(text).arg(use.count);

        const QString pattern = step.isLatest ? tr("%1: %2", "a rule and its use") : tr("%1 (earlier): %2");
        lines << pattern.arg(model::ruleTitle(use.rule), text);
    }
    return lines.join(u'\n');
}

/// Scrolls as little as possible. If the rows do not fit together, the rule that was applied last is shown.
void RulesPanel::scrollToHighlight() {
    std::vector<Rule> rules(m_step.uses.size());
    std::ranges::transform(m_step.uses, rules.begin(), &RuleUse::rule);

    // A rule that is off matters more than those of an earlier step.
    const std::vector<Rule> disabled = m_index.settings().variant.disabledRules();
    if (!m_step.isLatest) rules.append_range(disabled);

    for (const Rule rule : rules) {
        const auto found = std::ranges::find(m_rows, rule, &RuleRow::rule);
        if (found == m_rows.end()) continue;

        QRect bounds = (*found)->geometry();
        if (found == m_rows.begin()) bounds.setTop(0);  // Show the first heading as well.
        m_scroll->ensureVisible(0, bounds.center().y(), 0, bounds.height() / 2 + 1);
    }
}

}  // namespace qs::views

#include "moc_rules_panel.cpp"
