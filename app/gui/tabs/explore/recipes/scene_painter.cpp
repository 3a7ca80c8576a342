#include "app/gui/tabs/explore/recipes/scene_painter.h"

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"

namespace qs::tabs {

namespace {

constexpr qreal Radius = 6;
constexpr int Inset = 16;  ///< Padding inside a card.
constexpr int ArrowheadLength = 9;

class ScenePainter {
public:
    ScenePainter(QPainter& painter, const Theme& theme) : m_p(painter), m_theme(theme) {
        m_p.setRenderHint(QPainter::Antialiasing);
    }

    void drawTitle(const RecipeScene& scene, const QRectF& bounds) {
        const QRectF& first = scene.frames.empty() ? scene.cards.front().box : scene.frames.front().box;
        QRectF line(first.left(), ui::scaled(20), bounds.width(), ui::scaled(24));
        line.setLeft(
            drawTextLine(line, scene.path, ui::monospaceFont(ui::boldFont(ui::FontSize::Caption)), m_theme.text) +
            ui::scaled(16));

        constexpr int StartButtonSpace = 150;
        line.setRight(bounds.right() - ui::scaled(scene.showsStartButton ? StartButtonSpace : 16));

        // Two lines fit. Wrapping leaves a part of the first one unused.
        constexpr qreal UsableLines = 1.7;
        const QFont font = ui::uiFont(ui::FontSize::Body, scene.isSubtitleWarning);
        ui::drawText(m_p, font, scene.isSubtitleWarning ? m_theme.statusError : m_theme.mutedText,
                     line.adjusted(0, -line.height() / 2, 0, line.height() / 2), Qt::AlignVCenter | Qt::TextWordWrap,
                     ui::elideWords(scene.subtitle, font, UsableLines * line.width()));
    }

    void drawFrame(const RecipeFrame& frame) {
        constexpr qreal FrameRadius = 24;
        ui::drawRoundedRect(m_p, QPen(m_theme.border, 1), m_theme.background, frame.box, FrameRadius);
        const QRectF line = frame.box.adjusted(ui::scaled(20), ui::scaled(8), -ui::scaled(20), 0);
        drawTextLine({line.topLeft(), QSizeF(line.width(), ui::scaled(32))}, frame.title,
                     ui::boldFont(ui::FontSize::Body), m_theme.text);
    }

    void drawCard(const RecipeCard& card) {
        using enum RecipeCard::Style;
        const bool isDashed = card.style == Stale || card.style == Error;
        const QColor color = colorOf(card.style);
        ui::drawRoundedRect(m_p, QPen(color, card.style == Holder ? 3 : 1.5, isDashed ? Qt::DashLine : Qt::SolidLine),
                            card.style == Holder ? m_theme.okTint : m_theme.surface, card.box, Radius);

        if (card.isTextOnly) {
            drawTextCard(card);
        } else {
            drawCardLines(card, color);
        }
    }

    void drawArrow(const RecipeArrow& arrow) {
        using enum RecipeArrow::Style;
        const QColor color = colorOf(arrow.style);
        m_p.setPen(QPen(color, 2, arrow.style == RejectedWrite ? Qt::DashLine : Qt::SolidLine));
        m_p.drawLine(arrow.line);
        if (arrow.style != Herd) drawArrowhead(arrow.line, color);

        const QPointF middle = arrow.line.center();
        const bool isVertical = qAbs(arrow.line.dy()) > qAbs(arrow.line.dx());
        if (!arrow.boxedLabel.isEmpty()) drawBoxedLabel(arrow, middle, isVertical, color);
        if (arrow.label.isEmpty()) return;

        // A watch has an eye. The eye and the label are beside a vertical arrow, and above and below a horizontal one.
        const bool isWatch = arrow.style == Watch;
        const int side = ui::scaled(20);
        if (isWatch && isVertical) {
            const QRectF eye(middle.x() + ui::scaled(10), middle.y() - side / 2.0, side, side);
            ui::paintIcon(m_p, ui::Icon::Watch, eye, color);
            drawTextLine({eye.right() + ui::scaled(6), eye.top(), qreal(ui::scaled(120)), eye.height()}, arrow.label,
                         ui::uiFont(ui::FontSize::Small), color);
            return;
        }

        if (isWatch)
            ui::paintIcon(m_p, ui::Icon::Watch, QRectF(middle.x() - side / 2.0, middle.y() - side - 8, side, side),
                          color);
        const QRectF below(arrow.line.x2(), middle.y() + ui::scaled(6), arrow.line.x1() - arrow.line.x2(),
                           ui::scaled(20));
        const QFont font = ui::uiFont(isWatch ? ui::FontSize::Small : ui::FontSize::Table, !isWatch);
        drawTextLine(below, arrow.label, font, color, Qt::AlignCenter);
    }

    void drawResource(const SharedResource& resource) {
        ui::drawRoundedRect(m_p, QPen(m_theme.followerNode, resource.representsResource ? 2 : 1),
                            resource.representsResource ? m_theme.followerTint : m_theme.surface, resource.box, Radius);

        const int step = ui::scaled(24);
        QRectF line =
            resource.box.adjusted(ui::scaled(Inset), (resource.box.height() - 3 * step) / 2, -ui::scaled(8), 0);
        line.setHeight(step);

        const int side = ui::scaled(22);
        const ui::Icon icon = resource.representsResource ? ui::Icon::Disk : ui::Icon::Key;
        ui::paintIcon(m_p, icon, QRectF(line.left(), line.top() + 1, side, side), m_theme.followerNode);
        const QRectF besideIcon = line.adjusted(side + ui::scaled(10), 0, 0, 0);
        const qreal end = drawTextLine(besideIcon, resource.title, ui::boldFont(ui::FontSize::Caption), m_theme.text);

        if (resource.representsResource) {
            drawTextLine(line.translated(0, step), resource.tokenText, ui::boldFont(ui::FontSize::Body), m_theme.text);
            return;
        }

        const QRectF rest = line.adjusted(end - line.left() + ui::scaled(10), 0, 0, 0);
        if (QFontMetricsF(ui::uiFont(ui::FontSize::Small)).horizontalAdvance(resource.tokenText) <= rest.width())
            drawTextLine(rest, resource.tokenText, ui::uiFont(ui::FontSize::Small), m_theme.mutedText);
        drawParagraph(line.adjusted(0, step + ui::scaled(4), 0, 2 * step + ui::scaled(8)), resource.note,
                      m_theme.mutedText);
    }

    void drawOverflow(const RecipeOverflowMarker& overflow) {
        drawTextLine(overflow.box, u'+' + QString::number(overflow.count), ui::boldFont(ui::FontSize::Caption),
                     m_theme.mutedText, Qt::AlignCenter);
    }

    void drawPlaceholder(const QString& text, const QRectF& bounds) {
        ui::drawText(m_p, ui::uiFont(ui::FontSize::Caption), m_theme.mutedText,
                     bounds.adjusted(ui::scaled(32), 0, -ui::scaled(32), 0), Qt::AlignCenter | Qt::TextWordWrap, text);
    }

private:
    /// Draws one line, and returns the x coordinate of its end. Elides the middle of a name or the end of a phrase.
    qreal drawTextLine(const QRectF& box, const QString& text, const QFont& font, const QColor& color,
                       Qt::Alignment align = Qt::AlignLeft | Qt::AlignVCenter) {
        const QFontMetricsF metrics(font);
        const QString shown =
            ui::elideWords(text, font, box.width(), text.contains(u' ') ? Qt::ElideRight : Qt::ElideMiddle);
        ui::drawText(m_p, font, color, box, static_cast<int>(align) | Qt::TextSingleLine, shown);
        return box.left() + metrics.horizontalAdvance(shown);
    }

    /// Draws up to five lines: the name, the znode, its data, the state and the session timeout.
    void drawCardLines(const RecipeCard& card, const QColor& color) {
        const bool isHolder = card.style == RecipeCard::Style::Holder;
        const QRectF inside = card.box.adjusted(ui::scaled(Inset), ui::scaled(10), -ui::scaled(Inset), -ui::scaled(10));
        const QStringList optionalLines{card.znodeName, card.znodeData, card.sessionText};
        const qreal step =
            inside.height() / static_cast<qreal>(2 + optionalLines.size() - optionalLines.count(QString()));

        QRectF line(inside.left(), inside.top(), inside.width(), step);

        const QFont small = ui::uiFont(ui::FontSize::Small);
        const qreal badgeWidth = QFontMetricsF(small).horizontalAdvance(card.badge);
        drawTextLine(line, card.badge, small, m_theme.mutedText, Qt::AlignRight | Qt::AlignVCenter);
        QRectF name = line.adjusted(0, 0, card.badge.isEmpty() ? 0 : -badgeWidth - ui::scaled(6), 0);

        if (card.icon) {
            const int side = ui::scaled(20);
            ui::paintIcon(m_p, *card.icon, QRectF(name.left(), name.center().y() - side / 2.0, side, side), color);
            name.adjust(side + ui::scaled(8), 0, 0, 0);
        }
        drawTextLine(name, card.title, ui::boldFont(isHolder ? ui::FontSize::Heading : ui::FontSize::Caption),
                     m_theme.text);
        line.translate(0, step);

        for (const QString& ofZnode : {card.znodeName, card.znodeData}) {
            if (ofZnode.isEmpty()) continue;
            drawTextLine(line, ofZnode, ui::monospaceFont(small), m_theme.mutedText);
            line.translate(0, step);
        }

        drawTextLine(line, card.holdDurationText, ui::uiFont(ui::FontSize::Table), m_theme.mutedText,
                     Qt::AlignRight | Qt::AlignVCenter);
        drawTextLine(line, card.stateText, ui::uiFont(ui::FontSize::Body, isHolder),
                     isHolder ? color : m_theme.mutedText);
        line.translate(0, step);

        if (!card.sessionText.isEmpty()) drawSessionTimeout(card, line, color);
    }

    /// Draws the remaining session timeout as a bar, with its label above or beside it.
    void drawSessionTimeout(const RecipeCard& card, const QRectF& line, const QColor& color) {
        const QFont small = ui::uiFont(ui::FontSize::Small);
        const qreal end =
            drawTextLine(line, card.sessionText, small, card.isExpiring ? m_theme.statusWarning : m_theme.mutedText);
        if (!card.remainingTimeoutFraction) return;

        const qreal height = ui::scaled(6);
        QRectF bar(line.left(), line.bottom() - height / 2, line.width(), height);
        if (!card.isExpiring) {
            bar.setLeft(end + ui::scaled(10));
            bar.moveTop(line.center().y() - height / 2);
        }

        ui::drawRoundedRect(m_p, Qt::NoPen, m_theme.border, bar, 2);
        bar.setWidth(bar.width() * *card.remainingTimeoutFraction);
        m_p.setBrush(card.isExpiring ? m_theme.statusWarning : color);
        m_p.drawRoundedRect(bar, 2, 2);
    }

    void drawTextCard(const RecipeCard& card) {
        QRectF inside = card.box.adjusted(ui::scaled(Inset), ui::scaled(10), -ui::scaled(Inset), -ui::scaled(8));
        QRectF line(inside.left(), inside.top(), inside.width(), ui::scaled(24));
        line.setLeft(drawTextLine(line, card.title, ui::boldFont(ui::FontSize::Caption), m_theme.text) +
                     ui::scaled(10));
        drawTextLine(line, card.badge, ui::uiFont(ui::FontSize::Table), m_theme.mutedText);

        inside.setTop(line.bottom() + ui::scaled(4));
        drawParagraph(inside, card.stateText, m_theme.text);
    }

    /// Wraps the text. If it does not fit, uses a smaller font, and then omits the last words.
    void drawParagraph(const QRectF& box, const QString& text, const QColor& color) {
        QFont font = ui::uiFont(ui::FontSize::Body);
        QString shown = text;
        const auto fits = [&] {
            return QFontMetricsF(font).boundingRect(box, Qt::TextWordWrap, shown).height() <= box.height();
        };

        if (!fits()) font = ui::uiFont(ui::FontSize::Small);
        for (int quarterLines = 20; quarterLines > 0 && !fits(); --quarterLines)
            shown = ui::elideWords(text, font, box.width() * quarterLines / 4);
        ui::drawText(m_p, font, color, box, Qt::TextWordWrap, shown);
    }

    QColor colorOf(RecipeCard::Style style) const {
        switch (style) {
            case RecipeCard::Style::Holder:
            case RecipeCard::Style::Good:
                return m_theme.statusOk;
            case RecipeCard::Style::Stale:
                return m_theme.statusWarning;
            case RecipeCard::Style::Error:
                return m_theme.statusError;
            case RecipeCard::Style::Waiting:
                break;
        }
        return m_theme.followerNode;
    }

    QColor colorOf(RecipeArrow::Style style) const {
        using enum RecipeArrow::Style;
        if (style == AcceptedWrite) return m_theme.statusOk;
        return style == RejectedWrite || style == StaleWrite ? m_theme.statusError : m_theme.followerNode;
    }

    void drawArrowhead(const QLineF& shaft, const QColor& color) {
        const QLineF unit = shaft.unitVector();
        const QPointF along(unit.dx() * ui::scaled(ArrowheadLength), unit.dy() * ui::scaled(ArrowheadLength));
        const QPointF across(-along.y() / 2, along.x() / 2);
        ui::drawPolygon(m_p, Qt::NoPen, color,
                        QPolygonF({shaft.p2(), shaft.p2() - along + across, shaft.p2() - along - across}));
    }

    void drawBoxedLabel(const RecipeArrow& arrow, const QPointF& middle, bool isVertical, const QColor& color) {
        const QFont font = ui::boldFont(ui::FontSize::Table);
        const int side = ui::scaled(16);
        const qreal width = QFontMetricsF(font).horizontalAdvance(arrow.boxedLabel) + side + ui::scaled(30);
        const qreal height = ui::scaled(32);
        QRectF box = isVertical ? QRectF(middle.x() + ui::scaled(14), middle.y() - height / 2, width, height)
                                : QRectF(middle.x() - width / 2, middle.y() - height - ui::scaled(8), width, height);
        if (arrow.boxedLabelCorner) box.moveBottomLeft(*arrow.boxedLabelCorner);

        ui::drawRoundedRect(m_p, QPen(color, 1.5), m_theme.surface, box, Radius);
        drawTextLine(box.adjusted(ui::scaled(10), 0, 0, 0), arrow.boxedLabel, font, m_theme.text);

        const bool isRejected = arrow.style == RecipeArrow::Style::RejectedWrite;
        const QRectF mark(box.right() - side - ui::scaled(9), box.center().y() - side / 2.0, side, side);
        ui::paintIcon(m_p, isRejected ? ui::Icon::Close : ui::Icon::Checkmark, mark, color);
    }

    QPainter& m_p;
    const Theme& m_theme;
};

}  // namespace

void paintScene(QPainter& painter, const RecipeScene& scene, const Theme& theme, QRectF bounds) {
    ScenePainter out(painter, theme);
    if (!scene.placeholderText.isEmpty()) return out.drawPlaceholder(scene.placeholderText, bounds);
    if (scene.cards.empty() && scene.frames.empty()) return;  // the page has not built its first scene yet

    out.drawTitle(scene, bounds);
    for (const RecipeFrame& each : scene.frames)
        out.drawFrame(each);
    if (scene.resource) out.drawResource(*scene.resource);
    for (const RecipeArrow& each : scene.arrows)
        out.drawArrow(each);
    for (const RecipeCard& each : scene.cards)
        out.drawCard(each);
    for (const RecipeOverflowMarker& each : scene.overflowMarkers)
        out.drawOverflow(each);
}

}  // namespace qs::tabs
