// The colors with which users mark their saved connections.
#pragma once

#include <QColor>

#include "app/client/saved_connection.h"

namespace qs::tabs {

/// Returns a background for white text, or an invalid color for Color::None.
inline QColor backgroundColorOf(client::SavedConnection::Color color) {
    constexpr std::array<QRgb, client::SavedConnection::Colors.size()> Shades{0,        0xb3261e, 0xa8560b,
                                                                              0x2b7148, 0x2a66ab, 0x7448a0};

    if (color == client::SavedConnection::Color::None) return {};
    return Shades.at(static_cast<std::size_t>(color));
}

}  // namespace qs::tabs
