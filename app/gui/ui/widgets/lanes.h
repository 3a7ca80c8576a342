// Rows of labeled bars along a time axis, with numbered markers. Lanes that have a key can be selected.
#pragma once

#include <QWidget>
#include <optional>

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
        QString shortLabel = {};  ///< Drawn if `label` does not fit.
        int row = 0;
        bool isDashed = false;

        bool operator==(const Bar&) const = default;
    };
    struct Label {
        qreal position = 0;
        QString text;

        bool operator==(const Label&) const = default;
    };
    struct Lane {
        QString title;
        QString subtitle = {};
        QString badge = {};  ///< A few letters before the title.
        QString key = {};
        QList<Bar> bars = {};
        QList<Bar> faults = {};  ///< Thin bars under the others. They use only `color`.
        QList<Label> markers = {};

        bool operator==(const Lane&) const = default;
    };

    QList<Lane> lanes = {};
    QList<Label> ticks = {};
    bool hasAxis = true;  ///< Otherwise, the ticks have only their lines.
    int titleWidth = 0;   ///< If 0, the titles get the width that they need.
    std::optional<qreal> cursor = {};
    QString selectedKey = {};

    bool operator==(const LaneContent&) const = default;
};

/// Paints the text in a filled circle, as a marker of the lanes or of a list that refers to them.
void paintMarker(QPainter& painter, const Theme& theme, QPointF center, const QString& text);

class Lanes : public QWidget {
    Q_OBJECT
public:
    Lanes();

    const LaneContent& content() const { return m_content; }
    void setContent(const LaneContent& content);
    /// Returns the area of the lane with this key, or an empty one.
    QRect areaOf(const QString& key) const;
    QSize sizeHint() const override;

signals:
    void selectionRequested(const QString& key);
    /// Emitted when the user clicks on the axis or beside a title.
    void positionClicked(qreal position);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    /// Returns the area of each lane.
    QList<QRect> areas() const;
    /// Returns the first row of bars in a lane's area.
    QRectF firstRowOf(const QRect& area) const;
    QString toolTipAt(QPoint point) const;
    void paintTitle(QPainter& painter, const LaneContent::Lane& lane, const QRectF& row) const;
    void paintLane(QPainter& painter, const LaneContent::Lane& lane, const QRectF& row) const;

    LaneContent m_content;
};

}  // namespace qs::ui
