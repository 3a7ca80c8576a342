// The light and dark theme colors for surfaces, roles, message kinds and invariants. The hues follow the Okabe-Ito
// palette. Some still look alike to color-blind users, so most views also use shape or text.
#pragma once

#include <QColor>

namespace qs::app {

enum class Scheme { Light, Dark };

struct Theme {
    Scheme scheme = Scheme::Light;
    QColor background;     ///< background of the window
    QColor surface;        ///< background of the canvas and of lists
    QColor raisedSurface;  ///< background of cards and nodes on a surface
    QColor border;         ///< panel borders
    QColor controlBorder;  ///< button and field borders
    QColor grid;           ///< faint lines on a surface
    QColor link;           ///< lines between nodes
    QColor text;
    QColor mutedText;  ///< secondary text
    QColor accent;     ///< interactive and selected items, and the focus indicator
    QColor textOnAccent;
    QColor selectionBackground;  ///< selection background

    QColor leading;
    QColor following;
    QColor observing;
    QColor looking;
    QColor down;
    QColor frozen;

    QColor proposal;
    QColor ack;
    QColor commit;
    QColor vote;
    QColor sync;     ///< discovery and synchronization packets
    QColor request;  ///< forwarded requests and responses
    QColor heartbeat;

    QColor good;  ///< an invariant that holds
    QColor bad;   ///< a violated invariant or an active fault
    QColor idle;  ///< an invariant that has not been exercised yet

    /// Background tints, each paired with the foreground color of the same base name.
    QColor leadingSoft;
    QColor followingSoft;
    QColor lookingSoft;
    QColor goodSoft;
    QColor badSoft;
    QColor clientSoft;
    /// Backgrounds for the sides of a partition: has quorum, electing a leader, and no quorum.
    QColor quorumSideBackground;
    QColor electingSideBackground;
    QColor noQuorumSideBackground;

    bool isDark() const { return scheme == Scheme::Dark; }
};

Theme lightTheme();
Theme darkTheme();
Theme themeFor(Scheme scheme);

}  // namespace qs::app
