#include "app/workspaces/debug/lock_status_bar.h"

#include <QPainter>
#include <QToolButton>
#include <algorithm>
#include <utility>

#include "app/common/plain_text.h"
#include "app/model/recipes/lock_state.h"
#include "app/model/store/text.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/wrapped_label.h"

namespace qs::app {

using namespace Qt::StringLiterals;

LockStatusBar::LockStatusBar(const ViewContext& context, const std::function<void(const std::string&)>& show,
                             QWidget* parent)
    : QWidget(parent), m_context(context), m_label(new WrappedLabel(this)) {
    m_label->setObjectName(u"lockWords"_s);
    m_label->setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    QToolButton* button = makeToolButton(u"showLock"_s, tr("Show lock"), {}, this);
    connect(button, &QToolButton::clicked, this, [this, show] { show(m_path); });
    hbox(this, {16, 4, 8, 4}, {{m_label, 1}, button});
    hide();
}

/// The status bar stays visible after a lock is released so that the session list above it does not jump.
void LockStatusBar::refresh() {
    Run& run = m_context.run;
    const VirtualTime now = run.index.now();
    const std::vector<LockHold>& holds = run.clients.locks.lockHolds();
    const std::vector<LostLock> losses = lostLocks({}, run.index, run.clients);
    const auto lost = std::ranges::find_if(losses, &LostLock::hasLockRecipeName);
    const bool isLost = lost != losses.end();
    const auto newest = std::find_if(holds.rbegin(), holds.rend(), [&](const LockHold& each) {
        return each.hasLockRecipeName && each.acquiredAt <= now && (!isLost || each.path == lost->path);
    });
    if (newest != holds.rend()) {
        m_path = newest->path;
        const QString who = abbreviated(lockHolderName(*newest, run.clients.requests));
        const QString dataText = lockDataText(newest->data, who);
        QString message = newest->deletedAt <= now ? tr("Lock %1 is not held.").arg(abbreviated(toQString(m_path)))
                          : dataText.isEmpty()     ? tr("%1 holds lock %2.").arg(who, abbreviated(toQString(m_path)))
                                                   : tr("%1 holds lock %2. The lock's znode contains %3.",
                                                        "client, lock path, description of the data")
                                                     .arg(who, abbreviated(toQString(m_path)), dataText);
        if (isLost)
            message += u'\n' + tr("%1 lost the lock earlier. %2", "client name, explanation")
                                   .arg(lost->clientLabel, describeLostLock(*lost));
        m_label->setWrappedText(message);
    }
    setVisible(newest != holds.rend());
    run.viewState.selectLock(isLost ? m_path : std::string());
    const bool warns = isLost && lost->activeUntil.isNever();
    if (std::exchange(m_showsWarning, warns) != warns) update();
}

void LockStatusBar::paintEvent(QPaintEvent*) {
    const Theme theme = themeOf(palette());
    QPainter p(this);
    p.fillRect(rect(), theme.background);
    if (m_showsWarning) p.fillRect(0, 0, 4, height(), theme.lookingNode);
}

}  // namespace qs::app

#include "moc_lock_status_bar.cpp"
