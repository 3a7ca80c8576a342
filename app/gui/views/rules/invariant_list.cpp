#include "app/gui/views/rules/invariant_list.h"

#include <QToolButton>
#include <algorithm>

#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/rules/invariant_row.h"

namespace qs::views {

using namespace Qt::StringLiterals;

InvariantList::InvariantList(std::vector<std::string_view> mainIds)
    : m_mainIds(std::move(mainIds)),
      m_summary(ui::muted(ui::named(ui::wrappingLabel(this), u"invariantSummary"_s))),
      m_more(ui::makeToolButton(u"moreInvariants"_s, {}, {}, this)),
      m_column(ui::vbox(this, ui::NoMargins, {m_summary, m_more})) {
    m_summary->setTextFormat(Qt::RichText);
    m_column->setSpacing(8);

    m_more->setCheckable(true);
    m_more->setAutoRaise(true);
    m_more->setIcon(ui::lineIcon(ui::Icon::Forward));
    m_more->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    connect(m_more, &QToolButton::toggled, this, [this](bool isExpanded) {
        m_more->setIcon(ui::lineIcon(isExpanded ? ui::Icon::DropDown : ui::Icon::Forward));
        arrangeRows();
    });
    showResults({});
}

void InvariantList::clearViolations() {
    for (InvariantRow* row : m_rows)
        row->clearViolation();
}

void InvariantList::showResults(std::span<const trace::CheckerStatus> checks,
                                std::span<const trace::Violation> violations) {
    for (const trace::CheckerStatus& status : checks)
        rowOf(status.id).setStatus(status);
    for (const trace::Violation& violation : violations)
        rowOf(violation.checkerId).setViolation(violation);

    arrangeRows();
    updateSummary();
}

QStringList InvariantList::violatedNames() const {
    QStringList out;
    for (int i = 0; i < m_column->count(); ++i) {
        const auto* row = qobject_cast<InvariantRow*>(m_column->itemAt(i)->widget());
        if (row && row->state() == InvariantState::Violated) out << row->name();
    }
    return out;
}

InvariantRow& InvariantList::rowOf(std::string_view id) {
    const auto found = std::ranges::find(m_rows, id, &InvariantRow::id);
    if (found != m_rows.end()) return **found;

    const bool isMain = std::ranges::contains(m_mainIds, id);
    auto* row = new InvariantRow(std::string(id), isMain, this);
    connect(row, &InvariantRow::jumpToRecordRequested, this, &InvariantList::jumpToRecordRequested);
    m_rows.push_back(row);
    return *row;
}

std::size_t InvariantList::rankOf(const InvariantRow& row) const {
    return static_cast<std::size_t>(std::ranges::find(m_mainIds, row.id()) - m_mainIds.begin());
}

void InvariantList::arrangeRows() {
    const auto isViolated = [](const InvariantRow* row) { return row->state() == InvariantState::Violated; };
    const auto isAlwaysShown = [&](const InvariantRow* row) {
        return m_mainIds.empty() || isViolated(row) || rankOf(*row) < m_mainIds.size();
    };

    std::vector<InvariantRow*> rows = m_rows;
    std::ranges::stable_sort(rows, {},
                             [&](const InvariantRow* row) { return std::pair(!isViolated(row), rankOf(*row)); });

    const auto shownCount = std::ranges::count_if(rows, isAlwaysShown);
    std::vector<QWidget*> order(rows.begin(), rows.end());
    order.insert(order.begin() + shownCount, m_more);
    int position = m_column->indexOf(m_summary) + 1;
    for (QWidget* widget : order) {
        if (m_column->indexOf(widget) != position) m_column->insertWidget(position, widget);
        ++position;
    }

    for (InvariantRow* row : rows)
        row->setVisible(isAlwaysShown(row) || m_more->isChecked());
    m_more->setText(tr("Other checks (%1)").arg(std::ssize(rows) - shownCount));
    m_more->setVisible(shownCount < std::ssize(rows));
}

void InvariantList::updateSummary() {
    if (m_rows.empty()) return m_summary->setText(tr("Invariants appear here once the ensemble is running."));

    const auto countOf = [this](InvariantState state) {
        return std::ranges::count(m_rows, state, &InvariantRow::state);
    };
    const auto violated = countOf(InvariantState::Violated);
    const auto waiting = countOf(InvariantState::NotExercised);
    const auto unobservable = countOf(InvariantState::NotObservable);

    QStringList parts;
    if (violated > 0)
        parts << u"<span style=\"color: %1\">%2</span>"_s.arg(ui::themeOf(palette()).statusError.name(),
                                                              tr("%1 violated").arg(violated));
    parts << tr("%1 satisfied").arg(countOf(InvariantState::Holds));
    if (waiting > 0) parts << tr("%1 not tested yet").arg(waiting);
    if (unobservable > 0) parts << tr("%1 not observable").arg(unobservable);

    QString counts = parts.join(u" · "_s);
    if (m_scope.isInferred) counts += u"<br>"_s + tr("The checks use inferred state.");
    const bool haveChecksStopped = unobservable > 0 && unobservable + violated == std::ssize(m_rows);
    if (haveChecksStopped) counts += u"<br>"_s + tr("The checks have stopped, because the trace is incomplete.");
    m_summary->setText(m_scope.isViewingHistory ? tr("Entire run: %1").arg(counts) : counts);
}

}  // namespace qs::views

#include "moc_invariant_list.cpp"
