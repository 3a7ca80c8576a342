// A word-wrapped label that is always tall enough for its text. In a scrolling column, the layout would squeeze a plain
// QLabel to a single line.
#pragma once

#include "app/gui/ui/widgets/label.h"

namespace qs::ui {

class WrappedLabel : public Label {
public:
    explicit WrappedLabel(QWidget* parent = nullptr);
    /// Sets the text. Does nothing if it is unchanged, because panels set the same text on every refresh.
    void setWrappedText(const QString& newText);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void updateMinimumHeight();
};

}  // namespace qs::ui
