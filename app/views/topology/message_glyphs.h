// Draws the symbols and labels of messages and caches them. The shape and colour of a symbol depend on the kind of
// message.
#pragma once

#include <QHash>
#include <QPainter>
#include <QPixmap>
#include <QString>
#include <array>

#include "app/model/history/trace_index.h"
#include "app/ui/style/theme.h"
#include "app/views/common/message_style.h"

namespace qs::app {

/// The label of a message: "PROPOSAL 1:5", "ACK 1:5", "PREPARE 1.2"; for a vote its candidate and zxid, "3 @ 1:5", or
/// "?" if it names no candidate; empty for a heartbeat.
QString labelOf(const InFlightMessage& flight);

/// Paints a small wedge that shows a direction. `angle`: in radians, clockwise from the right. `length`: from the
/// middle of its back to its tip.
void paintArrowhead(QPainter& p, QPointF middle, qreal angle, qreal length, const QColor& color);

class MessageGlyphs {
public:
    static constexpr qreal HalfSize =
        10;  ///< half the width of the space for a shape, rim included, in pixels at scale 1

    /// Discards all symbols and draws the shapes for another theme, font, resolution or scale.
    void reset(const Theme& theme, const QFont& font, qreal devicePixelRatio, qreal scale);
    const QPixmap& shape(MessageShape shape) const { return m_shapes[static_cast<std::size_t>(shape)]; }
    /// The text as an image; null if it is empty.
    QPixmap label(const QString& text);
    /// "+2" as an image.
    QPixmap overflowLabel(int count);

private:
    QPixmap draw(MessageShape shape) const;
    QPixmap blankPixmap(QSizeF size) const;

    Theme m_theme = lightTheme();
    QFont m_font;
    qreal m_ratio = 1;
    qreal m_scale = 1;
    QHash<QString, QPixmap> m_labels;
    QHash<int, QPixmap> m_overflowLabels;
    std::array<QPixmap, MessageShapeCount> m_shapes;
};

}  // namespace qs::app
