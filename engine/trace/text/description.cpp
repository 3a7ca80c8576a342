#include "engine/trace/text/description.h"

#include <cstring>
#include <string_view>

namespace qs::trace {

namespace {

void appendEnglish(std::string& out, const Description& description) {
    if (!description.pattern) {
        out += description.text.english;
        for (const Description& argument : description.arguments)
            appendEnglish(out, argument);
        return;
    }
    for (const char* c = description.pattern; *c != 0; ++c) {
        if (*c == '%' && c[1] >= '1' && c[1] <= '9') {
            appendEnglish(out, description.arguments[static_cast<std::size_t>(*++c - '1')]);
        } else if (description.pluralCount && std::string_view(c).starts_with("%n")) {
            out += std::to_string(*description.pluralCount);
            ++c;
        } else if (description.pluralCount && std::string_view(c).starts_with("(s)")) {
            if (*description.pluralCount != 1) out += 's';
            c += 2;
        } else {
            const std::size_t rest = std::strcspn(c + 1, "%(");
            out.append(c, rest + 1);
            c += rest;
        }
    }
}

}  // namespace

std::string Description::english() const {
    std::string out;
    out.reserve(96);  // enough for most lines of a transcript
    appendEnglish(out, *this);
    return out;
}

}  // namespace qs::trace
