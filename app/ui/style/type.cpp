#include "app/ui/style/type.h"

#include <QApplication>
#include <QFontDatabase>
#include <QFontInfo>
#include <algorithm>
#include <cmath>

namespace qs::app {

namespace {

constexpr qreal Usual = 13;  ///< pixels of the desktop font for which all sizes are given
constexpr qreal MaxDesktopScale = 1.5;

void setPixels(qreal pixels) {
    QFont font = QApplication::font();
    font.setPixelSize(static_cast<int>(std::lround(pixels)));
    QApplication::setFont(font);
}

/// Lets Chinese signs that the usual fonts lack come from a font of the simplified script. Qt would take the Japanese
/// one of a collection, in which colons and question marks stand in the middle of their square.
void preferSimplified() {
    const QStringList simplified{QStringLiteral("Noto Sans CJK SC"), QStringLiteral("Noto Sans SC"),
                                 QStringLiteral("Source Han Sans SC"), QStringLiteral("WenQuanYi Micro Hei")};
    for (const QString& family :
         {QApplication::font().family(), QFontDatabase::systemFont(QFontDatabase::FixedFont).family(),
          QStringLiteral("DejaVu Sans Mono"), QStringLiteral("monospace")})
        // The family may be an alias, such as "Sans Serif"; the font that it stands for remains the first choice.
        QFont::insertSubstitutions(family, QStringList{QFontInfo(QFont(family)).family()} + simplified);
}

}  // namespace

void installType() {
    preferSimplified();
    setPixels(Usual * std::clamp(QFontInfo(QApplication::font()).pixelSize() / Usual, 1.0, MaxDesktopScale));
}

qreal typeScale() {
    return std::max(1.0, QFontInfo(QApplication::font()).pixelSize() / Usual);
}

int scaled(int pixels) {
    return static_cast<int>(std::lround(pixels * typeScale()));
}

QFont typeFont(Type size, bool bold) {
    QFont font = QApplication::font();
    font.setPixelSize(scaled(static_cast<int>(size)));
    font.setBold(bold);
    return font;
}

QFont resized(const QFont& font, qreal factor) {
    QFont out = font;
    const auto wanted = static_cast<int>(std::lround(QFontInfo(font).pixelSize() * factor));
    out.setPixelSize(std::max(static_cast<int>(Type::Small), wanted));
    return out;
}

LargeType::LargeType(qreal factor) : m_before(QApplication::font()) {
    setPixels(std::ceil(QFontInfo(m_before).pixelSize() * factor));
}

LargeType::~LargeType() {
    QApplication::setFont(m_before);
}

}  // namespace qs::app
