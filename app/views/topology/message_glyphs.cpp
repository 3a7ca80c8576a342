#include "app/views/topology/message_glyphs.h"

#include <QFontMetricsF>
#include <QPainterPath>
#include <algorithm>
#include <cmath>

#include "app/model/store/text.h"
#include "app/ui/style/fonts.h"

namespace qs::app {

namespace {

/// Maximum number of cached label pixmaps. Evicting a label is safe because each message in flight keeps its own copy.
constexpr int MaxCached = 500;
constexpr qreal ShapeScale = 1.25;

QPainterPath shapePath(MessageCategory shape, QPointF c) {
    QPainterPath p;
    switch (shape) {
        case MessageCategory::Proposal:
            p.addRoundedRect(QRectF(c.x() - 7, c.y() - 5, 14, 10), 2, 2);
            break;
        case MessageCategory::Ack:
            p.addEllipse(c, 5, 5);
            break;
        case MessageCategory::Commit:
            p.addPolygon(QPolygonF{c + QPointF(0, -7), c + QPointF(7, 0), c + QPointF(0, 7), c + QPointF(-7, 0)});
            p.closeSubpath();
            break;
        case MessageCategory::Vote:
            p.addPolygon(QPolygonF{c + QPointF(0, -7), c + QPointF(7, 6), c + QPointF(-7, 6)});
            p.closeSubpath();
            break;
        case MessageCategory::Sync: {
            QPolygonF hexagon;
            for (int i = 0; i < 6; ++i) {
                const qreal a = M_PI / 3 * i;
                hexagon << c + QPointF(std::cos(a) * 7, std::sin(a) * 7);
            }
            p.addPolygon(hexagon);
            p.closeSubpath();
            break;
        }
        case MessageCategory::Request:
            p.addRect(QRectF(c.x() - 4.5, c.y() - 4.5, 9, 9));
            break;
        case MessageCategory::Heartbeat:
            p.addEllipse(c, 2.5, 2.5);
            break;
    }
    return p;
}

}  // namespace

QString messageLabel(const InFlightMessage& flight) {
    const trace::MessageSent& m = flight.message;
    const QString kind = fromLatin1(trace::toString(m.kind));
    if (const trace::SentBallot* ballot = m.ballot())
        return ballot->ballot ? kind + QLatin1Char(' ') + toQString(ballot->ballot) : kind;
    const QString zxid = QString::fromStdString(toString(m.zxid()));
    switch (messageCategoryOf(m.kind)) {
        case MessageCategory::Heartbeat:
            return {};
        case MessageCategory::Vote:
            return m.vote()->voteFor ? QStringLiteral("%1 @ %2").arg(m.vote()->voteFor.value).arg(zxid)
                                     : QStringLiteral("?");
        case MessageCategory::Sync:
        case MessageCategory::Proposal:
        case MessageCategory::Ack:
        case MessageCategory::Commit:
        case MessageCategory::Request:
            break;
    }
    return m.zxid() == Zxid{} ? kind : kind + QLatin1Char(' ') + zxid;
}

void paintArrowhead(QPainter& p, QPointF middle, qreal angle, qreal length, const QColor& color) {
    const QPointF ahead = QPointF(std::cos(angle), std::sin(angle)) * length / 2;
    const QPointF aside = QPointF(-ahead.y(), ahead.x()) * 1.2;
    p.setPen(Qt::NoPen);
    p.setBrush(color);
    p.drawPolygon(QPolygonF{middle + ahead, middle - ahead + aside, middle - ahead - aside});
}

void MessageGlyphs::reset(const Theme& theme, const QFont& font, qreal devicePixelRatio, qreal scale) {
    m_theme = theme;
    m_font = scaledFont(font, 0.92);
    m_ratio = devicePixelRatio;
    m_scale = scale;
    m_labels.clear();
    m_overflowLabels.clear();
    for (std::size_t shape = 0; shape < MessageCategoryCount; ++shape)
        m_shapes[shape] = draw(static_cast<MessageCategory>(shape));
}

QPixmap MessageGlyphs::blankPixmap(QSizeF size) const {
    QPixmap pixmap((size * m_scale * m_ratio).toSize());
    pixmap.setDevicePixelRatio(m_ratio);
    pixmap.fill(Qt::transparent);
    return pixmap;
}

QPixmap MessageGlyphs::labelPixmap(const QString& text) {
    if (text.isEmpty()) return {};
    const auto known = m_labels.constFind(text);
    if (known != m_labels.constEnd()) return *known;
    const QFontMetricsF metrics(m_font);
    const QRectF box(0, 0, std::ceil(metrics.horizontalAdvance(text)) + 4, std::ceil(metrics.height()));
    QPixmap pixmap = blankPixmap(box.size());
    QPainter p(&pixmap);
    p.scale(m_scale, m_scale);
    p.setPen(m_theme.text);
    p.setFont(m_font);
    p.drawText(box, Qt::AlignCenter, text);
    if (m_labels.size() >= MaxCached) m_labels.clear();
    m_labels.insert(text, pixmap);
    return pixmap;
}

QPixmap MessageGlyphs::overflowCountPixmap(int count) {
    QPixmap& known = m_overflowLabels[count];
    if (known.isNull()) known = labelPixmap(QStringLiteral("+%1").arg(count));
    return known;
}

QPixmap MessageGlyphs::draw(MessageCategory shape) const {
    QPixmap pixmap = blankPixmap({2 * SymbolHalfSize, 2 * SymbolHalfSize});
    QPainter p(&pixmap);
    p.setRenderHint(QPainter::Antialiasing);
    p.scale(m_scale * ShapeScale, m_scale * ShapeScale);
    p.setPen(QPen(m_theme.surface, 1.2));
    p.setBrush(colorOf(shape, m_theme));
    p.drawPath(shapePath(shape, QPointF(SymbolHalfSize, SymbolHalfSize) / ShapeScale));
    return pixmap;
}

}  // namespace qs::app
