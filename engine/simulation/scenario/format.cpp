#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/simulation/scenario/ensemble_line.h"
#include "engine/simulation/scenario/keywords.h"
#include "engine/simulation/scenario/scenario.h"
#include "engine/trace/command/tokens.h"

namespace qs::scenario {

namespace {

/// Returns `text` in quotes. Unlike command::quote(), it does not escape non-ASCII characters.
std::string quoteText(const std::string& text) {
    std::string out = "\"";
    for (const char c : text) {
        const std::string quoted = command::quote({&c, 1});
        out += static_cast<unsigned char>(c) >= 0x80 ? std::string(1, c) : quoted.substr(1, quoted.size() - 2);
    }
    return out + '"';
}

std::string within(VirtualTime t) {
    return " within " + formatDuration(t);
}
std::string option(const char* key, const std::string& value) {
    return " " + command::quoteIfNeeded(key + ("=" + value));
}
std::string path(const std::string& p) {
    return p.empty() ? "" : option("path", p);
}
std::string data(const std::optional<std::string>& d) {
    return d ? option("data", *d) : "";
}

std::string text(const On& s) {
    const std::string kind = s.kind ? fmt::format(" {}", *s.kind) : "";
    const std::string peer = s.peer.empty() ? "" : (s.what == On::What::Sent ? " to " : " from ") + s.peer;
    return "on " + s.node + " " + keywordFor(EventKeywords, s.what) + kind + peer + path(s.path) +
           (s.zxid ? option("zxid", toString(*s.zxid)) : "") + within(s.within);
}

std::string text(const ExpectLeader& s) {
    return std::string(s.none ? "expect no leader" : "expect leader") + (s.except.empty() ? "" : " not " + s.except) +
           within(s.within) + (s.as.empty() ? "" : " as " + s.as);
}

std::string lines(const Ask& s, const std::string& indent) {
    std::string out = "ask " + quoted(s.question);
    for (const Choice& each : s.choices) {
        out += "\n" + indent + (each.isCorrect() ? "right " : "wrong ") + quoted(each.label);
        if (!each.isCorrect()) out += " because " + quoted(each.feedback);
    }
    return out;
}

std::string lines(const Task& s, const std::string& indent) {
    std::string out = "task " + quoted(s.text);
    for (const std::string& each : s.commands)
        out += fmt::format("\n{}{}", indent, each);
    return out;
}

/// Formats a step. Continuation lines are prefixed with `indent`.
std::string text(const Action& action, const std::string& indent) {
    return std::visit(
        overload{
            [](const Delay& s) { return (s.absolute ? "at " : "wait ") + formatDuration(s.time); },
            [](const Do& s) { return (s.times > 1 ? "repeat " + std::to_string(s.times) + " " : "") + s.text; },
            [](const HandleEvents& s) {
                if (s.events == 0) return std::string("settle");
                return s.events == 1 ? std::string("step") : "step " + std::to_string(s.events);
            },
            [](const By& s) { return std::string("by ") + keywordFor(SourceKeywords, s.source); },
            [](const Say& s) { return "say " + quoted(s.text); },
            [&](const Ask& s) { return lines(s, indent); },
            [&](const Task& s) { return lines(s, indent); },
            [](const Explain& s) { return "explain " + quoted(s.text); },
            [](const On& s) { return text(s); },
            [](const ExpectLeader& s) { return text(s); },
            [](const ExpectCommitted& s) { return "expect committed" + path(s.path) + within(s.within); },
            [](const ExpectResponse& s) {
                return "expect response " + s.client + " " + s.result + data(s.data) + path(s.path) + within(s.within);
            },
            [](const ExpectResponses& s) { return "expect responses " + s.client + " " + s.result + within(s.within); },
            [](const ExpectRole& s) {
                return "expect role " + s.node + " " + keywordFor(RoleKeywords, s.role) + within(s.within);
            },
            [](const ExpectZnode& s) {
                return std::string(s.present ? "expect present" : "expect absent") + path(s.path) + data(s.data) +
                       " on " + s.node + within(s.within);
            },
            [](const ExpectSync& s) {
                return "expect sync " + s.node + " " + keywordFor(SyncKeywords, s.mode) + within(s.within);
            },
            [](const ExpectFired& s) {
                return fmt::format("expect fired{} {}{}", path(s.path), s.times, within(s.within));
            },
            [](const ExpectConverged& s) { return "expect converged" + within(s.within); },
            [](const ExpectEpoch& s) { return "expect epoch " + std::to_string(s.epoch) + within(s.within); },
            [](const ExpectChosen& s) {
                return s.value.empty() ? "expect nothing chosen"
                                       : "expect chosen " + quoteText(s.value) + within(s.within);
            },
            [](const ExpectLearned& s) {
                return "expect learned " + quoteText(s.value) + " on " + s.node + within(s.within);
            },
            [](const ExpectBallots& s) { return "expect ballots >= " + std::to_string(s.min) + within(s.within); },
            [](const ExpectViolation& s) { return "expect violation " + s.check + within(s.within); },
            [](const WaitClient& s) { return "wait client " + s.client + within(s.within); },
            [](const Verify& s) {
                return fmt::format("verify{}{}", s.checks.empty() ? "" : " ", fmt::join(s.checks, " "));
            },
        },
        action);
}

}  // namespace

std::string format(const Action& action) {
    return text(action, "  ");
}

std::string quoted(const BilingualText& bilingual) {
    return quoteText(bilingual.text) + (bilingual.chinese.empty() ? "" : " zh_CN " + quoteText(bilingual.chinese));
}

std::string format(const Scenario& s) {
    std::string out = "scenario " + quoted(s.name) + "\n";
    if (!s.question.text.empty()) out += "question " + quoted(s.question) + "\n";
    for (const Parameter& p : s.parameters)
        out += "param" + option(p.name.c_str(), p.value) + "\n";
    out += formatEnsembleLine(s.config) + "\n";
    std::size_t begun = 0;
    const auto beginBranches = [&](std::size_t upTo) {  // Includes branches that have no steps.
        for (; begun < upTo; ++begun)
            out += "branch " + quoted(s.branches[begun]) + "\n";
    };
    for (const Step& step : s.steps) {
        beginBranches(step.branch);
        const std::string indent(static_cast<std::size_t>(step.depth) * 2, ' ');
        out += fmt::format("{}{}\n", indent, text(step.action, indent + "  "));
    }
    beginBranches(s.branches.size());
    return out;
}

}  // namespace qs::scenario
