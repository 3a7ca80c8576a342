#include "app/gui/ui/style/theme.h"

#include <QApplication>
#include <QPalette>
#include <QPointer>

#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"

namespace qs::ui {

namespace {

/// Installs the style only once. Setting a style repolishes every widget, which a theme change does not require.
void installStyle() {
    static QPointer<QStyle> installed;
    if (installed) return;
    installed = new FlatStyle;
    QApplication::setStyle(installed);
    installFonts();
}

ColorScheme schemeOf(const QPalette& palette) {
    const bool dark = palette.color(QPalette::Window).lightness() < palette.color(QPalette::WindowText).lightness();
    return dark ? ColorScheme::Dark : ColorScheme::Light;
}

}  // namespace

Theme themeOf(const QPalette& palette) {
    return themeFor(schemeOf(palette));
}

ColorScheme systemScheme() {
    return schemeOf(QApplication::palette());
}

QPalette paletteOf(const Theme& theme) {
    QPalette p;
    p.setColor(QPalette::Window, theme.background);
    p.setColor(QPalette::WindowText, theme.text);
    p.setColor(QPalette::Base, theme.surface);
    p.setColor(QPalette::AlternateBase, theme.raisedSurface);
    p.setColor(QPalette::Text, theme.text);
    p.setColor(QPalette::PlaceholderText, theme.mutedText);
    p.setColor(QPalette::Button, theme.raisedSurface);
    p.setColor(QPalette::ButtonText, theme.text);
    p.setColor(QPalette::ToolTipBase, theme.raisedSurface);
    p.setColor(QPalette::ToolTipText, theme.text);
    p.setColor(QPalette::Highlight, theme.accent);
    p.setColor(QPalette::HighlightedText, theme.textOnAccent);
    p.setColor(QPalette::Link, theme.accent);
    p.setColor(QPalette::Mid, theme.border);
    p.setColor(QPalette::Dark, theme.controlBorder);
    p.setColor(QPalette::Midlight, theme.selectionBackground);

    // Disabled text deliberately has lower contrast than all other text.
    const QColor disabled = theme.isDark() ? QColor(0x8a, 0x97, 0xa6) : QColor(0x75, 0x81, 0x8f);
    for (const auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText})
        p.setColor(QPalette::Disabled, role, disabled);
    return p;
}

void applyTheme(const Theme& theme) {
    installStyle();
    QPalette p = paletteOf(theme);
    QApplication::setPalette(p);

    // A selected row looks like a checked button.
    p.setColor(QPalette::Highlight, theme.selectionBackground);
    p.setColor(QPalette::HighlightedText, theme.text);
    QApplication::setPalette(p, "QAbstractItemView");
}

QFont monospaceFont(const QFont& base) {
    QFont font = base;
    font.setFamilies({QStringLiteral("DejaVu Sans Mono"), QStringLiteral("monospace")});
    font.setStyleHint(QFont::Monospace);
    return font;
}

}  // namespace qs::ui
