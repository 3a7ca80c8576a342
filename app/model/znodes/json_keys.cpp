#include "app/model/znodes/json_keys.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "engine/base/format.h"
#include "engine/trace/command/tokens.h"

namespace qs::model {

namespace {

class KeyChecker final : public nlohmann::json_sax<nlohmann::json> {
public:
    explicit KeyChecker(std::string_view json) : m_json(json) {}
    /// Requires: the parser has failed.
    const Error& error() const { return m_error; }

    bool null() override { return endValue(); }
    bool boolean(bool) override { return endValue(); }
    bool number_integer(number_integer_t) override { return endValue(); }
    bool number_unsigned(number_unsigned_t) override { return endValue(); }
    bool number_float(number_float_t, const string_t&) override { return endValue(); }
    bool string(string_t&) override { return endValue(); }
    bool binary(binary_t&) override { return endValue(); }
    bool start_object(std::size_t) override { return startContainer(); }
    bool end_object() override { return endContainer(); }
    bool start_array(std::size_t) override { return startContainer(); }
    bool end_array() override { return endContainer(); }

    bool key(string_t& name) override {
        Container& object = m_containers.back();
        object.currentKey = name;
        const bool isNew = object.keys.insert(name).second;
        if (!isNew) m_error = {location(), "duplicate key " + command::quote(name)};
        return isNew;
    }

    bool parse_error(std::size_t bytesRead, const std::string&, const nlohmann::json::exception&) override {
        const auto lineFeeds = std::ranges::count(m_json.substr(0, bytesRead - 1), '\n');
        m_error = {fmt::format("line {}", lineFeeds + 1), "invalid JSON"};
        return false;
    }

private:
    struct Container {
        std::set<std::string> keys;  ///< Empty for an array.
        std::string currentKey;
        std::size_t valueCount = 0;
    };

    bool startContainer() {
        m_containers.emplace_back();
        return true;
    }

    bool endContainer() {
        m_containers.pop_back();
        return endValue();
    }

    bool endValue() {
        if (!m_containers.empty()) ++m_containers.back().valueCount;
        return true;
    }

    /// Returns the place of the innermost container.
    std::string location() const {
        std::string out;
        for (std::size_t depth = 0; depth + 1 < m_containers.size(); ++depth) {
            const Container& each = m_containers[depth];
            if (each.keys.empty()) {
                out += fmt::format("[{}]", each.valueCount);
            } else {
                out += (out.empty() ? "" : ".") + command::quoteIfNeeded(each.currentKey);
            }
        }
        return out.empty() ? "top level" : out;
    }

    std::string_view m_json;
    std::vector<Container> m_containers;  ///< Those that are open, the outermost first.
    Error m_error;
};

}  // namespace

Result<void> checkUniqueKeys(std::string_view json) {
    KeyChecker checker(json);
    if (nlohmann::json::sax_parse(json, &checker)) return {};
    return checker.error();
}

}  // namespace qs::model
