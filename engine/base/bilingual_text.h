// User-visible text in English and Chinese.
#pragma once

#include <string>

namespace qs {

struct BilingualText {
    std::string text;          ///< The English text, used in transcripts and on the command line.
    std::string chinese = {};  ///< The Simplified Chinese translation, or empty if there is none.
    bool operator==(const BilingualText&) const = default;

    /// Returns the Chinese text, falling back to English.
    const std::string& chineseOrEnglish() const { return chinese.empty() ? text : chinese; }
};

}  // namespace qs
