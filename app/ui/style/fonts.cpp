#include "app/ui/style/fonts.h"

#include <QApplication>
#include <QFontDatabase>
#include <QFontInfo>
#include <QPainter>
#include <QWidget>
#include <algorithm>
#include <cmath>

#include "app/ui/style/event_watcher.h"

namespace qs::app {

namespace {

constexpr qreal BaseFontPixels = 13;  ///< The desktop font size that all other sizes assume.
constexpr qreal MaxDesktopScale = 1.5;

void setApplicationFontSize(qreal pixels) {
    QFont font = QApplication::font();
    font.setPixelSize(static_cast<int>(std::lround(pixels)));
    QApplication::setFont(font);
}

/// Uses a Simplified Chinese font for characters that the default fonts lack. By default, Qt picks the Japanese variant
/// of a CJK font collection, which positions colons and question marks incorrectly for Chinese.
void preferSimplifiedChineseFonts() {
    const QStringList simplified{QStringLiteral("Noto Sans CJK SC"), QStringLiteral("Noto Sans SC"),
                                 QStringLiteral("Source Han Sans SC"), QStringLiteral("WenQuanYi Micro Hei")};
    for (const QString& family :
         {QApplication::font().family(), QFontDatabase::systemFont(QFontDatabase::FixedFont).family(),
          QStringLiteral("DejaVu Sans Mono"), QStringLiteral("monospace")})
        // The family may be an alias such as "Sans Serif". Keep the font it resolves to as the first choice.
        QFont::insertSubstitutions(family, QStringList{QFontInfo(QFont(family)).family()} + simplified);
}

}  // namespace

void installFonts() {
    preferSimplifiedChineseFonts();
    setApplicationFontSize(BaseFontPixels * std::clamp(QFontInfo(QApplication::font()).pixelSize() / BaseFontPixels,
                                                       1.0, MaxDesktopScale));
}

qreal fontScale() {
    return std::max(1.0, QFontInfo(QApplication::font()).pixelSize() / BaseFontPixels);
}

int scaled(int pixels) {
    return static_cast<int>(std::lround(pixels * fontScale()));
}

QFont uiFont(FontSize size, bool bold) {
    QFont font = QApplication::font();
    font.setPixelSize(scaled(static_cast<int>(size)));
    font.setBold(bold);
    return font;
}

qreal drawTextLine(QPainter& painter, const QRectF& box, const QString& text, Qt::TextElideMode elision) {
    const QFontMetricsF metrics(painter.font(), painter.device());
    QString shown = text;
    qreal width = metrics.horizontalAdvance(shown);
    if (elision != Qt::ElideNone && width > box.width() + 1) {
        shown = metrics.elidedText(text, elision, box.width() + 1);
        width = metrics.horizontalAdvance(shown);
    }
    painter.drawText(QPointF(box.left(), box.center().y() + (metrics.ascent() - metrics.descent()) / 2), shown);
    return width;
}

QFont scaledFont(const QFont& font, qreal factor) {
    QFont out = font;
    const auto wanted = static_cast<int>(std::lround(QFontInfo(font).pixelSize() * factor));
    out.setPixelSize(std::max(static_cast<int>(FontSize::Small), wanted));
    return out;
}

void onFontChange(QWidget* widget, std::function<void()> handler) {
    onEvent(widget, QEvent::FontChange, std::move(handler));
}

ScopedFontScale::ScopedFontScale(qreal factor) : m_originalFont(QApplication::font()) {
    setApplicationFontSize(std::ceil(QFontInfo(m_originalFont).pixelSize() * factor));
}

ScopedFontScale::~ScopedFontScale() {
    QApplication::setFont(m_originalFont);
}

}  // namespace qs::app
