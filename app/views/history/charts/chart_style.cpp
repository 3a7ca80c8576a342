#include "app/views/history/charts/chart_style.h"

#include <QPainter>

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// Nodes 1 to 7 each have their own color. Higher IDs reuse the colors with different dash patterns.
QPen nodePen(int sid, const Theme& t) {
    static constexpr std::array Styles{Qt::SolidLine, Qt::DashLine, Qt::DotLine, Qt::DashDotLine};
    const std::array hues{t.followerNode, t.accent, t.commit, t.request, t.observerNode, t.statusWarning, t.frozenNode};
    const auto number = static_cast<std::size_t>(std::max(sid - 1, 0));
    return QPen(hues[number % hues.size()], 1.6, Styles[number / hues.size() % Styles.size()]);
}

}  // namespace

QPen penOf(const CurveStyle& style, const Theme& theme) {
    static constexpr std::array Quantiles{Qt::SolidLine, Qt::DashLine, Qt::DotLine};
    switch (style.kind) {
        case CurveStyle::Kind::Commit:
            return QPen(theme.commit, 1.6);
        case CurveStyle::Kind::Request: {
            const std::array hues{theme.request, theme.statusWarning, theme.statusError};
            const auto variant = static_cast<std::size_t>(style.variant);
            return QPen(hues.at(variant), 1.6, Quantiles.at(variant));
        }
        case CurveStyle::Kind::Election:
            return QPen(theme.lookingNode, 1.6);
        case CurveStyle::Kind::Outstanding:
            return QPen(theme.proposal, 2, Qt::DashDotDotLine);
        case CurveStyle::Kind::Node:
            break;
    }
    return nodePen(style.variant, theme);
}

QPen penOf(FaultKind kind, const Theme& theme) {
    switch (kind) {
        case FaultKind::Dead:
            return QPen(theme.downNode, 3);
        case FaultKind::Frozen:
            return QPen(theme.frozenNode, 3);
        case FaultKind::Cut:
        case FaultKind::Disk:
            return QPen(theme.statusError, 3);
        case FaultKind::Hold:
            return QPen(theme.statusError, 3, Qt::DashLine);
        case FaultKind::Delay:
        case FaultKind::Slow:
            return QPen(theme.statusError, 3, Qt::DotLine);
        default:
            return QPen(theme.statusError, 3, Qt::DashDotLine);
    }
}

QColor colorOf(model::ServiceState service, const Theme& theme) {
    switch (service) {
        case model::ServiceState::Serving:
            return theme.statusOk;
        case model::ServiceState::ReadOnly:
            return theme.observerNode;
        case model::ServiceState::NotServing:
            return theme.lookingNode;
        case model::ServiceState::Frozen:
            return theme.frozenNode;
        case model::ServiceState::Down:
        case model::ServiceState::Absent:
            break;
    }
    return theme.downNode;
}

void paintServiceState(QPainter& p, const QRectF& where, model::ServiceState service, const Theme& theme) {
    const QColor color = colorOf(service, theme);
    const double middle = where.center().y();
    switch (service) {
        case model::ServiceState::Serving:
            p.fillRect(where, color);
            return;
        case model::ServiceState::ReadOnly:
            p.fillRect(where, QBrush(color, Qt::Dense4Pattern));
            return;
        case model::ServiceState::Frozen:
            p.fillRect(where, QBrush(color, Qt::BDiagPattern));
            p.setPen(QPen(color, 1));
            p.drawRect(where);
            return;
        case model::ServiceState::NotServing:
            p.setPen(QPen(color, 2));
            break;
        case model::ServiceState::Down:
        case model::ServiceState::Absent:
            p.setPen(QPen(color, 2, Qt::DotLine));
            break;
    }
    p.drawLine(QPointF(where.left(), middle), QPointF(where.right(), middle));
}

QString legendSymbolOf(const QPen& pen) {
    switch (pen.style()) {
        case Qt::DashLine:
            return u"╍"_s;
        case Qt::DotLine:
            return u"┅"_s;
        case Qt::DashDotLine:
        case Qt::DashDotDotLine:
            return u"╍┅"_s;
        default:
            return u"━"_s;
    }
}

QString legendSymbolOf(model::ServiceState service) {
    switch (service) {
        case model::ServiceState::Serving:
            return u"█"_s;
        case model::ServiceState::ReadOnly:
            return u"▒"_s;
        case model::ServiceState::NotServing:
            return u"━"_s;
        case model::ServiceState::Frozen:
            return u"▨"_s;
        case model::ServiceState::Down:
        case model::ServiceState::Absent:
            break;
    }
    return u"┅"_s;
}

}  // namespace qs::views
