// Paints the card of a node. The header has its number, its role and its epoch or term. Below are its value, and its
// position in the log. During an election, the vote replaces the epoch, and the compared fields replace the position.
#include <QApplication>
#include <algorithm>
#include <array>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/paint_cache.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/common/message_style.h"
#include "app/gui/views/topology/scene_painter.h"

namespace qs::views {

namespace {

class NodeCardPainter {
    Q_DECLARE_TR_FUNCTIONS(NodeCardPainter)
public:
    NodeCardPainter(QPainter& p, const NodeItem& node, const TopologyLayout& layout, const Theme& theme)
        : m_p(p),
          m_node(node),
          m_box(layout.card(node.id)),
          m_isCompact(layout.detail == CardDetail::Compact),
          m_isNarrow(layout.detail == CardDetail::Narrow),
          m_isInColumn(layout.hasColumns),
          m_theme(theme) {}

    void paint() {
        paintFrame();

        QRectF header = m_box.adjusted(5, 0, -Padding, 0);
        if (!m_isCompact) header.setHeight(CardHeaderHeight);
        paintBadge(takeLeft(header, QSizeF(std::max(BadgeSize, widthOf(m_node.name, m_bold) + 5), BadgeSize)));

        if (m_isCompact) {
            // A Paxos value needs the space for its marker. Its node has an icon only while it is not running.
            paintRoleIcon(m_isInColumn ? boxAround(m_box.topLeft() - QPointF(2, 2), IconSize)
                                       : takeLeft(header, IconSize));
            paintValue(header);
        } else {
            paintHeader(header);
            paintValue(bodyLine(0));
            paintFields(bodyLine(1));
        }
        if (!m_node.faultDescriptions.isEmpty()) paintWarning();
    }

private:
    static constexpr qreal LineHeight = 16.5;
    static constexpr qreal Padding = 8;
    static constexpr qreal Gap = 4;
    static constexpr qreal CornerRadius = 7;
    static constexpr qreal BadgeSize = 18;
    static constexpr QSizeF IconSize{13, 13};

    static qreal widthOf(const QString& text, const QFont& font) { return QFontMetricsF(font).horizontalAdvance(text); }

    /// Returns a box at the left end of `line`, and removes its space from `line`.
    static QRectF takeLeft(QRectF& line, QSizeF size) {
        const QRectF out(QPointF(line.left(), line.center().y() - size.height() / 2), size);
        line.setLeft(out.right() + Gap);
        return out;
    }

    QRectF bodyLine(int number) const {
        return {m_box.left() + Padding, m_box.top() + CardHeaderHeight + 2 + LineHeight * number,
                m_box.width() - 2 * Padding, LineHeight};
    }

    /// Draws the text at the left end of `line`, and removes its space from `line`.
    void write(QRectF& line, const QString& text, const QFont& font, const QColor& color,
               Qt::TextElideMode elision = Qt::ElideRight) {
        if (text.isEmpty()) return;

        // A part of a path or a value identifies it better than nothing, even if it is no whole word.
        QString shown = text;
        if (widthOf(text, font) > line.width() + 1) {
            shown = ui::elideWords(text, font, line.width(), elision);
            if (shown.isEmpty()) shown = QFontMetricsF(font).elidedText(text, elision, line.width());
        }

        m_p.setFont(font);
        m_p.setPen(color);
        line.setLeft(line.left() + ui::drawTextLine(m_p, line, shown, Qt::ElideNone) + Gap);
    }

    /// Draws the text at the right end of `line`, unless it does not fit.
    void writeRight(QRectF line, const QString& text, const QColor& color) {
        const qreal width = widthOf(text, m_small);
        if (width > line.width()) return;

        line.setLeft(line.right() - width);
        write(line, text, m_small, color);
    }

    QColor roleColor() const {
        if (!m_node.alive) return m_node.isCrashed ? m_theme.statusError : m_theme.downNode;
        return m_node.frozen ? m_theme.frozenNode : colorOf(m_node.role, m_theme);
    }

    QColor roleTint() const {
        if (!m_node.alive) return m_node.isCrashed ? m_theme.errorTint : m_theme.raisedSurface;
        if (m_node.role == trace::Role::Leading) return m_theme.leaderTint;
        return m_node.role == trace::Role::Looking ? m_theme.lookingTint : m_theme.followerTint;
    }

    /// The outline is thick for a leader, dashed for a node without one, and dotted for a stopped node.
    QPen outlinePen() const {
        QPen out(roleColor(), m_node.role == trace::Role::Leading ? 2.2 : 1.3);
        if (m_node.role == trace::Role::Looking) out.setStyle(Qt::DashLine);
        if (!m_node.alive && !m_node.isCrashed) out.setStyle(Qt::DotLine);
        return out;
    }

    void paintFrame() {
        if (m_node.isSelected)
            ui::drawRoundedRect(m_p, QPen(m_theme.accent, 1.5), m_theme.selectionBackground, inflated(m_box, 3),
                                CornerRadius + 3);

        const QColor tint = roleTint();
        const QPen outline = outlinePen();
        const std::size_t key = qHashMulti(0, tint.rgba(), m_theme.surface.rgba(), outline.color().rgba(),
                                           outline.widthF(), static_cast<int>(outline.style()));
        ui::paintCached(m_p, m_box, key, [&](QPainter& p, const QRectF& box) {
            ui::drawRoundedRect(p, Qt::NoPen, tint, box, CornerRadius);
            if (!m_isCompact) {
                const QRectF body = box.adjusted(0, CardHeaderHeight, 0, 0);
                ui::drawRoundedRect(p, Qt::NoPen, m_theme.surface, body, CornerRadius);
                p.fillRect(body.adjusted(0, 0, 0, -CornerRadius), m_theme.surface);
            }
            ui::drawRoundedRect(p, outline, Qt::NoBrush, box, CornerRadius);
        });
    }

    void paintBadge(const QRectF& box) {
        const std::size_t key = qHashMulti(0, m_node.name, roleColor().rgba(), m_theme.surface.rgba());
        ui::paintCached(m_p, box, key, [this](QPainter& p, const QRectF& at) {
            ui::drawRoundedRect(p, Qt::NoPen, roleColor(), at, BadgeSize / 2);
            ui::drawText(p, stageFont(StageTextSize, true), m_theme.surface, at, Qt::AlignCenter | Qt::TextDontClip,
                         m_node.name);
        });
    }

    void paintRoleIcon(const QRectF& box) {
        if (!m_node.alive)
            return ui::paintIcon(m_p, m_node.isCrashed ? ui::Icon::Close : ui::Icon::Pause, box, roleColor());
        if (m_node.frozen) return ui::paintIcon(m_p, ui::Icon::Freeze, box, roleColor());

        if (m_node.role == trace::Role::Leading) paintCrown(m_p, box.adjusted(0, 2, 0, -2), roleColor());
        if (m_node.role == trace::Role::Looking) ui::paintIcon(m_p, ui::Icon::Search, box, roleColor());
        if (m_node.role == trace::Role::Observing) ui::paintIcon(m_p, ui::Icon::Watch, box, roleColor());
    }

    void paintHeader(QRectF line) {
        const bool isVoting = m_node.candidacy && m_node.role == trace::Role::Looking;
        QString detail = m_node.data.term;
        if (isVoting)
            detail = (m_isNarrow ? tr("for %1", "a vote") : tr("votes for %1")).arg(m_node.candidacy->votesFor.value);
        if (!faultText().isEmpty() && !doFaultsFitBesidePosition()) detail = faultText();

        const QFont roleFont = m_isNarrow ? stageFont(StageTextSize, true) : m_bold;
        bool hasIcon = m_node.role == trace::Role::Leading || m_node.frozen;
        if (m_isNarrow && !detail.isEmpty()) {
            hasIcon = m_node.role != trace::Role::Following || m_node.frozen || !m_node.alive;
        } else if (!m_isNarrow || widthOf(m_node.roleText, roleFont) <= line.width()) {
            write(line, m_node.roleText, roleFont, roleColor());
        }

        if (hasIcon && line.width() >= IconSize.width()) paintRoleIcon(takeLeft(line, IconSize));
        writeRight(line, detail, detail == faultText() ? m_theme.statusError : m_theme.mutedText);
    }

    QString faultText() const { return m_node.faultDescriptions.join(u", "); }

    bool doFaultsFitBesidePosition() const {
        return widthOf(m_node.data.position.text() + faultText(), m_small) + Gap <= bodyLine(1).width();
    }

    QString placeholderFor(const QRectF& line) const {
        const bool isSmall = m_isCompact || m_isNarrow;
        const QString& text = m_node.data.placeholder;
        return isSmall && widthOf(text, m_small) > line.width() ? model::NoFieldValue : text;
    }

    /// The value takes priority over its subject. A node that is down shows its last value in gray.
    void paintValue(QRectF line) {
        const model::NodeCardData& data = m_node.data;
        if (data.value.isEmpty()) return write(line, placeholderFor(line), m_small, m_theme.mutedText, Qt::ElideLeft);

        if (data.isValueNew)
            ui::drawRoundedRect(m_p, Qt::NoPen, m_theme.okTint,
                                boxAround(line.center(), {line.width() + 6, LineHeight}), 3);

        QColor color = m_node.alive ? m_theme.text : m_theme.mutedText;
        const QSizeF markerSize = data.paxosValueIndex ? QSizeF(9, 9) : QSizeF(0, 0);
        if (!m_isCompact && !m_isNarrow) {
            const qreal valueWidth = widthOf(data.value, m_bold) + markerSize.width() + 2 * Gap;
            QRectF subject = line;
            subject.setWidth(std::max(line.width() * 0.35, line.width() - valueWidth));
            write(subject, data.subject, stageFont(StageTextSize + 1), color, Qt::ElideLeft);
            line.setLeft(subject.left());
        }

        if (data.paxosValueIndex) {
            color = ui::valueColor(*data.paxosValueIndex, m_theme);
            ui::paintValueMarker(m_p, *data.paxosValueIndex, takeLeft(line, markerSize).center(), 4, color);
        }

        write(line, QFontMetricsF(m_bold).elidedText(data.value, Qt::ElideRight, line.width() + 1), m_bold, color);
    }

    void paintFields(QRectF line) {
        if (m_node.candidacy) return paintCandidacy(line, *m_node.candidacy);

        const model::NodeCardData::Field& position = m_node.data.position;
        const bool hasLabel = widthOf(position.text(), m_small) <= line.width();
        write(line, hasLabel ? position.text() : position.value, m_small, m_theme.mutedText);

        const bool showsFaults = !faultText().isEmpty() && doFaultsFitBesidePosition();
        if (showsFaults) return writeRight(line, faultText(), m_theme.statusError);
        writeRight(line, m_node.data.remark.text(), m_theme.mutedText);
    }

    /// Paints the fields that votes compare, and frames the one that has decided. If they do not fit, the middle one
    /// loses its label, and the last one is shown only if it has decided, instead of the first.
    void paintCandidacy(QRectF line, const model::Candidacy& candidacy) {
        const auto& [first, middle, last] = candidacy.fields;
        std::array texts{first.text(), middle.text(), last.text()};
        const auto spareWidth = [&] { return line.width() - widthOf(texts[0] + texts[1] + texts[2], m_small); };
        if (spareWidth() <= 2 * Gap) {
            texts[1] = middle.value;
            texts[candidacy.decidingField == texts.size() - 1 ? 0 : 2].clear();
        }

        const qreal gap = std::max(Gap, spareWidth() / 2);
        for (std::size_t i = 0; i < texts.size(); ++i) {
            if (texts[i].isEmpty()) continue;

            const bool hasDecided = i == candidacy.decidingField;
            if (hasDecided) {
                const QRectF box(line.left() - 3, line.top() + 1, widthOf(texts[i], m_small) + 6, line.height() - 2);
                ui::drawRoundedRect(m_p, QPen(m_theme.accent, 1.3), m_theme.selectionBackground, box, 4);
            }

            write(line, texts[i], m_small, hasDecided ? m_theme.text : m_theme.mutedText);
            line.setLeft(line.left() + gap - Gap);
        }
    }

    void paintWarning() {
        const QPointF corner = m_box.topRight() + QPointF(-2, 2);
        ui::drawCircle(m_p, Qt::NoPen, m_theme.surface, corner, 8);
        ui::paintIcon(m_p, ui::Icon::Warning, boxAround(corner, {15, 15}), m_theme.statusError);
    }

    QPainter& m_p;
    const NodeItem& m_node;
    const QRectF m_box;
    const bool m_isCompact;
    const bool m_isNarrow;
    const bool m_isInColumn;
    const Theme& m_theme;
    const QFont m_small = stageFont();
    const QFont m_bold = stageFont(StageTextSize + 1, true);
};

}  // namespace

QFont stageFont(int size, bool isBold) {
    QFont font = QApplication::font();
    font.setPixelSize(size);
    font.setBold(isBold);
    return font;
}

void paintNodeCard(QPainter& p, const NodeItem& node, const TopologyLayout& layout, const Theme& theme) {
    NodeCardPainter(p, node, layout, theme).paint();
}

void paintCrown(QPainter& p, const QRectF& box, const QColor& color) {
    const QPointF base(box.center().x(), box.bottom());
    const qreal w = box.width() / 2;
    const qreal h = box.height();
    ui::drawPolygon(p, Qt::NoPen, color,
                    QPolygonF{base + QPointF(-w, 0), base + QPointF(-w, -h * 0.8), base + QPointF(-w * 0.45, -h * 0.42),
                              base + QPointF(0, -h), base + QPointF(w * 0.45, -h * 0.42), base + QPointF(w, -h * 0.8),
                              base + QPointF(w, 0)});
}

}  // namespace qs::views
