#include "engine/simulation/operator_fuzz/file_servers.h"

#include <fstream>
#include <sstream>
#include <utility>

#include "engine/base/overload.h"
#include "engine/server/files/before_alone.h"
#include "engine/server/files/ensemble_files.h"
#include "engine/server/files/start_state.h"
#include "engine/server/files/whole_file.h"

namespace qs::campaign {

namespace fs = std::filesystem;
using Start = FileServer::Start;

namespace {

constexpr std::int64_t WallMs = 1'700'000'000'000;  ///< wall clock at virtual time 0
/// Longest interval between the votes of a server that looks for a leader. ZooKeeper's is longer than a whole run.
constexpr VirtualTime VoteInterval = VirtualTime::ofMs(1000);
constexpr std::int32_t SessionMs = 600'000;  ///< no session expires in a run

Result<std::string> readText(const std::string& path) {
    return host::textOf(path);
}

/// Makes a file that replaceFile() cannot replace.
void fix(const fs::path& file) {
    fs::create_directory(file.string() + ".tmp");
}

/// Records which directories are synced.
struct RecordingFileSystem : host::FileSystem {
    std::error_code syncDirectory(const fs::path& directory) override {
        synced.insert(directory);
        return {};
    }
    std::set<fs::path> synced;
};

}  // namespace

FileServers::FileServers(Settings settings, Rng rng, Reports reports)
    : m_settings(std::move(settings)),
      m_rng(rng),
      m_reports(std::move(reports)),
      m_votes({[this] { return m_now; },
               [this](VirtualTime delay, std::function<void()> what) { later(delay, std::move(what)); },
               [this] { return way(); }, [this](NodeId a, NodeId b) { return m_cut.contains(std::minmax(a, b)); }}) {
    for (int i = 1; i <= m_settings.servers; ++i) {
        const NodeId id{static_cast<std::uint8_t>(i)};
        FileServer& s = m_servers[id];
        s.id = id;
        s.folder = m_settings.folder / toString(id);
        fs::create_directories(s.folder / "data");
        std::ofstream(s.folder / "zoo.cfg") << configText(s, Start::Member);
        std::ofstream(s.folder / "alone.cfg") << configText(s, Start::Alone);
    }
}

/// Closes the election connections, whose ends keep themselves until then.
FileServers::~FileServers() {
    for (const auto& [id, s] : m_servers)
        m_votes.end(id);
}

config::ServerLine FileServers::lineOf(NodeId id, bool observer) {
    const auto port = static_cast<std::uint16_t>(100 * id.value);
    return {id, {"h", port}, {"h", static_cast<std::uint16_t>(port + 1)}, observer, {}};
}

std::string FileServers::configText(const FileServer& s, Start how) const {
    std::ostringstream out;
    out << "tickTime=100\ninitLimit=20\nsyncLimit=4\nmaxSessionTimeout=" << SessionMs << "\nclientPort=2181\n"
        << "forceSync=no\npreAllocSize=0\nsnapCount=" << m_settings.snapCount << "\nskipACL=yes\n"
        << "jute.maxbuffer=" << LongestTxn / 2 << "\ndataDir=" << (s.folder / "data").string() << "\n";
    if (how == Start::Alone) return out.str();
    out << "reconfigEnabled=true\nstandaloneEnabled=false\n";
    NodeSet known = m_settings.members;
    known.insert(s.id);
    for (const NodeId n : known.nodes())
        out << "server." << toString(n) << "=h:" << 100 * n.value << ":" << 100 * n.value + 1 << "\n";
    return out.str();
}

// --- Time ----------------------------------------------------------------------------------------------------------

void FileServers::later(VirtualTime delay, std::function<void()> what) {
    m_events.emplace(std::pair{m_now + delay, ++m_seq}, std::move(what));
}

VirtualTime FileServers::soon(std::int64_t mostMs) {
    return VirtualTime{m_rng.between(100, mostMs * 1000)};
}

void FileServers::runUntil(VirtualTime end, const std::function<bool()>& stop) {
    while (!m_events.empty() && m_events.begin()->first.first <= end && !stop()) {
        auto event = m_events.extract(m_events.begin());
        m_now = event.key().first;
        event.mapped()();
    }
    if (!stop()) m_now = end;
}

void FileServers::arm(FileServer& s, TimerKind kind) {
    FileServer::Timer& timer = s.process->timers[kind];
    timer.armed = timer.due;
    later(*timer.due - m_now, [this, &s, kind, life = s.life] {
        if (s.process && s.life == life) onTimer(s, kind);
    });
}

void FileServers::onTimer(FileServer& s, TimerKind kind) {
    FileServer::Timer& timer = s.process->timers[kind];
    if (timer.armed != m_now) return;  // the timer was set to an earlier time since
    timer.armed.reset();
    if (!timer.due) return;
    if (m_now < *timer.due) return arm(s, kind);
    timer.due.reset();
    feed(s, zab::Input{zab::TimerFired{kind}});
}

// --- Processes -----------------------------------------------------------------------------------------------------

FileServer* FileServers::leading() {
    FileServer* out = nullptr;
    for (auto& [id, s] : m_servers)
        if (s.serves() && s.peer().leading() && (!out || s.peer().epoch() > out->peer().epoch())) out = &s;
    return out;
}

void FileServers::start(NodeId id, Start how) {
    FileServer& s = at(id);
    QS_CHECK(!s.process);
    ++s.life;
    const std::string file = (s.folder / (how == Start::Alone ? "alone.cfg" : "zoo.cfg")).string();
    const auto config = config::parseZooConfig(host::textOf(file), file, readText);
    if (!config) return m_reports.refused(s, config.error().message());
    const bool isNew = !fs::exists(s.disk());
    RecordingFileSystem fileSystem;
    auto files = host::openDirectory(*config, {}, fileSystem);
    s.diskIsNamed = (s.diskIsNamed && !isNew) || fileSystem.synced.contains(fs::absolute(s.folder / "data"));
    if (!files) return m_reports.refused(s, files.error().message());
    if (s.listIsFixed) fix(s.folder / "zoo.cfg");
    if (s.keepsNothing) fix(s.disk() / "zoo.cfg.kept");
    node::ReplicaConfig replica = host::replicaConfig(*config, how == Start::Alone ? NodeId{1} : id, WallMs);
    replica.zab.committedWindow = m_settings.window;
    replica.zab.maxNotificationInterval = VoteInterval;
    if (how != Start::Alone) replica.zab.newEnsembleId = m_rng.next() | 1U;
    const storage::Keep keep = how == Start::Whole ? storage::Keep{} : storage::Keep{m_settings.window};
    host::DataDirectory directory = std::move(files).value();
    auto recovered = host::readDisk(*config, directory, keep);
    if (!recovered) return m_reports.refused(s, recovered.error().message());
    storage::Recovered found = std::move(recovered).value();
    const std::string problem = host::settleDisk(*config, directory, found);
    if (!problem.empty()) return m_reports.refused(s, problem);
    s.process = std::make_unique<FileServer::Process>(FileServer::Process{how, *config, std::move(directory),
                                                                          std::move(found.store), found.sinceSnapshot,
                                                                          node::Replica(replica, found.state, m_now)});
    if (how != Start::Alone) openVotes(s, replica.zab.ensemble);
    node::Effects effects;
    s.process->replica.start(effects);
    carryOut(s, effects);
}

void FileServers::loseFolders(NodeId id) {
    FileServer& s = at(id);
    s.listIsFixed = s.keepsNothing = true;
    fix(s.folder / "zoo.cfg");
    if (s.process) fix(s.disk() / "zoo.cfg.kept");
}

void FileServers::letKeep(NodeId id) {
    FileServer& s = at(id);
    s.keepsNothing = false;
    std::error_code none;
    fs::remove(s.disk() / "zoo.cfg.kept.tmp", none);
}

/// Ends the process without another file operation.
void FileServers::vanish(FileServer& s) {
    m_votes.end(s.id);
    s.process.reset();
    std::vector<std::uint32_t> own;
    for (const auto& [number, c] : m_connections)
        if (c.open.contains(s.id)) own.push_back(number);
    for (const std::uint32_t number : own)
        close(number, s.id);
}

void FileServers::feed(FileServer& s, const node::Input& input) {
    if (!s.process || s.process->over) return;
    node::Effects effects;
    s.process->replica.step(input, m_now, effects);
    carryOut(s, effects);
}

void FileServers::carryOut(FileServer& s, node::Effects& effects) {
    FileServer::Process& p = *s.process;
    for (node::Effect& effect : effects) {
        std::visit(
            overload{
                [&](zab::Send& e) { p.outbox.send(std::move(e), [&](const zab::Send& send) { transmit(s, send); }); },
                [&](zab::Persist& e) {
                    if (std::holds_alternative<zab::AppendTxn>(e.op)) ++p.sinceSnapshot;
                    p.ordered.push_back(std::move(e));
                },
                [&](const zab::SetTimer& e) {
                    FileServer::Timer& timer = p.timers[e.timer];
                    timer.due = m_now + e.delay;
                    if (!timer.armed || *timer.armed > *timer.due) arm(s, e.timer);
                },
                [&](const zab::CancelTimer& e) { p.timers[e.timer].due.reset(); },
                [&](const zab::Dial& e) { dial(s, e.peer); },
                [&](const zab::CloseConnection& e) {
                    p.outbox.onClosed(e.peer, e.connection);
                    if (e.connection != 0) close(e.connection, s.id);
                },
                [&](const zab::Emit& e) { m_reports.event(s, e.what); },
                [&](const zab::StartAgain& e) { end(s, e.with); },
                [&](const zab::EnsembleChanged& e) { keep(s, e); },
                [&](const node::ClientSend& e) { onReply(s, e.bytes); },
                [&](const node::ClientClose&) { p.client = {}; },
                [](const node::AskSurroundings&) {},
            },
            effect);
    }
    writeOn(s);
}

/// Ends the process after the present step, and starts it again with another history if it has asked for one.
void FileServers::end(FileServer& s, std::optional<zab::StartAgain::With> again) {
    if (std::exchange(s.process->over, true)) return;
    later({}, [this, &s, again, life = s.life] {
        if (!s.process || s.life != life) return;
        const config::ZooConfig config = s.process->config;
        crash(s.id);
        m_reports.ended(s, again);
        if (!again) return;
        const bool whole = *again == zab::StartAgain::With::WholeHistory;
        if (!whole) {
            const std::string problem = host::BeforeAlone(config.dataDir, config.dataLogDir).takeBack();
            if (!problem.empty()) return m_reports.refused(s, problem);
        }
        start(s.id, whole ? Start::Whole : Start::Member);
    });
}

void FileServers::keep(FileServer& s, const zab::EnsembleChanged& ensemble) {
    const config::ZooConfig& config = s.process->config;
    FileServer::Votes& votes = *s.process->votes;
    votes.members.follow(ensemble.inForce->list, ensemble.proposed ? &ensemble.proposed->list : nullptr);
    votes.links->heedEnsemble(ensemble.inForce);
    m_reports.configured(*ensemble.inForce);
    if (ensemble.proposed) m_reports.configured(*ensemble.proposed);
    if (host::saveEnsemble(config, s.id, ensemble).empty()) return;
    if (!host::keepEnsemble(config, *ensemble.inForce).empty()) return end(s, std::nullopt);
    m_reports.keptInside(s);
}

// --- Clients -------------------------------------------------------------------------------------------------------

void FileServers::ask(NodeId id, const codec::Request& request, const std::string& creates) {
    FileServer& s = at(id);
    if (!s.process || s.process->over) return;
    if (!s.process->client.connection) {
        FileServer::Client& client = s.process->client;
        client.connection = ConnectionId{++m_lastClient};
        feed(s, node::ClientOpened{client.connection});
        codec::ConnectRequest hello;
        hello.timeoutMs = SessionMs;
        feed(s, node::ClientReceived{client.connection, codec::encodeConnectRequest(hello)});
    }
    FileServer::Client& client = s.process->client;
    if (!client.connection) return;  // the server does not serve
    const std::int32_t xid = ++client.lastXid;
    if (!creates.empty()) client.creates[xid] = creates;
    feed(s, node::ClientReceived{client.connection, codec::encodeRequest(xid, request)});
}

void FileServers::onReply(FileServer& s, const std::string& bytes) {
    FileServer::Client& client = s.process->client;
    client.replies.feed(bytes);
    while (const auto payload = client.replies.next()) {
        if (!std::exchange(client.greeted, true)) continue;  // the answer to the connect request
        const auto header = codec::decodeReplyHeader(*payload);
        if (!header) continue;
        const auto created = client.creates.extract(header->xid);
        if (created && header->error == tree::ErrorCode::Ok) m_reports.acknowledged(s, created.mapped(), header->zxid);
    }
}

}  // namespace qs::campaign
