// A recursive-descent parser for one command. It records only the first error. After an error, each function returns a
// valid placeholder so that the caller can continue.
#pragma once

#include <charconv>

#include "engine/base/phrases.h"
#include "engine/trace/command/command.h"
#include "engine/trace/command/tokens.h"

namespace qs::command {

class Parser {
public:
    Parser(std::vector<Token> tokens, int endColumn, const NodeBindings& bindings)
        : m_tokens(std::move(tokens)), m_endColumn(endColumn), m_bindings(bindings) {}

    Result<Command> parseCommand();
    Result<NodeSelection> parseNodes();

private:
    static constexpr std::size_t MaxValueBytes = 100;  ///< The limit for a proposed or published value.

    Command dispatch(const Token& verb);
    Command disk();
    Command fire();
    Command propose();
    Command connection();
    Command nameClient();
    Command client();
    Command request(const Token& name);
    void flags(ClientRequest& out);
    void operands(ClientRequest& out);
    void version(std::int32_t& out);
    void acl(ClientRequest& out);
    void multi(ClientRequest& out);
    void part(ClientRequest& out, ClientVerb verb);
    // The functions that parse recipe commands and client actions are defined in parse_recipe.cpp.
    Command recipe();
    void recipeSetting(RunRecipe& out);
    std::optional<Command> clientAction(std::string_view verb);
    // The functions that parse the faults of the table are defined in parse_fault.cpp.
    /// Returns nullopt if the command is not one of the table.
    std::optional<Command> fault(std::string_view verb);
    void faultTarget(SetFault& out);
    void faultArgument(SetFault& out);
    // The functions that parse sites are defined in parse_sites.cpp.
    Command sites();
    std::string siteName(std::string_view word, const Token& token);
    void site(Sites& out, std::string_view name, std::string_view nodeList, const Token& token);
    void roundTrip(Sites& out, std::string_view pair, std::string_view timeText, const Token& token);
    // The functions that parse message and connection commands are defined in parse_network.cpp.
    Command messageAction(std::string_view verb);
    Command reset();
    Command expire();
    Command inject();
    void triggeringRequest(Inject& out);
    std::string clientName();
    MessageSelector messages(std::string_view verb);
    VirtualTime duration(VirtualTime min = {}, VirtualTime max = MaxParsedDuration);
    std::optional<Zxid> zxidOption(const Token& token);
    std::uint32_t after(Phrase what);

    template <class T>
    Result<T> finish(T out) {
        if (!m_failed && m_position < m_tokens.size()) fail(m_tokens[m_position], Phrase::ExpectEndOfCommand);
        if (m_failed) return m_error;
        return out;
    }
    /// Returns the next token. At the end of the input, records an error stating that `expected` (a phrase or a
    /// keyword) is missing.
    template <class E>
    Token next(const E& expected) {
        if (m_position < m_tokens.size()) return m_tokens[m_position++];
        if (!m_failed) failAt(m_endColumn, makeText<Phrase::ExpectedFoundEnd>(textOf(expected)));
        return {"", m_endColumn, false};
    }
    /// Returns the next token, which must be a keyword and therefore unquoted.
    template <class E>
    Token keyword(const E& expected) {
        Token out = next(expected);
        if (out.quoted) failAt(out.column, makeText<Phrase::ExpectedFound>(textOf(expected), quote(quote(out.text))));
        return out;
    }
    bool atEnd() const { return m_position >= m_tokens.size(); }
    /// A quoted token is always a value and never matches a keyword.
    bool nextIs(std::string_view word) const {
        return !atEnd() && !m_tokens[m_position].quoted && m_tokens[m_position].text == word;
    }
    bool consume(std::string_view word);
    /// Records an error stating that `expected` was expected instead of `token`.
    template <class E>
    void fail(const Token& token, const E& expected) {
        if (!m_failed) failAt(token.column, makeText<Phrase::ExpectedFound>(textOf(expected), quote(token.text)));
    }
    void failAt(int column, Text text);
    static Text textOf(Phrase phrase) { return {phrase, {}}; }
    static Text textOf(const Text& text) { return text; }

    NodeSelection nodes();
    std::vector<NodeSelector> set(std::string_view list, const Token& token);
    NodeSelector selector(std::string_view word, const Token& token);
    ConnectionId connectionId();
    std::string hexBytes(const Token& token);
    void checkName(const Token& token, std::string_view name);

    template <class T>
    static bool number(std::string_view word, T& out) {
        const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), out);
        return error == std::errc{} && end == word.data() + word.size() && !word.empty();
    }

    /// Parses `not SET`, if it follows.
    std::vector<NodeSelector> excludedNodes();
    static bool isLink(std::string_view text) { return text.contains("->"); }
    /// Splits a link such as 1->2 into its fields from, to and bidirectional.
    template <class L>
    L link(const Token& token) {
        L out;
        const std::string_view text = token.text;
        const auto both = text.find("<->");
        const auto one = text.find("->");
        if (one == std::string_view::npos) {
            fail(token, Phrase::ExpectAnyLink);
            return out;
        }
        out.bidirectional = both != std::string_view::npos;
        out.from.set = set(text.substr(0, out.bidirectional ? both : one), token);
        out.to.set = set(text.substr(one + 2), token);
        out.to.excluded = excludedNodes();
        return out;
    }

    std::vector<Token> m_tokens;
    int m_endColumn;
    const NodeBindings& m_bindings;
    std::size_t m_position = 0;
    bool m_failed = false;
    Error m_error;
};

}  // namespace qs::command
