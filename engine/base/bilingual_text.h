// A text that people read, in English and Chinese.
#pragma once

#include <string>

namespace qs {

struct BilingualText {
    std::string text;          ///< the text that transcripts and the command line print
    std::string chinese = {};  ///< the same text in Simplified Chinese; empty: there is none
    bool operator==(const BilingualText&) const = default;

    /// The text for a Chinese reader.
    const std::string& chineseOrDefault() const { return chinese.empty() ? text : chinese; }
};

}  // namespace qs
