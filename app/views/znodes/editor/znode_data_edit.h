// A text editor for binary data. It tracks the display format and converts the text back to bytes. Undo restores an
// earlier text together with its format. Long text is converted and validated on another thread once typing pauses, to
// avoid blocking the UI.
#pragma once

#include <QFutureWatcher>
#include <map>
#include <optional>
#include <string>

#include "app/ui/widgets/long_line_edit.h"
#include "app/ui/widgets/single_shot_timer.h"
#include "app/views/znodes/editor/data_format.h"

namespace qs::views {

class ZnodeDataEdit : public ui::LongLineEdit {
    Q_OBJECT
public:
    explicit ZnodeDataEdit(QWidget* parent = nullptr);

    /// Shows `bytes` with the display options `view`. The bytes must meet the requirements of toDisplayText().
    void showBytes(const std::string& bytes, const DataDisplayOptions& view);
    /// Like showBytes(), but undoable. Emits changed().
    void editBytes(const std::string& bytes, const DataDisplayOptions& view);
    void showDraft(const DataDraft& draft);
    DataDraft draft() const;
    /// Records that the current text has been saved. `bytes` must equal bytes().
    void markSaved(const std::string& bytes);

    DataDisplayOptions displayOptions() const { return origin().displayOptions; }
    /// Returns true if the text is JSON that is, or can be, pretty-printed.
    bool canPrettyPrint() const { return origin().canPrettyPrint; }
    /// Returns false while a change to long text is waiting to be converted. Calling bytes() is slow in that state.
    bool areBytesUpToDate() const { return m_isConverted; }
    void convertTextToBytes() const;
    /// Returns the bytes that the text represents, or nullopt if fromDisplayText() fails.
    const std::optional<std::string>& bytes() const;
    /// Returns false while long text is waiting to be validated. Calling syntaxError() is slow in that state.
    bool isValidated() const { return m_validation.has_value(); }
    /// Returns the first syntax error in the text.
    std::optional<SyntaxError> syntaxError() const;
    /// Returns the result of formattedXml(), or an empty string if the text is not XML or has not been validated.
    QString prettyXml() const { return m_validation ? m_validation->prettyXml : QString(); }

signals:
    /// Emitted when the user changes the text.
    void changed();
    /// Emitted when long text has been converted and validated.
    void validated();

private:
    struct Origin {
        DataDisplayOptions displayOptions;
        std::string bytes;
        bool canPrettyPrint = false;
    };
    struct Conversion {
        QString text;
        std::optional<std::string> bytes;
    };
    struct Validation {
        std::optional<SyntaxError> syntaxError;
        QString prettyXml;
    };
    static Validation validateText(const QString& text, const DataDisplayOptions& view);
    /// Converts and validates short text immediately, and long text after `delayMs`.
    void scheduleConversion(int delayMs);
    void convertAsync();
    void invalidate();
    static Origin originOf(const std::string& bytes, const DataDisplayOptions& view);
    const Origin& origin() const { return m_origins.at(m_tag); }
    void resetText(const QString& text, Origin origin);
    void setConverted(const QString& text, const std::optional<std::string>& bytes);
    void onTextChanged();

    /// The original bytes and display options of each text in the undo history, keyed by LongLineEdit::tag().
    std::map<int, Origin> m_origins{{0, {}}};
    int m_tag = 0;
    int m_lastTag = 0;
    ui::SingleShotTimer m_debounceTimer{this, &ZnodeDataEdit::convertAsync};
    mutable bool m_isConverted = true;
    mutable Conversion m_conversion{{}, std::string()};  ///< The text and its bytes. Valid if m_isConverted is true.
    /// The result of the syntax check, or nullopt if the check is pending. Always nullopt while m_isConverted is false.
    std::optional<Validation> m_validation{std::in_place};
    QFutureWatcher<std::pair<Conversion, Validation>> m_asyncConversion;
    bool m_isAsyncConversionCurrent = false;  ///< True if m_asyncConversion is working on the current text.
};

}  // namespace qs::views
