#include "app/model/text/rule_text.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/record_text.h"

namespace qs::model {

namespace {

struct RuleText {
    Q_DECLARE_TR_FUNCTIONS(RuleText)
};

/// Each detail of a protocol is listed last while it is off, so several details have the same number.
bool sharesItsNumber(Rule rule) {
    const auto isDetail = [](Rule each) { return typeOf(each).kind == RuleKind::Detail; };
    return isDetail(rule) && std::ranges::count_if(optionalRules(typeOf(rule).protocol), isDetail) > 1;
}

QString rulePhrase(Rule rule, const ProtocolVariant& variant) {
    // The literature knows these rules by name.
    if (rule == Rule::RaftPreVote) return QStringLiteral("PreVote");
    if (rule == Rule::RaftCheckQuorum) return QStringLiteral("CheckQuorum");

    const int number = numberOf(rule, variant);
    if (!sharesItsNumber(rule)) return RuleText::tr("rule %1").arg(number);
    return RuleText::tr("rule %1 (%2)").arg(number).arg(toQString(typeOf(rule).source));
}

}  // namespace

QString translatedRuleText(const char* text) {
    return QCoreApplication::translate("Trace", text);
}

QString translatedInvariantText(std::string_view text) {
    return QCoreApplication::translate("Checks", std::string(text).c_str());
}

QString ruleOffText(Rule rule, const ProtocolVariant& variant) {
    return RuleText::tr("Rule %1 is off: %2")
        .arg(numberOf(rule, variant))
        .arg(translatedRuleText(typeOf(rule).textWhenOff));
}

QString disabledRulesPhrase(const ProtocolVariant& variant) {
    QStringList phrases = toStringList(variant.disabledRules(), [&](Rule rule) { return rulePhrase(rule, variant); });
    if (phrases.size() < 2) return phrases.join(QString());

    const QString last = phrases.takeLast();
    return RuleText::tr("%1 and %2").arg(phrases.join(RuleText::tr(", ", "between rules")), last);
}

QString disabledRulesToolTip(const ProtocolVariant& variant) {
    const auto lineOf = [&](Rule rule) {
        return RuleText::tr("Rule %1: %2 (%3)")
            .arg(numberOf(rule, variant))
            .arg(translatedRuleText(typeOf(rule).text), toQString(typeOf(rule).source));
    };
    return toStringList(variant.disabledRules(), lineOf).join(u'\n');
}

QString unlessUnsafe(const QString& guarantee, const ProtocolVariant& variant) {
    if (!variant.isUnsafe()) return guarantee;
    return RuleText::tr("Without %1, safety is not guaranteed.").arg(disabledRulesPhrase(variant));
}

QString appliedRuleText(const trace::Record& record, const trace::Tables& tables, const ClientInfo& clients) {
    QString out = RuleText::tr("%1 %2.", "a node and what it does")
                      .arg(nodePhrase(record.node, tables), RecordText::describe(record, tables, &clients));
    out.front() = out.front().toUpper();
    return out;
}

}  // namespace qs::model
