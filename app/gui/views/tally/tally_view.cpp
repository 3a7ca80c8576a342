#include "app/gui/views/tally/tally_view.h"

#include <QMouseEvent>
#include <QPainter>
#include <algorithm>

#include "app/common/strings/plain_text.h"
#include "app/gui/ui/frame/caption_bar.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/views/topology/topology_text.h"
#include "app/model/text/paxos_text.h"

namespace qs::views {

namespace {

// The following lengths are in pixels at a font scale of 1.
constexpr int TallyLineHeight = 25;    ///< It is also the distance between two marks, if there are few.
constexpr int SingleTallyHeight = 34;  ///< It fits a title above a verdict.
constexpr int TallyMarkGap = 3;
constexpr int MaxTallyMarksWidth = 160;  ///< It fits nine marks with their numbers.
constexpr int MinNamedMarkSize = 13;
constexpr int TallyTextGap = 10;
constexpr int TallyTextWidth = 166;   ///< It fits "2 of 5 confirmed, 3 required".
constexpr int BallotTextWidth = 256;  ///< It fits a title, a short value and a verdict on one line.

QColor tallyColor(const Tally& tally, const Theme& theme) {
    switch (tally.kind) {
        case Tally::Kind::Election:
            return theme.lookingNode;
        case Tally::Kind::OpenProposal:
            return theme.proposal;
        case Tally::Kind::CommittedProposal:
            return theme.statusOk;
        case Tally::Kind::Ballot:
            break;
    }
    return tally.value ? ui::valueColor(tally.value.index, theme) : theme.followerNode;
}

/// The outline is solid if the voter has logged the proposal, dotted and gray if it is unreachable, and else dashed.
QPen uncountedOutline(const model::TallyVoter& voter, const QColor& color, const Theme& theme) {
    QPen out(voter.isUnreachable ? theme.mutedText : color, 1.3);
    if (voter.isLogged) return out;

    out.setCapStyle(Qt::FlatCap);
    out.setDashPattern(voter.isUnreachable ? QList<qreal>{1, 2} : QList<qreal>{3.5, 2});
    return out;
}

}  // namespace

TallyView::TallyView(const model::TraceIndex& index, model::ViewState& state, QWidget* parent)
    : QWidget(parent), m_index(index), m_state(state) {
    setObjectName(QStringLiteral("tally"));
    setAccessibleName(tr("Tally"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Minimum);

    connect(&index, &model::TraceIndex::updated, this, &TallyView::refresh);
    connect(&index, &model::TraceIndex::cursorChanged, this, &TallyView::refresh);
    connect(&index, &model::TraceIndex::membershipChanged, this, &QWidget::updateGeometry);
    connect(&state, &model::ViewState::cursorChanged, this, &TallyView::refresh);
    connect(&state, &model::ViewState::pinnedCaptionChanged, this, &TallyView::refresh);
    connect(&state, &model::ViewState::selectionChanged, this, &TallyView::refresh);
    ui::onEvent(this, QEvent::Show, [this] { refresh(); });
    ui::onToolTip(this, [this](QPoint) { return toolTipText(); });
}

int TallyView::preferredMarksWidth() const {
    const trace::EnsembleSettings& settings = m_index.settings();
    const bool hasAcceptors = traitsOf(settings.protocol).hasRoles;
    const NodeSet voters = hasAcceptors ? settings.paxosRules.acceptors : m_index.membership().voters;
    return ui::scaled(std::min(voters.size() * TallyLineHeight, MaxTallyMarksWidth));
}

QSize TallyView::sizeHint() const {
    const bool hasTwoTallies = maxTallyCount(m_index.settings().protocol) > 1;
    const QSize text =
        hasTwoTallies ? QSize(BallotTextWidth, 2 * TallyLineHeight) : QSize(TallyTextWidth, SingleTallyHeight);
    const QSize content(preferredMarksWidth() + ui::scaled(TallyTextGap + text.width()), ui::scaled(text.height()));
    return content.grownBy(contentsMargins());
}

/// A hidden view catches up when it is shown.
void TallyView::refresh() {
    if (!isVisible()) return;

    std::vector<Tally> tallies = talliesOf(m_index, m_state);
    if (tallies == m_tallies) return;

    m_tallies = std::move(tallies);
    QStringList descriptions;
    for (const Tally& tally : m_tallies)
        descriptions << describe(tally);
    setAccessibleDescription(descriptions.join(u"\n\n"));
    update();
}

QString TallyView::describe(const Tally& tally) const {
    NodeSet counted;
    NodeSet unreachable;
    for (const model::TallyVoter& voter : tally.voters) {
        if (voter.isAcknowledged) counted.insert(voter.id);
        if (voter.isUnreachable) unreachable.insert(voter.id);
    }

    QStringList lines{tally.title, abbreviated(tally.value.name), tally.verdict};
    if (!counted.empty()) lines << tr("Counted: %1").arg(model::nodeNameListText(counted, m_index.tables()));
    if (!unreachable.empty())
        lines << tr("Unreachable: %1").arg(model::nodeNameListText(unreachable, m_index.tables()));
    lines.removeAll(QString());
    return lines.join(u'\n');
}

QString TallyView::toolTipText() const {
    // The details of a proposal say whether it has a quorum.
    if (m_tallies.empty() || m_state.isAwaitingPrediction()) return accessibleDescription();

    for (const model::ProposalState& proposal : m_index.shownState().zab().proposals())
        if (proposal.txn == m_tallies.front().txn) return TopologyText::toolTip(proposal, m_index);
    return accessibleDescription();
}

void TallyView::mousePressEvent(QMouseEvent*) {
    if (!m_tallies.empty() && m_tallies.front().txn)
        m_state.selectRecord(m_index.records().proposalSeqOf(m_tallies.front().txn));
}

void TallyView::paintEvent(QPaintEvent*) {
    if (m_tallies.empty()) return;

    QPainter p(this);
    const bool isBesideCaption = !isWindow();
    if (isBesideCaption) p.fillRect(0, height() / 6, 1, height() * 2 / 3, ui::themeOf(palette()).border);
    p.setRenderHint(QPainter::Antialiasing);

    const QRectF whole = contentsRect();
    const qreal used = std::min<qreal>(whole.height(), 2 * ui::scaled(TallyLineHeight));
    QRectF area(whole.left(), whole.center().y() - used / 2, whole.width(),
                used / static_cast<qreal>(m_tallies.size()));
    for (const Tally& tally : m_tallies) {
        paintTally(p, tally, area);
        area.translate(0, area.height());
    }
}

void TallyView::paintTally(QPainter& p, const Tally& tally, const QRectF& area) const {
    const Theme theme = ui::themeOf(palette());

    // In a narrow view, the marks shrink before the text does.
    const int gap = ui::scaled(TallyTextGap);
    const qreal preferred = preferredMarksWidth();
    const qreal marksWidth = std::clamp(area.width() - gap - ui::scaled(TallyTextWidth), preferred / 2, preferred);
    paintMarks(p, tally, QRectF(area.topLeft(), QSizeF(marksWidth, area.height())), theme);

    // The verdict is below the title of a single tally, and else after it.
    const bool hasTwoLines = m_tallies.size() == 1;
    const qreal lineOffset = hasTwoLines ? ui::scaled(SingleTallyHeight) / 4.0 : 0;
    QRectF text = area.adjusted(marksWidth + gap, 0, 0, 0);

    const QFont bold = ui::boldFont(hasTwoLines ? ui::FontSize::Body : ui::FontSize::Table);
    ui::PaxosValueLabel title(theme);
    title.add(ui::elideWords(tally.title, bold, text.width()), bold, tallyColor(tally, theme));
    if (tally.value) title.add(tally.value, bold);
    title.paint(p, {text.left(), text.center().y() - lineOffset});

    if (!hasTwoLines) text.setLeft(text.left() + title.width() + gap);
    p.setFont(ui::uiFont(ui::FontSize::Small));
    p.setPen(theme.mutedText);
    ui::drawTextLine(p, text.translated(0, lineOffset), tally.verdict, Qt::ElideRight);
}

/// A mark is filled once the voter has been counted.
void TallyView::paintMarks(QPainter& p, const Tally& tally, const QRectF& area, const Theme& theme) const {
    constexpr qreal GapShare = 0.5;  // The gap between the voters of two candidates, as a fraction of a mark.
    const auto gapCount = static_cast<qreal>(std::ranges::count(tally.voters, NodeId{}, &model::TallyVoter::id));
    const qreal pitch =
        std::min<qreal>(ui::scaled(TallyLineHeight),
                        area.width() / (static_cast<qreal>(tally.voters.size()) - gapCount * (1 - GapShare)));
    const qreal size = pitch * (TallyLineHeight - TallyMarkGap) / TallyLineHeight;

    constexpr qreal TextShare = 0.52;  // The size of a name, as a fraction of a mark.
    QFont font = ui::boldFont(ui::FontSize::Small);
    font.setPixelSize(std::clamp(qRound(size * TextShare), ui::scaled(10), font.pixelSize()));

    const QColor color = tallyColor(tally, theme);
    QRectF mark(area.left() + 1, area.center().y() - size / 2, size, size);
    for (const model::TallyVoter& voter : tally.voters) {
        if (!voter.id) {
            mark.translate(pitch * GapShare, 0);
            continue;
        }

        const QPen outline = voter.isAcknowledged ? QPen(color, 1) : uncountedOutline(voter, color, theme);
        ui::drawEllipse(p, outline, voter.isAcknowledged ? QBrush(color) : QBrush(),
                        mark.adjusted(0.5, 0.5, -0.5, -0.5));
        if (size >= ui::scaled(MinNamedMarkSize))
            ui::drawText(p, font, voter.isAcknowledged ? theme.surface : outline.color(), mark,
                         Qt::AlignCenter | Qt::TextDontClip, m_index.nameOf(voter.id));
        mark.translate(pitch, 0);
    }
}

void addTally(ui::CaptionBar& bar, const model::ViewContext& context) {
    if (maxTallyCount(context.run.index.settings().protocol) == 0) return;

    auto* tally = new TallyView(context.run.index, context.run.viewState);
    bar.setTally(tally);

    const model::BranchState& branches = context.live.branches();
    const auto updateVisibility = [tally, &branches] { tally->setVisible(!branches.comparison()); };
    QObject::connect(&branches, &model::BranchState::comparisonChanged, tally, updateVisibility);
    updateVisibility();
}

}  // namespace qs::views

#include "moc_tally_view.cpp"
