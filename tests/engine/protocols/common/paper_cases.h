// Cases in a text file, for tests of one state machine: each has a title, input and the exact effects of its last line
// of input, below ----. The difference that a rewrite makes is to be reviewed before it is committed.
#pragma once

#include <QFile>
#include <sstream>
#include <string>
#include <vector>

namespace qs {

/// Comments, input and effects of one case, each with its line ends.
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

/// Gives each line of input to a machine. The first line says which: `Machine` is made from its words. Returns the
/// effects of the last line.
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

/// Writes the file anew, with the effects that the machines have. Returns false if that fails.
template <class Machine>
bool rewritePaperCases(const char* path) {
    std::string text;
    for (const PaperCase& c : readPaperCases(path))
        text += (text.empty() ? "" : "\n") + c.given + "----\n" + play<Machine>(c);
    QFile file(QString::fromUtf8(path));
    return file.open(QIODevice::WriteOnly) && file.write(text.c_str()) >= 0;
}

}  // namespace qs
