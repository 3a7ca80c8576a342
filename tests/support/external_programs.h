// External processes that speak ZooKeeper's protocol to a simulator. They send requests and pings, and read nothing.
#pragma once

#include <set>

#include "engine/zookeeper/codec/client_protocol.h"
#include "tests/support/simulated_ensemble.h"

namespace qs::test {

class ExternalPrograms {
public:
    /// The flags of a create request.
    enum Mode : std::int32_t { Persistent = 0, Ephemeral = 1, Sequential = 2, EphemeralSequential = 3 };

    /// The process with number N has the Nth label, and the PID 8000 + N.
    using Process = std::uint32_t;

    explicit ExternalPrograms(SimulatedEnsemble& ensemble) : m_ensemble(ensemble) {}

    /// Starts a process with one session. Commands call it `name`, or else "p" and its number.
    Process start(const std::string& program, const std::string& name = {}) {
        const Process process = ++m_lastProcess;
        m_running.insert(process);

        codec::ConnectRequest request;
        request.timeoutMs = 10'000;
        execute(command::OpenClientConnection{connectionOf(process), NodeId{1}});
        execute(command::NameClient{connectionOf(process), name.empty() ? "p" + std::to_string(process) : name,
                                    8000 + process, program, process});
        execute(command::SendClientBytes{connectionOf(process), codec::encodeConnectRequest(request)});
        pass(100ms);
        return process;
    }
    /// Closes the connection, as the operating system does when a process dies.
    void kill(Process process) {
        m_running.erase(process);
        execute(command::CloseClientConnection{connectionOf(process)});
    }

    void send(Process process, const codec::Request& request) {
        execute(command::SendClientBytes{connectionOf(process), codec::encodeRequest(++m_lastXid, request)});
    }
    /// Also creates the missing parents.
    void create(Process process, const std::string& path, Mode mode = Persistent, const std::string& data = {}) {
        const std::string parent(tree::parentPath(path));
        if (parent != "/" && m_parents.insert(parent).second) create(process, parent);
        send(process, tree::CreateRequest{path, tree::Data(data), {{tree::AllPermissions, "world", "anyone"}}, mode});
    }
    void watch(Process process, const std::string& path) { send(process, codec::ExistsRequest{path, true}); }

    /// Lets time pass, in which the processes keep their sessions alive.
    void pass(Time span) {
        const VirtualTime end = m_ensemble.simulator.now() + span;
        while (m_nextPingAt < end) {
            m_ensemble.pass(std::max(m_nextPingAt, m_ensemble.simulator.now()) - m_ensemble.simulator.now());
            m_nextPingAt = m_ensemble.simulator.now() + Time(2s);
            for (const Process each : m_running)
                ping(each);
        }
        m_ensemble.pass(end - m_ensemble.simulator.now());
    }

private:
    static ConnectionId connectionOf(Process process) { return ConnectionId{2 * process - 1}; }

    void execute(const command::Command& command) {
        const Result<Text> result = m_ensemble.simulator.execute(command, trace::CommandSource::ExternalClient);
        if (!result) qFatal("the simulator rejected a command: %s", result.error().message().c_str());
    }
    void ping(Process process) {
        execute(command::SendClientBytes{connectionOf(process),
                                         codec::encodeRequest(codec::XidPing, codec::PingRequest{})});
    }

    SimulatedEnsemble& m_ensemble;
    std::set<Process> m_running;
    std::set<std::string> m_parents;
    Process m_lastProcess = 0;
    std::int32_t m_lastXid = 0;
    VirtualTime m_nextPingAt;
};

}  // namespace qs::test
