#include "app/cluster/backup/backup.h"

#include <QDir>
#include <QFileInfo>
#include <algorithm>

#include "app/cluster/backup/directory_contents.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/phrases.h"

namespace qs::cluster {

namespace {

struct BackupText {
    Q_DECLARE_TR_FUNCTIONS(BackupText)
};

/// Crashes and the purging of old files cause the other problems.
bool isDamage(const Error& problem) {
    const Phrase phrase = problem.text.phrase;
    return phrase != Phrase::HistoryTornTail && phrase != Phrase::HistoryGap && phrase != Phrase::HistoryOutOfOrder;
}

}  // namespace

Result<Backup> readBackup(const QStringList& paths, std::optional<Zxid> zxid) {
    using enum storage::TreeAccuracy;

    storage::HistoryReadOptions options;
    options.around = zxid.value_or(options.around);
    // A backup that names one snapshot consists of only that file.
    const auto contents = DirectoryContents::read(paths, options, /*readsSiblings=*/false);
    QS_TRY(contents);

    const storage::DirectoryHistory& history = (*contents)->history;
    const std::size_t index = history.indexOf(options.around);
    const Zxid found = history.txns.at(index)->zxid;
    const auto fail = [&](const QString& reason) { return fileError(paths.first(), reason.arg(toQString(found))); };

    if (zxid && found != *zxid)
        return fail(BackupText::tr("the files do not contain this zxid; the nearest one is %1"));
    const auto damage = std::ranges::find_if(history.problems, isDamage);
    if (!zxid && damage != history.problems.end())
        return Error{damage->message(), fail(BackupText::tr("to restore what is readable, add --zxid %1")).text};

    const auto state = history.treeAfter(index);
    if (!state) return fail(BackupText::tr("the tree after zxid %1 is unknown, because no snapshot precedes it"));
    if (state->accuracy == AfterGap) return fail(BackupText::tr("transactions before zxid %1 are missing"));
    if (state->accuracy == DigestMismatch)
        return fail(BackupText::tr("the tree after zxid %1 does not match the digest that the server logged"));

    Backup out{state->tree, history.problems};
    if (state->accuracy == FuzzySnapshot) {
        const Error fuzzy = fail(BackupText::tr("the snapshot also contains some changes after zxid %1"));
        if (zxid) return fuzzy;
        out.warnings.push_back(fuzzy);
    }

    if (!(*contents)->logDirectory.isEmpty()) return out;

    // No transaction log was read.
    const QFileInfo source(paths.first());
    if (source.isDir())
        out.warnings.push_back(
            fail(BackupText::tr("there are no transaction logs, so any writes after zxid %1 are missing; "
                                "add the server's dataLogDir with another --restore")));
    if (source.isFile() && !source.dir().entryList({QStringLiteral("log.*")}, QDir::Files).isEmpty())
        out.warnings.push_back(
            fail(BackupText::tr("the transaction logs next to this snapshot were not read; to include the writes after "
                                "zxid %1, restore its directory")));
    return out;
}

}  // namespace qs::cluster
