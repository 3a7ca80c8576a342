// The placeholder of a view that indexes the trace in time slices and has fallen behind.
#pragma once

#include <QCoreApplication>
#include <QPainter>
#include <cstdint>

#include "app/gui/ui/style/theme.h"

namespace qs::views {

/// A view that is more records than this behind the cursor shows the placeholder instead of outdated content.
inline constexpr std::uint64_t MaxRecordsBehind = 20'000;

inline void paintCatchingUp(QPainter& p, const QRect& area, const Theme& theme) {
    p.fillRect(area, theme.surface);
    p.setPen(theme.mutedText);
    p.drawText(area, Qt::AlignCenter, QCoreApplication::translate("CatchingUp", "Catching up..."));
}

}  // namespace qs::views
