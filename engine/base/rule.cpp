#include "engine/base/rule.h"

#include <algorithm>

#include "engine/base/enum_names.h"

namespace qs {

namespace {

namespace rule_table {

/// Marks a text for tests/tidy/translations.py.
constexpr const char* tr(const char* english) {
    return english;
}

constexpr RuleType RuleTypes[] = {
#define RULE(name, ...) {__VA_ARGS__},
#define CASE(...)
#include "engine/base/rules.def"
#undef RULE
#undef CASE
};
static_assert(std::size(RuleTypes) <= 64, "ProtocolVariant has one bit for each rule");

using enum RuleCaseType::Format;
constexpr RuleCaseType CaseTypes[] = {
#define RULE(...)
#define CASE(name, rule, text, ...) {#name, Rule::rule, text, {__VA_ARGS__}},
#include "engine/base/rules.def"
#undef RULE
#undef CASE
};

}  // namespace rule_table

using rule_table::RuleTypes;

template <class Predicate>
std::vector<Rule> rulesWhere(Predicate isSelected) {
    std::vector<Rule> out;
    for (std::size_t index = 0; index < std::size(RuleTypes); ++index) {
        const auto rule = static_cast<Rule>(index);
        if (isSelected(rule, RuleTypes[index])) out.push_back(rule);
    }
    return out;
}

std::uint64_t bitOf(Rule rule) {
    return std::uint64_t{1} << static_cast<unsigned>(rule);
}

}  // namespace

const RuleType& typeOf(Rule rule) {
    return enumRow(rule, RuleTypes);
}

const RuleCaseType& typeOf(RuleCase ruleCase) {
    return enumRow(ruleCase, rule_table::CaseTypes);
}

std::string_view toString(Rule rule) {
    return typeOf(rule).name;
}

std::string_view toString(RuleCase ruleCase) {
    return typeOf(ruleCase).name;
}

ProtocolVariant ProtocolVariant::basic() {
    ProtocolVariant out;
    out.setBasic(true);
    return out;
}

ProtocolVariant ProtocolVariant::without(std::initializer_list<Rule> rules) {
    ProtocolVariant out;
    for (const Rule rule : rules)
        out.setOff(rule);
    return out;
}

void ProtocolVariant::setBasic(bool isBasic, bool hasFastBacktracking) {
    m_isBasic = isBasic;
    m_hasFastBacktracking = hasFastBacktracking || !isBasic;
}

void ProtocolVariant::setOff(Rule rule, bool isOff) {
    QS_CHECK(typeOf(rule).kind != RuleKind::Fixed);
    m_disabledRules = isOff ? m_disabledRules | bitOf(rule) : m_disabledRules & ~bitOf(rule);
}

std::vector<Rule> ProtocolVariant::disabledRules() const {
    if (m_disabledRules == 0) return {};
    return rulesWhere([this](Rule rule, const RuleType&) { return (m_disabledRules & bitOf(rule)) != 0; });
}

bool ProtocolVariant::isUnsafe() const {
    return std::ranges::any_of(disabledRules(), [](Rule rule) { return typeOf(rule).kind != RuleKind::Availability; });
}

bool hasBasicVariant(Protocol protocol) {
    return std::ranges::any_of(RuleTypes,
                               [&](const RuleType& type) { return type.protocol == protocol && type.isExtension; });
}

std::vector<Rule> listedRules(Protocol protocol, const ProtocolVariant& variant) {
    return rulesWhere([&](Rule rule, const RuleType& type) {
        if (type.protocol != protocol) return false;
        if (type.isExtension && variant.isBasic()) return false;
        return type.kind != RuleKind::Detail || variant.isOff(rule);
    });
}

std::vector<Rule> optionalRules(Protocol protocol) {
    return rulesWhere(
        [&](Rule, const RuleType& type) { return type.protocol == protocol && type.kind != RuleKind::Fixed; });
}

std::optional<Rule> parseRule(Protocol protocol, std::string_view name) {
    for (const Rule rule : optionalRules(protocol))
        if (toString(rule) == name) return rule;
    return std::nullopt;
}

std::string formatOptions(const ProtocolVariant& variant) {
    std::string out;
    if (variant.isBasic()) out = variant.hasFastBacktracking() ? " basic=fast" : " basic=on";

    const char* separator = " without=";
    for (const Rule rule : variant.disabledRules()) {
        out.append(separator).append(toString(rule));
        separator = ",";
    }
    return out;
}

}  // namespace qs
