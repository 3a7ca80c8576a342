// Tab completion for commands: verbs, nodes, links, message types, timers and znode paths.
#pragma once

#include <QStringList>

#include "engine/base/protocol.h"

namespace qs::views {

/// Names that can appear in a command, in addition to the keywords.
struct CompletionVocabulary {
    QStringList nodes;                            ///< Node IDs.
    QStringList clients;                          ///< Names of simulated clients, taken from earlier commands.
    QStringList paths;                            ///< Paths of known znodes, at most a few hundred.
    qs::Protocol protocol = qs::DefaultProtocol;  ///< Keywords of other protocols are not suggested.
};

struct Completions {
    qsizetype wordStart = 0;  ///< Offset in the line of the word being completed.
    QStringList candidates;   ///< Candidates that start with the word being completed.
};
/// Returns the completions for the word that ends at `cursor`.
Completions completionsOf(const QString& line, qsizetype cursor, const CompletionVocabulary& vocabulary);

}  // namespace qs::views
