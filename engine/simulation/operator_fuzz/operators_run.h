// One seed of the campaign of operators.h: a storm of acts, faults and writes, then a calm in which all members must
// serve. operators_run.cpp has the run and the faults, operators_acts.cpp the acts.
#pragma once

#include "engine/simulation/operator_fuzz/operators.h"

namespace qs::campaign {

/// A folder in memory if the system has one; removed with all its content in the end.
class ScratchFolder {
public:
    ScratchFolder();
    ~ScratchFolder();
    ScratchFolder(const ScratchFolder&) = delete;
    ScratchFolder& operator=(const ScratchFolder&) = delete;
    const std::filesystem::path& path() const { return m_path; }

private:
    std::filesystem::path m_path;
};

class OperatorsRun {
public:
    OperatorsRun(std::uint64_t seed, const OperatorsOptions& options);
    OperatorsSeed run();

private:
    // operators_run.cpp
    void begin();
    void write();
    void disturb();
    void operate();
    void powerFails();
    void powerFailsUnderLoad(NodeId id);
    void startAll(std::int64_t mostMs);
    void startSoon(NodeId id, std::int64_t mostMs);
    void writeTo(NodeId id, const std::string& name);
    void calm();
    bool allServe();
    void judgeEnd();
    void sayStates();
    void onEvent(const FileServer& s, const trace::Emitted& emitted);
    void onEnded(const FileServer& s, std::optional<zab::StartAgain::With> again);
    void say(const std::string& what);
    std::string inWords(std::string text) const;
    void did(Act act, const std::string& what);
    void after(std::int64_t leastMs, std::int64_t mostMs, std::function<void()> what);
    NodeId anyServer();
    bool isOver() const { return m_history.violated().has_value(); }
    /// Calls `then` as soon as `ready` returns true. Ends the act instead if that takes more than 5 s of virtual time.
    void await(std::function<bool()> ready, std::function<void()> then);
    /// Ends all faults, and calls `then` as soon as isQuiet(). No fault happens until `m_quiet` is reset.
    void whenQuiet(std::function<void()> then);
    bool isQuiet();
    void endAct();

    // operators_acts.cpp
    void beginAlone(NodeId id, int times, std::function<void()> then);
    void runAlone();
    void bringStranger();
    void bringStranger(bool named);
    bool othersKnowTheirEnsemble(NodeId id);
    bool othersServe(NodeId id);
    void exchangeDisks();
    void restoreBackup();
    void reconfigure();
    void goThereAndBack();
    void comeBackApart(const NodeSet& both);
    void removeLog();
    void askTooMuch();
    void leadInVain();
    bool areAlike(NodeId a, NodeId b) const;
    bool isQuorumAlone(NodeId id) const;
    void askForMembers(const Membership& members);
    Membership drawMembers();

    const bool m_keepLog;
    Rng m_rng;
    ScratchFolder m_folder;
    ServedHistory m_history;
    OperatorsSeed m_out;
    NodeSet m_first;  ///< the first members
    std::optional<FileServers> m_servers;
    std::vector<Membership> m_configurations;  ///< all that any server has heard of
    std::map<NodeId, std::filesystem::path> m_backups;
    NodeSet m_held;  ///< servers that only the present act may start
    bool m_storm = false;
    bool m_acting = false;  ///< an act is under way
    bool m_quiet = false;   ///< no fault may happen
    NodeId m_ambushed;      ///< server that is cut off as soon as it synchronises its learners
    int m_names = 0;
    int m_files = 0;
};

}  // namespace qs::campaign
