#include "app/gui/ui/style/fonts.h"

#include <QApplication>
#include <QDir>
#include <QFontDatabase>
#include <QFontInfo>
#include <QPainter>
#include <QPointer>
#include <QRegularExpression>
#include <QWidget>
#include <algorithm>
#include <cmath>

#include "app/gui/ui/style/event_watcher.h"

using namespace Qt::StringLiterals;

namespace qs::ui {

namespace {

constexpr qreal BaseFontPixels = 13;  ///< The desktop font size that all other sizes assume.
constexpr qreal MaxDesktopScale = 1.5;

/// Also notifies the widgets that have a font of their own, which Qt leaves out.
void setApplicationFont(const QFont& font) {
    QApplication::setFont(font);

    QList<QPointer<QWidget>> leftOut;
    for (QWidget* widget : QApplication::allWidgets())
        if (widget->testAttribute(Qt::WA_SetFont)) leftOut << widget;

    QEvent change(QEvent::FontChange);
    for (const QPointer<QWidget>& widget : std::as_const(leftOut))
        if (widget) QApplication::sendEvent(widget, &change);
}

/// Returns true if too little of an elided text remains to recognize it.
bool isFragment(const QString& elided) {
    constexpr int MinLetters = 4;
    int letters = 0;
    for (const QChar each : elided)
        if (each.isLetterOrNumber()) letters += each.script() == QChar::Script_Han ? 2 : 1;
    return letters < MinLetters;
}

}  // namespace

void installFonts() {
    if (QApplication::font().family() == InterfaceFontFamily) return;
    for (const QFileInfo& file : QDir(u":/fonts"_s).entryInfoList())
        QFontDatabase::addApplicationFont(file.filePath());

    // For a rare character, Qt would pick the Japanese variant of the system's font.
    const QStringList chinese{u"Quorumscope Sans SC"_s, u"Noto Sans CJK SC"_s};
    for (const QString& family :
         {QFontDatabase::systemFont(QFontDatabase::FixedFont).family(), u"DejaVu Sans Mono"_s, u"monospace"_s})
        // The family may be an alias. Keep the font it resolves to as the first choice.
        QFont::insertSubstitutions(family, QStringList{QFontInfo(QFont(family)).family()} + chinese);

    QFont font(QStringList{InterfaceFontFamily} + chinese);
    font.setHintingPreference(QFont::PreferVerticalHinting);  // Widths must not depend on the system or on the zoom.
    const qreal desktopScale = QFontInfo(QApplication::font()).pixelSize() / BaseFontPixels;
    font.setPixelSize(qRound(BaseFontPixels * std::clamp(desktopScale, 1.0, MaxDesktopScale)));
    QApplication::setFont(font);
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

QString elideWords(const QString& text, const QFont& font, qreal width, Qt::TextElideMode mode) {
    static const QRegularExpression zeros(uR"((?<!\d)(?=\d{10}(?!\d))0{3,8})"_s);
    static const QRegularExpression gap(u"[ _]*…[ _…]*"_s);
    const QFontMetricsF metrics(font);
    // Callers round widths to whole pixels.
    if (mode == Qt::ElideNone || metrics.horizontalAdvance(text) <= width + 1) return text;

    const QString whole = QString(text).replace(zeros, u"…"_s);
    QString cut = metrics.elidedText(whole, mode, width);
    if (cut == whole || cut.isEmpty()) return cut;

    // Every Chinese character counts as a word. So does every digit after the ellipsis, where a cut is obvious.
    const auto isLetter = [&](qsizetype i) {
        return i >= 0 && i < whole.size() && whole[i].isLetter() && whole[i].script() != QChar::Script_Han;
    };
    const auto isInWord = [&](qsizetype i) { return isLetter(i) || whole[i].isDigit(); };

    // The text from `head` to `tail` is dropped. Both move outward to the boundary of a word.
    qsizetype head = mode == Qt::ElideLeft ? 0 : std::ranges::mismatch(cut.chopped(1), whole).in2 - whole.begin();
    qsizetype tail = std::max(head, whole.size() - (cut.size() - head - 1));
    while (head > 0 && head < whole.size() && isInWord(head - 1) && isInWord(head))
        --head;
    while (isLetter(tail - 1) && isLetter(tail))
        ++tail;

    QString words = QString(whole.left(head) + u'…' + whole.mid(tail)).replace(gap, u"…"_s);
    if (!isFragment(words)) return words;

    // No word of the language is this long, so the text is a name such as a hash, which its ends identify.
    static const QRegularExpression longName(uR"([\p{L}\d]{24})"_s);
    return whole.contains(longName) && !isFragment(cut) ? cut : QString();
}

QString elideCell(const QString& text, const QFont& font, qreal width, Qt::TextElideMode mode) {
    static const QRegularExpression numberedName(uR"(^\S+-\d{1,4}$)"_s);
    if (mode == Qt::ElideRight && text.contains(numberedName)) mode = Qt::ElideMiddle;

    QString words = elideWords(text, font, width, mode);
    if (!words.isEmpty() || text.isEmpty()) return words;

    const QString cut = QFontMetricsF(font).elidedText(text, mode, width);
    return isFragment(cut) ? u"…"_s : cut;
}

qreal drawTextLine(QPainter& painter, const QRectF& box, const QString& text, Qt::TextElideMode elision) {
    const QFontMetricsF metrics(painter.font(), painter.device());
    QString shown = text;
    qreal width = metrics.horizontalAdvance(shown);

    if (elision != Qt::ElideNone && width > box.width() + 1) {
        shown = elideWords(text, painter.font(), box.width(), elision);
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

void onFontChange(QWidget* widget, const std::function<void()>& handler) {
    onEvent(widget, QEvent::FontChange, handler);
}

void followFont(QWidget* widget, const std::function<void()>& handler) {
    handler();
    onFontChange(widget, handler);
}

void onStyleChange(QWidget* widget, const std::function<void()>& handler) {
    onFontChange(widget, handler);
    onEvent(widget, QEvent::PaletteChange, handler);
}

ScopedFontScale::ScopedFontScale(qreal factor) : m_originalFont(QApplication::font()) {
    QFont font = m_originalFont;
    font.setPixelSize(static_cast<int>(std::ceil(QFontInfo(m_originalFont).pixelSize() * factor)));
    setApplicationFont(font);
}

ScopedFontScale::~ScopedFontScale() {
    setApplicationFont(m_originalFont);
}

}  // namespace qs::ui
