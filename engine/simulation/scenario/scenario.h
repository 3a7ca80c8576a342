// A scenario as a value: an ensemble and the steps to take with it. resources/scenarios/GRAMMAR.md describes the text
// form. A scenario that is formatted and parsed again stays the same, except for file and line numbers. `within` is the
// time limit of a step that waits.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "engine/base/bilingual_text.h"
#include "engine/base/lesson.h"
#include "engine/base/result.h"
#include "engine/simulation/simulator/simulator.h"
#include "engine/trace/command/command.h"

namespace qs::scenario {

/// `at 3s`, `after 200ms`, `wait 500ms`: waits until a time.
struct Delay {
    bool absolute = false;  ///< the time counts from the start of the run; otherwise from the previous step
    VirtualTime time;
    bool operator==(const Delay&) const = default;
};
/// Executes a command. Looks up the bound names of nodes when the step is executed.
struct Do {
    std::string text;  ///< the command as written, with bound names
    int times = 1;     ///< `repeat N COMMAND`, all at the same instant
    bool operator==(const Do&) const = default;
};
/// `step N`: lets the ensemble handle its next N events, whenever they are due. `settle`: see sim::Simulator::settle().
struct HandleEvents {
    std::uint64_t events = 1;  ///< 0: `settle`
    bool operator==(const HandleEvents&) const = default;
};
/// `by user`: sets the source that the trace names for the commands that follow.
struct By {
    trace::CommandSource source = trace::CommandSource::Scenario;
    bool operator==(const By&) const = default;
};
struct Say {
    BilingualText text;
    bool operator==(const Say&) const = default;
};
/// `ask TEXT`: a question of a lesson. Begins a page, which ends with the next Explain. A run with a pupil waits for a
/// guess.
struct Ask {
    BilingualText question;
    std::vector<Choice> choices;
    bool operator==(const Ask&) const = default;
};
/// `task TEXT`: executes the commands. A run with a pupil waits until the pupil has done the same in some way.
struct Task {
    BilingualText text;
    std::vector<std::string> commands;  ///< as written, with bound names
    bool operator==(const Task&) const = default;
};
/// `explain TEXT`: ends a page. A run with a pupil waits until the text is read.
struct Explain {
    BilingualText text;
    bool operator==(const Explain&) const = default;
};
/// Whether `on NODES sent` can find a message of the kind by a path: it carries a transaction, or the zxid of one.
constexpr bool refersToTxn(MessageKind kind) {
    return carriesPath(kind) || kind == MessageKind::Ack || kind == MessageKind::Commit;
}
/// `on NODES EVENT`: waits until the event happens at one of these nodes.
struct On {
    /// Proposed to Applied are events of a transaction, Sent and Received of a message, the others of the node itself.
    /// Promised to Learned are events of Paxos.
    enum class What : std::uint8_t {
        Proposed,
        Logged,
        Durable,
        Acked,
        Committed,
        Applied,
        Sent,
        Received,
        Looking,
        Established,
        Serving,
        Died,
        Snapshot,
        Promised,
        Accepted,
        Chosen,
        Learned,
    };
    std::string node;  ///< a selection of nodes; `any`: all nodes
    What what = What::Logged;
    std::optional<MessageKind> kind;  ///< Sent, Received: kind of message; none: any
    std::string peer;                 ///< Sent, Received: selection of nodes at the other end; empty: any
    std::string path;                 ///< path of the transaction; empty: any
    std::optional<Zxid> zxid;         ///< zxid of the transaction or message; none: any
    VirtualTime within;
    bool operator==(const On&) const = default;
};
struct ExpectLeader {
    bool none = false;   ///< `expect no leader`: no node serves as leader
    std::string except;  ///< `not A`: selection of nodes that must not be the leader; empty: none
    VirtualTime within;
    std::string as;  ///< name to bind to the leader; empty: none
    bool operator==(const ExpectLeader&) const = default;
};
/// Waits until a transaction about the path (tree::affectsPath()) has been committed.
struct ExpectCommitted {
    std::string path;
    VirtualTime within;
    bool operator==(const ExpectCommitted&) const = default;
};
/// Waits until the client has an answer that no step has examined yet, and checks the oldest of these answers.
struct ExpectResponse {
    std::string client;
    std::string result;               ///< "ok", the name of an error such as "NoNode", or "lost" (outcome unknown)
    std::optional<std::string> data;  ///< expected result of a get; none: any
    std::string path;                 ///< expected path of a created znode; empty: any
    VirtualTime within;
    bool operator==(const ExpectResponse&) const = default;
};
/// Waits until every request of the client is answered. Each answer that no step has examined yet must be `answer`.
struct ExpectResponses {
    std::string client;
    std::string result;
    VirtualTime within;
    bool operator==(const ExpectResponses&) const = default;
};
/// Waits until each of these nodes has the role. With a role other than Looking and Down it must also serve.
struct ExpectRole {
    std::string node;
    trace::Role role = trace::Role::Following;
    VirtualTime within;
    bool operator==(const ExpectRole&) const = default;
};
/// `expect present path=/x data=v on A`, `expect discarded path=/x on A`: waits until the tree that node A serves has
/// this znode, or lacks it.
struct ExpectZnode {
    bool present = true;
    std::string path;
    std::optional<std::string> data;
    std::string node;
    VirtualTime within;
    bool operator==(const ExpectZnode&) const = default;
};
/// Waits until a leader has chosen this mode to synchronize the node. Only the last choice since the node last died
/// counts.
struct ExpectSync {
    std::string node;
    trace::SyncMode mode = trace::SyncMode::Diff;
    VirtualTime within;
    bool operator==(const ExpectSync&) const = default;
};
/// Waits until exactly this number of watch events about the path have been sent since the start.
struct ExpectFired {
    std::string path;
    int times = 1;
    VirtualTime within;
    bool operator==(const ExpectFired&) const = default;
};
/// Waits until there is a leader, every living node serves, and the trees of these nodes are equal.
struct ExpectConverged {
    VirtualTime within;
    bool operator==(const ExpectConverged&) const = default;
};
/// Waits until a leader of this epoch serves.
struct ExpectEpoch {
    std::uint32_t epoch = 0;
    VirtualTime within;
    bool operator==(const ExpectEpoch&) const = default;
};
/// `expect chosen VALUE`: waits until a quorum of Paxos has accepted the value. `expect nothing chosen`: fails if a
/// value is chosen.
struct ExpectChosen {
    std::string value;  ///< empty: nothing is chosen
    VirtualTime within;
    bool operator==(const ExpectChosen&) const = default;
};
/// Waits until each of these nodes knows that the value is chosen.
struct ExpectLearned {
    std::string value;
    std::string node;
    VirtualTime within;
    bool operator==(const ExpectLearned&) const = default;
};
/// Waits until the proposers have begun at least so many ballots.
struct ExpectBallots {
    std::uint64_t min = 1;
    VirtualTime within;
    bool operator==(const ExpectBallots&) const = default;
};
/// Waits until the check has found a violation. A scenario outside the fault model shows it on purpose, so no violation
/// of this check makes the run fail.
struct ExpectViolation {
    std::string check;
    VirtualTime within;
    bool operator==(const ExpectViolation&) const = default;
};
/// Fails if one of the checks has found a violation that no ExpectViolation announced.
struct Verify {
    std::vector<std::string> checks;  ///< ids such as Z-01; empty: all checks
    bool operator==(const Verify&) const = default;
};

/// `wait client NAME`: waits until a client with this name, such as a program outside, has connected.
struct WaitClient {
    std::string client;
    VirtualTime within;
    bool operator==(const WaitClient&) const = default;
};

using Action =
    std::variant<Delay, Do, HandleEvents, By, Say, Ask, Task, Explain, On, ExpectLeader, ExpectCommitted,
                 ExpectResponse, ExpectResponses, ExpectRole, ExpectZnode, ExpectSync, ExpectFired, ExpectConverged,
                 ExpectEpoch, ExpectChosen, ExpectLearned, ExpectBallots, ExpectViolation, Verify, WaitClient>;
template <class... Kinds>
bool isOneOf(const Action& action) {
    return (std::holds_alternative<Kinds>(action) || ...);
}

struct Step {
    int line = 0;   ///< line in the file, from 1; 0: the step comes from a program
    int depth = 0;  ///< number of `on` and `branch` blocks around the step
    Action action;
    std::size_t branch = 0;  ///< 0: the step belongs to every branch; otherwise only to branches[branch - 1]
    /// Compares everything but `line`, the place in the file.
    bool operator==(const Step& other) const;
};
/// The steps of a scenario. Copies share them, because a saved run has as many steps as its clients had requests.
class Steps {
public:
    Steps() = default;
    Steps(std::vector<Step> steps);

    std::size_t size() const { return all().size(); }
    bool empty() const { return all().empty(); }
    const Step& operator[](std::size_t index) const { return all()[index]; }
    const Step& front() const { return all().front(); }
    const Step& back() const { return all().back(); }
    auto begin() const { return all().begin(); }
    auto end() const { return all().end(); }
    void push_back(Step step);
    /// Appends a top-level step that has no line in a file.
    void add(Action action);
    /// The steps, to be changed; copies made before keep what they have.
    std::vector<Step>& detach();
    bool operator==(const Steps& other) const;

private:
    const std::vector<Step>& all() const;
    std::shared_ptr<std::vector<Step>> m_steps;
};

/// `param NAME=VALUE`: $NAME stands for VALUE in all later lines.
struct Parameter {
    std::string name;
    std::string value;
    bool operator==(const Parameter&) const = default;
};
/// Parameter values by name; they replace the values in the file.
using Settings = std::map<std::string, std::string, std::less<>>;

struct Scenario {
    std::string file;  ///< name of the file, for error messages; may be empty
    BilingualText name;
    BilingualText question;             ///< question that the run answers; may be empty
    std::vector<Parameter> parameters;  ///< parameters with the values in use
    sim::SimulatorConfig config;
    std::vector<BilingualText> branches;  ///< names of the branches; no two have the same first text
    Steps steps;
};

/// Maximum size of a scenario in bytes, for those that write one and those that read it. A saved run contains
/// everything that outside clients sent: a day with 15 writes a second fits.
inline constexpr std::size_t MaxScenarioBytes = std::size_t{1} << 28U;

/// Errors: the place is "file:line:column", with the name `file`, or `file` alone if no line is at fault; the text says
/// what was expected there. `anyProtocol`: takes the words of every protocol (command/protocol_words.h), since the text
/// is for several ensembles.
Result<Scenario> parse(std::string_view text, const std::string& file, const Settings& settings = {},
                       bool anyProtocol = false);
/// parse() in portions, for a caller that shows its progress or may give up.
class IncrementalParser {
public:
    /// Requires: `text` outlives this object.
    IncrementalParser(std::string_view text, std::string file, Settings settings = {}, bool anyProtocol = false);
    ~IncrementalParser();
    /// Reads lines of about `bytes` together. Returns whether there is more to read.
    bool parseMore(std::size_t bytes);
    /// The scenario, or the first error. To be called once, when there is no more to read.
    Result<Scenario> finish();

private:
    class Parser;
    std::unique_ptr<Parser> m_parser;
};

std::string format(const Scenario& scenario);
/// The text of one step; that of a lesson has several lines.
std::string format(const Action& action);
/// The pages of a lesson; empty: the scenario is none.
std::vector<LessonPage> lessonPages(const Scenario& scenario);
/// The first mistake in how the questions, tasks and explanations of a lesson stand; nullopt: there is none.
/// Its place is "line:column".
std::optional<Error> validateLesson(const Scenario& scenario);
/// TEXT of the grammar: the words in quotes, with their translation if there is one.
std::string quoted(const BilingualText& bilingual);
/// One scenario for each branch, to run from the start; the scenario itself if it has no branches.
std::vector<Scenario> expandBranches(const Scenario& scenario);

}  // namespace qs::scenario
