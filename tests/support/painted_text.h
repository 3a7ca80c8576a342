// Finds faults in the text that widgets paint, including the text of diagrams, which no widget property describes.
#pragma once

#include <QAbstractItemView>
#include <QPaintEngine>
#include <QRegularExpression>
#include <QScrollArea>
#include <QScrollBar>

#include "tests/support/misplaced.h"

namespace qs::test {

using namespace Qt::StringLiterals;

struct PaintedText {
    QString text;
    QRectF ink;  ///< In widget coordinates.
    QRectF clip;
    qreal pixelSize = 0;
};

/// A paint device that keeps only the text.
class TextRecorder : public QPaintDevice, private QPaintEngine {
public:
    explicit TextRecorder(QWidget& widget) : QPaintEngine(AllFeatures), m_widget(widget) {
        widget.render(this, {}, {}, {});
    }

    QList<PaintedText> texts;

private:
    QPaintEngine* paintEngine() const override { return const_cast<TextRecorder*>(this); }
    int metric(PaintDeviceMetric which) const override {
        if (which == PdmWidth || which == PdmHeight) return which == PdmWidth ? m_widget.width() : m_widget.height();
        if (which == PdmDevicePixelRatioScaled) return qRound(devicePixelRatioFScale());
        return which == PdmDevicePixelRatio ? 1 : m_widget.logicalDpiX();
    }

    bool begin(QPaintDevice*) override { return true; }
    bool end() override { return true; }
    Type type() const override { return User; }
    void updateState(const QPaintEngineState&) override {}
    void drawPixmap(const QRectF&, const QPixmap&, const QRectF&) override {}
    void drawPath(const QPainterPath&) override {}
    using QPaintEngine::drawPolygon;
    void drawPolygon(const QPointF*, int, PolygonDrawMode) override {}
    void drawTextItem(const QPointF& at, const QTextItem& item) override {
        if (item.text().trimmed().isEmpty()) return;
        const QTransform transform = painter()->combinedTransform();
        const qreal size = QFontInfo(item.font()).pixelSize();
        const qreal trailingSpace = item.text().endsWith(u' ') ? size / 3 : 0;
        const QRectF ink(at.x() + 1, at.y() - 0.7 * size, item.width() - trailingSpace - 2, 0.8 * size);
        QRectF clip = m_widget.rect();
        if (painter()->hasClipping()) clip &= transform.mapRect(painter()->clipBoundingRect());
        texts.append({item.text(), transform.mapRect(ink), clip, size * transform.m11()});
    }

    const QWidget& m_widget;
};

/// Qt paints a label in several items if it mixes scripts, such as Chinese and Latin.
inline bool continuesLabel(const PaintedText& previous, const PaintedText& next) {
    const bool isOnSameLine = qAbs(next.ink.bottom() - previous.ink.bottom()) < 1;
    return isOnSameLine && qAbs(next.ink.left() - previous.ink.right()) < 0.6 * next.pixelSize;
}

/// Describes each text that is clipped, overlaps another one, or is elided inside a word or to a fragment. `vocabulary`
/// contains all words that may precede an ellipsis. Lists and editors scroll, so their edges may cut their content.
inline QStringList paintedTextFaults(QWidget& window, const QSet<QString>& vocabulary) {
    static const QRegularExpression elided(u"[A-Za-z]+(?=…)|(?<=…)[A-Za-z]+"_s);
    // Too few letters, the two ends of one identifier, or a bracket without its beginning.
    static const QRegularExpression fragment(
        uR"(^[/"]?[A-Za-z]{1,3}…$|[A-Z][a-z]+…[A-Z][a-z]|[a-z]\.\.\.[a-z)]|^[^(]*…\)$)"_s);
    QStringList found;
    for (QWidget* widget : window.findChildren<QWidget*>()) {
        if (!widget->isVisible() || widget->size().isEmpty()) continue;
        const QWidget& owner = misplaced::scrolls(*widget) ? *widget->parentWidget() : *widget;
        const auto report = [&](const QString& what) {
            found << misplaced::nameOf(owner.inherits("QHeaderView") ? *owner.parentWidget() : owner) + u": "_s + what;
        };
        if (const auto* area = qobject_cast<QScrollArea*>(widget); area && area->horizontalScrollBar()->maximum() > 0)
            report(misplaced::nameOf(*area->widget()) + u" is too wide"_s);
        if (owner.inherits("QTextEdit") || owner.inherits("QPlainTextEdit")) continue;

        const QList<PaintedText> texts = TextRecorder(*widget).texts;
        QString label;
        for (auto each = texts.begin(); each != texts.end(); ++each) {
            if (!each->clip.intersects(each->ink) && &owner != widget) continue;
            const bool fitsWidth = each->ink.left() >= each->clip.left() && each->ink.right() <= each->clip.right();
            if (qobject_cast<const QAbstractItemView*>(&owner) ? !fitsWidth : !each->clip.contains(each->ink))
                report(u"\"%1\" is clipped"_s.arg(each->text));
            for (const QRegularExpressionMatch& match : elided.globalMatch(each->text))
                if (!vocabulary.contains(match.captured()) || widget->inherits("QPushButton") ||
                    widget->inherits("QToolButton"))
                    report(u"\"%1\" is cut"_s.arg(each->text));
            label = each != texts.begin() && continuesLabel(*std::prev(each), *each) ? label + each->text : each->text;
            if (label.contains(fragment)) report(u"\"%1\" is a fragment"_s.arg(label));
            for (auto other = texts.begin(); other != each; ++other)
                if ((other->ink & other->clip).intersects(each->ink))
                    report(u"\"%1\" overlaps \"%2\""_s.arg(each->text, other->text));
        }
    }
    return found;
}

}  // namespace qs::test
