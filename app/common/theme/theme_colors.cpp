#include "app/common/theme/theme_colors.h"

namespace qs {

Theme themeFor(ColorScheme scheme) {
    const auto pick = [scheme](QRgb light, QRgb dark) { return QColor(scheme == ColorScheme::Dark ? dark : light); };
    Theme theme;
    theme.scheme = scheme;

    theme.background = pick(0xf3f5f8, 0x141a22);
    theme.surface = pick(0xffffff, 0x1a212b);
    theme.raisedSurface = pick(0xfbfcfe, 0x222b37);
    theme.border = pick(0xcfd7e1, 0x3a4656);
    theme.controlBorder = pick(0xaab6c4, 0x506074);
    theme.gridLine = pick(0xe6eaf0, 0x2a3340);
    theme.linkStroke = pick(0x8794a5, 0x6b7b8f);
    theme.text = pick(0x18222f, 0xe8eef5);
    theme.mutedText = pick(0x536173, 0xa5b3c3);
    theme.accent = pick(0x1a66c9, 0x5aa9ff);
    theme.textOnAccent = pick(0xffffff, 0x0b1624);
    theme.selectionBackground = pick(0xe0ecfc, 0x1c3048);

    theme.leaderNode = pick(0xa85300, 0xffb545);
    theme.followerNode = pick(0x42566c, 0xb4c4d6);
    theme.observerNode = pick(0x853f9e, 0xd9a3ee);
    theme.lookingNode = pick(0x5a45c4, 0xb0a4ff);
    theme.downNode = pick(0x5e6b7a, 0x8a97a6);
    theme.frozenNode = pick(0x1b708a, 0x8fdcf2);

    theme.proposal = pick(0xa85300, 0xffb545);
    theme.ack = pick(0x42566c, 0xb4c4d6);
    theme.commit = pick(0x0a7857, 0x4fd1a1);
    theme.vote = theme.lookingNode;
    theme.sync = pick(0x0b7285, 0x5fcfdf);
    theme.request = pick(0x96366b, 0xf094c4);
    theme.heartbeat = pick(0x8794a5, 0x6b7b8f);

    theme.statusOk = pick(0x0a7857, 0x4fd1a1);
    theme.statusError = pick(0xbb2525, 0xff8d84);
    theme.statusWarning = pick(0x6b6500, 0xdcdc6a);
    theme.statusIdle = pick(0x75818f, 0x8a97a6);

    theme.leaderTint = pick(0xfdf0e0, 0x3a2d17);
    theme.followerTint = pick(0xeef2f6, 0x2a3543);
    theme.lookingTint = pick(0xeeebfc, 0x2d2b4d);
    theme.warningTint = pick(0xf6f4d6, 0x35361c);
    theme.okTint = pick(0xe9f5f0, 0x18312b);
    theme.errorTint = pick(0xfbeeed, 0x37262a);
    theme.clientTint = pick(0xf9edf4, 0x3a2533);

    theme.quorumSideBackground = pick(0xf0f8f5, 0x1a2b2b);
    theme.electingSideBackground = pick(0xf7f5fe, 0x222539);
    theme.noQuorumSideBackground = pick(0xfcf4f3, 0x2b252c);
    return theme;
}

Theme lightTheme() {
    return themeFor(ColorScheme::Light);
}

Theme darkTheme() {
    return themeFor(ColorScheme::Dark);
}

}  // namespace qs
