#include "engine/zookeeper/config/properties.h"

#include <map>
#include <utility>

namespace qs::config {

namespace {

bool isSpace(char c) {
    return c == ' ' || c == '\t' || c == '\f';
}

std::string_view withoutLeadingSpace(std::string_view text) {
    while (!text.empty() && isSpace(text.front()))
        text.remove_prefix(1);
    return text;
}

/// Removes the first line from `text` and returns it without the line terminator.
std::string_view takeLine(std::string_view& text) {
    const auto end = text.find_first_of("\r\n");
    const std::string_view line = text.substr(0, end);
    if (end == std::string_view::npos) {
        text = {};
    } else {
        text.remove_prefix(text.substr(end).starts_with("\r\n") ? end + 2 : end + 1);
    }
    return line;
}

char unescaped(char c) {
    const std::size_t index = std::string_view("tnrf").find(c);
    return index == std::string_view::npos ? c : "\t\n\r\f"[index];
}

/// Splits a logical line into its key and value.
Property split(std::string_view line) {
    Property out;
    std::size_t at = 0;
    const auto next = [&] {
        if (line[at] == '\\' && at + 1 < line.size()) return unescaped(line[++at]);
        return line[at];
    };
    for (; at < line.size() && line[at] != '=' && line[at] != ':' && !isSpace(line[at]); ++at)
        out.key += next();
    while (at < line.size() && isSpace(line[at]))
        ++at;
    if (at < line.size() && (line[at] == '=' || line[at] == ':')) ++at;
    while (at < line.size() && isSpace(line[at]))
        ++at;
    for (; at < line.size(); ++at) {
        out.maskedValue += line[at] == '\\' ? '_' : line[at];
        out.value += next();
    }
    while (!out.value.empty() && isSpace(out.value.back()))
        out.value.pop_back();
    out.maskedValue.resize(out.value.size());
    return out;
}

/// Keeps only the last occurrence of each key.
std::vector<Property> removeOverridden(std::vector<Property> all) {
    std::map<std::string_view, std::size_t> latest;
    for (std::size_t i = 0; i < all.size(); ++i) {
        const auto [it, first] = latest.emplace(all[i].key, i);
        if (first) continue;
        Property& before = all[std::exchange(it->second, i)];
        all[i].overriddenLines = std::move(before.overriddenLines);
        all[i].overriddenLines.push_back(before.line);
        before.line = 0;
    }
    std::erase_if(all, [](const Property& p) { return p.line == 0; });
    return all;
}

}  // namespace

bool continuesOnNextLine(std::string_view line) {
    const std::size_t backslashes = line.size() - (line.find_last_not_of('\\') + 1);
    return backslashes % 2 == 1;
}

std::string escapedProperty(std::string_view value) {
    std::string out;
    for (const char c : value) {
        if (c == '\\' || c == '\n' || c == '\r') out += '\\';
        out += c == '\n' ? 'n' : c == '\r' ? 'r' : c;
    }
    return out;
}

std::vector<Property> readProperties(std::string_view text) {
    std::vector<Property> out;
    int line = 0;
    while (!text.empty()) {
        ++line;
        std::string logical(withoutLeadingSpace(takeLine(text)));
        if (logical.empty() || logical.front() == '#' || logical.front() == '!') continue;
        const int begin = line;
        while (continuesOnNextLine(logical)) {
            logical.pop_back();
            if (text.empty()) break;
            ++line;
            logical += withoutLeadingSpace(takeLine(text));
        }
        out.push_back(split(logical));
        out.back().line = begin;
    }
    return removeOverridden(std::move(out));
}

}  // namespace qs::config
