// The commands that an ensemble of server processes carries out.
#include "app/backend/local/local_ensemble.h"

#include <algorithm>
#include <utility>

#include "app/backend/local/local_limits.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::app {

command::Standing LocalEnsemble::standing() const {
    command::Standing out{m_membership, leader(), {}, {}};
    for (const auto& [server, s] : m_servers) {
        if (s.process->status().role == trace::Role::Following) out.following.insert(server);
    }
    return out;
}

void LocalEnsemble::execute(const command::Command& command, trace::CommandSource source) {
    const std::string text = command::recordText(command);
    Answer answer = Error{{}, qs::say<Phrase::EnsembleDoesNotRun>()};
    if (!m_ended && !m_servers.empty()) {
        m_issued = {source, text};
        answer = run(command);
        m_cause = 0;
    }
    const auto tell = [this, text](const Answer& what) {
        emit commandAnswered(QString::fromStdString(text), what.ok(), what.ok() ? what.value() : what.error().text);
    };
    m_answers.say([tell, answer] { tell(answer); },
                  [tell](NodeId late) {
                      tell(Error{{}, qs::say<Phrase::NotCarriedOutYet>(late)});
                  });
}

LocalEnsemble::Answer LocalEnsemble::run(const command::Command& command) {
    if (const Text why = localRefusal(command); !why.empty()) return Error{{}, why};
    const auto alive = [](const ServerProcess& s) { return s.alive(); };
    return std::visit(
        overload{
            [&](const command::Kill& c) {
                return each(c.nodes, Phrase::IsAlreadyDead, Phrase::Killed, alive, [this](NodeId n, ServerProcess&) {
                    killServer(n);
                    return Text();
                });
            },
            [&](const command::Restart& c) { return restart(c); },
            [&](const command::Freeze& c) {
                return each(
                    c.nodes, Phrase::IsDeadOrFrozen, Phrase::Froze,
                    [](const ServerProcess& s) { return s.alive() && !s.frozen(); },
                    [this](NodeId n, ServerProcess& s) {
                        s.freeze();
                        m_answers.awaitNothingOf(n);
                        write(n, {trace::NodeFrozen{}});
                        return Text();
                    });
            },
            [&](const command::Thaw& c) {
                return each(
                    c.nodes, Phrase::IsNotFrozen, Phrase::Thawed, [](const ServerProcess& s) { return s.frozen(); },
                    [this](NodeId n, ServerProcess& s) {
                        s.thaw();
                        write(n, {trace::NodeThawed{}});
                        return Text();
                    });
            },
            [&](const command::DiskFault& c) { return disk(c); },
            [&](const command::Cut& c) { return changeCuts(c, true); },
            [&](const command::Heal& c) { return changeCuts(c, false); },
            [&](const command::HealAll&) { return healAll(); },
            [&](const command::Delay& c) { return delay(c); },
            [&](const command::Reset& c) { return reset(c); },
            [&](const command::ClientStart& c) { return startClient(c); },
            [&](const command::ClientRequest& c) { return ask(c); },
            [&](const command::ResetClient& c) { return drop(c); },
            [&](const command::CutClient& c) { return changeFault(c); },
            [&](const command::HealClient& c) { return changeFault(c); },
            [&](const command::DelayClient& c) { return changeFault(c); },
            [&](const command::NameClient& c) { return nameClient(c); },
            [&](const command::ExpireSession& c) { return expire(c); },
            [&](const command::RunRecipe& c) { return runRecipe(c); },
            [&](const command::ClientAct& c) { return act(c); },
            [](const auto&) -> Answer {  // not reached: localRefusal() refuses these commands
                return Error{{}, qs::say<Phrase::LocalCannot>()};
            },
        },
        command);
}

/// Writes the command into the trace, as the cause of what follows. To be called once nothing can refuse the command.
void LocalEnsemble::accept() {
    m_cause = write({}, {trace::CommandIssued{m_issued.source, {}}, nullptr, m_issued.text});
}

LocalEnsemble::Answer LocalEnsemble::each(const command::Selection& selection, Phrase misfit, Phrase done,
                                          const Fits& fits, const Act& act) {
    const auto fitting = [&](NodeId n) { return fits(*m_servers.at(n).process); };
    const auto chosen = command::choose(standing(), selection, fitting, misfit);
    if (!chosen) return chosen.error();
    accept();
    Text problems;
    for (const NodeId n : *chosen) {
        const Text problem = act(n, *m_servers.at(n).process);
        if (!problem.empty()) problems = problems.empty() ? problem : qs::say<Phrase::BothProblems>(problems, problem);
    }
    if (!problems.empty()) return Error{{}, problems};
    return Text(done, {command::list(*chosen)});
}

LocalEnsemble::Answer LocalEnsemble::restart(const command::Restart& command) {
    return each(
        command.nodes, Phrase::IsAlive, Phrase::Restarted, [](const ServerProcess& s) { return !s.alive(); },
        [this](NodeId n, ServerProcess&) { return startServer(n); });
}

LocalEnsemble::Answer LocalEnsemble::disk(const command::DiskFault& command) {
    using What = command::DiskFault::What;
    using trace::DiskState;
    const auto change = [&](DiskState state, Phrase done) {
        const trace::DiskChanged what{state, state == DiskState::Slow ? command.number : 1};
        return each(
            command.nodes, Phrase::None, done, [](const ServerProcess&) { return true; },
            [this, what](NodeId n, ServerProcess&) {
                m_disks[n].change(what);
                order(n, control::ChangeDisk{what});
                write(n, {what});
                return Text();
            });
    };
    switch (command.what) {
        case What::Full:
            return change(DiskState::Full, Phrase::DiskNowFull);
        case What::NoFiles:
            return change(DiskState::NoFiles, Phrase::DiskNowOutOfFiles);
        case What::Failing:
            return change(DiskState::Failing, Phrase::DiskNowFailing);
        case What::Slow:
            return change(DiskState::Slow, Phrase::DiskNowSlow);
        case What::Ok:
            return change(DiskState::Ok, Phrase::DiskNowOk);
        case What::Wipe:
            return wipe(command);
        default:
            return Error{{}, qs::say<Phrase::LocalCannot>()};
    }
}

LocalEnsemble::Answer LocalEnsemble::wipe(const command::DiskFault& command) {
    if (!m_files) return Error{{}, qs::say<Phrase::DataOfOthers>()};
    return each(
        command.nodes, Phrase::IsAlive, Phrase::DiskDamaged, [](const ServerProcess& s) { return !s.alive(); },
        [this](NodeId n, ServerProcess&) {
            const Text problem = m_files->wipe(n).toStdString();
            if (problem.empty()) write(n, {trace::DiskDamaged{{}, true}, nullptr, qs::say<Phrase::DiskNew>()});
            return problem;
        });
}

// --- Links ---------------------------------------------------------------------------------------------------------

/// Sends an order to a server that runs. A dead one learns of the faults in force when it starts, see ordersFor().
void LocalEnsemble::order(NodeId server, const control::Order& order) {
    ServerProcess& process = *m_servers.at(server).process;
    if (!process.alive()) return;
    const std::uint64_t number = process.order(order);
    if (!process.frozen()) m_answers.ordered(server, number);
}

std::vector<control::Order> LocalEnsemble::ordersFor(NodeId server) const {
    std::vector<control::Order> out;
    for (const auto& [from, to] : m_cuts) {
        if (from == server) out.emplace_back(control::CutLink{to, false, true});
        if (to == server) out.emplace_back(control::CutLink{from, true, true});
    }
    for (const auto& [link, by] : m_delays)
        if (link.second == server) out.emplace_back(control::DelayLink{link.first, by});
    if (const auto disk = m_disks.find(server); disk != m_disks.end())
        for (const trace::DiskChanged& fault : disk->second.changes())
            out.emplace_back(control::ChangeDisk{fault});
    for (const auto& [client, fault] : m_clientFaults)
        for (const SessionId session : fault.sessions)
            out.emplace_back(control::ChangeClient{session, fault.cutFrom.contains(server), fault.delay});
    return out;
}

/// Orders both ends of a link to cut or heal its direction from `link.first` to `link.second`. While the direction is
/// cut, neither end opens a connection to the other, and `link.second` leaves bytes from `link.first` unread.
void LocalEnsemble::setCut(const std::pair<NodeId, NodeId>& link, bool cut) {
    const bool news = cut ? m_cuts.insert(link).second : m_cuts.erase(link) > 0;
    if (!news) return;
    const auto& [from, to] = link;
    write({}, {trace::LinkChanged{from, to, cut ? trace::LinkState::Cut : trace::LinkState::Up}});
    order(to, control::CutLink{from, true, cut});
    order(from, control::CutLink{to, false, cut});
}

template <class L>
LocalEnsemble::Answer LocalEnsemble::changeCuts(const L& command, bool cut) {
    const auto links = command::links(standing(), command.from, command.to, command.bothWays);
    if (!links) return links.error();
    if (std::ranges::all_of(*links, [&](const auto& link) { return m_cuts.contains(link) == cut; }))
        return Error{{}, cut ? qs::say<Phrase::AlreadyCut>() : qs::say<Phrase::NotCut>()};
    accept();
    for (const auto& link : *links)
        setCut(link, cut);
    return cut ? qs::say<Phrase::LinkCut>() : qs::say<Phrase::LinkHealed>();
}

LocalEnsemble::Answer LocalEnsemble::healAll() {
    accept();
    const bool endsMore = !m_delays.empty() || !m_clientFaults.empty();
    const auto cuts = m_cuts;
    for (const auto& link : cuts)
        setCut(link, false);
    for (const auto& [link, by] : std::map(m_delays))
        setDelay(link, {});
    for (const auto& [client, fault] : std::map(m_clientFaults))
        setFault(client, {});
    return command::answerToHealAll(cuts.size(), endsMore);
}

void LocalEnsemble::setDelay(const std::pair<NodeId, NodeId>& link, VirtualTime by) {
    m_delays[link] = by;
    if (by.us == 0) m_delays.erase(link);
    write({}, {trace::LinkDelayed{link.first, link.second, by, trace::Spread::None}});
    order(link.second, control::DelayLink{link.first, by});
}

LocalEnsemble::Answer LocalEnsemble::delay(const command::Delay& command) {
    const auto links = command::links(standing(), command.from, command.to, command.bothWays);
    if (!links) return links.error();
    const auto isDelayed = [this](const auto& link) { return m_delays.contains(link); };
    if (command.by.us == 0 && std::ranges::none_of(*links, isDelayed)) return Error{{}, qs::say<Phrase::NotDelayed>()};
    accept();
    for (const auto& link : *links)
        setDelay(link, command.by);
    return command.by.us == 0 ? qs::say<Phrase::NoLongerDelayed>() : qs::say<Phrase::LinkDelayed>();
}

LocalEnsemble::Answer LocalEnsemble::reset(const command::Reset& command) {
    const auto links = command::links(standing(), command.from, command.to, command.bothWays);
    if (!links) return links.error();
    accept();
    for (const auto& [from, to] : *links)
        order(from, control::ResetLink{to});
    return qs::say<Phrase::ConnectionReset>();
}

}  // namespace qs::app
