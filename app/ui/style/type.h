// The type sizes of the window, and the measures that grow with them. Sizes are given for a desktop font of 13 pixels.
// All of them follow the font of the application, so a change of that font changes the whole window.
#pragma once

#include <QFont>

namespace qs::app {

/// Type sizes in pixels.
enum class Type : int {
    Small = 12,
    Table = 13,
    Text = 14,
    Button = 15,
    Sentence = 16,
    Heading = 20,
};

/// Gives the application the desktop's font: its size counts from 13 pixels up to one and a half times that. Requires:
/// called once, before any widget.
void installType();
/// The factor by which type and bars are larger than their sizes: the application's font / 13 pixels.
qreal typeScale();
/// `pixels` times typeScale(), rounded.
int scaled(int pixels);
QFont typeFont(Type size, bool bold = false);
/// `font` in another size: `factor` times its own, but no smaller than Type::Small.
QFont resized(const QFont& font, qreal factor);

/// Multiplies the type of the whole application while it exists.
class LargeType {
public:
    explicit LargeType(qreal factor);
    ~LargeType();
    Q_DISABLE_COPY_MOVE(LargeType)

private:
    const QFont m_before;
};

}  // namespace qs::app
