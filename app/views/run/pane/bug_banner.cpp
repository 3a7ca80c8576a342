#include "app/views/run/pane/bug_banner.h"

#include <QPainter>

#include "app/common/plain_text.h"
#include "app/model/run/branch_comparison.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/theme.h"

namespace qs::views {

BugBanner::BugBanner(const model::ViewContext& context, QWidget* parent)
    : ui::WrappedLabel(parent), m_context(context) {
    setObjectName(QStringLiteral("bugBanner"));
    setContentsMargins(16, 2, 16, 2);
    connect(&context.live.branches(), &model::BranchState::comparisonChanged, this, &BugBanner::refresh);
    ui::onFontChange(parent, [this] { refresh(); });
    refresh();
}

QString BugBanner::descriptionOf(ProtocolVariant variant) {
    switch (variant) {
        case ProtocolVariant::None:
        case ProtocolVariant::BasicRaft:
        case ProtocolVariant::NoPreVote:
        case ProtocolVariant::NoCheckQuorum:
            return {};
        case ProtocolVariant::AckBeforeFsync:
            return tr("followers acknowledge a write before it is on disk.");
        case ProtocolVariant::IgnoreAccepted:
            return tr("a promise does not report the acceptor's accepted value.");
        case ProtocolVariant::VolatilePromises:
            return tr("acceptors forget their promises when they crash.");
        case ProtocolVariant::HalfQuorum:
            return tr("half of the acceptors count as a quorum.");
        case ProtocolVariant::ResultsInSlots:
            return tr("a slot holds the leader's result instead of the request.");
        case ProtocolVariant::RaftCountsOldTerms:
            return tr("a leader commits entries of earlier terms by counting their copies.");
        case ProtocolVariant::SyncLoggedAfterUpToDate:
            return tr("a follower logs a DIFF only after UPTODATE (ZOOKEEPER-3911).");
        case ProtocolVariant::AckBeforeHistory:
            return tr("a follower acknowledges NEWLEADER before its DIFF is on disk (ZOOKEEPER-4646).");
        case ProtocolVariant::EpochBeforeHistory:
            return tr("a follower stores the new epoch before its DIFF (ZOOKEEPER-4643).");
        case ProtocolVariant::CommitBeforeUpToDateFails:
            return tr("a follower empties its queue of proposals at NEWLEADER (ZOOKEEPER-4394).");
        case ProtocolVariant::AcceptanceIsNoPromise:
            return tr("accepting a proposal does not raise the acceptor's promise.");
    }
    return {};
}

void BugBanner::refresh() {
    const ProtocolVariant own = m_context.run.index.settings().variant;
    const model::BranchComparison* comparison = m_context.live.branches().comparison();
    const auto rival = comparison ? comparison->rival() : std::nullopt;
    QStringList sentences;
    if (isBug(own))
        sentences << (rival ? tr("Deliberate bug on the left: %1") : tr("Deliberate bug: %1")).arg(descriptionOf(own));
    if (rival && isBug(rival->variant))
        sentences << tr("Deliberate bug on the right: %1").arg(descriptionOf(rival->variant));
    setFont(ui::uiFont(ui::FontSize::Small, true));
    setWrappedText(joinSentences(sentences));
    setVisible(!sentences.isEmpty());
}

void BugBanner::paintEvent(QPaintEvent* event) {
    const Theme theme = ui::themeOf(palette());
    QPainter(this).fillRect(rect(), theme.errorTint);
    QPainter(this).fillRect(0, 0, contentsMargins().left() / 2, height(), theme.statusError);
    ui::WrappedLabel::paintEvent(event);
}

}  // namespace qs::views

#include "moc_bug_banner.cpp"
