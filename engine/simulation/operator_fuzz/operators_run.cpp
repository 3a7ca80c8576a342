#include "engine/simulation/operator_fuzz/operators_run.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>

#include "engine/simulation/operator_fuzz/made_disk.h"

namespace qs::campaign {

namespace fs = std::filesystem;

namespace {

constexpr int Servers = 5;
constexpr VirtualTime Storm = VirtualTime::ofMs(12'000);
constexpr VirtualTime LongestAct = VirtualTime::ofMs(20'000);
constexpr VirtualTime LongestCalm = VirtualTime::ofMs(20'000);
constexpr VirtualTime Look = VirtualTime::ofMs(50);

}  // namespace

ScratchFolder::ScratchFolder() {
    const fs::path memory = "/dev/shm";
    const fs::path parent = ::access(memory.c_str(), W_OK) == 0 ? memory : fs::temp_directory_path();
    std::string name = (parent / "quorumscope-operators-XXXXXX").string();
    QS_CHECK(::mkdtemp(name.data()) != nullptr);
    m_path = name;
}

ScratchFolder::~ScratchFolder() {
    std::error_code ignored;
    fs::remove_all(m_path, ignored);
}

OperatorsRun::OperatorsRun(std::uint64_t seed, const OperatorsOptions& options)
    : m_keepLog(options.log), m_rng(seed ^ 0x09e7a70full), m_history(options.stopAt) {
    m_out.seed = seed;
    FileServers::Settings settings;
    settings.folder = m_folder.path();
    settings.servers = Servers;
    const std::int64_t members = m_rng.chance(2, 3) ? 3 : m_rng.between(2, Servers);
    for (std::int64_t id = 1; id <= members; ++id)
        m_first.insert(NodeId{static_cast<std::uint8_t>(id)});
    settings.members = m_first;
    settings.window = static_cast<std::size_t>(m_rng.between(8, 60));
    settings.snapCount = static_cast<std::size_t>(m_rng.between(15, 120));
    FileServers::Reports reports;
    reports.event = [this](const FileServer& s, const trace::Emitted& emitted) { onEvent(s, emitted); };
    reports.acknowledged = [this](const FileServer& s, const std::string& path, Zxid zxid) {
        if (!s.alone()) m_history.acknowledged(path, zxid);
    };
    reports.refused = [this](const FileServer& s, const std::string& why) {
        m_history.broken(Promise::Starts, "server " + toString(s.id) + " refuses to start: " + inWords(why));
    };
    reports.ended = [this](const FileServer& s, auto again) { onEnded(s, again); };
    reports.keptInside = [this](const FileServer& s) {
        did(Act::ListKeptInside, "server " + toString(s.id) + " keeps its configuration in the data directory");
    };
    reports.forgot = [this](const FileServer& s) {
        did(Act::Forgot, "server " + toString(s.id) + " lacks some of what it had not synced");
    };
    reports.configured = [this](const zab::Ensemble& ensemble) {
        if (std::ranges::find(m_configurations, ensemble.membership) == m_configurations.end())
            m_configurations.push_back(ensemble.membership);
    };
    m_servers.emplace(std::move(settings), m_rng.fork(), std::move(reports));
}

// --- Record --------------------------------------------------------------------------------------------------------

void OperatorsRun::say(const std::string& what) {
    if (m_keepLog) m_out.log.push_back(toString(m_servers->now()) + "  " + what);
}

/// The text without the name of the scratch folder, which differs from run to run.
std::string OperatorsRun::inWords(std::string text) const {
    const std::string folder = m_folder.path().string() + "/";
    for (std::size_t at = text.find(folder); at != std::string::npos; at = text.find(folder))
        text.erase(at, folder.size());
    return text;
}

void OperatorsRun::did(Act act, const std::string& what) {
    ++m_out.acts[static_cast<std::size_t>(act)];
    say(what);
}

void OperatorsRun::onEvent(const FileServer& s, const trace::Emitted& emitted) {
    if (const auto* noted = std::get_if<trace::Noted>(&emitted.event); noted && m_keepLog)
        say("server " + toString(s.id) + ": " + emitted.text->english);
    if (const auto* role = std::get_if<trace::RoleChanged>(&emitted.event)) {
        if (role->role == trace::Role::Leading && role->phase == trace::Phase::Broadcast)
            say("server " + toString(s.id) + (s.alone() ? " serves alone" : " leads epoch " + toString(role->epoch)) +
                " from " + toString(role->lastZxid) + " on");
        const bool synchronises = role->role == trace::Role::Leading && role->phase == trace::Phase::Synchronization;
        if (synchronises && s.id == m_ambushed) {
            m_ambushed = {};
            m_servers->later({}, [this, id = s.id] {
                did(Act::LedInVain, "server " + toString(id) + " is cut off while it synchronises its learners");
                m_servers->isolate(id);
            });
        }
    }
    const bool commits = std::holds_alternative<trace::Committed>(emitted.event) && !s.alone();
    if (commits && std::holds_alternative<tree::ReconfigTxn>(emitted.txn->body))
        did(Act::Reconfigured, "configuration " + toString(emitted.txn->zxid) + " is committed");
    if (!s.alone()) m_history.observe(s, emitted);
}

void OperatorsRun::onEnded(const FileServer& s, std::optional<zab::StartAgain::With> again) {
    const std::string name = "server " + toString(s.id);
    if (!again) {
        did(Act::ListLost, name + " ends: it cannot keep its configuration");
        startSoon(s.id, 2000);
    } else if (*again == zab::StartAgain::With::WholeHistory) {
        did(Act::ReadAgain, name + " starts again with all of its log");
    } else {
        did(Act::TookBack, name + " takes back what it held before it ran alone");
    }
}

// --- Storm ---------------------------------------------------------------------------------------------------------

void OperatorsRun::after(std::int64_t leastMs, std::int64_t mostMs, std::function<void()> what) {
    m_servers->later(VirtualTime{m_rng.between(leastMs * 1000, mostMs * 1000)}, std::move(what));
}

NodeId OperatorsRun::anyServer() {
    return NodeId{static_cast<std::uint8_t>(m_rng.between(1, Servers))};
}

void OperatorsRun::startSoon(NodeId id, std::int64_t mostMs) {
    after(0, mostMs, [this, id] {
        if (!m_servers->at(id).process && !m_held.contains(id)) m_servers->start(id);
    });
}

void OperatorsRun::startAll(std::int64_t mostMs) {
    for (const auto& [id, s] : m_servers->all())
        if (!s.process) startSoon(id, mostMs);
}

void OperatorsRun::begin() {
    if (m_rng.chance(1, 6)) {
        MadeDisk left;
        left.epochs = static_cast<int>(m_rng.between(1, 4));
        left.name = "left";
        left.byZooKeeper = true;
        for (const NodeId id : m_first.nodes())
            makeDisk(m_servers->at(id).disk(), left);
        did(Act::Inherited, "the first members have disks that ZooKeeper left");
    }
    const std::uint64_t fixed = m_rng.below(4);
    for (auto& [id, s] : m_servers->all()) {
        const bool draw = m_rng.chance(1, 2);
        s.listIsFixed = fixed == 0 || (fixed == 1 && m_first.contains(id)) || (fixed == 2 && draw);
        const bool isNew = !fs::exists(s.disk());
        if (isNew && m_rng.chance(1, 4)) {
            m_held.insert(id);
            beginAlone(id, static_cast<int>(m_rng.between(1, 3)), [this, id = id] {
                m_held.erase(id);
                did(Act::Newcomer, "server " + toString(id) + " was a server of its own");
                startSoon(id, 2000);
            });
        } else {
            startSoon(id, 300);
        }
    }
}

void OperatorsRun::writeTo(NodeId id, const std::string& name) {
    const std::string path = "/" + name + std::to_string(++m_names);
    m_servers->ask(id, tree::CreateRequest{path, tree::Data(name), *tree::openAcl()}, path);
}

void OperatorsRun::write() {
    if (!m_storm) return;
    after(1, 120, [this] { write(); });
    const NodeId id = anyServer();
    if (m_servers->at(id).serves()) writeTo(id, "w");
}

/// Power fails while the logs grow by many transactions at once.
void OperatorsRun::powerFailsUnderLoad(NodeId id) {
    const std::int64_t writes = m_servers->at(id).serves() ? m_rng.between(1, 40) : 0;
    for (std::int64_t i = 0; i < writes; ++i)
        writeTo(id, "much");
    after(0, 25, [this] {
        if (!m_storm || m_quiet) return;
        powerFails();
        startAll(2000);
    });
}

void OperatorsRun::powerFails() {
    did(Act::PowerFailed, "power fails everywhere");
    for (const auto& [id, s] : m_servers->all())
        m_servers->losePower(id);
}

void OperatorsRun::disturb() {
    if (!m_storm) return;
    after(100, 1500, [this] { disturb(); });
    const NodeId id = anyServer();
    const NodeId other = anyServer();
    const std::uint64_t what = m_rng.below(12);
    if (m_quiet) return;
    if (what == 0) {
        powerFailsUnderLoad(id);
    } else if (what < 5) {
        m_servers->heal();
    } else if (!m_servers->at(id).process) {
        if (!m_held.contains(id)) m_servers->start(id);
    } else if (m_held.contains(id)) {
        return;
    } else if (what < 9) {
        say("server " + toString(id) + " crashes");
        m_servers->crash(id);
    } else {
        m_servers->cut(id, other);
    }
}

void OperatorsRun::operate() {
    if (!m_storm) return;
    after(200, 1500, [this] { operate(); });
    if (m_acting) return;
    m_acting = true;
    switch (m_rng.below(12)) {
        case 0:
        case 1:
            return runAlone();
        case 2:
            return bringStranger();
        case 3:
            return exchangeDisks();
        case 4:
        case 5:
            return restoreBackup();
        case 6:
            return removeLog();
        case 7:
            return askTooMuch();
        case 8:
        case 9:
            return goThereAndBack();
        default:
            return reconfigure();
    }
}

void OperatorsRun::endAct() {
    m_acting = false;
    m_quiet = false;
    m_held = {};
}

/// Whether all servers follow one leader, have the same history on disk, and nothing is under way.
bool OperatorsRun::isQuiet() {
    const FileServer* leader = m_servers->leading();
    if (!leader || leader->peer().core().proposedEnsemble()) return false;
    const zab::Core& core = leader->peer().core();
    return std::ranges::all_of(m_servers->all(), [&](const auto& each) {
        const FileServer& s = each.second;
        if (!s.serves() || s.peer().leader() != leader->id || !s.process->ordered.empty()) return false;
        const zab::Core& own = s.peer().core();
        return own.allDurable() && own.history().lastZxid() == core.appliedZxid() &&
               own.acceptedEpoch() == core.acceptedEpoch() && own.currentEpoch() == core.currentEpoch() &&
               own.ensemble()->version() == core.ensemble()->version();
    });
}

void OperatorsRun::await(std::function<bool()> ready, std::function<void()> then) {
    const VirtualTime until = m_servers->now() + VirtualTime::ofMs(5000);
    const auto look = std::make_shared<std::function<void()>>();
    *look = [this, until, ready = std::move(ready), then = std::move(then), again = std::weak_ptr(look)] {
        if (ready()) return then();
        if (m_servers->now() > until) return endAct();
        m_servers->later(VirtualTime::ofMs(3), [look = again.lock()] { (*look)(); });
    };
    m_servers->later({}, [look] { (*look)(); });
}

void OperatorsRun::whenQuiet(std::function<void()> then) {
    m_quiet = true;
    m_servers->heal();
    startAll(100);
    await([this] { return isQuiet(); }, std::move(then));
}

// --- Calm ----------------------------------------------------------------------------------------------------------

/// Whether all members of the configuration in force follow the leader and serve.
bool OperatorsRun::allServe() {
    const FileServer* leader = m_servers->leading();
    if (!leader || leader->peer().core().proposedEnsemble()) return false;
    return std::ranges::all_of(leader->peer().core().membership().all().nodes(), [&](NodeId id) {
        const FileServer& s = m_servers->at(id);
        return s.serves() && s.peer().leader() == leader->id;
    });
}

void OperatorsRun::calm() {
    const auto over = [this] { return isOver(); };
    for (auto& [id, s] : m_servers->all())
        m_servers->letKeep(id);
    if (m_rng.chance(1, 3)) {
        m_acting = true;
        leadInVain();
        m_servers->runUntil(m_servers->now() + LongestAct, [this] { return isOver() || !m_acting; });
    }
    m_ambushed = {};
    m_servers->heal();
    startAll(200);
    const VirtualTime until = m_servers->now() + LongestCalm;
    while (!isOver() && !allServe() && m_servers->now() < until)
        m_servers->runUntil(m_servers->now() + Look, over);
    if (isOver()) return;
    m_history.exercised(Promise::Serves);
    if (!allServe()) return judgeEnd();
    say("all members serve");
    const std::size_t before = m_history.committed();
    writeTo(m_servers->leading()->id, "last");
    m_servers->runUntil(m_servers->now() + VirtualTime::ofMs(500), over);
    if (isOver()) return;
    if (m_history.committed() == before) m_history.broken(Promise::Serves, "a write in the end is not committed");
    judgeEnd();
}

/// Says what each server knows, for a reader who looks for the cause of a failure.
void OperatorsRun::sayStates() {
    const auto textOf = [](const Membership& members) {
        std::string out = "voters";
        for (const NodeId id : members.voters.nodes())
            out += " " + toString(id);
        for (const NodeId id : members.observers.nodes())
            out += (id == members.observers.nodes().front() ? ", observers " : " ") + toString(id);
        return out;
    };
    for (const auto& [id, s] : m_servers->all()) {
        if (!s.process || s.alone()) continue;
        const zab::Core& core = s.peer().core();
        const zab::EnsemblePtr& proposed = core.proposedEnsemble();
        say("server " + toString(id) + ": epoch " + toString(core.currentEpoch()) + ", promised " +
            toString(core.acceptedEpoch()) + ", last " + toString(core.history().lastZxid()) + ", in force " +
            toString(Zxid{core.ensemble()->version()}) + " (" + textOf(core.membership()) + ")" +
            (proposed ? ", proposed " + toString(Zxid{proposed->version()}) + " (" + textOf(proposed->membership) + ")"
                      : ""));
    }
}

void OperatorsRun::judgeEnd() {
    if (!allServe()) {
        sayStates();
        std::string who;
        for (const auto& [id, s] : m_servers->all())
            who += " " + toString(id) + (s.serves() ? " serves" : s.process ? " does not serve" : " is down");
        const FileServer* leader = m_servers->leading();
        return m_history.broken(
            Promise::Serves,
            (leader ? "a member does not serve under server " + toString(leader->id) : std::string("nobody leads")) +
                " in the end:" + who);
    }
    for (const NodeId id : m_servers->leading()->peer().core().membership().all().nodes())
        if (!m_history.holdsAll(m_servers->at(id), Promise::Whole)) return;
}

OperatorsSeed OperatorsRun::run() {
    const auto over = [this] { return isOver(); };
    try {
        begin();
        m_storm = true;
        after(300, 800, [this] { write(); });
        after(1000, 2000, [this] { disturb(); });
        after(500, 2500, [this] { operate(); });
        m_servers->runUntil(Storm, over);
        m_storm = false;
        m_servers->runUntil(Storm + LongestAct, [this] { return isOver() || !m_acting; });
        if (!isOver()) calm();
    } catch (const CheckFailed& failed) {
        m_out.violated = "internal";
        m_out.text = failed.what();
    }
    if (const auto& violated = m_history.violated()) {
        m_out.violated = Promises[static_cast<std::size_t>(*violated)].id;
        m_out.text = m_history.how() + ", at " + toString(m_servers->now());
    }
    for (const auto& [id, s] : m_servers->all())
        m_out.starts += s.life;
    m_out.exercised = m_history.exercisedCounts();
    m_out.exercised[static_cast<std::size_t>(Promise::Starts)] = m_out.starts;
    m_out.committed = m_history.committed();
    m_out.simulated = m_servers->now();
    m_out.hash = m_history.hash();
    return std::move(m_out);
}

OperatorsSeed runOperatorsSeed(std::uint64_t seed, const OperatorsOptions& options) {
    return OperatorsRun(seed, options).run();
}

}  // namespace qs::campaign
