// Frameless tabs. The current tab is bold and underlined. A tab can have a badge for items that need attention.
#pragma once

#include <QTabBar>

#include "app/gui/ui/style/fonts.h"

namespace qs::ui {

class FlatTabBar : public QTabBar {
public:
    static constexpr int Height = 44;  ///< Unscaled pixels.

    /// `padding` is the unscaled space on each side of a title. A narrow bar reduces it, and then the font.
    FlatTabBar(FontSize fontSize, int padding, QWidget* parent);

    /// Shows `number` at the corner of the tab, or nothing if it is 0. The tab keeps its size.
    void setBadge(int index, int number);

protected:
    QSize tabSizeHint(int index) const override;
    QSize minimumTabSizeHint(int index) const override;
    void paintEvent(QPaintEvent* event) override;

private:
    int titleWidth(int index, FontSize size) const;
    /// Returns the font size at which every title fits in its tab.
    FontSize fittingFontSize() const;
    int badge(int index) const { return tabData(index).toInt(); }

    const FontSize m_fontSize;
    const int m_padding;
};

}  // namespace qs::ui
