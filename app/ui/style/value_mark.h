// The look of the values that a Paxos ensemble may choose. Each value has a shape of its own: the first a circle, the
// second a square, the third a triangle, and further ones polygons with more and more corners.
#pragma once

#include <QFont>
#include <QPainter>
#include <QString>
#include <vector>

#include "app/ui/style/theme.h"

namespace qs::app {

/// A value with its place among the values of the run, which gives it shape and colour.
struct ValueItem {
    QString name;  ///< empty: there is no value
    int number = 0;
    explicit operator bool() const { return !name.isEmpty(); }
    bool operator==(const ValueItem&) const = default;
};

/// `number`: ValueItem::number.
QColor valueColor(int number, const Theme& theme);
/// The fill below text and frames of the value's colour.
QColor valueFill(int number, const Theme& theme);
void paintValueMark(QPainter& p, int number, QPointF center, qreal half, const QColor& color);

/// A line of words and values. Values have their marks before their names.
class ValueLine {
public:
    explicit ValueLine(const Theme& theme) : m_theme(theme) {}

    ValueLine& add(const QString& text, const QFont& font, const QColor& color);
    /// Adds the value in its colour, or in `ink` if that is valid. Long names are shortened.
    ValueLine& add(const ValueItem& value, const QFont& font, const QColor& ink = {});
    qreal width() const;
    /// `left`: the left end of the line, in the middle of its height.
    void paint(QPainter& p, QPointF left) const;
    void paintCentered(QPainter& p, QPointF middle) const { paint(p, middle - QPointF(width() / 2, 0)); }

private:
    struct Segment {
        QString text;
        QFont font;
        QColor color;
        qreal width;
        int mark;  ///< ValueItem::number; -1: the piece has no mark
    };
    static qreal markerRadius(const QFont& font);

    const Theme& m_theme;
    std::vector<Segment> m_segments;
};

}  // namespace qs::app
