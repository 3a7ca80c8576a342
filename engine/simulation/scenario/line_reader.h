// Reads one scenario line token by token. Only the first error is kept, with a "line:column" location. After an error,
// every function returns a placeholder value so that the caller can continue.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/simulation/scenario/keywords.h"
#include "engine/trace/command/protocol_keywords.h"
#include "engine/trace/command/tokens.h"

namespace qs::scenario {

/// Returns true if the character is valid in a parameter name: a letter or a digit.
bool isParameterChar(char c);

/// Parses a decimal number. Returns nullopt if the text contains anything else or the number is out of range.
std::optional<std::uint64_t> parseNumber(std::string_view text, std::uint64_t min = 0, std::uint64_t max = UINT64_MAX);

/// Returns the parts of a list such as "a,b,c". An empty text has one empty part.
std::vector<std::string_view> splitAt(char separator, std::string_view text);

/// The maximum number of bytes by which parameter substitution, `repeat` and branches may expand one scenario file.
inline constexpr std::size_t MaxExpansionBytes = 16UZ << 20U;

class LineReader {
public:
    /// `names` holds the node names bound so far and must outlive the reader. $NAME is replaced by the value of
    /// parameter NAME. Keywords and nodes that are not valid for `ensemble` are rejected; pass null to skip this check.
    /// `expansion` is the result of expansionBytes() for the previous line.
    LineReader(std::string_view line, int number, const command::NodeBindings& names,
               const std::vector<ScenarioParameter>& parameters, const simulator::SimulatorConfig* ensemble = nullptr,
               std::size_t expansion = 0);

    /// Accepts nodes that the ensemble does not start with.
    void allowAnyNode() { m_allowsAnyNode = true; }
    /// Whether readCommand() has read an add-server command.
    bool hasAddedServer() const { return m_hasAddedServer; }

    /// Adds `bytes` to expansionBytes(). If that would exceed MaxExpansionBytes, reports an error at token `at` and
    /// returns false.
    bool tryAddExpansionBytes(const command::Token& at, std::uint64_t bytes);
    /// Returns the number of bytes that parameters, `repeat` and branches have added to the file, up to and including
    /// this line.
    std::size_t expansionBytes() const { return m_expansion; }

    const std::optional<Error>& error() const { return m_error; }
    bool atEnd() const { return m_error || m_at >= m_tokens.size(); }
    /// Returns the column of the first token, or 1 for an empty line.
    int indent() const { return m_tokens.empty() ? 1 : m_tokens.front().column; }

    void fail(const command::Token& at, const std::string& text);
    /// Fails with the message "expected `what`, found TOKEN".
    void failExpected(const command::Token& found, std::string_view what);
    /// Fails at a KEY=VALUE token with the message "KEY must be `what`, found VALUE".
    void failInvalidValue(const command::Token& found, std::string_view key, std::string_view what);
    /// Fails at the next token, or at the end of the line, and appends what was found to the message.
    void failAtNextToken(const std::string& text);
    void expectEnd();

    command::Token nextToken(const std::string& expected);
    command::Token peekToken() const;
    void unreadToken() { --m_at; }
    /// Consumes the next token if it is the unquoted keyword `word`.
    bool consume(std::string_view word);
    /// Removes and returns the KEY=VALUE token from anywhere in the rest of the line, or returns nullopt if there is
    /// none.
    std::optional<command::Token> extractKeyValueToken(std::string_view key);

    VirtualTime readDuration();
    std::uint64_t readNumber(const std::string& expected, std::uint64_t low, std::uint64_t high);
    /// Reads a selection of nodes; `any` alone means all nodes.
    std::string readNodes();
    MessageKind readMessageKind();
    bool nextIsMessageKind() const { return !atEnd() && parseMessageKind(m_tokens[m_at].text).has_value(); }
    /// Reads a name that can be bound to a node: a letter, then letters, digits, _ and -.
    std::string readName();
    std::string readClientName();
    /// Reads an expected client result: ok, ConnectionLoss, refused or an error name.
    std::string readExpectedResult();
    /// Validates the rest of the line as a command and returns it. Bound names are left unresolved, because their nodes
    /// are known only at run time.
    RunCommand readCommand();
    /// Reports an error at `word` if the protocol does not support that keyword. For KEY=VALUE, only the key is
    /// checked.
    void expectSupported(command::KeywordKind kind, const command::Token& word);
    template <class T, std::size_t N>
    T readKeyword(const KeywordTable<T, N>& keywords) {
        const command::Token t = nextToken(formatChoices(keywords));
        for (const auto& [text, value] : keywords) {
            if (t.text == text) return value;
        }
        failExpected(t, formatChoices(keywords));
        return keywords.front().second;
    }

    // The functions below read KEY=VALUE tokens.
    static bool hasKey(const command::Token& t, std::string_view key);
    bool nextHasKey(std::string_view key) const { return !atEnd() && hasKey(m_tokens[m_at], key); }
    /// Reads the next token, which must be KEY=VALUE, and returns VALUE. A path must start with a slash.
    std::string readValue(std::string_view key);
    std::uint64_t parseNumberValue(const command::Token& t, std::string_view key, std::uint64_t low,
                                   std::uint64_t high);
    /// Returns the duration in a KEY=VALUE token. The duration must be positive.
    VirtualTime parseDurationValue(const command::Token& t, std::string_view key);

private:
    void replaceParameters(command::Token& token, const std::vector<ScenarioParameter>& parameters);
    void failAt(int column, std::string text);
    void expectSupported(const std::optional<command::UnsupportedKeyword>& foreign, std::size_t from);

    int m_number;
    const command::NodeBindings& m_names;
    const simulator::SimulatorConfig* m_ensemble;
    bool m_allowsAnyNode = false;
    bool m_hasAddedServer = false;
    std::vector<command::Token> m_tokens;
    std::size_t m_at = 0;
    int m_endColumn = 1;
    std::size_t m_expansion;
    std::optional<Error> m_error;
};

}  // namespace qs::scenario
