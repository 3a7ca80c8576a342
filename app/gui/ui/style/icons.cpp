#include "app/gui/ui/style/icons.h"

#include <QCache>
#include <QFile>
#include <QGuiApplication>
#include <QIconEngine>
#include <QPalette>
#include <QSvgRenderer>
#include <algorithm>
#include <array>

namespace qs::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr qreal ViewBoxSize = 24;
constexpr qreal StrokeWidth = 1.7;       ///< The stroke width used in the SVG files, in viewBox units.
constexpr qreal MinStrokePixels = 1.35;  ///< Keeps a small icon from looking fainter than the text beside it.
constexpr int MaxCachedRenderers = 512;

/// The files in resources/icons, in the order of the Icon enumerators.
constexpr std::array IconFiles{
    "menu",   "client", "fault",    "logs",     "events",       "panels",     "promises", "lock",    "write",
    "split",  "heal",   "pause",    "continue", "step_message", "step_event", "back",     "forward", "skip",
    "cause",  "open",   "close",    "tick",     "own_window",   "freeze",     "slow",     "disk",    "clock",
    "search", "watch",  "question", "book",     "plug",         "compare",    "more",     "lab",     "servers",
    "folder", "file",   "warning",  "key",      "topology",     "add",        "branch",   "copy",    "stop"};
static_assert(IconFiles.size() == static_cast<std::size_t>(Icon::Stop) + 1);

/// Returns a renderer that is valid until the next call. Qt SVG cannot restyle a loaded document, so the stroke is
/// substituted in the source text, and each variant is cached.
QSvgRenderer& iconRenderer(Icon icon, const QColor& color, qreal strokeWidth) {
    static QCache<std::pair<std::size_t, QByteArray>, QSvgRenderer> cache(MaxCachedRenderers);

    const auto number = static_cast<std::size_t>(icon);
    const QByteArray stroke = "stroke=\"" + color.name().toLatin1() + "\" stroke-opacity=\"" +
                              QByteArray::number(color.alphaF()) + "\" stroke-width=\"" +
                              QByteArray::number(strokeWidth) + '"';
    if (QSvgRenderer* cached = cache.object({number, stroke})) return *cached;

    QFile file(u":/icons/%1.svg"_s.arg(QLatin1StringView(IconFiles.at(number))));
    QByteArray svg = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    auto* renderer = new QSvgRenderer(svg.replace(R"(stroke="currentColor" stroke-width="1.7")", stroke));
    cache.insert({number, stroke}, renderer);
    return *renderer;
}

class LineIconEngine : public QIconEngine {
public:
    explicit LineIconEngine(Icon icon) : m_icon(icon) {}
    void paint(QPainter* painter, const QRect& rect, QIcon::Mode mode, QIcon::State) override {
        const auto group = mode == QIcon::Disabled ? QPalette::Disabled : QPalette::Active;
        const qreal side = std::min(rect.width(), rect.height());
        const QRectF box(QRectF(rect).center() - QPointF(side, side) / 2, QSizeF(side, side));
        paintIcon(*painter, m_icon, box, QGuiApplication::palette().color(group, QPalette::ButtonText));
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

void paintIcon(QPainter& painter, Icon icon, const QRectF& box, const QColor& color) {
    if (box.isEmpty()) return;  // QSvgRenderer would fill the whole paint device.
    const qreal strokeWidth = std::max(StrokeWidth, MinStrokePixels * ViewBoxSize / box.width());
    iconRenderer(icon, color, strokeWidth).render(&painter, box);
}

QIcon lineIcon(Icon icon) {
    return QIcon(new LineIconEngine(icon));
}

}  // namespace qs::ui
