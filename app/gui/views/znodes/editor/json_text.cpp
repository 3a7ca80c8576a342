#include "app/gui/views/znodes/editor/json_text.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>

namespace qs::views {

namespace {

enum class JsonKind : std::uint8_t { Value, OpenObject, CloseObject, OpenList, CloseList, Colon, Comma, End, Space };

constexpr std::array<JsonKind, 256> JsonKinds = [] {
    using enum JsonKind;
    std::array<JsonKind, 256> out{};
    out[' '] = out['\t'] = out['\n'] = out['\r'] = Space;
    out['{'] = OpenObject;
    out['}'] = CloseObject;
    out['['] = OpenList;
    out[']'] = CloseList;
    out[':'] = Colon;
    out[','] = Comma;
    return out;
}();

JsonKind jsonKindOf(char c) {
    return JsonKinds[static_cast<unsigned char>(c)];
}

/// Iterates over the tokens of possibly invalid JSON. The last token is empty and carries the trailing whitespace.
class JsonTokenizer {
public:
    explicit JsonTokenizer(std::string_view text) : m_text(text) { step(); }

    JsonKind kind() const { return m_begin == m_end ? JsonKind::End : jsonKindOf(m_text[m_begin]); }
    std::string_view token() const { return {m_text.data() + m_begin, m_end - m_begin}; }
    /// Returns the whitespace before the token.
    std::string_view gap() const { return {m_text.data() + m_gap, m_begin - m_gap}; }
    std::size_t offset() const { return m_begin; }
    /// Returns the byte offset of the whitespace before the token.
    std::size_t gapOffset() const { return m_gap; }

    void step() {
        const std::size_t size = m_text.size();
        std::size_t at = m_gap = m_end;
        while (at < size && jsonKindOf(m_text[at]) == JsonKind::Space)
            ++at;
        m_begin = at;

        if (at < size && m_text[at] == '"') {
            for (++at; at < size && m_text[at] != '"'; ++at)
                if (m_text[at] == '\\') ++at;
            at = std::min(at + 1, size);
        } else if (at < size && jsonKindOf(m_text[at]) != JsonKind::Value) {
            ++at;
        } else {
            while (at < size && jsonKindOf(m_text[at]) == JsonKind::Value && m_text[at] != '"')
                ++at;
        }
        m_end = at;
    }
    std::size_t tokensLeft() const {
        std::size_t count = 0;
        for (JsonTokenizer rest = *this; rest.kind() != JsonKind::End; rest.step())
            ++count;
        return count;
    }

private:
    std::string_view m_text;
    std::size_t m_gap = 0;
    std::size_t m_begin = 0;
    std::size_t m_end = 0;
};

/// Records the whitespace that a text uses between each pair of token kinds, based on their first occurrence.
class JsonSpacing {
public:
    explicit JsonSpacing(std::string_view text) {
        for (JsonTokenizer tokenizer(text); tokenizer.kind() != JsonKind::End;) {
            const JsonKind last = tokenizer.kind();
            tokenizer.step();
            if (auto& gap = m_gaps[indexOf(last, tokenizer.kind())]; !gap) gap = tokenizer.gap();
        }
    }
    /// Returns the whitespace to insert before the current token. `last` is the kind of the previous token.
    std::string_view before(const JsonTokenizer& tokenizer, JsonKind last) const {
        return m_gaps[indexOf(last, tokenizer.kind())].value_or(std::string_view());
    }

private:
    static constexpr auto Kinds = static_cast<std::size_t>(JsonKind::Space);
    static std::size_t indexOf(JsonKind a, JsonKind b) {
        return static_cast<std::size_t>(a) * Kinds + static_cast<std::size_t>(b);
    }
    std::array<std::optional<std::string_view>, Kinds * Kinds> m_gaps;
};

}  // namespace

std::string formattedJson(std::string_view text) {
    using enum JsonKind;
    constexpr std::size_t MaxIndentLevels = 16;  // Without a limit, deep nesting multiplies the size by up to 1,000.

    // Prefill the output with spaces, so that indenting only needs to advance the write position.
    std::string out(2 * text.size(), ' ');
    std::size_t at = 0;
    std::size_t depth = 0;
    JsonKind last = End;
    for (JsonTokenizer tokenizer(text); tokenizer.kind() != End; tokenizer.step()) {
        const bool hasOpened = last == OpenObject || last == OpenList;
        const bool closes = tokenizer.kind() == CloseObject || tokenizer.kind() == CloseList;
        if (hasOpened) ++depth;
        if (closes) --depth;

        const std::string_view token = tokenizer.token();
        const std::size_t indent = 2 * std::min(depth, MaxIndentLevels);
        if (const std::size_t needed = at + indent + 1 + token.size(); needed > out.size()) out.resize(2 * needed, ' ');
        if (hasOpened != closes || last == Comma) {
            out[at] = '\n';
            at += indent + 1;
        }
        if (last == Colon) ++at;
        for (const char c : token)
            out[at++] = c;
        last = tokenizer.kind();
    }

    out.resize(at);
    return out;
}

/// The leading and trailing tokens that both texts share are copied from `before`, including their whitespace.
std::string restoreJsonWhitespace(std::string_view text, std::string_view before) {
    JsonTokenizer now(text);
    JsonTokenizer old(before);
    JsonKind last = JsonKind::End;
    for (; now.token() == old.token(); now.step(), old.step()) {
        last = now.kind();
        if (last == JsonKind::End) return std::string(before);
    }

    std::string out(before.substr(0, old.gapOffset()));
    JsonTokenizer changed = now;
    const std::size_t nowLeft = now.tokensLeft();
    const std::size_t oldLeft = old.tokensLeft();

    // Align the ends of the two texts, and find where their common tail begins.
    JsonTokenizer& longer = nowLeft > oldLeft ? now : old;
    for (std::size_t left = std::max(nowLeft, oldLeft); left > std::min(nowLeft, oldLeft); --left)
        longer.step();

    std::size_t nowTail = now.offset();
    std::size_t oldTail = old.gapOffset();
    while (now.kind() != JsonKind::End) {
        const bool differs = now.token() != old.token();
        now.step();
        old.step();
        if (!differs) continue;
        nowTail = now.offset();
        oldTail = old.gapOffset();
    }

    // The changed tokens get the spacing that is usual in `before`.
    const JsonSpacing spacing(before);
    for (; changed.offset() < nowTail; changed.step()) {
        out += last == JsonKind::End ? changed.gap() : spacing.before(changed, last);
        out += changed.token();
        last = changed.kind();
    }

    return out += before.substr(oldTail);
}

}  // namespace qs::views
