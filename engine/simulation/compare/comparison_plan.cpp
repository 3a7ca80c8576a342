#include "engine/simulation/compare/comparison_plan.h"

#include "engine/base/format.h"
#include "engine/simulation/scenario/ensemble_line.h"
#include "engine/simulation/scenario/scenario.h"
#include "engine/simulation/simulator/simulator_bounds.h"

namespace qs::compare {

namespace {

constexpr std::size_t MaxSystems = 4;
/// Limits memory use, because every system keeps all of its requests until the comparison ends.
constexpr std::int64_t MaxRequests = 200'000;

class PlanReader {
public:
    explicit PlanReader(const std::string& file) : m_file(file) {}

    Result<ComparisonPlan> read(std::string_view text) {
        std::string steps;  // The scenario lines, with line numbers preserved.
        for (int number = 1; !text.empty(); ++number) {
            const auto end = text.find('\n');
            const std::string_view line = text.substr(0, end);
            text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
            if (!readLine(line, number)) steps += line;
            if (m_error) return *m_error;
            steps += '\n';
        }
        if (m_out.systems.size() < 2 || m_out.systems.size() > MaxSystems)
            return Error{m_file, "a comparison needs two to four `system` lines"};
        for (const SystemPlan& system : m_out.systems)
            if (system.config.membership().allMembers() != m_out.systems.front().config.membership().allMembers())
                return Error{m_file, "all systems must have the same number of nodes"};
        const auto parsed = scenario::parse(steps, m_file, {}, scenario::EnsembleCheck::None);
        QS_TRY(parsed);
        m_out.name = parsed->name;
        for (const scenario::ScenarioStep& step : parsed->steps)
            if (!readStep(step)) return *m_error;
        return std::move(m_out);
    }

private:
    /// Reads a comparison-specific line. Returns false for any other line.
    bool readLine(std::string_view line, int number) {
        const command::NodeBindings noNames;
        const std::vector<scenario::ScenarioParameter> noParameters;
        scenario::LineReader in(line, number, noNames, noParameters);
        if (in.error()) return false;
        const command::Token first = in.peekToken();
        if (in.consume("load")) {
            if (m_hasLoad) in.fail(first, "a comparison can have only one `load` line");
            m_hasLoad = true;
            m_out.workload = readWorkload(in);
            if (m_out.workload.stopTime <= m_out.workload.startTime) in.fail(first, "until= must be later than from=");
        } else if (in.consume("system")) {
            readSystem(in);
        } else if (in.consume("ensemble")) {
            in.fail(first, "a comparison uses `system` lines instead of `ensemble`");
        } else if (in.consume("branch")) {
            in.fail(first, "a comparison cannot have branches");
        } else {
            return false;
        }
        if (in.error()) m_error = Error{fmt::format("{}:{}", m_file, in.error()->location.english), in.error()->text};
        return true;
    }

    void readSystem(scenario::LineReader& in) {
        SystemPlan& out = m_out.systems.emplace_back();
        const auto read = in.extractKeyValueToken("read");
        scenario::readEnsemble(in, out.config);
        if (in.error()) return;
        out.syncsBeforeReads = read && read->text == "read=sync";
        if (!traitsOf(out.config.protocol).hasZnodes) {
            in.failAtNextToken("Paxos cannot be compared because it serves no clients; use " +
                               protocolKeywords(&ProtocolTraits::hasZnodes));
        } else if (read && !out.syncsBeforeReads) {
            in.fail(*read, "expected read=sync, found " + command::quote(read->text));
        } else if (out.syncsBeforeReads && !traitsOf(out.config.protocol).hasLeader) {
            in.fail(*read, "read=sync is supported only by " + protocolKeywords(&ProtocolTraits::hasLeader));
        }
    }

    bool readStep(const scenario::ScenarioStep& step) {
        if (const auto* delay = std::get_if<scenario::DelayStep>(&step.action)) {
            const VirtualTime next = delay->isAbsolute ? delay->time : m_out.endTime + delay->time;
            if (next < m_out.endTime) return fail(step, "this time is earlier than the previous step");
            if (next > simulator::bounds::MaxRunDuration)
                return fail(step, "a run cannot be longer than " + formatDuration(simulator::bounds::MaxRunDuration));
            m_out.endTime = next;
        } else if (const auto* command = std::get_if<scenario::RunCommand>(&step.action)) {
            const auto parsed = command::parse(command->text);
            if (parsed && isOneOf<command::AddServer, command::RemoveServer>(*parsed))
                return fail(step, "a comparison cannot change the membership, because all systems have the same nodes");
            for (int i = 0; i < command->repeatCount; ++i)
                m_out.script.push_back({m_out.endTime, command->text});
        } else if (!std::holds_alternative<scenario::ShowCaption>(step.action)) {
            return fail(step,
                        "a comparison supports only commands, times and `say`, because all systems run on one clock");
        }
        if (requests() <= MaxRequests) return true;
        return fail(
            step,
            fmt::format(
                "the comparison exceeds the limit of {} requests and commands; lower the rate or shorten the load",
                MaxRequests));
    }
    /// Returns the number of requests and commands that each system will receive, based on the steps parsed so far.
    std::int64_t requests() const {
        const Workload& load = m_out.workload;
        const std::int64_t ms =
            std::max<std::int64_t>(0, (std::min(load.stopTime, m_out.endTime) - load.startTime).ms());
        return ms * load.requestsPerSecond * m_out.systems.front().config.membership().allMembers().size() / 1000 +
               std::ssize(m_out.script);
    }
    bool fail(const scenario::ScenarioStep& step, const std::string& why) {
        m_error = Error{fmt::format("{}:{}", m_file, step.line), why};
        return false;
    }

    std::string m_file;
    ComparisonPlan m_out;
    bool m_hasLoad = false;
    std::optional<Error> m_error;
};

}  // namespace

Result<ComparisonPlan> parsePlan(std::string_view text, const std::string& file) {
    return PlanReader(file).read(text);
}

std::string format(const SystemPlan& system) {
    const std::string line = scenario::formatEnsembleLine(system.config).substr(std::string_view("ensemble ").size());
    return line + (system.syncsBeforeReads ? " read=sync" : "");
}

}  // namespace qs::compare
