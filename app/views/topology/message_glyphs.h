// Draws and caches message symbols and labels. A symbol's shape and color depend on the message kind.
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

/// Returns a message's label, such as "PROPOSAL 1:5", "ACK 1:5" or "PREPARE 1.2". A vote shows its candidate and zxid
/// ("3 @ 1:5"), or "?" if it has no candidate. A heartbeat has no label.
QString messageLabel(const InFlightMessage& flight);

/// Paints a small arrowhead. `angle` is in radians, clockwise from the right. `length` is the distance from its base to
/// its tip.
void paintArrowhead(QPainter& p, QPointF middle, qreal angle, qreal length, const QColor& color);

class MessageGlyphs {
public:
    static constexpr qreal SymbolHalfSize =
        10;  ///< Half the size of a symbol including its outline, in pixels at scale 1.

    /// Discards the cache and redraws the shapes for a new theme, font, resolution or scale.
    void reset(const Theme& theme, const QFont& font, qreal devicePixelRatio, qreal scale);
    const QPixmap& shapePixmap(MessageCategory shapePixmap) const {
        return m_shapes[static_cast<std::size_t>(shapePixmap)];
    }
    /// Returns the text as a pixmap, or a null pixmap if the text is empty.
    QPixmap labelPixmap(const QString& text);
    /// Returns an overflow count such as "+2" as a pixmap.
    QPixmap overflowCountPixmap(int count);

private:
    QPixmap draw(MessageCategory shape) const;
    QPixmap blankPixmap(QSizeF size) const;

    Theme m_theme = lightTheme();
    QFont m_font;
    qreal m_ratio = 1;
    qreal m_scale = 1;
    QHash<QString, QPixmap> m_labels;
    QHash<int, QPixmap> m_overflowLabels;
    std::array<QPixmap, MessageCategoryCount> m_shapes;
};

}  // namespace qs::app
