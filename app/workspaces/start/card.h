// Area with a frame, a heading with an icon, and one line that says what it is for. At the right of both there is room
// for buttons.
#pragma once

#include <QVBoxLayout>
#include <QWidget>

#include "app/ui/style/icons.h"
#include "app/ui/style/type.h"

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
    QLabel& aside() { return *m_aside; }
    /// Adds a widget at the right of the heading and of the line below it.
    void addBeside(QWidget* widget);
    /// Shows another line below the heading.
    void setDescription(const QString& description);
    /// `below`: padding at the lower edge.
    void setPadding(int pixels, int below);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Icon m_icon;
    QVBoxLayout* m_column;
    QHBoxLayout* m_head;  ///< heading and words, and at their right what was added
    QLabel* m_title;
    QLabel* m_aside;
    QLabel* m_description;
};

/// A label of one line in muted colour.
QLabel* mutedLabel(const QString& text, Type size, QWidget* parent);

}  // namespace qs::app
