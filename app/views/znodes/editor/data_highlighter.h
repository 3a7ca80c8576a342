// Colors JSON and XML in a LongLineEdit. It tolerates malformed text, because the user may be in the middle of an edit.
#pragma once

#include <QSyntaxHighlighter>

#include "app/ui/widgets/long_line_edit.h"
#include "app/views/znodes/editor/data_format.h"

namespace qs::views {

class DataHighlighter : public QSyntaxHighlighter {
    Q_OBJECT
public:
    /// The highlighter belongs to the editor's document.
    explicit DataHighlighter(ui::LongLineEdit& editor);

    /// Text and Hex have no colors. Also picks up a change of the editor's palette.
    void setDataFormat(DataFormat format);

protected:
    void highlightBlock(const QString& text) override;

private:
    /// Each function colors the token at `start` in the given block state, updates that state, and returns its end.
    qsizetype scanJson(const QString& text, qsizetype start, int& state);
    qsizetype scanXml(const QString& text, qsizetype start, int& state);
    qsizetype color(qsizetype start, qsizetype end, const QColor& foreground);

    ui::LongLineEdit& m_editor;
    DataFormat m_format = DataFormat::Text;
    QColor m_nameColor;
    QColor m_stringColor;
    QColor m_literalColor;
    QColor m_commentColor;
};

}  // namespace qs::views
