// Parses the command `sites`.
#include "engine/trace/command/parser.h"

namespace qs::command {

Command Parser::sites() {
    SetSites out;
    if (consume("none")) return out;

    do {
        const Token token = next(Phrase::ExpectSite);
        const std::size_t equals = token.text.find('=');
        if (equals == std::string::npos) {
            fail(token, Phrase::ExpectSite);
            break;
        }

        const std::string_view key = std::string_view(token.text).substr(0, equals);
        const std::string_view value = std::string_view(token.text).substr(equals + 1);
        if (isLink(key)) {
            roundTrip(out.sites, key, value, token);
        } else {
            site(out.sites, key, value, token);
        }
    } while (!atEnd() && !m_failed);
    return out;
}

std::string Parser::siteName(std::string_view word, const Token& token) {
    if (!isValidSiteName(word)) fail(token, makeText<Phrase::ExpectSiteName>(Sites::MaxNameLength));
    return std::string(word);
}

/// Parses NAME=NODES.
void Parser::site(Sites& out, std::string_view name, std::string_view nodeList, const Token& token) {
    Site added{siteName(name, token), {}};
    if (out.find(name)) return failAt(token.column, makeText<Phrase::DuplicateSite>(added.name));
    if (out.list.size() == Sites::MaxCount)
        return failAt(token.column, makeText<Phrase::TooManySites>(Sites::MaxCount));

    if (nodeList.empty()) fail(token, Phrase::ExpectSiteNodes);
    const auto selectors = nodeList == "none" ? std::vector<NodeSelector>() : set(nodeList, token);
    for (const NodeSelector& each : selectors) {
        if (each.kind != NodeSelector::Kind::Node) fail(token, Phrase::ExpectSiteNodes);
        if (m_failed) return;

        for (const Site& other : out.list)
            if (other.nodes.contains(each.node))
                failAt(token.column, makeText<Phrase::NodeInTwoSites>(each.node, other.name, added.name));
        added.nodes.insert(each.node);
    }
    out.list.push_back(std::move(added));
}

/// Parses NAME<->NAME=TIME.
void Parser::roundTrip(Sites& out, std::string_view pair, std::string_view timeText, const Token& token) {
    constexpr std::string_view Arrow = "<->";
    const Text expected = makeText<Phrase::ExpectRoundTrip>(formatDuration(Sites::MaxRoundTrip));
    const std::size_t arrow = pair.find(Arrow);
    if (arrow == std::string_view::npos) return fail(token, expected);

    const std::optional<std::size_t> first = out.find(pair.substr(0, arrow));
    const std::optional<std::size_t> second = out.find(pair.substr(arrow + Arrow.size()));
    if (!first || !second || first == second) return fail(token, expected);

    const std::optional<VirtualTime> time = parseDuration(timeText);
    if (!time || *time > Sites::MaxRoundTrip) return fail(token, expected);
    out.roundTrips.at(Sites::pairOf(*first, *second)) = *time;
}

}  // namespace qs::command
