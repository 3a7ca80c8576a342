// Applies a theme to the application, and finds the theme that a widget is drawn in.
#pragma once

#include <QFont>

#include "app/common/theme_colors.h"

class QPalette;

namespace qs::app {

/// The theme of a widget with this palette. Widgets that paint themselves use it.
Theme themeOf(const QPalette& palette);
/// The scheme of the platform, by the lightness of the application's palette. Requires: called before applyTheme().
Scheme systemScheme();
/// Gives the whole application the flat style, the type and the theme's palette.
void applyTheme(const Theme& theme);
/// `base` as a monospace font.
QFont numericFont(const QFont& base);

}  // namespace qs::app
