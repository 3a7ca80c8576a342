// Manages the built-in clients that run recipes. The clients of one recipe form a group with a common path and
// settings. This class names the clients, assigns their roles, and owns the shared resource that the lock protects. It
// performs no I/O. The driver owns the clients' processes and connections, which may be simulated or real.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "engine/client/recipes/config_publisher.h"
#include "engine/client/recipes/fenced_file.h"
#include "engine/client/recipes/lock.h"
#include "engine/client/recipes/name_allocator.h"
#include "engine/client/recipes/service_provider.h"
#include "engine/client/recipes/znode_watcher.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/record.h"

namespace qs::recipes {

/// Returns why a client in this state cannot accept commands, or an empty text if it is running.
Text rejectionReason(trace::ClientProcessState state, const std::string& client);

class RecipeClients {
public:
    // --- Effects, which the driver must apply in order

    /// Starts a client that may connect to any server.
    struct StartRecipeClient {
        std::string client;
    };
    /// Submits a request to the client. The client's resulting effects must be passed to step().
    struct SubmitClientRequest {
        std::string client;
        client::Request request;
    };
    /// Schedules a call to doWork() with this token after Lock::WriteInterval.
    struct ScheduleWork {
        std::string client;
        Zxid token;
    };
    /// Kills a client that cannot close its own session because it is frozen.
    struct KillRecipeClient {
        std::string client;
    };
    /// Records an event that belongs to no node. The driver must store `text` in the event's first TextRef field and
    /// `detail` in the second.
    struct RecordEvent {
        trace::Event event;
        std::string text;
        std::string detail = {};
    };
    using Effect = std::variant<StartRecipeClient, SubmitClientRequest, ScheduleWork, KillRecipeClient, RecordEvent>;
    using Effects = std::vector<Effect>;

    /// `suffix` is added to znode names to distinguish these clients from those of an earlier run on the same data. It
    /// may be empty.
    explicit RecipeClients(std::string suffix = {}) : m_suffix(std::move(suffix)) {}

    // --- Commands --------------------------------------------------------------------------------------------------

    /// Returns why the command is invalid or would have no effect, or an empty text if it can run.
    Text rejectionReason(const command::RunRecipe& request) const;
    /// Starts the recipe's clients or updates their settings, and returns the command's response. `isTaken` returns
    /// true if another client already has the name. rejectionReason() must be empty.
    Text run(const command::RunRecipe& request, const std::function<bool(const std::string&)>& isTaken, Effects& out);

    /// Returns the name of the client that the command targets, which defaults to the lock holder. Returns an empty
    /// string if there is no such client.
    std::string targetClientName(const command::ClientAction& act) const {
        return act.client.empty() ? lockHolder() : act.client;
    }
    /// The driver's view of a client. Any client can be killed, frozen and thawed.
    struct ProcessInfo {
        trace::ClientProcessState state{};
        bool hasClosed = false;  ///< the client has closed its session
    };
    /// Returns why the command is invalid, or an empty text if it can run. `client` is the result of
    /// targetClientName(). `process` is nullopt if there is no such client.
    Text rejectionReason(const command::ClientAction& act, const std::string& client,
                         const std::optional<ProcessInfo>& process) const;
    /// Returns the command's response. Call this before executing the command.
    Text responseTo(const command::ClientAction& act, const std::string& client) const;

    // --- Inputs. These do nothing for a client that is not running a recipe.

    /// Handles an effect of the client's state machine.
    void step(const std::string& client, const client::Effect& effect, Effects& out);
    /// Called when a ScheduleWork delay has elapsed. `isConnected` is true if the client believes that its session is
    /// established.
    void doWork(const std::string& client, Zxid token, bool isConnected, Effects& out);
    /// Releases the client's lock or leadership. The client must believe that it holds the lock or is the leader.
    void release(const std::string& client, Effects& out);
    void freeze(const std::string& client);
    /// Resumes a frozen client. A write to the shared resource that became due during the freeze happens before the
    /// client handles any notification. This models a client that was paused right after checking the lock.
    void thaw(const std::string& client, bool isConnected, Effects& out);
    /// Applies the recipe's current settings to the client. Call this once a thawed client has processed its backlog.
    void applySettings(const std::string& client, Effects& out);
    /// Call this when the process was killed or the client has closed its session.
    void remove(const std::string& client, Effects& out);

    /// Returns true if the client is running a recipe.
    bool contains(const std::string& client) const { return m_clients.contains(client); }
    /// Returns the client that believes it holds the lock, even if it is frozen. If there are several, returns the one
    /// with the highest token. Returns an empty string if there is none.
    std::string lockHolder() const;

private:
    using Role = std::variant<Lock, ServiceProvider, ZnodeWatcher, ConfigPublisher, NameAllocator>;
    struct Client {
        Role role;
        command::Recipe recipe{};
        bool isFrozen = false;
        bool workPending = false;  ///< a write to the shared resource became due while the process was frozen

        Member& member() {
            return std::visit([](auto& each) -> Member& { return each; }, role);
        }
    };
    /// The clients that run one recipe, and their settings (see command::RunRecipe).
    struct Group {
        std::string path;
        std::vector<std::string> clients = {};  ///< running and frozen clients, in start order
        bool herdEffect = false;
        FencedFile file = {};    ///< for Lock, the resource that the holder writes to
        std::string value = {};  ///< for Config, the latest value to publish, if any
        std::uint32_t namesPerClient = 1;
    };

    template <class P>
    std::ptrdiff_t countOf(const Group& group) const;
    Role nextRole(command::Recipe recipe, const std::string& client) const;
    void start(command::Recipe recipe, const std::string& client, Effects& out);
    void stopNewest(command::Recipe recipe, Effects& out);
    void recordGroup(command::Recipe recipe, Effects& out) const;
    void applyActions(const std::string& client, const Actions& actions, Effects& out);
    void writeFile(const std::string& client, Zxid token, Effects& out);
    /// Returns the client's lock or election state machine, or null if it has neither.
    const Lock* lockOf(const std::string& client) const;
    Lock* lockOf(const std::string& client) { return const_cast<Lock*>(std::as_const(*this).lockOf(client)); }

    std::string m_suffix;
    std::map<std::string, Client> m_clients;
    std::map<command::Recipe, Group> m_groups;
};

}  // namespace qs::recipes
