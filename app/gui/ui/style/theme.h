// Applies a theme to the application, and finds the theme that a widget is drawn in.
#pragma once

#include <QFont>

#include "app/common/theme/theme_colors.h"

class QPalette;

namespace qs::ui {

/// Returns the theme that matches the palette. Used by custom-painted widgets.
Theme themeOf(const QPalette& palette);
QPalette paletteOf(const Theme& theme);
/// Returns the platform's color scheme, based on the lightness of the application palette. Must be called before
/// applyTheme().
ColorScheme systemScheme();
/// Applies the flat style, the fonts and the theme's palette to the application.
void applyTheme(const Theme& theme);
/// Returns a monospace variant of `base`.
QFont monospaceFont(const QFont& base);

}  // namespace qs::ui
