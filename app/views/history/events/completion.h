// Completion of a command line: verbs, nodes, links, kinds of messages, timers and znode paths.
#pragma once

#include <QStringList>

#include "engine/base/protocol.h"

namespace qs::app {

/// Names that a command may contain, besides the words of the command language.
struct Vocabulary {
    QStringList nodes;                          ///< numbers of the nodes
    QStringList clients;                        ///< names of simulated clients, from earlier commands
    QStringList paths;                          ///< paths of known znodes; at most a few hundred
    qs::Protocol protocol = qs::Protocol::Zab;  ///< words of other protocols are not offered
};

struct Completions {
    qsizetype from = 0;      ///< index in the line of the first character of the completed word
    QStringList candidates;  ///< candidates that begin like that word
};
/// Completions of the word that ends at `cursor`.
Completions completionsOf(const QString& line, qsizetype cursor, const Vocabulary& vocabulary);

}  // namespace qs::app
