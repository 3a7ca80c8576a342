// The keywords of the scenario language, shared by the parser and the formatter.
#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>

#include "engine/simulation/scenario/scenario.h"

namespace qs::scenario {

template <class T, std::size_t N>
using KeywordTable = std::array<std::pair<std::string_view, T>, N>;

inline constexpr KeywordTable<On::What, 17> EventKeywords{{{"proposed", On::What::Proposed},
                                                           {"logged", On::What::Logged},
                                                           {"durable", On::What::Durable},
                                                           {"acked", On::What::Acked},
                                                           {"committed", On::What::Committed},
                                                           {"applied", On::What::Applied},
                                                           {"sent", On::What::Sent},
                                                           {"received", On::What::Received},
                                                           {"looking", On::What::Looking},
                                                           {"established", On::What::Established},
                                                           {"serving", On::What::Serving},
                                                           {"died", On::What::Died},
                                                           {"snapshot", On::What::Snapshot},
                                                           {"promised", On::What::Promised},
                                                           {"accepted", On::What::Accepted},
                                                           {"chosen", On::What::Chosen},
                                                           {"learned", On::What::Learned}}};
inline constexpr KeywordTable<trace::Role, 5> RoleKeywords{{{"down", trace::Role::Down},
                                                            {"looking", trace::Role::Looking},
                                                            {"following", trace::Role::Following},
                                                            {"leading", trace::Role::Leading},
                                                            {"observing", trace::Role::Observing}}};
inline constexpr KeywordTable<trace::CommandSource, 4> SourceKeywords{
    {{"user", trace::CommandSource::User},
     {"scenario", trace::CommandSource::Scenario},
     {"external", trace::CommandSource::ExternalClient},
     {"campaign", trace::CommandSource::Campaign}}};
inline constexpr KeywordTable<trace::SyncMode, 3> SyncKeywords{
    {{"diff", trace::SyncMode::Diff}, {"trunc", trace::SyncMode::Trunc}, {"snap", trace::SyncMode::Snap}}};

/// `keywords` must contain the value.
template <class T, std::size_t N>
std::string keywordFor(const KeywordTable<T, N>& keywords, T value) {
    const auto it = std::find_if(keywords.begin(), keywords.end(), [&](const auto& w) { return w.second == value; });
    QS_CHECK(it != keywords.end());
    return std::string(it->first);
}

/// Lists the keywords for an error message, as in "a, b or c".
template <class T, std::size_t N>
std::string choices(const KeywordTable<T, N>& keywords) {
    std::string out;
    for (std::size_t i = 0; i < N; ++i)
        out += (i == 0 ? "" : i + 1 == N ? " or " : ", ") + std::string(keywords[i].first);
    return out;
}

}  // namespace qs::scenario
