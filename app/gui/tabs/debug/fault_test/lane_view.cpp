#include "app/gui/tabs/debug/fault_test/lane_view.h"

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/time_strip.h"

namespace qs::tabs {

namespace {

class LanePainter {
public:
    LanePainter(QPainter& painter, const LaneGeometry& geometry, const Theme& theme)
        : m_painter(painter), m_geometry(geometry), m_theme(theme) {}

    void paint() {
        paintGrid();
        if (m_geometry.twoLeaders) paintTwoLeaders(*m_geometry.twoLeaders);
        if (m_geometry.fault) paintMarker(*m_geometry.fault, m_theme.mutedText, Qt::DashLine);
        if (m_geometry.violation) paintMarker(*m_geometry.violation, m_theme.statusError, Qt::SolidLine);

        for (const LaneGeometry::Bar& bar : m_geometry.bars) {
            paintSpan(bar.kind, bar.box);
            ui::paintBarLabel(m_painter, {testing::Lanes::titleOf(bar.kind)}, bar.labelAreas);
        }
        paintLegend();
    }

private:
    using Kind = testing::LaneSpan::Kind;

    void paintLine(const QPen& pen, QPointF from, QPointF to) {
        m_painter.setPen(pen);
        m_painter.drawLine(from, to);
    }

    void paintLabel(const LaneGeometry::Label& label, const QColor& color, int alignment = Qt::AlignVCenter) {
        ui::drawText(m_painter, m_font, color, label.box, alignment | Qt::TextDontClip, label.text);
    }

    void paintGrid() {
        const QRectF& plot = m_geometry.plot;
        for (const LaneGeometry::Mark& tick : m_geometry.ticks) {
            m_painter.fillRect(QRectF(tick.x, plot.top(), 1, plot.height() + ui::scaled(3)), m_theme.gridLine);
            paintLabel(tick.label, m_theme.mutedText, Qt::AlignCenter);
        }

        for (const LaneGeometry::Row& row : m_geometry.rows) {
            m_painter.fillRect(QRectF(row.box.left(), row.box.bottom(), row.box.width(), 1), m_theme.border);
            paintLabel(row.title, m_theme.text);
        }
    }

    void paintTwoLeaders(const QRectF& box) {
        QColor stripes = m_theme.statusError;
        stripes.setAlphaF(0.35F);
        m_painter.fillRect(box, m_theme.errorTint);

        m_painter.save();
        m_painter.setClipRect(box);
        for (qreal y = box.top(); y < box.bottom() + box.width(); y += ui::scaled(6))
            paintLine(QPen(stripes, ui::fontScale()), {box.left(), y}, {box.right(), y - box.width()});
        m_painter.restore();
    }

    void paintMarker(const LaneGeometry::Mark& mark, const QColor& color, Qt::PenStyle style) {
        const QRectF& box = mark.label.box;
        const QPen pen(color, 1.5 * ui::fontScale(), style, Qt::FlatCap);
        paintLine(pen, {mark.x, box.bottom()}, {mark.x, m_geometry.plot.bottom()});
        ui::drawRoundedRect(m_painter, Qt::NoPen, color, box, ui::scaled(4));
        paintLabel(mark.label, m_theme.surface, Qt::AlignCenter);
    }

    /// Leaves the pen in the color for the label.
    void paintSpan(Kind kind, const QRectF& box) {
        const QPointF left(box.left(), box.center().y());
        const QPointF right(box.right(), box.center().y());
        switch (kind) {
            case Kind::Connected:
                paintLine(QPen(m_theme.statusOk, ui::scaled(4), Qt::SolidLine, Qt::FlatCap), left, right);
                break;
            case Kind::Disconnected:
                paintLine(QPen(m_theme.mutedText, ui::scaled(2), Qt::DotLine, Qt::FlatCap), left, right);
                break;
            case Kind::Expired:
                paintExpiry(box);
                break;
            case Kind::Killed:
                ui::paintBar(m_painter, box, {m_theme.followerNode, m_theme.followerTint, true});
                break;
            case Kind::Paused:
                ui::paintBar(m_painter, box, {m_theme.frozenNode, m_theme.followerTint, true});
                break;
            case Kind::Isolated:
                ui::paintBar(m_painter, box, {m_theme.statusError, m_theme.errorTint, true});
                break;
            case Kind::Leading:
                ui::paintBar(m_painter, box, {m_theme.leaderNode, m_theme.leaderTint});
                break;
        }
    }

    void paintExpiry(const QRectF& box) {
        ui::drawEllipse(m_painter, Qt::NoPen, m_theme.text, box);

        const qreal inset = box.width() / 3;
        const QRectF cross = box.adjusted(inset, inset, -inset, -inset);
        const QPen pen(m_theme.surface, 1.5 * ui::fontScale(), Qt::SolidLine, Qt::RoundCap);
        paintLine(pen, cross.topLeft(), cross.bottomRight());
        paintLine(pen, cross.topRight(), cross.bottomLeft());
    }

    void paintLegend() {
        for (const LaneGeometry::LegendEntry& entry : m_geometry.legend) {
            if (entry.kind) {
                paintSpan(*entry.kind, entry.sample);
            } else {
                paintTwoLeaders(entry.sample);
            }
            paintLabel(entry.label, m_theme.mutedText);
        }
    }

    QPainter& m_painter;
    const LaneGeometry& m_geometry;
    const Theme& m_theme;
    const QFont m_font = ui::uiFont(ui::FontSize::Small);
};

}  // namespace

LaneView::LaneView() {
    setAccessibleName(tr("Timeline of the instances"));
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    ui::onToolTip(this, [this](QPoint position) { return m_geometry.descriptionAt(position); });
    for (const auto type : {QEvent::Resize, QEvent::FontChange})
        ui::onEvent(this, type, [this] { layOut(); });
}

void LaneView::setLanes(testing::Lanes lanes) {
    m_lanes = std::move(lanes);
    setAccessibleDescription(describeLanes(m_lanes));
    layOut();
}

void LaneView::layOut() {
    m_geometry = layOutLanes(m_lanes, width());
    setFixedHeight(qCeil(m_geometry.height));
    update();
}

void LaneView::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const Theme theme = ui::themeOf(palette());
    LanePainter(painter, m_geometry, theme).paint();
}

}  // namespace qs::tabs

#include "moc_lane_view.cpp"
