// The Rules panel. It lists the rules of the protocol and then the invariants, and highlights the rules that the latest
// step has applied. The values of that step appear below the list, so that no row ever moves.
#pragma once

#include <QWidget>
#include <vector>

#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/views/rules/rule_step.h"
#include "app/model/run/view_context.h"

class QVBoxLayout;

namespace qs::ui {
class Label;
class StableScrollArea;
class WrappedLabel;
}  // namespace qs::ui

namespace qs::views {

class InvariantList;
class RuleRow;

class RulesPanel : public QWidget {
    Q_OBJECT
public:
    explicit RulesPanel(const model::ViewContext& context);

signals:
    void ruleSwitchRequested(qs::Rule rule, bool isOn);
    void jumpToRecordRequested(std::uint64_t record);

private:
    void addRules(QVBoxLayout& column);
    ui::Label* makeHeading(const QString& text);
    QWidget* makeViolationBar();
    void updateFonts();
    void updateSwitches();

    /// Refreshes at once after a single step, and otherwise slowly enough to be read.
    void refreshSoon();
    void refresh();
    void refreshInvariants();
    void showStep(const RuleStep& step);
    QString textOf(const RuleStep& step) const;
    void scrollToHighlight();
    bool isRunningLive() const;

    const model::ViewContext m_context;
    const model::TraceIndex& m_index;
    ui::StableScrollArea* m_scroll;
    std::vector<RuleRow*> m_rows;
    std::vector<ui::Label*> m_headings;
    InvariantList* m_invariants;
    ui::WrappedLabel* m_violatedLabel;
    QWidget* m_violationBar;  ///< Names the violated invariants, because their rows may be scrolled out of view.
    ui::WrappedLabel* m_stepLabel;
    RuleStep m_step;
    ui::SingleShotTimer m_refreshTimer;
    bool m_isStale = false;            ///< The run has changed while m_refreshTimer was active.
    std::size_t m_violationsRead = 0;  ///< The number of violations of the index that m_invariants has received.
};

}  // namespace qs::views
