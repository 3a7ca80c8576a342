// A framed area with an icon, a title and a one-line description. Buttons can be added to the right of the header.
#pragma once

#include <QVBoxLayout>
#include <QWidget>

#include "app/ui/style/fonts.h"
#include "app/ui/style/icons.h"

class QLabel;

namespace qs::app {

class StartPageCard : public QWidget {
    Q_OBJECT
public:
    /// Horizontal margin for the contents of the card's body. Lists omit this margin so that row highlights extend
    /// beyond the text.
    static constexpr int BodyInset = 12;

    StartPageCard(Icon icon, const QString& title, const QString& description, QWidget* parent = nullptr);

    /// Returns the layout below the header.
    QVBoxLayout& bodyLayout() { return *m_column; }
    /// Returns the label at the right end of the title row.
    QLabel& trailingLabel() { return *m_trailingLabel; }
    /// Adds a widget to the right of the title and description.
    void addHeaderWidget(QWidget* widget);
    void setDescription(const QString& description);
    /// Sets the padding in pixels. `pixels` applies to the top, left and right edges, and `bottom` to the bottom edge.
    void setPadding(int pixels, int bottom);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Icon m_icon;
    QVBoxLayout* m_column;
    QHBoxLayout* m_header;  ///< The title and description, followed by the header widgets.
    QLabel* m_title;
    QLabel* m_trailingLabel;
    QLabel* m_description;
};

/// Creates a single-line label in the muted color.
QLabel* mutedLabel(const QString& text, FontSize size, QWidget* parent);

}  // namespace qs::app
