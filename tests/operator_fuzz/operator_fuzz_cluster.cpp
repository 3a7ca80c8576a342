#include "tests/operator_fuzz/operator_fuzz_cluster.h"

#include <unistd.h>

#include <cstdlib>

namespace qs::fuzz {

namespace fs = std::filesystem;

namespace {

constexpr std::uint8_t ServerCount = 5;

FileServer::Settings randomSettings(Rng& rng) {
    FileServer::Settings settings;
    const std::int64_t members = rng.withProbability(2, 3) ? 3 : rng.uniformBetween(2, ServerCount);
    for (std::uint8_t id = 1; id <= members; ++id)
        settings.initialVoters.insert(NodeId{id});
    settings.commitLogCount = static_cast<std::size_t>(rng.uniformBetween(8, 60));
    settings.snapCount = static_cast<std::size_t>(rng.uniformBetween(15, 120));
    return settings;
}

}  // namespace

TemporaryDirectory::TemporaryDirectory() {
    const fs::path memory = "/dev/shm";
    const fs::path parent = ::access(memory.c_str(), W_OK) == 0 ? memory : fs::temp_directory_path();
    std::string name = (parent / "quorumscope-operators-XXXXXX").string();
    QS_CHECK(::mkdtemp(name.data()) != nullptr);
    m_path = name;
}

TemporaryDirectory::~TemporaryDirectory() {
    std::error_code ignored;
    fs::remove_all(m_path, ignored);
}

OperatorFuzzCluster::OperatorFuzzCluster(Rng& rng, FileServer::Observer& observer, OperatorSeedResult& result,
                                         bool keepLog)
    : m_rng(rng),
      m_result(result),
      m_keepLog(keepLog),
      m_settings(randomSettings(rng)),
      m_scheduler(rng.fork()),
      m_network(m_scheduler, {[this](NodeId id, zab::Input input) { server(id).handleInput(std::move(input)); },
                              [this](NodeId id) { return server(id).acceptsLearners(); }}) {
    for (NodeId id{1}; id.value <= ServerCount; ++id.value)
        m_servers.try_emplace(id, id, m_folder.path() / toString(id), m_settings, m_scheduler, m_network, observer);
}

FileServer* OperatorFuzzCluster::leader() {
    FileServer* out = nullptr;
    for (auto& [id, s] : m_servers)
        if (s.isServing() && s.peer().leading() && (!out || s.peer().epoch() > out->peer().epoch())) out = &s;
    return out;
}

NodeId OperatorFuzzCluster::randomServer() {
    return NodeId{static_cast<std::uint8_t>(m_rng.uniformBetween(1, ServerCount))};
}

void OperatorFuzzCluster::scheduleAfterRandomDelay(std::int64_t minMs, std::int64_t maxMs, std::function<void()> task) {
    m_scheduler.scheduleAfter(VirtualTime{m_rng.uniformBetween(minMs * 1000, maxMs * 1000)}, std::move(task));
}

void OperatorFuzzCluster::startAfterRandomDelay(NodeId id, std::int64_t maxMs) {
    scheduleAfterRandomDelay(0, maxMs, [this, id] {
        if (!server(id).isRunning() && !m_reserved.contains(id)) server(id).start();
    });
}

void OperatorFuzzCluster::startAll(std::int64_t maxMs) {
    for (const auto& [id, s] : m_servers)
        if (!s.isRunning()) startAfterRandomDelay(id, maxMs);
}

void OperatorFuzzCluster::isolate(NodeId id) {
    for (const auto& [other, s] : m_servers)
        m_network.cutLink(id, other);
}

void OperatorFuzzCluster::losePower() {
    recordEvent(OperatorEvent::PowerFailed, "power failed on all servers");
    for (auto& [id, s] : m_servers)
        s.losePower();
}

void OperatorFuzzCluster::createZnode(NodeId id, const std::string& prefix) {
    const std::string path = uniquePath(prefix);
    server(id).send(tree::CreateRequest{path, tree::Data(prefix), *tree::openAcl()}, path);
}

void OperatorFuzzCluster::log(const std::string& text) {
    if (m_keepLog) m_result.log.push_back(toString(m_scheduler.now()) + "  " + text);
}

void OperatorFuzzCluster::recordEvent(OperatorEvent event, const std::string& text) {
    ++m_result.eventCounts[static_cast<std::size_t>(event)];
    log(text);
}

std::string OperatorFuzzCluster::withRelativePaths(std::string text) const {
    const std::string folder = m_folder.path().string() + "/";
    for (std::size_t at = text.find(folder); at != std::string::npos; at = text.find(folder))
        text.erase(at, folder.size());
    return text;
}

}  // namespace qs::fuzz
