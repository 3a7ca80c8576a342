// The type sizes of the window, and the measures that grow with them. Sizes are given for a desktop font of 13 pixels.
// All of them follow the font of the application, so a change of that font changes the whole window.
#pragma once

#include <QFont>

namespace qs::app {

/// Type sizes in pixels.
enum class FontSize : int {
    Small = 12,
    Table = 13,
    Body = 14,
    Button = 15,
    Caption = 16,
    Heading = 20,
};

/// Gives the application the desktop's font: its size counts from 13 pixels up to one and a half times that. Requires:
/// called once, before any widget.
void installFonts();
/// The factor by which type and bars are larger than their sizes: the application's font / 13 pixels.
qreal fontScale();
/// `pixels` times fontScale(), rounded.
int scaled(int pixels);
QFont uiFont(FontSize size, bool bold = false);
/// `font` in another size: `factor` times its own, but no smaller than FontSize::Small.
QFont scaledFont(const QFont& font, qreal factor);

/// Multiplies the type of the whole application while it exists.
class ScopedFontScale {
public:
    explicit ScopedFontScale(qreal factor);
    ~ScopedFontScale();
    Q_DISABLE_COPY_MOVE(ScopedFontScale)

private:
    const QFont m_originalFont;
};

}  // namespace qs::app
