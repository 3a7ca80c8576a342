// File-driven tests for a single state machine. Each case has a title, input lines and, below "----", the exact effects
// of the last input line. After regenerating a file, review the diff before committing it.
#pragma once

#include <QFile>
#include <sstream>
#include <string>
#include <vector>

namespace qs {

/// One test case. `given` and `effects` include their line endings.
struct PaperCase {
    std::string title;  ///< the first line, without "# "
    std::string given;  ///< all lines above "----"
    std::string effects;
};

inline std::vector<PaperCase> readPaperCases(const char* path) {
    QFile file(QString::fromUtf8(path));
    std::vector<PaperCase> out;
    if (!file.open(QIODevice::ReadOnly)) return out;
    std::istringstream lines(file.readAll().toStdString());
    bool below = true;
    for (std::string line; std::getline(lines, line);) {
        if (line.empty()) continue;
        if (below && line.starts_with("# ")) {
            out.push_back({line.substr(2), {}, {}});
            below = false;
        }
        if (line == "----") {
            below = true;
        } else {
            (below ? out.back().effects : out.back().given) += line + "\n";
        }
    }
    return out;
}

/// Constructs a `Machine` from the first input line and feeds it the remaining lines. Returns the effects of the last
/// line.
template <class Machine>
std::string play(const PaperCase& c) {
    std::istringstream lines(c.given);
    std::optional<Machine> machine;
    std::string effects;
    for (std::string line; std::getline(lines, line);) {
        if (line.starts_with('#')) continue;
        if (machine) {
            effects = machine->take(line);
        } else {
            std::istringstream words(line);
            machine.emplace(words);
        }
    }
    return effects;
}

/// Regenerates the file with the actual effects. Returns false on failure.
template <class Machine>
bool rewritePaperCases(const char* path) {
    std::string text;
    for (const PaperCase& c : readPaperCases(path))
        text += (text.empty() ? "" : "\n") + c.given + "----\n" + play<Machine>(c);
    QFile file(QString::fromUtf8(path));
    return file.open(QIODevice::WriteOnly) && file.write(text.c_str()) >= 0;
}

}  // namespace qs
