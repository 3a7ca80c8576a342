// Rows of labeled bars along a time axis, with numbered markers.
#pragma once

#include <QWidget>

#include "app/common/theme/theme_colors.h"

namespace qs::ui {

/// Positions are fractions of the axis, from 0 to 1.
struct LaneContent {
    struct Bar {
        qreal from = 0;
        qreal to = 0;
        QString label = {};
        QColor Theme::*color = &Theme::mutedText;
        QColor Theme::*fill = &Theme::background;
    };
    struct Label {
        qreal position = 0;
        QString text;
    };
    struct Lane {
        QString title;
        QList<Bar> bars = {};
        QList<Bar> faults = {};  ///< Thin bars under the others. They use only `color`.
        QList<Label> markers = {};
    };

    QList<Lane> lanes = {};
    QList<Label> ticks = {};
};

/// Paints the text in a filled circle, as a marker of the lanes or of a list that refers to them.
void paintMarker(QPainter& painter, const Theme& theme, QPointF center, const QString& text);

class Lanes : public QWidget {
public:
    Lanes();

    void setContent(const LaneContent& content);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void paintLane(QPainter& painter, const LaneContent::Lane& lane, const QRectF& row) const;

    LaneContent m_content;
};

}  // namespace qs::ui
