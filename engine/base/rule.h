// The rules of the protocols, as students learn them, and the variants of a protocol that lack some of them.
// rules.def is the table. It connects the text of each rule to its source, its invariant and its mutant.
#pragma once

#include <array>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/mutant.h"
#include "engine/base/protocol.h"

namespace qs {

enum class Rule : std::uint8_t {
#ifndef Q_MOC_RUN  // moc cannot handle #include inside an enum
#define RULE(name, ...) name,
#define CASE(...)
#include "engine/base/rules.def"
#undef RULE
#undef CASE
#endif
};

/// One way in which a node applies a rule, such as committing a proposal or waiting for more ACKs.
enum class RuleCase : std::uint8_t {
#ifndef Q_MOC_RUN
#define RULE(...)
#define CASE(name, ...) name,
#include "engine/base/rules.def"
#undef RULE
#undef CASE
#endif
};

enum class RuleKind : std::uint8_t {
    Fixed,         ///< It cannot be turned off.
    Safety,        ///< Without it, an invariant can be violated. It has an exercise.
    Availability,  ///< Without it, the protocol is still safe.
    Detail,        ///< A safety rule that only a lesson turns off. It is listed only while it is off.
};

/// The texts are English, and their translation context is "Trace".
struct RuleType {
    std::string_view name;  ///< The keyword in scenarios, which is unique within the protocol.
    Protocol protocol = DefaultProtocol;
    const char* group = "";  ///< The role or the phase under which the rule is listed.
    const char* title = "";  ///< What the window calls the rule. It is unique within the protocol.
    const char* text = "";
    std::string_view source = {};     ///< The paper and its section. It is not translated.
    std::string_view invariant = {};  ///< The ID of the invariant that the rule protects.
    std::string_view mutant = {};     ///< The mutant that breaks the rule, or empty if there is none.
    RuleKind kind = RuleKind::Fixed;
    const char* textWhenOff = "";  ///< What the nodes do instead. It names no consequence, which lessons ask for.
    bool isExtension = false;      ///< The basic protocol lacks the rule.
};
const RuleType& typeOf(Rule rule);

struct RuleCaseType {
    /// How to print a value of trace::RuleApplied.
    enum class Format : std::uint8_t { Number, Zxid, Ballot, Node };
    std::string_view name;
    Rule rule = {};
    const char* text = "";  ///< A lowercase sentence without its subject, in which %1 to %4 are the values.
    std::array<Format, 4> formats = {};
};
const RuleCaseType& typeOf(RuleCase ruleCase);

std::string_view toString(Rule rule);          ///< Returns RuleType::name.
std::string_view toString(RuleCase ruleCase);  ///< Returns the name of the enumerator.

/// A protocol with some of its rules turned off. Only the simulator runs anything but the default, which is the
/// complete protocol.
class ProtocolVariant {
public:
    /// Raft as in its paper, without the extensions and without what ZooKeeper's clients need.
    static ProtocolVariant basic();
    static ProtocolVariant without(std::initializer_list<Rule> rules);

    bool isBasic() const { return m_isBasic; }
    void setBasic(bool isBasic, bool hasFastBacktracking = false);
    /// Whether a Raft leader skips a whole term after a rejection (section 5.3), instead of one entry (figure 2).
    bool hasFastBacktracking() const { return m_hasFastBacktracking; }
    /// Requires: the rule is not RuleKind::Fixed.
    void setOff(Rule rule, bool isOff = true);
    /// Whether the rule has been turned off, by this variant or by the active mutant.
    bool isOff(Rule rule) const {
        return (m_disabledRules >> static_cast<unsigned>(rule) & 1U) != 0 || isBrokenByMutant(rule);
    }
    /// Returns the rules for which setOff() was called, in the order of the table.
    std::vector<Rule> disabledRules() const;

    bool isComplete() const { return *this == ProtocolVariant(); }
    /// Whether a rule is off without which an invariant can be violated.
    bool isUnsafe() const;

    auto operator<=>(const ProtocolVariant&) const = default;

private:
    static bool isBrokenByMutant([[maybe_unused]] Rule rule) {
#ifdef QS_MUTANTS
        return !typeOf(rule).mutant.empty() && isMutantActive(typeOf(rule).mutant);
#else
        return false;
#endif
    }

    std::uint64_t m_disabledRules = 0;  ///< One bit for each Rule.
    bool m_isBasic = false;
    bool m_hasFastBacktracking = true;
};

/// Whether the protocol has a basic variant.
bool hasBasicVariant(Protocol protocol);
/// Returns the rules that a student sees in this variant. A protocol may have none.
std::vector<Rule> listedRules(Protocol protocol, const ProtocolVariant& variant = {});
/// Returns the rules of the protocol that can be turned off.
std::vector<Rule> optionalRules(Protocol protocol);
/// Returns the rule among optionalRules() with this name, or nullopt if there is none.
std::optional<Rule> parseRule(Protocol protocol, std::string_view name);
/// Formats the options of the `ensemble` line, such as " basic=on without=one-vote". Each starts with a space.
std::string formatOptions(const ProtocolVariant& variant);

}  // namespace qs
