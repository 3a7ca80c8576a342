#include "app/model/recipes/lock_text.h"

#include <QCoreApplication>
#include <QLocale>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/recipes/watched_reads.h"
#include "app/model/store/znode_text.h"

namespace qs::model {

namespace {

struct LockText {
    Q_DECLARE_TR_FUNCTIONS(LockText)
};

/// Describes whether the client knows that it lost the lock, and how long it may have kept working.
QString noticeText(const LostLock& lost) {
    if (lost.activeUntil.isNever()) return LockText::tr("It has not been notified and may still be working.");

    const QString until = toQString(lost.activeUntil);
    if (lost.hasExited && lost.activeUntil <= lost.lostAt)
        return LockText::tr("It disconnected at %1 and has probably exited.").arg(until);
    if (lost.hasExited) return LockText::tr("It may have kept working until %1.").arg(until);
    return lost.notice == LostLock::Notice::Notified
               ? LockText::tr("It was notified at %1 and must stop on its own.").arg(until)
               : LockText::tr("It reconnected with a new session at %1.").arg(until);
}

}  // namespace

QString lockDataText(const tree::Data& written, const QString& clientLabel) {
    const QString text = isPlainText(*written) ? contentPreview(written) : QString();
    return text.isEmpty() || text == clientLabel ? QString() : LockText::tr("data \"%1\"", "of a znode").arg(text);
}

QString describeDeadlock(const LockState& lock) {
    constexpr qsizetype MaxNames = 8;
    QStringList names;
    for (const LockEntry& entry : lock.queue)
        if (entry.isDeadlocked) names << abbreviated(entry.clientLabel);
    if (names.isEmpty()) return {};
    return LockText::tr("deadlock: %1 wait for each other").arg(QLocale().createSeparatedList(names.mid(0, MaxNames)));
}

QString handoverText(const analysis::Claim& previous, const TraceIndex& index, const ClientInfo& clients) {
    const QString pattern =
        previous.end == analysis::Claim::End::Expired
            ? LockText::tr("%1 lost the znode at %2 because its session expired")
            : LockText::tr("%1 owned the znode until %2, when it was deleted or the session was closed");
    return pattern.arg(clientNameOrSessionId(previous.session, clients.requests),
                       timeText(previous.deletedAt, index.extent().startUnixMs));
}

QString describeLostLock(const LostLock& lost) {
    QString summary =
        LockText::tr("The client's session expired at %1. %2").arg(toQString(lost.lostAt), noticeText(lost));
    if (lost.nextHolderName.isEmpty()) return summary;
    if (lost.activeUntil.isNever() || lost.activeUntil <= lost.nextAcquiredAt)
        return LockText::tr("%1 Meanwhile, %2 acquired the lock.").arg(summary, lost.nextHolderName);
    return LockText::tr("%1 It may have kept working for %2 after %3 acquired the lock.")
        .arg(summary, durationText(lost.activeUntil - lost.nextAcquiredAt), lost.nextHolderName);
}

}  // namespace qs::model
