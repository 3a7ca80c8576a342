#include "app/views/invariants/invariants_panel.h"

#include <QToolButton>
#include <algorithm>

#include "app/ui/style/event_watcher.h"
#include "app/ui/style/icons.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/stable_scroll_area.h"
#include "app/views/invariants/invariant_row.h"

namespace qs::views {

using namespace Qt::StringLiterals;

InvariantsPanel::InvariantsPanel(QWidget* parent)
    : QWidget(parent),
      m_summary(ui::named(ui::wrappingLabel(this), u"invariantSummary"_s)),
      m_scroll(new ui::StableScrollArea(this)),
      m_empty(ui::wrappingLabel(tr("Invariants appear here once the ensemble is running."), nullptr)),
      m_untested(ui::makeToolButton(u"invariantsUntested"_s, {}, {}, nullptr)),
      m_column(ui::vbox(new QWidget, m_scroll->panelMargins(), {m_empty, m_untested, ui::Spacer{}})) {
    m_summary->setContentsMargins(16, 0, 16, 8);
    m_summary->setTextFormat(Qt::RichText);
    m_summary->hide();
    m_column->setSpacing(8);
    m_column->setSizeConstraint(QLayout::SetMinimumSize);
    m_untested->setCheckable(true);
    m_untested->setAutoRaise(true);
    m_untested->setIcon(ui::lineIcon(ui::Icon::Forward));
    m_untested->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_untested->hide();
    connect(m_untested, &QToolButton::toggled, this, [this](bool on) {
        m_untested->setIcon(ui::lineIcon(on ? ui::Icon::DropDown : ui::Icon::Forward));
        for (const auto& [id, row] : m_rows)
            positionRow(*row);
    });
    m_scroll->setWidget(m_column->parentWidget());
    ui::vbox(this, ui::NoMargins, {m_summary, m_scroll})->setSpacing(0);
    ui::onEvent(this, QEvent::PaletteChange, [this] {
        if (!m_rows.empty()) updateSummary();
    });
    ui::onEvent(this, QEvent::Show, [this] {
        if (m_index) updateFromIndex();
    });
}

void InvariantsPanel::setTraceIndex(const model::TraceIndex& index) {
    m_index = &index;
    connect(&index, &model::TraceIndex::updated, this, [this] {
        if (isVisible()) updateFromIndex();
    });
    connect(&index, &model::TraceIndex::cursorChanged, this, [this] { setViewingHistory(!m_index->isLive()); });
    updateFromIndex();
    setViewingHistory(!index.isLive());
}

void InvariantsPanel::updateFromIndex() {
    const auto& violations = m_index->violations();
    addViolations({violations.begin() + static_cast<std::ptrdiff_t>(m_violationsRead), violations.end()});
    m_violationsRead = violations.size();
    if (!m_index->checkerStatuses().empty()) setCheckerStatuses(m_index->checkerStatuses());
}

void InvariantsPanel::positionRow(InvariantRow& row) {
    const bool untested = !isChecked(row.state());
    const int fold = m_column->indexOf(m_untested);
    const int at = m_column->indexOf(&row);
    // Move an untested row below the button that expands the untested section. insertWidget() first removes the row,
    // which shifts the button up, so index `fold` is then just below the button.
    if (untested ? at < fold : at > fold) m_column->insertWidget(fold, &row);
    row.setVisible(!untested || m_untested->isChecked());
}

InvariantRow* InvariantsPanel::rowOf(const std::string& id) {
    InvariantRow*& row = m_rows[id];
    if (!row) {
        row = new InvariantRow;
        m_column->insertWidget(m_column->count() - 1, row);
        row->setVisible(m_untested->isChecked());
        connect(row, &InvariantRow::jumpToRecordRequested, this, &InvariantsPanel::jumpToRecordRequested);
        m_empty->hide();
    }
    return row;
}

void InvariantsPanel::setViewingHistory(bool viewingHistory) {
    m_viewingHistory = viewingHistory;
    if (!m_rows.empty()) updateSummary();
}

void InvariantsPanel::setCheckerStatuses(const std::vector<trace::CheckerStatus>& checks) {
    QList<InvariantRow*> unobservable;
    for (const trace::CheckerStatus& status : checks) {
        InvariantRow* row = rowOf(std::string(status.id));
        const InvariantState before = row->state();
        row->setStatus(status);
        positionRow(*row);
        if (row->state() != before && row->state() == InvariantState::NotObservable) unobservable << row;
    }
    for (InvariantRow* row : std::as_const(unobservable)) {  // These rows come last, before the spacer.
        m_column->removeWidget(row);
        m_column->insertWidget(m_column->count() - 1, row);
    }
    updateSummary();
}

void InvariantsPanel::addViolations(const std::vector<trace::Violation>& violations) {
    if (violations.empty()) return;
    for (const trace::Violation& violation : violations) {
        InvariantRow* row = rowOf(violation.checkerId);
        if (row->state() != InvariantState::Violated) m_column->insertWidget(0, row);
        row->setViolation(violation);
        row->show();
    }
    m_scroll->ensureVisible(0, 0);
    updateSummary();
}

void InvariantsPanel::updateSummary() {
    const Theme theme = ui::themeOf(palette());
    const auto countOf = [this](InvariantState state) {
        return static_cast<int>(
            std::ranges::count_if(m_rows, [state](const auto& row) { return row.second->state() == state; }));
    };
    const int violated = countOf(InvariantState::Violated);
    const int waiting = countOf(InvariantState::NotExercised);
    const int unobservable = countOf(InvariantState::NotObservable);
    QStringList parts;
    if (violated > 0)
        parts << u"<span style=\"color: %1\">%2</span>"_s.arg(theme.statusError.name(),
                                                              tr("%1 violated").arg(violated));
    parts << tr("%1 satisfied").arg(countOf(InvariantState::Holds));
    if (waiting > 0) parts << tr("%1 not tested yet").arg(waiting);
    if (unobservable > 0) parts << tr("%1 not observable").arg(unobservable);
    QString counts = parts.join(u" · "_s);
    if (m_index && m_index->settings().coverage.state == trace::Evidence::Inferred)
        counts += u"<br>"_s + tr("The checks use inferred state.");
    if (unobservable > 0 && unobservable + violated == std::ssize(m_rows))
        counts += u"<br>"_s + tr("The checks have stopped, because the trace is incomplete.");
    m_summary->setText(m_viewingHistory ? tr("Entire run: %1").arg(counts) : counts);
    QPalette colored = palette();
    colored.setColor(QPalette::WindowText, theme.mutedText);
    m_summary->setPalette(colored);
    m_summary->show();
    m_untested->setText(unobservable > 0 ? tr("%1 not tested or not observable").arg(waiting + unobservable)
                                         : tr("%n not tested yet", nullptr, waiting));
    m_untested->setVisible(waiting + unobservable > 0);
}

}  // namespace qs::views

#include "moc_invariants_panel.cpp"
