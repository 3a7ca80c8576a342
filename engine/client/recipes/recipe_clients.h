// Crew: the clients of this program that run recipes. Those that run one recipe are a group, with one path and one way
// to do it. The crew names its clients, gives each its part, and keeps the file that the lock protects. It has no I/O:
// the driver has the processes and the connections of the clients, which are simulated in the Lab, and real over server
// processes.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "engine/client/recipes/fenced_file.h"
#include "engine/client/recipes/lock.h"
#include "engine/client/recipes/namer.h"
#include "engine/client/recipes/provider.h"
#include "engine/client/recipes/publisher.h"
#include "engine/client/recipes/reader.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/record.h"

namespace qs::recipe {

/// Reason for which a client in that state takes no command; empty: its process runs.
Text rejectionReason(trace::ClientProcessState state, const std::string& client);

class RecipeClients {
public:
    // --- Effects, to be carried out in their order -----------------------------------------------------------------

    /// Starts a client, which may use every server.
    struct Start {
        std::string client;
    };
    /// Submits a request to the client. Whatever the client does then is an input of step().
    struct Submit {
        std::string client;
        client::Request request;
    };
    /// Asks for a call of work() with this token after Lock::Pause.
    struct ScheduleWork {
        std::string client;
        Zxid token;
    };
    /// Kills the process of a client that cannot leave by itself, because it is frozen.
    struct Kill {
        std::string client;
    };
    /// Writes the event into the trace, for no node. The event has no texts yet: `text` belongs into its first TextRef
    /// field, and `more` into the second one.
    struct RecordEvent {
        trace::Event event;
        std::string text;
        std::string detail = {};
    };
    using Effect = std::variant<Start, Submit, ScheduleWork, Kill, RecordEvent>;
    using Effects = std::vector<Effect>;

    /// `run`: part of the names of znodes that tells these clients from those of an earlier run over the same data.
    /// Empty: there is none.
    explicit RecipeClients(std::string suffix = {}) : m_suffix(std::move(suffix)) {}

    // --- Commands --------------------------------------------------------------------------------------------------

    /// Reason for which the command changes nothing or is impossible; empty: there is none.
    Text rejectionReason(const command::RunRecipe& request) const;
    /// Starts clients that run the recipe, or changes how they run it, and returns the answer to the command.
    /// `isTaken`: whether another client of the driver has this name. Requires: rejectionReason() has none.
    Text run(const command::RunRecipe& request, const std::function<bool(const std::string&)>& isTaken, Effects& out);

    /// The client on which the command acts; empty: nobody holds the lock.
    std::string clientOf(const command::ClientAction& act) const {
        return act.client.empty() ? lockHolder() : act.client;
    }
    /// What the driver knows of a client. Any client can be killed, frozen and thawed.
    struct Process {
        trace::ClientProcessState state{};
        bool hasClosed = false;  ///< the client has closed its session
    };
    /// Reason for which the command is impossible; empty: there is none. `client`: see clientOf(); `process`: none:
    /// there is no such client.
    Text rejectionReason(const command::ClientAction& act, const std::string& client,
                         const std::optional<Process>& process) const;
    /// The answer to the command, to be asked for before it is carried out.
    Text responseTo(const command::ClientAction& act, const std::string& client) const;

    // --- Inputs. Those that name a client do nothing if it is not of the crew ----------------------------------------

    /// Takes in an effect of the client's state machine.
    void step(const std::string& client, const client::Effect& effect, Effects& out);
    /// The time of a Rest is over. `isConnected`: client::Client::established().
    void work(const std::string& client, Zxid token, bool isConnected, Effects& out);
    /// Requires: the client takes itself for the holder of a lock or for a leader.
    void release(const std::string& client, Effects& out);
    void freeze(const std::string& client);
    /// The process goes on in the middle of what it did. So a write to the shared file, for which the client had made
    /// sure that it holds the lock, comes before all that it hears.
    void thaw(const std::string& client, bool isConnected, Effects& out);
    /// Tells the client how its recipe is run now. To be called when a client that was frozen has heard the rest.
    void applySettings(const std::string& client, Effects& out);
    /// The process was killed, or the client has closed its session.
    void remove(const std::string& client, Effects& out);

    /// Whether the client runs a recipe.
    bool has(const std::string& client) const { return m_clients.contains(client); }
    /// The client that takes itself for the holder of the lock, frozen or not; of several, the one with the newest
    /// token. Empty: there is none.
    std::string lockHolder() const;

private:
    using Role = std::variant<Lock, Provider, Reader, Publisher, Namer>;
    struct Client {
        Role role;
        command::Recipe recipe{};
        bool isFrozen = false;
        bool workPending = false;  ///< a write to the shared file came due while the process was frozen

        Member& member() {
            return std::visit([](auto& each) -> Member& { return each; }, role);
        }
    };
    /// The settings are as in command::RunRecipe.
    struct Group {
        std::string path;
        std::vector<std::string> clients = {};  ///< those that run or are frozen, in the order of their start
        bool wakesAll = false;
        FencedFile file = {};    ///< Lock: what the holder writes to
        std::string value = {};  ///< Config: the newest value to publish; empty: none
        std::uint32_t each = 1;
    };

    template <class P>
    std::ptrdiff_t countOf(const Group& group) const;
    Role nextRole(command::Recipe recipe, const std::string& client) const;
    void start(command::Recipe recipe, const std::string& client, Effects& out);
    void stopNewest(command::Recipe recipe, Effects& out);
    void recordGroup(command::Recipe recipe, Effects& out) const;
    void applyActions(const std::string& client, const Actions& actions, Effects& out);
    void writeFile(const std::string& client, Zxid token, Effects& out);
    /// The client's part in a lock or an election; null: it has another part, or none.
    const Lock* lockOf(const std::string& client) const;
    Lock* lockOf(const std::string& client) { return const_cast<Lock*>(std::as_const(*this).lockOf(client)); }

    std::string m_suffix;
    std::map<std::string, Client> m_clients;
    std::map<command::Recipe, Group> m_groups;  ///< by the recipe that a command has asked for
};

}  // namespace qs::recipe
