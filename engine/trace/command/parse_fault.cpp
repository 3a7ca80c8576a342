// Parses the commands that inject and clear the faults of engine/base/faults.def.
#include <algorithm>

#include "engine/base/enum_names.h"
#include "engine/trace/command/parser.h"

namespace qs::command {

using ParameterType = FaultParameter::Type;

std::optional<Command> Parser::fault(std::string_view verb) {
    const std::string twoWords = std::string(verb) + ' ' + (atEnd() ? "" : m_tokens[m_position].text);
    const auto hasKeyword = [&](const FaultType& type, std::string_view word) {
        return !word.empty() && (type.syntax.keyword == word || type.syntax.clearKeyword == word);
    };
    const auto types = allFaultTypes();
    const bool isTwoWords = std::ranges::any_of(types, [&](const auto& each) { return hasKeyword(each, twoWords); }) &&
                            consume(m_tokens[m_position].text);
    const std::string_view word = isTwoWords ? twoWords : verb;
    const std::size_t start = m_position;
    for (const FaultType& type : types) {
        if (!hasKeyword(type, word)) continue;
        SetFault out{{type.kind, type.syntax.keyword == word}};
        faultTarget(out);
        if (m_failed || type.syntax.word.empty() || consume(type.syntax.word)) {
            faultArgument(out);
            return out;
        }
        m_position = start;  // Another row with this keyword may have the word.
    }
    return std::nullopt;
}

void Parser::faultTarget(SetFault& out) {
    const FaultType& type = out.fault.type();
    if (type.scope == FaultScope::Node) {
        out.from = nodes();
    } else if (type.scope == FaultScope::Client) {
        out.fault.text = clientName();
    } else if (type.parameter.type == ParameterType::Messages) {
        out = out.fault.on ? hold(messages("hold")) : release(messages("hold"));
    } else {
        const bool isHeal = type.kind == FaultKind::Cut && !out.fault.on;
        const Fault fault = out.fault;
        out = link<SetFault>(keyword(isHeal ? Phrase::ExpectLinkOrAll : Phrase::ExpectAnyLink));
        out.fault = fault;
    }
}

void Parser::faultArgument(SetFault& out) {
    Fault& fault = out.fault;
    const FaultType& type = fault.type();
    const FaultParameter& parameter = type.parameter;
    if (!type.syntax.clearArgument.empty() && consume(type.syntax.clearArgument)) {
        fault.on = false;
        return;
    }
    switch (parameter.type) {
        case ParameterType::None:
        case ParameterType::Messages:
            return;
        case ParameterType::Nodes:
            if (consume("at")) out.to = nodes();
            return;
        case ParameterType::PerMille: {
            const Text expected = makeText<Phrase::ExpectNumberInRange>(parameter.min, parameter.max);
            const Token t = next(expected);
            if (!number(t.text, fault.amount) || fault.amount < parameter.min || fault.amount > parameter.max)
                fail(t, expected);
            break;
        }
        case ParameterType::Offset: {
            const Token t = next(Phrase::ExpectOffset);
            const bool isNegative = t.text.starts_with('-');
            const auto time = parseDuration(std::string_view(t.text).substr(isNegative ? 1 : 0));
            if (!time) fail(t, Phrase::ExpectOffset);
            fault.amount = time.value_or(VirtualTime{}).us * (isNegative ? -1 : 1);
            break;
        }
        case ParameterType::Duration:
        case ParameterType::Period:
        case ParameterType::Latency:
            fault.amount = duration(VirtualTime{parameter.min}, VirtualTime{parameter.max}).us;
            break;
    }
    if (parameter.type == ParameterType::Latency && !atEnd()) {
        const Token t = keyword(Phrase::ExpectDistribution);
        const auto distribution = parseEnum<LatencyDistribution>(t.text).value_or(LatencyDistribution::None);
        if (distribution == LatencyDistribution::None) fail(t, Phrase::ExpectDistribution);
        fault.detail = static_cast<std::int64_t>(distribution);
    }
    out = out.withAmount(fault.amount);
}

}  // namespace qs::command
