#include "engine/simulation/cli/trace_json.h"

#include <fmt/chrono.h>

#include <nlohmann/json.hpp>

#include "engine/base/printable.h"
#include "engine/trace/record/fields.h"
#include "engine/trace/text/describe.h"

namespace qs::cli {

namespace {

using Json = nlohmann::ordered_json;

/// Returns ISO 8601 with milliseconds.
std::string utcTime(std::int64_t unixMs) {
    const auto seconds = static_cast<std::time_t>(unixMs / 1000);
    const std::tm* utc = std::gmtime(&seconds);
    if (!utc) return "?";

    return fmt::format("{:%Y-%m-%dT%H:%M:%S}.{:03}Z", *utc, unixMs % 1000);
}

Json txnJson(trace::TxnRef ref, const trace::Tables& tables) {
    if (!ref) return nullptr;
    const tree::Txn& txn = *tables.txn(ref);
    return {{"ref", ref.index},
            {"zxid", toString(txn.zxid)},
            {"previous", tables.previous(ref).index},
            {"session", toString(txn.session)},
            {"what", trace::describeTxn(txn.body).english()}};
}

template <class T>
Json value(const T& v, const trace::Tables& tables) {
    if constexpr (std::is_same_v<T, trace::TextRef>) {
        return tables.text(v);
    } else if constexpr (std::is_same_v<T, trace::TxnRef>) {
        return txnJson(v, tables);
    } else if constexpr (std::is_same_v<T, VirtualTime>) {
        return v.isNever() ? Json(nullptr) : Json(v.us);
    } else if constexpr (std::is_same_v<T, Zxid> || std::is_same_v<T, SessionId>) {
        return toString(v);
    } else if constexpr (std::is_integral_v<T>) {
        return v;
    } else if constexpr (std::is_enum_v<T>) {
        if constexpr (requires { toString(v); }) {
            return std::string(toString(v));
        } else {
            return static_cast<int>(v);
        }
    } else {
        return v.value;
    }
}

}  // namespace

std::string toJsonLines(const trace::Batch& batch, const trace::Tables& tables, std::int64_t startUnixMs) {
    std::string out;
    for (const trace::Record& r : batch.records) {
        Json line = {{"seq", r.seq}, {"us", r.at.us}, {"cause", r.cause}, {"node", r.node.toByte()}};
        if (startUnixMs != 0) line["time"] = utcTime(startUnixMs + r.at.ms());
        line["event"] = std::string(trace::eventName(r.event));
        trace::Event event = r.event;
        trace::visitFields(event, [&](const char* name, const auto& field) { line[name] = value(field, tables); });
        out += toPrintableJson(line) + "\n";
    }
    return out;
}

}  // namespace qs::cli
