// A button at least 44 pixels high, or 32 where room is scarce: an optional icon, a text, and at the right an optional
// note in smaller type. If the button is higher, there is room for a picture above the text. A text without enough room
// is cut in the middle and shown as the tooltip.
#pragma once

#include <QPushButton>
#include <optional>

#include "app/ui/style/icons.h"

namespace qs::app {

class PageButton : public QPushButton {
    Q_OBJECT
public:
    /// `words`: plain text; an & is an &, and makes no shortcut.
    explicit PageButton(const QString& plainText, QWidget* parent = nullptr);

    QString plainText() const;
    void setPlainText(const QString& plainText);
    void setLineIcon(Icon icon);
    /// With a note the text stands at the left, without one in the middle.
    void setNote(const QString& note);
    QString note() const { return m_note; }
    /// `primary`: while it is enabled, the button is filled with the accent, as the one that leads on.
    void setPrimary(bool primary);
    /// `low`: the button is 32 pixels high.
    void setCompact(bool compact);
    bool isElided() const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    /// Draws what stands above the text.
    virtual void paintIllustration(QPainter& /*painter*/, const QRectF& /*area*/) const {}

private:
    int nonTextWidth() const;
    int availableTextWidth() const;
    int baseHeight() const;

    std::optional<Icon> m_icon;
    QString m_note;
    bool m_primary = false;
    bool m_compact = false;
};

}  // namespace qs::app
