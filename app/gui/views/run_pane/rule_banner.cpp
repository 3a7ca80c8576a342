#include "app/gui/views/run_pane/rule_banner.h"

#include <QPainter>
#include <utility>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/model/run/branch_comparison.h"
#include "app/model/text/rule_text.h"

namespace qs::views {

RuleBanner::RuleBanner(const model::ViewContext& context, QWidget* parent)
    : ui::WrappedLabel(parent), m_context(context) {
    setObjectName(QStringLiteral("ruleBanner"));
    setContentsMargins(16, 2, 16, 2);
    setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    connect(&context.live.branches(), &model::BranchState::comparisonChanged, this, &RuleBanner::refresh);
    ui::onFontChange(parent, [this] { refresh(); });
    refresh();
}

void RuleBanner::setDetail(Detail detail) {
    if (std::exchange(m_detail, detail) != detail) refresh();
}

QString RuleBanner::textAt(Detail detail) const {
    const auto descriptionOf = [detail](const ProtocolVariant& variant) {
        const auto describe = [&](Rule rule) {
            return detail == Detail::Full ? model::ruleOffText(rule) : model::ruleStateText(rule, false);
        };
        return joinSentences(toStringList(variant.disabledRules(), describe));
    };

    const ProtocolVariant own = m_context.run.index.settings().variant;
    const model::BranchComparison* comparison = m_context.live.branches().comparison();
    const auto rival = comparison ? comparison->rival() : std::nullopt;

    QStringList sentences;
    if (own.isUnsafe()) sentences << (rival ? tr("(Left) %1").arg(descriptionOf(own)) : descriptionOf(own));
    if (rival && rival->variant.isUnsafe()) sentences << tr("(Right) %1").arg(descriptionOf(rival->variant));
    return joinSentences(sentences);
}

int RuleBanner::heightForWidth(int width) const {
    const QRect room = QRect(0, 0, width, QWIDGETSIZE_MAX).marginsRemoved(contentsMargins());
    const QRect fullText = fontMetrics().boundingRect(room, Qt::TextWordWrap, m_fullText);
    return fullText.marginsAdded(contentsMargins()).height();
}

void RuleBanner::refresh() {
    m_fullText = textAt(Detail::Full);
    setFont(ui::boldFont(ui::FontSize::Small));
    setWrappedText(textAt(m_detail));
    setVisible(!m_fullText.isEmpty());
}

void RuleBanner::paintEvent(QPaintEvent* event) {
    const Theme theme = ui::themeOf(palette());
    QPainter(this).fillRect(rect(), theme.errorTint);
    QPainter(this).fillRect(0, 0, contentsMargins().left() / 2, height(), theme.statusError);
    ui::WrappedLabel::paintEvent(event);
}

}  // namespace qs::views

#include "moc_rule_banner.cpp"
