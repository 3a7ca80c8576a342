#include "app/ui/style/icons.h"

#include <QGuiApplication>
#include <QIconEngine>
#include <QPainterPath>
#include <QPalette>
#include <algorithm>

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr qreal Grid = 24;  ///< side of the square in which the paths below are given
constexpr qreal LineWidth = 1.7;

/// The path of an icon, as letters with their numbers, all apart: M x y (move), L x y (line), Z (close), C with three
/// points (curve), O x y r (circle), E x y a b (ellipse), R x y w h r (rounded rectangle), A x y w h from span (arc of
/// an ellipse, in degrees).
QStringView pathText(Icon icon) {
    switch (icon) {
        case Icon::Znodes:
            return u"R 3 3 7 5 1 R 14 10 7 5 1 R 14 17 7 5 1 M 6.5 8 L 6.5 19.5 L 14 19.5 M 6.5 12.5 L 14 12.5";
        case Icon::Client:
            return u"M 9 3 L 9 8 M 15 3 L 15 8 M 6 8 L 18 8 L 18 11 C 18 15 15.5 17 12 17 C 8.5 17 6 15 6 11 Z "
                   "M 12 17 L 12 21.5";
        case Icon::Fault:
            return u"M 13.5 2.5 L 4.5 13.5 L 11.5 13.5 L 10.5 21.5 L 19.5 10.5 L 12.5 10.5 Z";
        case Icon::Inbox:
            return u"M 3 13 L 6 5 L 18 5 L 21 13 L 21 19 L 3 19 Z M 3 13 L 8 13 L 9.5 16 L 14.5 16 L 16 13 L 21 13";
        case Icon::Logs:
            return u"R 3 4 18 16 1.5 M 3 9.3 L 21 9.3 M 3 14.6 L 21 14.6 M 9 4 L 9 20 M 15 4 L 15 20";
        case Icon::Events:
            return u"M 4 6 L 10 12 L 4 18 M 12 18.5 L 20 18.5";
        case Icon::Charts:
            return u"M 3.5 3.5 L 3.5 20.5 L 20.5 20.5 M 8 16.5 L 8 12 M 12.5 16.5 L 12.5 6 M 17 16.5 L 17 9.5";
        case Icon::Promises:
            return u"M 12 2.5 L 20 5.5 L 20 11.5 C 20 16.5 16.5 20 12 21.5 C 7.5 20 4 16.5 4 11.5 L 4 5.5 Z "
                   "M 8.5 12 L 11 14.5 L 15.8 9.2";
        case Icon::Lock:
            return u"R 5 10.5 14 10 1.5 M 8 10.5 L 8 7.5 C 8 2.5 16 2.5 16 7.5 L 16 10.5";
        case Icon::ServerLogs:
            return u"R 4 2.5 16 19 1.5 M 8 7.5 L 16 7.5 M 8 12 L 16 12 M 8 16.5 L 13 16.5";
        case Icon::Write:
            return u"M 4 20 L 5 15.5 L 16.5 4 L 20 7.5 L 8.5 19 Z M 14 6.5 L 17.5 10";
        case Icon::Split:
            return u"O 6 6 2.8 O 6 18 2.8 M 8.4 7.6 L 20.5 17.5 M 8.4 16.4 L 20.5 6.5";
        case Icon::Heal:
            return u"M 10 13.5 C 12 16 14.5 15.5 16 14 L 19.3 10.7 C 21.5 8.5 21 6 19.5 4.5 C 18 3 15.5 2.7 13.5 4.7 "
                   "L 11.8 6.3 M 14 10.5 C 12 8 9.5 8.5 8 10 L 4.7 13.3 C 2.5 15.5 3 18 4.5 19.5 C 6 21 8.5 21.3 10.5 "
                   "19.3 L 12.2 17.7";
        case Icon::Pause:
            return u"M 8.5 5 L 8.5 19 M 15.5 5 L 15.5 19";
        case Icon::Continue:
            return u"M 7 4.5 L 19 12 L 7 19.5 Z";
        case Icon::StepMessage:
            return u"M 5 5 L 15.5 12 L 5 19 Z M 19 5 L 19 19";
        case Icon::StepEvent:
            return u"M 4 12 L 14.5 12 M 10 7.5 L 14.5 12 L 10 16.5 M 19 5 L 19 19";
        case Icon::RunUntil:
            return u"M 3.5 12 L 11 12 M 7.5 8 L 11.5 12 L 7.5 16 O 17.5 12 3.5";
        case Icon::Record:
            return u"O 12 12 8 O 12 12 3";
        case Icon::Back:
            return u"M 14.5 5.5 L 8 12 L 14.5 18.5";
        case Icon::Forward:
            return u"M 9.5 5.5 L 16 12 L 9.5 18.5";
        case Icon::Cause:
            return u"M 20 12 L 4.5 12 M 10.5 6 L 4.5 12 L 10.5 18";
        case Icon::Effect:
            return u"M 4 12 L 19.5 12 M 13.5 6 L 19.5 12 L 13.5 18";
        case Icon::Open:
            return u"M 6 9 L 12 15 L 18 9";
        case Icon::Close:
            return u"M 5.5 5.5 L 18.5 18.5 M 18.5 5.5 L 5.5 18.5";
        case Icon::Tick:
            return u"M 5 12.5 L 10 17.5 L 19.5 7";
        case Icon::OwnWindow:
            return u"M 12.5 4 L 20 4 L 20 11.5 M 20 4 L 11 13 M 8 5.5 L 4 5.5 L 4 20 L 18.5 20 L 18.5 16";
        case Icon::Freeze:
            return u"M 12 2.5 L 12 21.5 M 3.8 7.2 L 20.2 16.8 M 3.8 16.8 L 20.2 7.2 M 9.5 4.5 L 12 7 L 14.5 4.5 "
                   "M 9.5 19.5 L 12 17 L 14.5 19.5";
        case Icon::Slow:
            return u"M 2.5 19.5 L 18 19.5 C 20 19.5 21 18 21 15 L 21 8.5 M 21 11 L 18.2 7.5 O 10.5 12.5 6.5 "
                   "O 10.5 12.5 2.5";
        case Icon::Disk:
            return u"E 12 5.5 8 3 M 4 5.5 L 4 18 A 4 15 16 6 180 180 L 20 5.5 M 4 12 A 4 9 16 6 180 180";
        case Icon::Clock:
            return u"O 12 12 9 M 12 6.5 L 12 12 L 16 14.5";
        case Icon::Search:
            return u"O 10 10 6.5 M 15 15 L 20.5 20.5";
        case Icon::Watch:
            return u"M 2 12 C 6 4 18 4 22 12 C 18 20 6 20 2 12 O 12 12 3.2";
        case Icon::Question:
            return u"O 12 12 9 M 9 9.5 C 9 5.8 15 5.8 15 9.5 C 15 11.8 12 11.6 12 14 M 12 16.9 L 12 17.1";
        case Icon::Begun:
            return u"O 12 12 9 M 12 3 L 12 21 M 15 4 L 15 20 M 18 6.2 L 18 17.8";
        case Icon::Compare:
            return u"R 3 4 7.5 16 1.5 R 13.5 4 7.5 16 1.5";
        case Icon::Sentence:
            return u"M 3 4 L 21 4 L 21 16 L 12 16 L 7.5 20.5 L 7.5 16 L 3 16 Z M 10 7.5 L 10 12.5 M 14 7.5 L 14 12.5";
        case Icon::Lab:
            return u"M 8 3 L 16 3 M 9.5 3 L 9.5 9 L 4.2 19 L 5.4 21 L 18.6 21 L 19.8 19 L 14.5 9 L 14.5 3 M 7 15 L 17 "
                   u"15";
        case Icon::Servers:
            return u"R 3 4 18 7 1.5 R 3 13 18 7 1.5 M 6.5 7.5 L 7.5 7.5 M 6.5 16.5 L 7.5 16.5";
        case Icon::Folder:
            return u"M 3 19 L 3 5 L 9 5 L 11 8 L 21 8 L 21 19 Z";
        case Icon::File:
            return u"M 6 3 L 14 3 L 18 7 L 18 21 L 6 21 Z M 14 3 L 14 7 L 18 7";
        case Icon::Settings:
            return u"M 3 6 L 6.8 6 O 9 6 2.2 M 11.2 6 L 21 6 M 3 12 L 13.8 12 O 16 12 2.2 M 18.2 12 L 21 12 "
                   "M 3 18 L 4.8 18 O 7 18 2.2 M 9.2 18 L 21 18";
        case Icon::Warning:
            return u"M 12 3.5 L 21.5 20 L 2.5 20 Z M 12 9.5 L 12 14.5 M 12 17 L 12 17.2";
        case Icon::Key:
            return u"O 7.5 16.5 4.5 M 10.8 13.2 L 20 4 M 16 8 L 19.5 11.5";
        case Icon::Add:
            return u"M 12 5 L 12 19 M 5 12 L 19 12";
    }
    return {};
}

QPainterPath pathOf(QStringView text) {
    QPainterPath path;
    const auto words = text.split(u' ', Qt::SkipEmptyParts);
    qsizetype at = 0;
    const auto number = [&] { return words[at++].toDouble(); };
    const auto point = [&] {
        const qreal x = number();
        return QPointF(x, number());
    };
    while (at < words.size()) {
        const char16_t letter = words[at++].front().unicode();
        if (letter == u'Z') {
            path.closeSubpath();
            continue;
        }
        const QPointF first = point();
        if (letter == u'M') path.moveTo(first);
        if (letter == u'L') path.lineTo(first);
        if (letter == u'C') {
            const QPointF second = point();
            path.cubicTo(first, second, point());
        } else if (letter == u'O') {
            const qreal radius = number();
            path.addEllipse(first, radius, radius);
        } else if (letter == u'E') {
            const QPointF radii = point();
            path.addEllipse(first, radii.x(), radii.y());
        } else if (letter == u'R') {
            const QPointF size = point();
            const qreal radius = number();
            path.addRoundedRect(QRectF(first, QSizeF(size.x(), size.y())), radius, radius);
        } else if (letter == u'A') {
            const QPointF size = point();
            const QPointF angles = point();
            path.arcTo(QRectF(first, QSizeF(size.x(), size.y())), angles.x(), angles.y());
        }
    }
    return path;
}

class LineIconEngine : public QIconEngine {
public:
    explicit LineIconEngine(Icon icon) : m_icon(icon) {}
    void paint(QPainter* painter, const QRect& rect, QIcon::Mode mode, QIcon::State) override {
        const auto group = mode == QIcon::Disabled ? QPalette::Disabled : QPalette::Active;
        const auto role = mode == QIcon::Selected ? QPalette::HighlightedText : QPalette::ButtonText;
        const qreal side = std::min(rect.width(), rect.height());
        const QRectF box(QRectF(rect).center() - QPointF(side, side) / 2, QSizeF(side, side));
        paintIcon(*painter, m_icon, box, QGuiApplication::palette().color(group, role));
    }
    QPixmap pixmap(const QSize& size, QIcon::Mode mode, QIcon::State state) override {
        QPixmap out(size);
        out.fill(Qt::transparent);
        QPainter painter(&out);
        paint(&painter, QRect(QPoint(), size), mode, state);
        return out;
    }
    QIconEngine* clone() const override { return new LineIconEngine(m_icon); }

private:
    Icon m_icon;
};

}  // namespace

void paintIcon(QPainter& painter, Icon icon, const QRectF& box, const QColor& colour) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(box.topLeft());
    painter.scale(box.width() / Grid, box.height() / Grid);
    painter.setBrush(Qt::NoBrush);
    // A small icon gets a wider line, so that it is no fainter than the text beside it.
    const qreal width = std::max(LineWidth, 1.35 * Grid / box.width());
    painter.setPen(QPen(colour, width, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.drawPath(pathOf(pathText(icon)));
    painter.restore();
}

QIcon lineIcon(Icon icon) {
    return QIcon(new LineIconEngine(icon));
}

}  // namespace qs::app
