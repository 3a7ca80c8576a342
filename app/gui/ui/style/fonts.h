// Font sizes and the metrics that scale with them. Sizes assume a 13-pixel desktop font and scale with the application
// font, so changing that font rescales the whole UI.
#pragma once

#include <QFont>
#include <QRectF>
#include <functional>

class QPainter;
class QWidget;

namespace qs::ui {

/// Font sizes in pixels.
enum class FontSize : int {
    Small = 12,
    Table = 13,
    Body = 14,
    Button = 15,
    Caption = 16,
    Heading = 20,
};

/// Inter with tabular figures. See resources/fonts/make_fonts.py.
inline const QString InterfaceFontFamily = QStringLiteral("Quorumscope Sans");

/// Makes the bundled font the application font. It gets the size of the desktop font, clamped to between 1 and 1.5
/// times 13 pixels. Must be called before any widget is created.
void installFonts();
/// Returns the UI scale factor: the application font size divided by 13 pixels.
qreal fontScale();
/// Returns `pixels` multiplied by fontScale(), rounded.
int scaled(int pixels);
QFont uiFont(FontSize size, bool bold = false);
inline QFont boldFont(FontSize size) {
    return uiFont(size, true);
}
/// Returns `font` scaled by `factor`, but no smaller than FontSize::Small.
QFont scaledFont(const QFont& font, qreal factor);
/// Calls `handler` whenever the font of `widget` changes, which is when sizes from scaled() become stale.
void onFontChange(QWidget* widget, const std::function<void()>& handler);
/// Like onFontChange(), but also calls `handler` now.
void followFont(QWidget* widget, const std::function<void()>& handler);
/// Calls `handler` whenever the font or the palette of `widget` changes.
void onStyleChange(QWidget* widget, const std::function<void()>& handler);

/// Replaces the words that do not fit in `width` pixels with an ellipsis. The leading zeros of a sequence number go
/// first. Only a very long name is cut inside a word. Returns an empty string if a mere fragment would remain.
QString elideWords(const QString& text, const QFont& font, qreal width, Qt::TextElideMode mode = Qt::ElideRight);

/// Like elideWords(), for the value in a table's cell. A value that would be dropped is cut inside a word instead,
/// because an empty cell would claim that there is no value. A name such as `python3-2` keeps its number.
QString elideCell(const QString& text, const QFont& font, qreal width, Qt::TextElideMode mode);

/// Draws one line of text at the left edge of `box`, centered vertically, and returns its width. This is faster than
/// the overloads of QPainter::drawText() that take a rectangle.
qreal drawTextLine(QPainter& painter, const QRectF& box, const QString& text, Qt::TextElideMode elision);

/// Scales the application font for the lifetime of this object.
class ScopedFontScale {
public:
    explicit ScopedFontScale(qreal factor);
    ~ScopedFontScale();
    Q_DISABLE_COPY_MOVE(ScopedFontScale)

private:
    const QFont m_originalFont;
};

}  // namespace qs::ui
