// A text editor for binary data. It tracks the display format and converts the text back to bytes. Undo restores an
// earlier text together with its format. A text that is too long for Qt to edit is shown in chunks, for reading only.
#pragma once

#include <QPlainTextEdit>
#include <map>
#include <optional>
#include <string>

#include "app/gui/views/znodes/editor/data_format.h"

namespace qs::views {

class ZnodeDataEdit : public QPlainTextEdit {
    Q_OBJECT
public:
    explicit ZnodeDataEdit(QWidget* parent = nullptr);

    /// Shows `bytes` with the display options `view`. The bytes must meet the requirements of toDisplayText().
    void showBytes(const std::string& bytes, const DataDisplayOptions& view);
    /// Like showBytes(), but undoable. Emits changed().
    void editBytes(const std::string& bytes, const DataDisplayOptions& view);
    /// Replaces the text and clears the undo history. If the text is unchanged, the cursor and the history remain.
    void showDraft(const DataDraft& draft);
    /// Use the draft's text instead of toPlainText(), which contains the breaks between chunks.
    const DataDraft& draft() const { return m_states.at(m_tag).draft; }
    /// Records that the current text has been saved. `bytes` must equal bytes().
    void markSaved(const std::string& bytes) { m_states[m_tag].draft.originalBytes = bytes; }

    DataDisplayOptions displayOptions() const { return draft().displayOptions; }
    /// Returns the bytes that the text represents, or nullopt if fromDisplayText() fails.
    const std::optional<std::string>& bytes() const { return draft().bytes; }
    const std::optional<SyntaxError>& syntaxError() const { return m_states.at(m_tag).syntaxError; }
    /// Returns true if the text is JSON that is, or can be, pretty-printed.
    bool canPrettyPrint() const { return m_states.at(m_tag).canPrettyPrint; }
    bool isTooLong() const { return m_states.at(m_tag).isTooLong; }
    /// Explains why the text cannot be edited, or returns an empty string. If there is a reason, the owner must call
    /// setReadOnly().
    QString readOnlyReason() const;

    /// Selects the first case-insensitive match of any of `terms` at or after `position`, wrapping around. Returns
    /// false if there is no match.
    bool selectNextMatch(const QStringList& terms, int position);

signals:
    /// Emitted when the user changes the text.
    void changed();

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void insertFromMimeData(const QMimeData* source) override;

private:
    struct State {
        DataDraft draft;
        bool isTooLong = false;  ///< The document contains the chunks of the text. See ui::splitIntoChunks().
        bool canPrettyPrint = false;
        std::optional<SyntaxError> syntaxError;
    };

    /// Like showDraft(), but undoable. Emits changed().
    void editDraft(const DataDraft& draft);
    /// Records whether `text` is too long, and returns what the document must contain for it.
    QString prepareText(const QString& text);
    void setDraft(const DataDraft& draft);
    DataDraft draftWithText(const QString& text) const;
    void onTextChanged();

    /// The state of each text in the undo history. The key is a tag that is stored in the format of the text's blocks.
    std::map<int, State> m_states;
    int m_tag = 0;
};

}  // namespace qs::views
