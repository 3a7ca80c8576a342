// Paints a node as a card: a header with its number, role and epoch, its zxids, and the value of the displayed znode.
#include <QCoreApplication>
#include <algorithm>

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
        : m_p(p), m_node(node), m_box(nodeRect(layout, node.id)), m_scale(layout.scale), m_theme(theme) {}

    void paint() {
        paintFrame();
        paintHeader();
        if (m_node.candidacy) {
            paintCandidacy(*m_node.candidacy);
            if (!m_node.faultDescriptions.isEmpty()) return paintFaults(row(2));
        } else if (m_node.faultDescriptions.isEmpty()) {
            const QRectF rest = paintField(m_node.data.fields[0], row(0));
            if (m_node.data.isInferred) paintInferredMark(rest);
            paintField(m_node.data.fields[1], row(1));
        } else {
            paintFaults(row(0));
            paintField(m_node.data.fields[0], row(1));
        }
        paintValue(row(2));
    }

private:
    // The following lengths are in pixels at a font scale of 1.
    static constexpr qreal HeaderHeight = 25;
    static constexpr qreal RowHeight = 17;
    static constexpr qreal Padding = 10;
    static constexpr qreal FieldLabelWidth = 76;
    static constexpr qreal CornerRadius = 7;

    QRectF row(int number) const {
        return {m_box.left() + Padding * m_scale, m_box.top() + (HeaderHeight + 2 + RowHeight * number) * m_scale,
                m_box.width() - 2 * Padding * m_scale, RowHeight * m_scale};
    }

    static qreal widthOf(const QString& text, const QFont& font) { return QFontMetricsF(font).horizontalAdvance(text); }

    /// Draws the text at the left edge of `line`, and removes the used space from `line`.
    void write(QRectF& line, const QString& text, const QFont& font, const QColor& color,
               Qt::TextElideMode elision = Qt::ElideRight) {
        m_p.setFont(font);
        m_p.setPen(color);
        line.setLeft(line.left() + ui::drawTextLine(m_p, line, text, elision));
    }

    void paintFrame() {
        if (m_node.isSelected) {
            ui::drawRoundedRect(m_p, QPen(m_theme.accent, 2), m_theme.selectionBackground, m_box.adjusted(-5, -5, 5, 5),
                                CornerRadius + 4);
        }
        const QColor tint = m_node.isCrashed ? m_theme.statusError : roleTint(m_node, m_theme);
        const QPen outline = nodeOutlinePen(m_node, 26 * m_scale, m_theme);
        const std::size_t key = qHashMulti(0, tint.rgba(), m_theme.surface.rgba(), m_node.alive, outline.color().rgba(),
                                           outline.widthF(), outline.dashPattern());
        const qreal reach = outline.widthF() / 2;
        ui::paintCached(m_p, m_box.adjusted(-reach, -reach, reach, reach), key, [&](QPainter& p, const QRectF& outer) {
            const QRectF box = outer.adjusted(reach, reach, -reach, -reach);
            ui::drawRoundedRect(p, Qt::NoPen, tint, box, CornerRadius);
            if (m_node.alive || m_node.isCrashed) {
                const QRectF body = box.adjusted(0, HeaderHeight * m_scale, 0, 0);
                p.setBrush(m_theme.surface);
                p.drawRoundedRect(body, CornerRadius, CornerRadius);
                p.fillRect(body.adjusted(0, 0, 0, -CornerRadius), m_theme.surface);
                if (m_node.isCrashed) paintHatching(p, body.adjusted(1, 0, -1, -1), m_theme);
            }
            ui::drawRoundedRect(p, outline, Qt::NoBrush, box, CornerRadius);
        });
    }

    void paintHeader() {
        const QColor color = m_node.isCrashed ? m_theme.surface : roleColor(m_node, m_theme);
        QRectF line(m_box.left() + 6 * m_scale, m_box.top() + m_scale, m_box.width() - 14 * m_scale,
                    HeaderHeight * m_scale - m_scale);
        const auto takeSquare = [&](qreal side) {
            const QRectF out(line.left(), line.center().y() - side * m_scale / 2, side * m_scale, side * m_scale);
            line.setLeft(out.right() + 5 * m_scale);
            return out;
        };
        const QRectF badge = takeSquare(19);
        paintNodeBadge(m_p, badge, m_node.name, roleColor(m_node, m_theme), m_theme);
        if (m_node.isCrashed) ui::drawEllipse(m_p, QPen(color, 1.2), Qt::NoBrush, badge);
        write(line, m_node.roleText, ui::uiFont(ui::FontSize::Small, true), color);
        line.setLeft(line.left() + 5 * m_scale);
        if (m_node.frozen) {
            ui::paintIcon(m_p, ui::Icon::Freeze, takeSquare(14), color);
        } else if (m_node.isCrashed) {
            ui::paintIcon(m_p, ui::Icon::Close, takeSquare(14), color);
        } else if (m_node.role == trace::Role::Leading && line.width() >= 14 * m_scale) {
            paintCrown(m_p, takeSquare(14).adjusted(0, 2 * m_scale, 0, -2 * m_scale), color);
        }
        const QFont font = ui::uiFont(ui::FontSize::Small);
        QString detail = m_node.detailText;
        if (m_node.candidacy && m_node.role == trace::Role::Looking) {
            const NodeId candidate = m_node.candidacy->votesFor;
            const QRectF vote = badge.translated(line.right() - badge.right() + 2 * m_scale, 0);
            paintNodeBadge(m_p, vote, QString::number(candidate.value), candidateColor(candidate, m_theme), m_theme);
            line.setRight(vote.left() - 3 * m_scale);
            detail = tr("votes for");
        }
        const qreal width = widthOf(detail, font);
        if (width > line.width() + 5 * m_scale) return;
        line.setLeft(line.right() - width);
        write(line, detail, font, m_theme.mutedText);
    }

    void paintCandidacy(const model::Candidacy& candidacy) {
        constexpr std::array Shares{0.3, 0.46, 0.24};
        QRectF column = row(0) | row(1);
        if (m_node.data.path.isEmpty() && m_node.faultDescriptions.isEmpty())
            column.translate(0, RowHeight * m_scale / 2);
        for (std::size_t i = 0; i < Shares.size(); ++i) {
            column.setWidth(row(0).width() * Shares[i]);
            if (i == candidacy.decidingField)
                ui::drawRoundedRect(m_p, QPen(m_theme.accent, 1.4), m_theme.selectionBackground, column, 5);
            ui::drawText(m_p, ui::uiFont(ui::FontSize::Small), m_theme.mutedText, column.adjusted(0, m_scale, 0, 0),
                         Qt::AlignHCenter, candidacy.fields[i].label);
            const QFont font = ui::uiFont(ui::FontSize::Button, true);
            ui::drawText(m_p, font, m_theme.text, column, Qt::AlignHCenter | Qt::AlignBottom,
                         QFontMetricsF(font).elidedText(candidacy.fields[i].value, Qt::ElideMiddle, column.width()));
            column.moveLeft(column.right());
        }
    }

    /// Returns the unused part of `line`.
    QRectF paintField(const model::NodeCardData::Field& field, QRectF line) {
        QRectF label = line;
        write(label, field.label, ui::uiFont(ui::FontSize::Small), m_theme.mutedText);
        qreal labelWidth = FieldLabelWidth * m_scale;
        for (const model::NodeCardData::Field& each : m_node.data.fields)
            labelWidth = std::max(labelWidth, widthOf(each.label, ui::uiFont(ui::FontSize::Small)) + 8 * m_scale);
        line.setLeft(line.left() + labelWidth);
        QColor color = field.isCommitPoint ? m_theme.statusOk : m_theme.text;
        if (!m_node.alive) color = m_theme.mutedText;
        write(line, field.value, ui::uiFont(ui::FontSize::Small, true), color, Qt::ElideMiddle);
        return line;
    }

    void paintInferredMark(QRectF line) {
        QFont font = ui::uiFont(ui::FontSize::Small);
        font.setItalic(true);
        const QString mark = tr("inferred");
        const qreal width = widthOf(mark, font);
        if (width + 4 * m_scale > line.width()) return;

        line.setLeft(line.right() - width);
        write(line, mark, font, m_theme.mutedText);
    }

    void paintFaults(QRectF line) {
        const qreal side = 13 * m_scale;
        ui::paintIcon(m_p, ui::Icon::Warning, {line.left(), line.center().y() - side / 2, side, side},
                      m_theme.statusError);
        line.setLeft(line.left() + side + 4 * m_scale);
        write(line, m_node.faultDescriptions.join(u", "), ui::uiFont(ui::FontSize::Small), m_theme.statusError);
    }

    /// The value takes priority over the path if both do not fit.
    void paintValue(QRectF line) {
        const model::NodeCardData& data = m_node.data;
        if (data.path.isEmpty()) return;
        if (data.isValueNew) {
            ui::drawRoundedRect(m_p, Qt::NoPen, m_theme.okTint, line.adjusted(-4, 0, 4, 1), 3);
        }
        const bool exists = !data.value.isEmpty();
        const QFont plain = ui::uiFont(ui::FontSize::Small);
        const QFont valueFont = ui::uiFont(ui::FontSize::Small, exists);
        const QString value = exists ? QStringLiteral(" = ") + data.value : u' ' + tr("not found");
        const QColor color = exists && m_node.alive ? m_theme.text : m_theme.mutedText;
        QRectF path = line;
        path.setWidth(std::max(line.width() * 0.3, line.width() - widthOf(value, valueFont) - 1));
        write(path, data.path, plain, color, Qt::ElideLeft);
        line.setLeft(path.left());
        write(line, value, valueFont, color);
    }

    QPainter& m_p;
    const NodeItem& m_node;
    const QRectF m_box;
    const qreal m_scale;
    const Theme& m_theme;
};

}  // namespace

void paintNodeCard(QPainter& p, const NodeItem& node, const TopologyLayout& layout, const Theme& theme) {
    NodeCardPainter(p, node, layout, theme).paint();
}

}  // namespace qs::views
