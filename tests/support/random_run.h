// Generates random simulator runs that mimic users and external clients.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "app/backend/simulator/simulator_run.h"
#include "engine/base/rng.h"

namespace qs::test {

inline std::string bigEndian(std::uint64_t value, int bytes) {
    std::string out;
    for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8)
        out.push_back(shift < 64 ? static_cast<char>(value >> shift) : '\0');
    return out;
}
inline std::string frame(const std::string& payload) {
    return bigEndian(payload.size(), 4) + payload;
}
inline std::string text(const std::string& value) {
    return bigEndian(value.size(), 4) + value;
}
inline std::string handshake() {
    return frame(bigEndian(0, 12) + bigEndian(4000, 4) + bigEndian(0, 8) + text(std::string(16, '\0')) +
                 bigEndian(0, 1));
}
inline std::string createOf(std::uint64_t xid, const std::string& path, std::uint64_t flags) {
    const std::string acl = bigEndian(1, 4) + bigEndian(31, 4) + text("world") + text("anyone");
    return frame(bigEndian(xid, 4) + bigEndian(1, 4) + text(path) + text("data") + acl + bigEndian(flags, 4));
}

/// A run of random commands, manual steps, narration and external client bytes. Commands that the simulator rejects are
/// not part of the run. Every fourth seed runs Multi-Paxos or Raft instead of ZAB.
class RandomRun {
public:
    explicit RandomRun(std::uint64_t seed) : m_rng(seed), m_left(10 + m_rng.uniformBelow(60)), run(createRun(seed)) {}

    /// Performs the next action and returns its part of the trace, or nullopt if the run has ended.
    std::optional<trace::Batch> advance() {
        if (m_left-- == 0) return std::nullopt;
        act();
        trace::Batch out = run.takeBatch();
        if (!m_narration.empty())
            out.narrations.push_back({run.simulator().now(), run.lastSeq(), {std::exchange(m_narration, {})}});
        return out;
    }

private:
    static backend::SimulatorRun createRun(std::uint64_t seed) {
        Rng rng(seed * 31);
        simulator::SimulatorConfig config;
        config.seed = seed;
        config.voterCount = 1 + static_cast<int>(rng.uniformBelow(5));
        config.observerCount = static_cast<int>(rng.uniformBelow(2));
        config.snapCount = 1 + rng.uniformBelow(20);
        if (seed % 4 == 0) config.protocol = seed % 8 == 0 ? Protocol::Raft : Protocol::MultiPaxos;
        config.isReadOnlyModeEnabled = rng.withProbability(1, 4) && config.protocol == Protocol::Zab;
        if (rng.withProbability(2, 3)) return backend::SimulatorRun(config);
        auto played =
            scenario::parse(
                "expect leader as A\nclient p at all\nrepeat 3 client p: create -s /p\nsettle\non A committed\n"
                "  kill A\nsay gone\nafter 700ms restart A\nstep 30\nfreeze 1\nsettle\nwait 1s\nthaw 1\n",
                "played")
                .value();
        played.config = config;
        return backend::SimulatorRun(played);
    }

    std::string node() { return std::to_string(1 + m_rng.uniformBelow(6)); }
    std::string nodes() {
        static constexpr const char* Sets[] = {"leader", "follower", "followers", "minority", "all"};
        return m_rng.withProbability(1, 2) ? node() : Sets[m_rng.uniformBelow(std::size(Sets))];
    }
    std::string link() {
        // Compilers evaluate operands in different orders, so each draw is a statement of its own.
        const std::string from = nodes();
        const char* arrow = m_rng.withProbability(1, 2) ? "->" : "<->";
        return from + arrow + nodes();
    }
    std::string millis() { return std::to_string(1 + m_rng.uniformBelow(3000)) + "ms"; }

    /// Returns a random command. In the patterns, {n}, {l} and {t} are placeholders for nodes, a link and a duration.
    std::string randomCommand() {
        static constexpr const char* Patterns[] = {"kill {n}",
                                                   "restart {n}",
                                                   "restart all",
                                                   "freeze {n}",
                                                   "thaw {n}",
                                                   "poweroff {n}",
                                                   "stop {n}",
                                                   "add-server",
                                                   "add-server observer",
                                                   "remove-server {n}",
                                                   "drop response client c",
                                                   "slow {n} 2ms",
                                                   "slow {n} ok",
                                                   "skew {n} {t}",
                                                   "drift {n} 900",
                                                   "cut {l}",
                                                   "heal {l}",
                                                   "heal all",
                                                   "hold {l}",
                                                   "hold PROPOSAL {l} path=/a",
                                                   "release all",
                                                   "hold timers {n}",
                                                   "release timers {n}",
                                                   "deliver {l}",
                                                   "drop NOTIFICATION {l}",
                                                   "duplicate NOTIFICATION {l}",
                                                   "delay {l} {t} exp",
                                                   "delay {l} ok",
                                                   "clog {l} {t}",
                                                   "clog {l} 0ms",
                                                   "reset {l}",
                                                   "reset {l} after 3",
                                                   "reset client c after 40",
                                                   "disk {n} full",
                                                   "disk {n} slow 18ms",
                                                   "disk {n} hold",
                                                   "disk {n} sync",
                                                   "disk {n} crash 3",
                                                   "disk {n} poweroff 2",
                                                   "disk {n} short",
                                                   "disk {n} ok",
                                                   "disk {n} rot",
                                                   "fire sessionTick {n}",
                                                   "fire syncLimit {n}",
                                                   "client c at {n}",
                                                   "client d at all misbehaving",
                                                   "client c: create /a 1",
                                                   "client c: set /a \"two words\"",
                                                   "client d: create -e -s /e",
                                                   "client d: multi create /m; delete /a",
                                                   "client c: get -w /a",
                                                   "client d: close"};
        std::string out = Patterns[m_rng.uniformBelow(std::size(Patterns))];
        const auto put = [&out](std::string_view placeholder, const std::string& value) {
            const auto at = out.find(placeholder);
            if (at != std::string::npos) out.replace(at, placeholder.size(), value);
        };
        const std::string n = nodes();
        const std::string l = link();
        put("{n}", n);
        put("{l}", l);
        put("{t}", millis());
        return out;
    }

    void act() {
        const std::uint64_t kind = m_rng.uniformBelow(10);
        if (kind < 4) {
            const auto command = command::parse(randomCommand());
            if (!command) qFatal("%s", command.error().message().c_str());
            (void)run.execute(*command, trace::CommandSource::User, false);
        } else if (kind < 6) {
            run.runUntil(run.simulator().now() + VirtualTime{static_cast<std::int64_t>(m_rng.uniformBelow(900'000))});
        } else if (kind < 7) {
            for (std::uint64_t i = m_rng.uniformBelow(40); i > 0; --i)
                run.step();
        } else if (kind < 8) {
            run.settle();
        } else if (m_rng.withProbability(1, 8)) {
            m_narration = "Who \"leads\"? \xe8\xb0\x81";
            run.logCaption(m_narration);
        } else {
            actAsExternalClient();
        }
    }

    /// An external client connects, sends a request or garbage, or disconnects.
    void actAsExternalClient() {
        const auto execute = [this](const command::Command& command, bool keepAlive = false) {
            (void)run.execute(command, trace::CommandSource::ExternalClient, keepAlive);
        };
        const ConnectionId connection{static_cast<std::uint32_t>(1 + 2 * m_rng.uniformBelow(4))};
        switch (m_rng.uniformBelow(6)) {
            case 0:
            case 1:
                execute(command::OpenClientConnection{connection,
                                                      NodeId{static_cast<std::uint8_t>(1 + m_rng.uniformBelow(3))}});
                execute(command::SendClientBytes{connection, handshake()});
                break;
            case 2:
            case 3:
                execute(command::SendClientBytes{connection, createOf(++m_xid, "/o", m_rng.uniformBelow(4))});
                break;
            case 4:
                execute(command::SendClientBytes{connection, frame(bigEndian(m_rng.next(), 8))}, true);
                break;
            default:
                execute(command::NameClient{connection, "outside"});
                execute(command::CloseClientConnection{connection});
        }
    }

    Rng m_rng;
    std::uint64_t m_left;  ///< number of remaining actions
    std::uint64_t m_xid = 0;
    std::string m_narration;

public:
    backend::SimulatorRun run;
};

}  // namespace qs::test
