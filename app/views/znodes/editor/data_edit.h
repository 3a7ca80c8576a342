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
    void putBytes(const std::string& bytes, DataView view);
    void showDraft(const DataDraft& draft);
    DataDraft draft() const;
    /// Notes that the text as it stands now was saved as these bytes. Requires: bytes() == bytes.
    void noteSaved(const std::string& bytes);

    DataView view() const { return origin().view; }
    /// Whether JSON can be shown with one value a line, or is.
    bool canFormat() const { return origin().canFormat; }
    /// False: long text has changed, and was not converted yet. bytes() takes its time then.
    bool isSettled() const { return m_isSettled; }
    void settle() const;
    /// The bytes that the text stands for; nullopt: the text is not hex, as it should be.
    const std::optional<std::string>& bytes() const;
    /// False: long text is new or has changed, and was not checked yet. mistake() takes its time then.
    bool isChecked() const { return m_checked.has_value(); }
    /// The first mistake in the text.
    std::optional<FormatProblem> mistake() const;
    /// The text as formattedXml() gives it; empty: it is no XML, or not isChecked().
    QString formatted() const { return m_checked ? m_checked->formatted : QString(); }

signals:
    /// The user has changed the text.
    void changed();
    /// Long text isSettled() and isChecked() by now.
    void checked();

private:
    struct Origin {
        DataView view;
        std::string bytes;
        bool canFormat = false;
    };
    struct Settled {
        QString text;
        std::optional<std::string> bytes;
    };
    struct Checked {
        std::optional<FormatProblem> mistake;
        QString formatted;
    };
    static Checked validateText(const QString& text, DataView view);
    /// Converts and checks short text at once, and long text after `pauseMs`.
    void convertSoon(int pauseMs);
    void convertAside();
    void unsettle();
    static Origin originOf(const std::string& bytes, DataView view);
    const Origin& origin() const { return m_origins.at(m_mark); }
    void begin(const QString& text, Origin origin);
    void take(const QString& text, const std::optional<std::string>& bytes);
    void onText();

    std::map<int, Origin> m_origins{{0, {}}};  ///< by LongLineEdit::mark() of the text
    int m_mark = 0;
    int m_lastMark = 0;
    QTimer m_pause;
    mutable bool m_isSettled = true;
    mutable Settled m_settled{{}, std::string()};     ///< the text and what it stands for, if m_isSettled
    std::optional<Checked> m_checked{std::in_place};  ///< Invariant: none unless m_isSettled
    QFutureWatcher<std::pair<Settled, Checked>> m_aside;
    bool m_isAsideValid = false;  ///< m_aside converts the text as it stands now
};

}  // namespace qs::app
