// Area with a frame, a heading with an icon, and one line that says what it is for. At the right of both there is room
// for buttons.
#pragma once

#include <QVBoxLayout>
#include <QWidget>

#include "app/ui/style/fonts.h"
#include "app/ui/style/icons.h"

class QLabel;

namespace qs::app {

class Card : public QWidget {
    Q_OBJECT
public:
    /// Margin at both sides of what stands in the body. A list has none, so that the marks of its rows reach further
    /// out than their texts.
    static constexpr int Inset = 12;

    Card(Icon icon, const QString& title, const QString& description, QWidget* parent = nullptr);

    /// The layout below the heading.
    QVBoxLayout& body() { return *m_column; }
    /// Text at the right end of the heading.
    QLabel& trailingLabel() { return *m_trailingLabel; }
    /// Adds a widget at the right of the heading and of the line below it.
    void addHeaderWidget(QWidget* widget);
    /// Shows another line below the heading.
    void setDescription(const QString& description);
    /// `below`: padding at the lower edge.
    void setPadding(int pixels, int bottom);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Icon m_icon;
    QVBoxLayout* m_column;
    QHBoxLayout* m_header;  ///< heading and words, and at their right what was added
    QLabel* m_title;
    QLabel* m_trailingLabel;
    QLabel* m_description;
};

/// A label of one line in muted colour.
QLabel* mutedLabel(const QString& text, FontSize size, QWidget* parent);

}  // namespace qs::app
