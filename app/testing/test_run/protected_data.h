// What the report of a test must not show. Reports end up in CI logs and repositories, where no ACL protects them.
//
// A path is protected if world:anyone could not read its znode at any time of the run. That covers the values before
// and after a change of the ACL, and those of a deleted znode. A program can print a value in any encoding, and a
// recording has no passwords. A report therefore quotes no output at all, unless isEmpty() is true.
#pragma once

#include <map>
#include <set>

#include "engine/simulation/scenario/scenario.h"
#include "engine/trace/recording/recording.h"

namespace qs::testing {

/// What a report shows instead. It does not depend on the value, not even on its length.
inline constexpr const char* HiddenValue = "<hidden>";

class ProtectedData {
public:
    /// Returns everything() if the recording cannot be read.
    static ProtectedData of(trace::Recording& recording);
    static ProtectedData everything();

    /// Adds what another run of the same program has protected. A fault can keep a program from setting an ACL.
    void merge(const ProtectedData& other);

    /// Returns true if no path is protected, and there is no sign of credentials.
    bool isEmpty() const { return !m_coversEverything && !m_hasCredentials && m_protectedPaths.empty(); }
    /// Returns true if a path that matches the ValuePattern is protected, or has held a copy of a protected value.
    bool covers(const std::string& pathPattern) const;
    /// Returns the step with HiddenValue instead of its values, or nullopt if it has nothing to hide.
    std::optional<scenario::StepAction> hideValuesOf(const scenario::StepAction& step) const;

private:
    void observe(const trace::Record& record);
    void addTxn(const tree::Txn& txn);
    void addAcl(std::string_view path, const tree::AclList& acl);
    void addValue(std::string_view path, const tree::Data& value);
    bool containsProtectedValue(std::string_view value) const;

    std::map<std::string, std::vector<tree::Data>> m_values;  ///< By path, for all znodes. No value is empty.
    std::set<std::string> m_protectedPaths;                   ///< Each is also a key of `m_values`.
    bool m_hasCredentials = false;
    bool m_coversEverything = false;
};

}  // namespace qs::testing
