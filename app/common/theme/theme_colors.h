// The light and dark theme colors for surfaces, roles, message kinds and invariants. The hues follow the Okabe-Ito
// palette. Some still look alike to color-blind users, so most views also use shape or text.
#pragma once

#include <QColor>

namespace qs {

enum class ColorScheme { Light, Dark };

struct Theme {
    ColorScheme scheme = ColorScheme::Light;
    QColor background;     ///< background of the window
    QColor surface;        ///< background of the canvas and of lists
    QColor raisedSurface;  ///< background of cards and nodes on a surface
    QColor border;         ///< panel borders
    QColor controlBorder;  ///< button and field borders
    QColor gridLine;       ///< faint lines on a surface
    QColor linkStroke;     ///< lines between nodes
    QColor text;
    QColor mutedText;  ///< secondary text
    QColor accent;     ///< interactive and selected items, and the focus indicator
    QColor textOnAccent;
    QColor selectionBackground;

    QColor leaderNode;  ///< Amber, which is reserved for leaders and their proposals.
    QColor followerNode;
    QColor observerNode;
    QColor lookingNode;  ///< Blue-violet, the color of elections.
    QColor downNode;
    QColor frozenNode;

    QColor proposal;
    QColor ack;
    QColor commit;
    QColor vote;
    QColor sync;     ///< discovery and synchronization packets
    QColor request;  ///< forwarded requests and responses
    QColor heartbeat;

    QColor statusOk;       ///< color of an invariant that holds
    QColor statusError;    ///< color of a violated invariant or an active fault
    QColor statusWarning;  ///< color of an unknown outcome or a degraded service
    QColor statusIdle;     ///< color of an invariant that has not been exercised yet

    /// Pale background variants of the role, status and client colors.
    QColor leaderTint;
    QColor followerTint;
    QColor lookingTint;
    QColor okTint;
    QColor warningTint;
    QColor errorTint;
    QColor clientTint;
    /// Backgrounds for the sides of a partition: has quorum, electing a leader, and no quorum.
    QColor quorumSideBackground;
    QColor electingSideBackground;
    QColor noQuorumSideBackground;

    bool isDark() const { return scheme == ColorScheme::Dark; }
};

Theme lightTheme();
Theme darkTheme();
Theme themeFor(ColorScheme scheme);

}  // namespace qs
