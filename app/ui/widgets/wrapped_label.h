// Word-wrapped label that is never lower than its text needs at its width. In a column that scrolls, the layout would
// squeeze a plain QLabel to a single line.
#pragma once

#include "app/ui/widgets/label.h"

namespace qs::app {

class WrappedLabel : public Label {
public:
    explicit WrappedLabel(QWidget* parent = nullptr);
    /// Sets the text. Does nothing if the text is unchanged, because panels set the same text again and again.
    void setWrappedText(const QString& newText);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void updateMinimumHeight();
};

}  // namespace qs::app
