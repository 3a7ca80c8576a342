// A row of the Rules panel with the name and the text of one rule. A rule that a student may turn off has a checkbox.
// The highlight never changes the size of the row.
#pragma once

#include <QWidget>

#include "engine/base/rule.h"

class QCheckBox;

namespace qs::ui {
class Label;
class WrappedLabel;
}  // namespace qs::ui

namespace qs::views {

class RuleRow : public QWidget {
    Q_OBJECT
public:
    /// Whether the last step that has applied any rule has applied this one. See RuleStep::isLatest.
    enum class Highlight { None, EarlierStep, LatestStep };

    RuleRow(Rule rule, const ProtocolVariant& variant);

    Rule rule() const { return m_rule; }
    Highlight highlight() const { return m_highlight; }
    void setHighlight(Highlight highlight);
    /// Disables the checkbox and shows the reason in its tooltip. An empty reason enables the checkbox.
    void setDisabledReason(const QString& reason);
    /// Names the invariant that the rule protects in the tooltip.
    void setInvariant(const QString& name, const QString& description);

signals:
    /// The checkbox keeps its state, because the rules of an ensemble never change.
    void switchRequested(qs::Rule rule, bool isOn);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QString sourceText() const;
    void updateAppearance();

    const Rule m_rule;
    const bool m_isOff;
    Highlight m_highlight = Highlight::None;
    ui::Label* m_title;
    ui::WrappedLabel* m_text;
    ui::WrappedLabel* m_textWhenOff;
    QCheckBox* m_switch = nullptr;  ///< Null if a student cannot turn the rule off.
};

}  // namespace qs::views
