#include "app/testing/test_run/protected_data.h"

#include <algorithm>

#include "app/testing/test_run/program_history.h"
#include "app/testing/test_run/value_pattern.h"
#include "engine/base/format.h"
#include "engine/trace/recording/trace_window.h"
#include "engine/zookeeper/codec/client_protocol.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::testing {

ProtectedData ProtectedData::of(trace::Recording& recording) {
    constexpr std::size_t RecordsPerRead = 10'000;

    ProtectedData out;
    trace::TraceWindow window(recording, recording.firstSegment());
    do {
        const trace::WindowPart part = window.read(RecordsPerRead);
        if (window.error()) return everything();

        for (const trace::Record& record : part.batch.records)
            out.observe(record);

        // A transaction that was never committed shows just as well what the program wants to protect.
        for (const trace::TxnEntry& entry : part.batch.txns) {
            if (entry.txn) out.addTxn(*entry.txn);
            if (!entry.treeAfterTxn) continue;
            entry.treeAfterTxn->forEach([&out](std::string_view path, const tree::Znode& znode) {
                out.addAcl(path, znode.acl);
                out.addValue(path, znode.data);
            });
        }
    } while (!window.isAtEnd());
    return out;
}

ProtectedData ProtectedData::everything() {
    ProtectedData out;
    out.m_coversEverything = true;
    return out;
}

void ProtectedData::observe(const trace::Record& record) {
    // With skipACL, every connection has this record before it has a session.
    const auto* authenticated = trace::as<trace::Authenticated>(record);
    if (authenticated && authenticated->session) m_hasCredentials = true;

    const auto* call = trace::as<trace::ClientCall>(record);
    if (!call) return;
    const auto opcode = static_cast<codec::Opcode>(call->opcode);
    if (opcode == codec::Opcode::Auth || opcode == codec::Opcode::Sasl) m_hasCredentials = true;
}

void ProtectedData::addTxn(const tree::Txn& txn) {
    const auto add = [this](const auto& change) {
        if (const auto* create = std::get_if<tree::CreateTxn>(&change)) {
            addAcl(create->path, create->acl);
            addValue(create->path, create->data);
        }
        if (const auto* update = std::get_if<tree::SetDataTxn>(&change)) addValue(update->path, update->data);
    };

    add(txn.body);
    if (const auto* multi = std::get_if<tree::MultiTxn>(&txn.body)) std::ranges::for_each(multi->parts, add);
    if (const auto* update = std::get_if<tree::SetAclTxn>(&txn.body)) addAcl(update->path, update->acl);
}

void ProtectedData::addAcl(std::string_view path, const tree::AclList& acl) {
    if (!acl || isSystemPath(path)) return;
    if (std::ranges::contains(*acl, "digest", &tree::Acl::scheme)) m_hasCredentials = true;
    if (tree::permits(acl, tree::AclPermission::Read, {})) return;

    m_protectedPaths.emplace(path);
    m_values.try_emplace(std::string(path));
}

void ProtectedData::addValue(std::string_view path, const tree::Data& value) {
    if (value.size() == 0) return;

    std::vector<tree::Data>& values = m_values[std::string(path)];
    if (values.empty() || values.back() != value) values.push_back(value);
}

void ProtectedData::merge(const ProtectedData& other) {
    m_coversEverything = m_coversEverything || other.m_coversEverything;
    m_hasCredentials = m_hasCredentials || other.m_hasCredentials;
    for (const std::string& path : other.m_protectedPaths) {
        m_protectedPaths.insert(path);
        m_values.try_emplace(path);
    }
    for (const auto& [path, values] : other.m_values)
        for (const tree::Data& value : values)
            addValue(path, value);
}

bool ProtectedData::containsProtectedValue(std::string_view value) const {
    const auto isPart = [value](const tree::Data& secret) { return value.contains(*secret); };
    return std::ranges::any_of(m_protectedPaths,
                               [&](const std::string& path) { return std::ranges::any_of(m_values.at(path), isPart); });
}

bool ProtectedData::covers(const std::string& pathPattern) const {
    // A search for copies can take quadratic time. Beyond this many comparisons, the values are hidden instead.
    constexpr std::size_t MaxComparisons = 1'000'000;
    if (m_coversEverything) return true;
    if (m_protectedPaths.empty()) return false;

    std::size_t secretCount = 0;
    for (const std::string& path : m_protectedPaths)
        secretCount += m_values.at(path).size();

    std::size_t comparisons = 0;
    for (const auto& entry : ValuePattern(pathPattern, ValuePattern::Subject::Path).findIn(m_values)) {
        const auto& [path, values] = *entry;
        comparisons += secretCount * values.size();
        if (m_protectedPaths.contains(path) || comparisons > MaxComparisons) return true;
        if (std::ranges::any_of(values, [this](const tree::Data& each) { return containsProtectedValue(*each); }))
            return true;
    }
    return false;
}

std::optional<scenario::StepAction> ProtectedData::hideValuesOf(const scenario::StepAction& step) const {
    // A single run cannot tell which znodes the program would have protected without its fault.
    const auto hideData = [this](auto expected) -> std::optional<scenario::StepAction> {
        if (!expected.data || isEmpty()) return std::nullopt;
        expected.data = HiddenValue;
        return expected;
    };
    if (const auto* expected = std::get_if<scenario::ExpectResponse>(&step)) return hideData(*expected);
    if (const auto* expected = std::get_if<scenario::ExpectZnode>(&step)) return hideData(*expected);
    if (const auto* expected = std::get_if<scenario::ExpectProgram>(&step)) return hideData(*expected);

    const auto* run = std::get_if<scenario::RunCommand>(&step);
    if (!run) return std::nullopt;

    const auto command = command::parse(run->text);
    const auto* request = command ? std::get_if<command::ClientRequest>(&*command) : nullptr;
    if (!request) return std::nullopt;

    // A request that has failed has left no sign in the trace.
    const bool isSensitive = request->verb == command::ClientVerb::Auth || !request->acl.empty();
    const bool hasData = !request->data.empty() || !request->parts.empty();
    if (!isSensitive && (!hasData || isEmpty())) return std::nullopt;
    return scenario::RunCommand{.text = fmt::format("client {}: {}", request->client, HiddenValue)};
}

}  // namespace qs::testing
