// The colors of the light and the dark theme, for surfaces, roles, message kinds and invariants. The hues follow the
// palette of Okabe and Ito. Some still look alike to color-blind users, so most views also differ in shape or text.
#pragma once

#include <QColor>

namespace qs::app {

enum class Scheme { Light, Dark };

struct Theme {
    Scheme scheme = Scheme::Light;
    QColor background;  ///< background of the window
    QColor surface;     ///< background of the canvas and of lists
    QColor raised;      ///< background of cards and nodes on a surface
    QColor border;      ///< frames of areas
    QColor edge;        ///< frames of buttons and fields
    QColor grid;        ///< faint lines on a surface
    QColor link;        ///< lines between nodes
    QColor text;
    QColor muted;   ///< secondary text
    QColor accent;  ///< what can be pressed or is chosen, and the focus
    QColor onAccent;
    QColor soft;  ///< background of what is chosen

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
    QColor sync;     ///< discovery and synchronisation packets
    QColor request;  ///< forwarded requests and answers
    QColor heartbeat;

    QColor good;  ///< lamp of a property that holds
    QColor bad;   ///< lamp of a violated property; active faults
    QColor idle;  ///< lamp of a property that had nothing to judge yet

    /// Fills below text and frames of the colour of the same name.
    QColor leadingSoft;
    QColor followingSoft;
    QColor lookingSoft;
    QColor goodSoft;
    QColor badSoft;
    QColor clientSoft;
    /// Grounds of the sides of a partition: one that can write, one that may soon, and one that cannot.
    QColor goodSide;
    QColor lookingSide;
    QColor badSide;

    bool isDark() const { return scheme == Scheme::Dark; }
};

Theme lightTheme();
Theme darkTheme();
Theme themeFor(Scheme scheme);

}  // namespace qs::app
