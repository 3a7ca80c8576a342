#include "engine/simulation/simulator/executor.h"

#include <algorithm>

#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/trace/command/protocol_words.h"

namespace qs::sim {

namespace {

/// Executes one command on a simulation. Every refusal is decided before anything changes.
class Executor {
public:
    Executor(Simulation& simulation, NodeId leader, trace::CommandSource source)
        : m_simulation(simulation), m_leader(leader), m_source(source) {}

    Result<Text> run(const command::Command& command) {
        if (const auto foreign = command::foreignWord(m_simulation.config.protocol, command))
            return refuse(foreign->problem);
        m_command = &command;
        return std::visit(overload{
                              [&](const command::Kill& c) { return kill(c); },
                              [&](const command::Restart& c) { return restart(c); },
                              [&](const command::Freeze& c) { return freeze(c); },
                              [&](const command::Thaw& c) { return thaw(c); },
                              [&](const command::Cut& c) { return cut(c); },
                              [&](const command::Heal& c) { return heal(c); },
                              [&](const command::HealAll&) { return healAll(); },
                              [&](const command::ConnectionOpen& c) { return open(c); },
                              [&](const command::ConnectionSend& c) { return send(c); },
                              [&](const command::ConnectionClose& c) { return close(c); },
                              [&](const command::NameClient& c) { return name(c); },
                              [&](const command::ClientStart& c) { return startClient(c); },
                              [&](const command::ClientRequest& c) { return request(c); },
                              [&](const command::RunRecipe& c) { return runRecipe(c); },
                              [&](const command::ClientAct& c) { return actOnClient(c); },
                              [&](const command::DiskFault& c) { return disk(c); },
                              [&](const command::Hold& c) { return hold(c); },
                              [&](const command::Release& c) { return release(c); },
                              [&](const command::ReleaseAll&) { return releaseAll(); },
                              [&](const command::Deliver& c) { return deliver(c); },
                              [&](const command::Drop& c) { return drop(c); },
                              [&](const command::Duplicate& c) { return duplicate(c); },
                              [&](const command::Delay& c) { return delay(c); },
                              [&](const command::Clog& c) { return clog(c); },
                              [&](const command::Reset& c) { return reset(c); },
                              [&](const command::ResetClient& c) { return resetClient(c); },
                              [&](const command::CutClient& c) { return changeClientFault(c); },
                              [&](const command::HealClient& c) { return changeClientFault(c); },
                              [&](const command::DelayClient& c) { return changeClientFault(c); },
                              [&](const command::ExpireSession& c) { return expire(c); },
                              [&](const command::PowerOff& c) { return powerOff(c); },
                              [&](const command::Slow& c) { return slow(c); },
                              [&](const command::Skew& c) { return skew(c); },
                              [&](const command::Drift& c) { return drift(c); },
                              [&](const command::FireTimer& c) { return fire(c); },
                              [&](const command::Propose& c) { return propose(c); },
                              [&](const command::HoldTimers& c) { return holdTimers(c.nodes, true); },
                              [&](const command::ReleaseTimers& c) { return holdTimers(c.nodes, false); },
                          },
                          command);
    }

private:
    using Answer = Result<Text>;
    using Nodes = std::vector<NodeId>;

    static Error refuse(Text text) { return {{}, std::move(text)}; }
    static bool all(const Computer&) { return true; }
    /// Whether a random run gives the command. Such a run may end what has not begun: it goes on as it did when its
    /// seed was noted, for example in the table of mutants.
    bool isRandom() const { return m_source == trace::CommandSource::Campaign; }

    /// Writes the command to the trace, as the cause of the next records. After this the command cannot be refused.
    void accept() {
        m_simulation.journal.setCause(0);
        const trace::TextRef text = m_simulation.journal.text(command::recordText(*m_command));
        m_cause = m_simulation.journal.write({}, trace::Event{trace::CommandIssued{m_source, text}});
        m_simulation.journal.setCause(m_cause);
    }
    /// Makes the command the cause of the next records again, since an action on a node may have set another cause.
    void again() { m_simulation.journal.setCause(m_cause); }

    Result<Nodes> resolve(const command::Selection& selection) const {
        return command::select(m_simulation.standing(m_leader), selection);
    }

    std::string nameOf(NodeId node) const { return m_simulation.journal.tables().nameOf(node); }
    std::string list(const Nodes& nodes) const {
        std::string out;
        for (const NodeId n : nodes)
            out += (out.empty() ? "" : ",") + nameOf(n);
        return out;
    }

    /// Calls `act` for each node that command::choose() returns for `fits` and `misfit`, and answers with the phrase
    /// `done`, in whose place the numbers of these nodes stand.
    template <class Fits, class Act>
    Answer each(const command::Selection& selection, Phrase misfit, Phrase done, Fits fits, Act act) {
        const auto chosen = command::choose(
            m_simulation.standing(m_leader), selection, [&](NodeId n) { return fits(m_simulation.computer(n)); },
            misfit);
        if (!chosen) return chosen.error();
        accept();
        for (const NodeId n : *chosen) {
            again();
            act(n);
        }
        return Text(done, {list(*chosen)});
    }

    Answer kill(const command::Kill& c) {
        return each(
            c.nodes, Phrase::IsAlreadyDead, Phrase::Killed, [](const Computer& m) { return m.process.has_value(); },
            [&](NodeId n) { m_simulation.killNode(n); });
    }
    Answer restart(const command::Restart& c) {
        const auto nodes = resolve(c.nodes);
        if (!nodes) return nodes.error();
        for (const NodeId n : *nodes) {
            const std::string problem = m_simulation.computer(n).disk.problem();
            if (!problem.empty() && !c.nodes.isGroup()) return refuse(say<Phrase::CannotStart>(nameOf(n), problem));
        }
        return each(
            c.nodes, c.nodes.isGroup() ? Phrase::IsAliveOrCannotStart : Phrase::IsAlive, Phrase::Restarted,
            [](const Computer& m) { return !m.process && m.disk.problem().empty(); },
            [&](NodeId n) { m_simulation.startNode(n); });
    }
    Answer freeze(const command::Freeze& c) {
        return each(
            c.nodes, Phrase::IsDeadOrFrozen, Phrase::Froze, [](const Computer& m) { return m.process && !m.frozen; },
            [&](NodeId n) { m_simulation.freezeNode(n); });
    }
    Answer thaw(const command::Thaw& c) {
        return each(
            c.nodes, Phrase::IsNotFrozen, Phrase::Thawed, [](const Computer& m) { return m.frozen; },
            [&](NodeId n) { m_simulation.thawNode(n); });
    }

    Answer propose(const command::Propose& c) {
        Nodes able;
        for (const NodeId n : m_simulation.config.paxos.rules.proposers.nodes())
            if (m_simulation.computer(n).process && !m_simulation.computer(n).frozen) able.push_back(n);
        const auto fits = [&](NodeId n) { return std::ranges::find(able, n) != able.end(); };
        const auto chosen = command::choose(m_simulation.standing(m_leader), c.nodes, fits, Phrase::TakesNoValue);
        if (!chosen) return chosen.error();
        accept();
        for (const NodeId n : *chosen) {
            again();
            m_simulation.propose(n, c.value);
        }
        return say<Phrase::HasValueToPropose>(list(*chosen));
    }

    Answer disk(const command::DiskFault& c) {
        using What = command::DiskFault::What;
        const auto alive = [](const Computer& m) { return m.process.has_value(); };
        const auto change = [&](trace::DiskState state, Phrase done) {
            const trace::DiskChanged changed{state, state == trace::DiskState::Slow ? c.number : 1};
            return each(c.nodes, Phrase::None, done, all, [=, this](NodeId n) { m_simulation.changeDisk(n, changed); });
        };
        switch (c.what) {
            case What::Full:
                return change(trace::DiskState::Full, Phrase::DiskNowFull);
            case What::NoFiles:
                return change(trace::DiskState::NoFiles, Phrase::DiskNowOutOfFiles);
            case What::Short:
                return change(trace::DiskState::Short, Phrase::DiskNowShort);
            case What::Failing:
                return change(trace::DiskState::Failing, Phrase::DiskNowFailing);
            case What::Lying:
                return change(trace::DiskState::Lying, Phrase::DiskNowLying);
            case What::Ok:
                return each(
                    c.nodes, Phrase::HasSoundDisk, Phrase::DiskNowOk,
                    [this](const Computer& m) { return m.disk.isFaulty() || isRandom(); },
                    [&](NodeId n) {
                        m_simulation.changeDisk(n, {trace::DiskState::Ok, 1});
                    });
            case What::Slow:
                return change(trace::DiskState::Slow, Phrase::DiskNowSlow);
            case What::Hold:
                return change(trace::DiskState::Held, Phrase::DiskNowHeld);
            case What::Sync:
                return each(
                    c.nodes, Phrase::HasNoSync, Phrase::DiskSynced, [](const Computer& m) { return m.syncWaits; },
                    [&](NodeId n) { m_simulation.finishSync(n); });
            case What::Crash:
            case What::PowerOff:
                return each(c.nodes, Phrase::IsDead, Phrase::WillDieAtDisk, alive,
                            [&](NodeId n) { dieAtDisk(n, c.number, c.what == What::PowerOff); });
            case What::Rot:
            case What::Garbage:
            case What::Misdirected:
            case What::Vanish:
            case What::Tail:
            case What::Wipe:
                return harm(c);
            case What::Swap:
                return swapDisks(c);
        }
        return refuse(say<Phrase::NoSuchFault>());
    }
    void dieAtDisk(NodeId node, std::uint32_t operations, bool power) {
        const Text what = power ? say<Phrase::WillLosePowerAfter>(operations) : say<Phrase::WillDieAfter>(operations);
        m_simulation.journal.write(node, trace::Event{trace::Noted{m_simulation.journal.text(what)}});
        m_simulation.computer(node).disk.dieAfter(operations, power);
    }
    Answer harm(const command::DiskFault& c) {
        const auto nodes = resolve(c.nodes);
        if (!nodes) return nodes.error();
        const Disk::Damage damage{c.what, c.zxid};
        for (const NodeId n : *nodes) {
            const Text refusal = m_simulation.computer(n).disk.refusal(damage);
            if (!refusal.empty() && !c.nodes.isGroup()) return refuse(say<Phrase::NodeIs>(nameOf(n), refusal));
        }
        return each(
            c.nodes, c.nodes.isGroup() ? Phrase::IsAliveOrHasNothing : Phrase::IsAlive, Phrase::DiskDamaged,
            [&](const Computer& m) { return !m.process && m.disk.refusal(damage).empty(); },
            [&](NodeId n) { m_simulation.harmDisk(n, damage); });
    }
    Answer swapDisks(const command::DiskFault& c) {
        const auto one = resolve(c.nodes);
        if (!one) return one.error();
        const auto other = resolve(c.other);
        if (!other) return other.error();
        if (one->size() != 1 || other->size() != 1 || *one == *other) return refuse(say<Phrase::SwapNeedsTwo>());
        for (const NodeId n : {one->front(), other->front()})
            if (m_simulation.computer(n).process) return refuse(say<Phrase::NodeIs>(nameOf(n), say<Phrase::IsAlive>()));
        accept();
        m_simulation.swapDisks(one->front(), other->front());
        return say<Phrase::DisksSwapped>(one->front(), other->front());
    }

    template <class L>
    Result<std::vector<std::pair<NodeId, NodeId>>> links(const L& c) const {
        return command::links(m_simulation.standing(m_leader), c.from, c.to, c.bothWays);
    }

    Answer cut(const command::Cut& c) {
        const auto pairs = links(c);
        if (!pairs) return pairs.error();
        const bool any = std::any_of(pairs->begin(), pairs->end(),
                                     [&](const auto& p) { return !m_simulation.network.isCut(p.first, p.second); });
        if (!any) return refuse(say<Phrase::AlreadyCut>());
        accept();
        for (const auto& [a, b] : *pairs)
            m_simulation.network.cut(a, b, m_simulation.journal, m_simulation.schedule);
        return say<Phrase::LinkCut>();
    }
    Answer heal(const command::Heal& c) {
        const auto pairs = links(c);
        if (!pairs) return pairs.error();
        const bool any = std::any_of(pairs->begin(), pairs->end(),
                                     [&](const auto& p) { return m_simulation.network.isCut(p.first, p.second); });
        if (!any) return refuse(say<Phrase::NotCut>());
        accept();
        for (const auto& [a, b] : *pairs)
            m_simulation.network.heal(a, b, m_simulation.journal, m_simulation.schedule);
        return say<Phrase::LinkHealed>();
    }
    Answer healAll() {
        accept();
        const std::size_t before = m_simulation.journal.fresh().size();
        const auto cuts = m_simulation.network.cuts();
        for (const auto& [a, b] : cuts)
            m_simulation.network.heal(a, b, m_simulation.journal, m_simulation.schedule);
        endHolds();
        for (const auto& [link, extra] : std::map(m_simulation.network.delays()))
            m_simulation.network.delay(link.first, link.second, {}, m_simulation.journal, m_simulation.schedule);
        for (const auto& [a, b] : m_simulation.network.clogs(m_simulation.journal.now()))
            m_simulation.network.unclog(a, b, m_simulation.journal, m_simulation.schedule);
        m_simulation.healClients();
        return command::answerToHealAll(cuts.size(), m_simulation.journal.fresh().size() > before);
    }

    // --- Messages --------------------------------------------------------------------------------------------------

    /// One pattern for each direction that the selector names.
    Result<std::vector<MessagePattern>> patterns(const command::MessageSelector& s) const {
        const auto pairs = links(s);
        if (!pairs) return pairs.error();
        std::vector<MessagePattern> out;
        for (const auto& [a, b] : *pairs)
            out.push_back({a, b, s.kind, s.zxid, s.path, s.sent});
        return out;
    }
    static Text counted(std::size_t n, Phrase one, Phrase many) {
        return n == 1 ? Text(one, {}) : Text(many, {std::to_string(n)});
    }
    bool isHeld(const MessagePattern& p) const {
        const auto& holds = m_simulation.network.holds();
        return std::find(holds.begin(), holds.end(), p) != holds.end();
    }

    Answer hold(const command::Hold& c) {
        const auto kind = c.messages.kind.value_or(trace::MessageKind::Proposal);
        if (!c.messages.path.empty() && !tellsPath(kind)) return refuse(say<Phrase::KindTellsNoPath>());
        const auto wanted = patterns(c.messages);
        if (!wanted) return wanted.error();
        if (std::all_of(wanted->begin(), wanted->end(), [&](const auto& p) { return isHeld(p); }))
            return refuse(say<Phrase::HeldAlready>());
        accept();
        for (const MessagePattern& p : *wanted)
            m_simulation.network.hold(p, m_simulation.journal, m_simulation.schedule);
        return say<Phrase::Holding>();
    }
    Answer release(const command::Release& c) {
        const auto wanted = patterns(c.messages);
        if (!wanted) return wanted.error();
        if (std::none_of(wanted->begin(), wanted->end(), [&](const auto& p) { return isHeld(p); }))
            return refuse(say<Phrase::NoSuchHold>());
        accept();
        for (const MessagePattern& p : *wanted)
            m_simulation.network.release(p, m_simulation.journal, m_simulation.schedule);
        return say<Phrase::Released>();
    }
    void endHolds() {
        for (const MessagePattern& p : std::vector(m_simulation.network.holds()))
            m_simulation.network.release(p, m_simulation.journal, m_simulation.schedule);
        for (const auto& [id, computer] : m_simulation.computers)
            if (computer.timersHeld) m_simulation.holdTimers(id, false);
    }
    Answer releaseAll() {
        const auto waits = [](const auto& m) { return m.second.timersHeld; };
        if (m_simulation.network.holds().empty() && std::ranges::none_of(m_simulation.computers, waits))
            return refuse(say<Phrase::NothingHeld>());
        accept();
        endHolds();
        return say<Phrase::Released>();
    }
    Answer deliver(const command::Deliver& c) {
        const auto wanted = patterns(c.messages);
        if (!wanted) return wanted.error();
        const auto there = [&](const MessagePattern& p) { return m_simulation.network.deliverable(p); };
        if (std::none_of(wanted->begin(), wanted->end(), there)) return refuse(say<Phrase::NotFirstToWait>());
        accept();
        std::size_t n = 0;
        for (const MessagePattern& p : *wanted)
            n += static_cast<std::size_t>(m_simulation.network.deliver(p, m_simulation.journal, m_simulation.schedule));
        return counted(n, Phrase::DeliveredOne, Phrase::DeliveredMany);
    }
    Answer drop(const command::Drop& c) {
        return eachUnderWay(c.messages, &Network::drop, Phrase::DroppedOne, Phrase::DroppedMany);
    }
    Answer duplicate(const command::Duplicate& c) {
        if (Text why = m_simulation.network.duplicateRefusal(); !why.empty()) return refuse(std::move(why));
        return eachUnderWay(c.messages, &Network::duplicate, Phrase::RepeatedOne, Phrase::RepeatedMany);
    }
    Answer eachUnderWay(const command::MessageSelector& messages,
                        int (Network::*act)(const MessagePattern&, Journal&, Schedule&), Phrase one, Phrase many) {
        const auto wanted = patterns(messages);
        if (!wanted) return wanted.error();
        const auto there = [&](const MessagePattern& p) { return m_simulation.network.underWay(p); };
        if (std::none_of(wanted->begin(), wanted->end(), there)) return refuse(say<Phrase::NotUnderWay>());
        accept();
        std::size_t n = 0;
        for (const MessagePattern& p : *wanted)
            n += static_cast<std::size_t>((m_simulation.network.*act)(p, m_simulation.journal, m_simulation.schedule));
        return counted(n, one, many);
    }

    Answer delay(const command::Delay& c) {
        const auto pairs = links(c);
        if (!pairs) return pairs.error();
        const auto isDelayed = [this](const auto& link) { return m_simulation.network.delays().contains(link); };
        if (c.by.us == 0 && !isRandom() && std::ranges::none_of(*pairs, isDelayed))
            return refuse(say<Phrase::NotDelayed>());
        accept();
        for (const auto& [a, b] : *pairs)
            m_simulation.network.delay(a, b, {c.by, c.spread}, m_simulation.journal, m_simulation.schedule);
        return c.by.us == 0 ? say<Phrase::NoLongerDelayed>() : say<Phrase::LinkDelayed>();
    }
    Answer clog(const command::Clog& c) {
        const auto pairs = links(c);
        if (!pairs) return pairs.error();
        if (c.time.us == 0) return unclog(*pairs);
        accept();
        for (const auto& [a, b] : *pairs)
            m_simulation.network.clog(a, b, c.time, m_simulation.journal, m_simulation.schedule);
        return say<Phrase::LinkClogged>();
    }
    Answer unclog(const std::vector<std::pair<NodeId, NodeId>>& pairs) {
        const auto clogs = m_simulation.network.clogs(m_simulation.journal.now());
        const auto isClogged = [&](const auto& link) { return std::ranges::find(clogs, link) != clogs.end(); };
        if (std::ranges::none_of(pairs, isClogged)) return refuse(say<Phrase::NotClogged>());
        accept();
        for (const auto& [a, b] : pairs)
            m_simulation.network.unclog(a, b, m_simulation.journal, m_simulation.schedule);
        return say<Phrase::NoLongerClogged>();
    }
    Answer reset(const command::Reset& c) {
        const auto pairs = links(c);
        if (!pairs) return pairs.error();
        const auto connected = [&](const auto& p) { return m_simulation.network.connected(p.first, p.second); };
        if (std::none_of(pairs->begin(), pairs->end(), connected)) return refuse(say<Phrase::NoConnectionToReset>());
        accept();
        for (const auto& [a, b] : *pairs) {
            again();
            if (c.after > 0) {
                m_simulation.network.breakAfter(a, b, c.after);
            } else {
                m_simulation.resetConnections(a, b);
            }
        }
        return c.after > 0 ? say<Phrase::WillBeReset>() : say<Phrase::ConnectionReset>();
    }
    Answer resetClient(const command::ResetClient& c) {
        if (const ConnectionId outside = m_simulation.outsideClient(c.client)) {
            if (c.after != 0) return refuse(say<Phrase::OutsideClientResetsAtOnce>());
            accept();
            m_simulation.breakOutside(outside);
            return say<Phrase::ConnectionReset>();
        }
        if (!m_simulation.knowsClient(c.client)) return refuse(say<Phrase::NoSuchClient>(c.client));
        const auto it = m_simulation.clients.find(c.client);
        if (it == m_simulation.clients.end() || !it->second.connection)
            return refuse(say<Phrase::ClientNotConnected>(c.client));
        accept();
        m_simulation.resetClient(c.client, c.after);
        return c.after == 0 ? say<Phrase::ConnectionReset>() : say<Phrase::WillBeReset>();
    }
    /// C: CutClient, HealClient or DelayClient.
    template <class C>
    Answer changeClientFault(const C& c) {
        const auto fault = command::faultAfter(c, m_simulation.faultOf(c.client), m_simulation.knowsClient(c.client),
                                               m_simulation.standing(m_leader));
        if (!fault) return fault.error();
        accept();
        m_simulation.changeClientFault(c.client, *fault);
        return command::answerTo(c);
    }
    Answer expire(const command::ExpireSession& c) {
        const SessionId session = c.client.empty() ? c.session : m_simulation.sessionOf(c.client);
        if (!session) return command::noSessionOf(c.client, m_simulation.knowsClient(c.client));
        if (!m_leader || m_simulation.computer(m_leader).frozen) return refuse(say<Phrase::NoLeaderNow>());
        if (!m_simulation.computer(m_leader).process->tree()->sessions().find(session))
            return refuse(say<Phrase::NoSuchSession>(toString(session)));
        accept();
        m_simulation.expireSession(m_leader, session);
        return say<Phrase::SessionEnds>();
    }

    // --- Computers -------------------------------------------------------------------------------------------------

    Answer powerOff(const command::PowerOff& c) {
        return each(
            c.nodes, Phrase::IsAlreadyDead, Phrase::PoweredOff, [](const Computer& m) { return m.process.has_value(); },
            [&](NodeId n) { m_simulation.powerOffNode(n); });
    }
    Answer slow(const command::Slow& c) {
        const bool ends = c.cost.us == 0;
        return each(
            c.nodes, Phrase::IsNotSlow, ends ? Phrase::NoLongerSlow : Phrase::Slowed,
            [&](const Computer& m) { return !ends || m.cost.us != 0 || isRandom(); },
            [&](NodeId n) { m_simulation.slowNode(n, c.cost); });
    }
    /// How far a wall clock is ahead, and the speed of a computer's clocks in thousandths.
    using Clocks = std::pair<VirtualTime, std::int64_t>;
    Answer skew(const command::Skew& c) {
        return setClocks(c.nodes, [&](const Computer& m) { return Clocks(c.ahead, m.clockPerMille); });
    }
    Answer drift(const command::Drift& c) {
        return setClocks(c.nodes, [&](const Computer& m) { return Clocks(m.wallAhead, c.perMille); });
    }
    template <class Wanted>
    Answer setClocks(const command::Selection& selection, Wanted wanted) {
        const auto nodes = resolve(selection);
        if (!nodes) return nodes.error();
        const auto isSo = [&](const Computer& m) { return wanted(m) == Clocks(m.wallAhead, m.clockPerMille); };
        if (!isRandom() && std::ranges::all_of(*nodes, [&](NodeId n) { return isSo(m_simulation.computer(n)); }))
            return refuse(say<Phrase::RecipeIsSo>());
        return each(selection, Phrase::None, Phrase::ClockSet, all, [&](NodeId n) {
            const Clocks clocks = wanted(m_simulation.computer(n));
            m_simulation.setClock(n, clocks.first, clocks.second);
        });
    }

    Answer fire(const command::FireTimer& c) {
        return each(
            c.nodes, Phrase::HasNoSuchTimer, Phrase::TimerFiredAt,
            [&](const Computer& m) { return m.timers.contains(c.timer) && !m.mustQueue(m_simulation.journal.now()); },
            [&](NodeId n) { m_simulation.fireTimer(n, c.timer); });
    }

    Answer holdTimers(const command::Selection& nodes, bool on) {
        return each(
            nodes, on ? Phrase::HasTimersHeld : Phrase::HasNoTimersHeld,
            on ? Phrase::HoldingTimers : Phrase::ReleasedTimers, [on](const Computer& m) { return m.timersHeld != on; },
            [&](NodeId n) { m_simulation.holdTimers(n, on); });
    }

    Answer open(const command::ConnectionOpen& c) {
        if (!m_simulation.membership.all().contains(c.node)) return refuse(say<Phrase::NoSuchNode>(c.node));
        if (!m_simulation.computer(c.node).process) return refuse(say<Phrase::NodeIsDead>(c.node));
        if (m_simulation.links.contains(c.connection)) return refuse(say<Phrase::ConnectionNumberInUse>());
        accept();
        m_simulation.openOutside(c.connection, c.node);
        return say<Phrase::ConnectionOpened>();
    }
    Answer send(const command::ConnectionSend& c) {
        if (!m_simulation.isOutside(c.connection)) return refuse(say<Phrase::NoSuchConnection>());
        accept();
        m_simulation.outsideBytes(c.connection, c.bytes);
        return say<Phrase::BytesSent>();
    }
    Answer close(const command::ConnectionClose& c) {
        if (!m_simulation.isOutside(c.connection)) return refuse(say<Phrase::NoSuchConnection>());
        accept();
        m_simulation.closeOutside(c.connection);
        return say<Phrase::ConnectionClosed>();
    }

    /// A program that connects may get the name of an earlier session or connection (app/backend/net/program_names.h).
    Answer name(const command::NameClient& c) {
        if (!m_simulation.isOutside(c.connection) || m_simulation.links.at(c.connection).isOver())
            return refuse(say<Phrase::NoSuchConnection>());
        const bool mayInherit = m_source == trace::CommandSource::OutsideClient;
        if (mayInherit ? m_simulation.clients.contains(c.name) : m_simulation.knowsClient(c.name))
            return refuse(say<Phrase::AnotherClient>(c.name));
        accept();
        m_simulation.nameOutside(c.connection, c.name);
        return say<Phrase::ClientNamed>(c.name);
    }
    /// Whether the client takes no more requests: its session is closed, or about to be.
    bool hasClosed(const SimClient& client) const {
        return client.machine.closed() || (client.closing != 0 && !isRandom());
    }
    Answer startClient(const command::ClientStart& c) {
        if (m_simulation.isOutside(c.name)) return refuse(say<Phrase::AnotherClient>(c.name));
        const auto known = m_simulation.clients.find(c.name);
        if (known != m_simulation.clients.end()) {
            if (known->second.start != c) return refuse(say<Phrase::AnotherClient>(c.name));
            if (hasClosed(known->second)) return refuse(say<Phrase::ClientHasClosed>(c.name));
            if (Text why = recipe::refusal(known->second.state, c.name); !why.empty()) return refuse(std::move(why));
            accept();
            return say<Phrase::ClientRunsAlready>(c.name);
        }
        const auto nodes = resolve(c.nodes);
        if (!nodes) return nodes.error();
        accept();
        m_simulation.startClient(c, *nodes);
        return say<Phrase::ClientStarted>(c.name);
    }
    /// A run keeps no password, and so that it can be played again, its clients show the hash from the first time on.
    Answer prove(const command::ClientRequest& c) {
        const command::Command hashed = withoutPassword(c);
        m_command = &hashed;
        return request(std::get<command::ClientRequest>(hashed));
    }
    Answer request(const command::ClientRequest& c) {
        if (c.verb == command::ClientVerb::Auth && !c.hashed) return prove(c);
        if (m_simulation.isOutside(c.client)) return refuse(say<Phrase::ClientIsOutside>(c.client));
        const auto it = m_simulation.clients.find(c.client);
        if (it == m_simulation.clients.end()) return refuse(say<Phrase::NoSuchClient>(c.client));
        if (m_simulation.crew.has(c.client)) return refuse(say<Phrase::ClientRunsRecipe>(c.client));
        if (Text why = recipe::refusal(it->second.state, c.client); !why.empty()) return refuse(std::move(why));
        if (hasClosed(it->second)) return refuse(say<Phrase::ClientHasClosed>(c.client));
        accept();
        m_simulation.clientRequest(c);
        return say<Phrase::ClientAsked>();
    }

    // --- Recipes ---------------------------------------------------------------------------------------------------

    Answer runRecipe(const command::RunRecipe& c) {
        if (Text why = m_simulation.crew.refusal(c); !why.empty()) return refuse(std::move(why));
        accept();
        return m_simulation.runRecipe(c);
    }
    Answer actOnClient(const command::ClientAct& c) {
        const std::string name = m_simulation.crew.clientOf(c);
        if (m_simulation.isOutside(name)) return refuse(say<Phrase::ClientIsOutside>(name));
        const auto client = m_simulation.clients.find(name);
        std::optional<recipe::Crew::Process> process;
        if (client != m_simulation.clients.end()) process = {client->second.state, client->second.machine.closed()};
        if (Text why = m_simulation.crew.refusal(c, name, process); !why.empty()) return refuse(std::move(why));
        accept();
        const Text answer = m_simulation.crew.answer(c, name);
        m_simulation.actOnClient(c.what, name);
        return answer;
    }

    Simulation& m_simulation;
    NodeId m_leader;
    trace::CommandSource m_source;
    const command::Command* m_command = nullptr;
    std::uint64_t m_cause = 0;
};

}  // namespace

Result<Text> executeCommand(Simulation& simulation, NodeId leader, const command::Command& command,
                            trace::CommandSource source) {
    return Executor(simulation, leader, source).run(command);
}

}  // namespace qs::sim
