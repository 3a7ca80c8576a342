#include "app/gui/views/rules/rule_row.h"

#include <QCheckBox>
#include <QPainter>
#include <utility>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/wrapped_label.h"
#include "app/model/text/rule_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

RuleRow::RuleRow(Rule rule, const ProtocolVariant& variant)
    : m_rule(rule),
      m_isOff(variant.isOff(rule)),
      m_title(new ui::Label(model::ruleTitle(rule), this)),
      m_text(ui::named(new ui::WrappedLabel(this), u"ruleText"_s)),
      m_textWhenOff(ui::named(new ui::WrappedLabel(this), u"ruleTextWhenOff"_s)) {
    const RuleType& type = typeOf(rule);
    setObjectName(u"rule-"_s + toQString(rule));
    m_text->setWrappedText(model::translatedRuleText(type.text));
    if (m_isOff) m_textWhenOff->setWrappedText(model::translatedRuleText(type.textWhenOff));
    m_textWhenOff->setVisible(m_isOff);
    setToolTip(sourceText());
    setAccessibleName(tr("%1: %2", "the name and the text of a rule").arg(m_title->text(), m_text->text()));
    setAccessibleDescription(m_isOff ? model::ruleOffText(rule) : QString());

    auto* texts = ui::vbox(nullptr, {m_title, m_text, m_textWhenOff});
    texts->setSpacing(0);
    auto* row = ui::hbox(this, {16, 3, 4, 3}, {{texts, 1}});
    row->setSpacing(6);

    if (type.kind == RuleKind::Safety || type.kind == RuleKind::Availability) {
        m_switch = ui::named(new QCheckBox(this), u"ruleSwitch"_s);
        m_switch->setChecked(!m_isOff);
        m_switch->setAccessibleName(accessibleName());
        m_switch->setFocusPolicy(Qt::TabFocus);  // After a click, Space must still pause the run.
        row->addWidget(m_switch, 0, Qt::AlignTop);
        connect(m_switch, &QCheckBox::clicked, this, [this](bool isOn) {
            m_switch->setChecked(!m_isOff);
            emit switchRequested(m_rule, isOn);
        });
    }

    updateAppearance();
    ui::onStyleChange(this, [this] { updateAppearance(); });
}

void RuleRow::setHighlight(Highlight highlight) {
    if (std::exchange(m_highlight, highlight) != highlight) update();
}

void RuleRow::setDisabledReason(const QString& reason) {
    if (!m_switch) return;

    const QString action = m_isOff ? tr("Turn this rule on again") : tr("Turn this rule off, and see what goes wrong");
    ui::setAvailability(*m_switch, reason, action);
}

void RuleRow::setInvariant(const QString& name, const QString& description) {
    setToolTip(sourceText() + u'\n' + tr("Protects: %1").arg(name) + u'\n' + description);
}

QString RuleRow::sourceText() const {
    return tr("Source: %1").arg(toQString(typeOf(m_rule).source));
}

void RuleRow::updateAppearance() {
    m_title->setFont(ui::boldFont(ui::FontSize::Table));

    QFont font = ui::uiFont(ui::FontSize::Table);
    m_textWhenOff->setFont(font);
    font.setStrikeOut(m_isOff);
    m_text->setFont(font);

    QPalette colored = palette();
    colored.setColor(QPalette::WindowText, ui::themeOf(palette()).statusError);
    m_textWhenOff->setPalette(colored);
}

void RuleRow::paintEvent(QPaintEvent*) {
    constexpr int BarWidth = 4;
    if (m_highlight == Highlight::None) return;

    const Theme theme = ui::themeOf(palette());
    const bool isLatest = m_highlight == Highlight::LatestStep;
    QPainter painter(this);
    if (isLatest) painter.fillRect(rect(), theme.selectionBackground);
    painter.fillRect(0, 0, BarWidth, height(), isLatest ? theme.accent : theme.mutedText);
}

}  // namespace qs::views

#include "moc_rule_row.cpp"
