#include "engine/trace/text/transcript_recipe.h"

namespace qs::trace {

std::string recipeText(const SessionNamed& e, const Tables& t) {
    return "session " + toString(e.session) + " is that of client " + t.text(e.client);
}

std::string recipeText(const FileWritten& e, const Tables& t) {
    const std::string token = " with token " + toString(e.token);
    if (e.refused)
        return "the fence refuses client " + t.text(e.client) + token + ": the file has seen " + toString(e.highest);
    return "client " + t.text(e.client) + " writes to the shared file" + token +
           (e.token < e.highest ? ", over what came with " + toString(e.highest) : "");
}

/// The sentence about a value or state that the client takes for the present one.
std::string recipeText(const ClientLearned& e, const Tables& t) {
    const std::string client = "client " + t.text(e.client);
    const std::string& what = t.text(e.what);
    if (e.recipe == command::Recipe::Names) return client + " has the name " + what;
    if (e.recipe == command::Recipe::Registry)
        return client + (what.empty() ? " knows of no service" : " knows of the services " + what);
    return client + (what.empty() ? " knows of no value" : " has the value " + what);
}

std::string recipeText(const LockBelieved& e, const Tables& t) {
    const std::string client = "client " + t.text(e.client);
    const bool leads = e.recipe == command::Recipe::Election;
    if (e.token == Zxid{}) return client + (leads ? " leads no longer" : " holds the lock no longer");
    return client + (leads ? " leads, with token " : " holds the lock, with token ") + toString(e.token);
}

std::string recipeText(const RecipeChanged& e, const Tables& t) {
    const std::string& path = t.text(e.path);
    const std::string clients = std::to_string(e.clients);
    const std::string woken = e.wakesAll ? "wakes all" : "wakes the next";
    switch (e.recipe) {
        case command::Recipe::Registry:
            return "clients that use the registry " + path + ": " + clients;
        case command::Recipe::Config:
            return "clients that use the configuration " + path + ": " + clients;
        case command::Recipe::Names:
            return "clients that take names below " + path + ": " + clients + ", each " + std::to_string(e.each);
        case command::Recipe::Election:
            return "candidates at " + path + ": " + clients + ", a resignation " + woken;
        case command::Recipe::Lock:
            break;
    }
    return "the lock " + path + " is shared by " + clients + ": a release " + woken +
           (e.hasFence ? "" : ", without a fence");
}

std::string recipeText(const ClientChanged& e, const Tables& t) {
    return "client " + t.text(e.client) +
           (e.state == ClientState::Running
                ? " runs again"
                : std::string(e.state == ClientState::Frozen ? " is frozen" : " is killed"));
}

}  // namespace qs::trace
