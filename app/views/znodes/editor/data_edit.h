// A text editor for bytes. It knows the way in which the bytes are shown, and gives the bytes that the text stands for.
// Undo brings an earlier text back together with its view. Long text is converted and checked in a pause of the typing,
// on another thread, since that takes longer than a key may take.
#pragma once

#include <QFutureWatcher>
#include <QTimer>
#include <map>
#include <optional>
#include <string>

#include "app/ui/widgets/long_line_edit.h"
#include "app/views/znodes/editor/data_format.h"

namespace qs::app {

class DataEdit : public LongLineEdit {
    Q_OBJECT
public:
    explicit DataEdit(QWidget* parent = nullptr);

    /// Shows the bytes. Requires: shownText() takes them in this view.
    void showBytes(const std::string& bytes, DataView view);
    /// The same as an edit that the user can undo. Emits changed().
    void editBytes(const std::string& bytes, DataView view);
    void showDraft(const DataDraft& draft);
    DataDraft draft() const;
    /// Notes that the text as it stands now was saved as these bytes. Requires: bytes() == bytes.
    void markSaved(const std::string& bytes);

    DataView view() const { return origin().view; }
    /// Whether JSON can be shown with one value a line, or is.
    bool canFormat() const { return origin().canFormat; }
    /// False: long text has changed, and was not converted yet. bytes() takes its time then.
    bool isConverted() const { return m_isConverted; }
    void convertNow() const;
    /// The bytes that the text stands for; nullopt: the text is not hex, as it should be.
    const std::optional<std::string>& bytes() const;
    /// False: long text is new or has changed, and was not checked yet. syntaxError() takes its time then.
    bool isValidated() const { return m_validation.has_value(); }
    /// The first mistake in the text.
    std::optional<SyntaxError> syntaxError() const;
    /// The text as formattedXml() gives it; empty: it is no XML, or not isValidated().
    QString formatted() const { return m_validation ? m_validation->formatted : QString(); }

signals:
    /// The user has changed the text.
    void changed();
    /// Long text isConverted() and isValidated() by now.
    void validated();

private:
    struct Origin {
        DataView view;
        std::string bytes;
        bool canFormat = false;
    };
    struct Conversion {
        QString text;
        std::optional<std::string> bytes;
    };
    struct Validation {
        std::optional<SyntaxError> syntaxError;
        QString formatted;
    };
    static Validation validateText(const QString& text, DataView view);
    /// Converts and checks short text at once, and long text after `delayMs`.
    void scheduleConversion(int delayMs);
    void convertAsync();
    void invalidate();
    static Origin originOf(const std::string& bytes, DataView view);
    const Origin& origin() const { return m_origins.at(m_tag); }
    void resetText(const QString& text, Origin origin);
    void setConverted(const QString& text, const std::optional<std::string>& bytes);
    void onTextChanged();

    std::map<int, Origin> m_origins{{0, {}}};  ///< by LongLineEdit::mark() of the text
    int m_tag = 0;
    int m_lastTag = 0;
    QTimer m_debounceTimer;
    mutable bool m_isConverted = true;
    mutable Conversion m_conversion{{}, std::string()};     ///< the text and what it stands for, if m_isConverted
    std::optional<Validation> m_validation{std::in_place};  ///< Invariant: none unless m_isConverted
    QFutureWatcher<std::pair<Conversion, Validation>> m_asyncConversion;
    bool m_isAsyncConversionCurrent = false;  ///< m_asyncConversion converts the text as it stands now
};

}  // namespace qs::app
