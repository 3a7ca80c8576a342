// Shows a znode's data as editable text, JSON, XML or hex, or in a read-only format such as a hex dump. Provides the
// format and encoding selectors, syntax messages and the find bar. Versions and saving are handled by the owner.
#pragma once

#include <QWidget>
#include <map>
#include <optional>
#include <string>

#include "app/views/znodes/editor/read_only_format.h"
#include "app/views/znodes/editor/znode_data_edit.h"

class QComboBox;
class QLabel;
class QStackedWidget;
class QToolButton;

namespace qs::views {

class DataHighlighter;
class FindBar;

class DataPane : public QWidget {
    Q_OBJECT
public:
    /// Places `button` beside the format selector and `notice` above the text, and takes ownership of both.
    DataPane(QWidget* button, QWidget* notice, QWidget* parent = nullptr);

    ZnodeDataEdit& editor() const { return *m_text; }
    /// Returns true if the data is too large for a write request to the current path.
    bool exceedsSizeLimit() const;

    /// Clears the pane and sets the path of the znode to be shown next.
    void reset(const std::string& path);
    /// Shows `bytes` in the format that the user selected for this path, or else in the most suitable format.
    void load(const std::string& bytes);
    void showDraft(const DataDraft& draft);
    /// Replaces the text as an edit that can be undone.
    void editBytes(const std::string& bytes);
    /// Shows only the start of the znode's data, or of `draft` if it is not null. Loading a large value takes too long
    /// while the user steps through a list of znodes.
    void showPreview(const tree::Znode& znode, const DataDraft* draft);
    /// Returns the znode that is shown as a preview.
    const std::optional<tree::Znode>& previewedZnode() const { return m_previewed; }
    void setPreviewedZnode(std::optional<tree::Znode> znode) { m_previewed = std::move(znode); }
    /// Updates the controls. Call this after changing the text, the format or the preview.
    void refresh(bool canChangeFormat);

    void setSearchTerms(const QStringList& terms) { m_searchTerms = terms; }
    /// Selects the first match of the search terms, and then clears the terms.
    void selectSearchTerms();
    void takeFormatsFrom(DataPane& other) {
        m_formats = std::move(other.m_formats);
        m_encodings = std::move(other.m_encodings);
    }

signals:
    /// Emitted when the display format changes. The owner must then call refresh().
    void formatChanged();
    void formatRejected(const QString& reason);
    /// Emitted to request the full data in place of the preview.
    void fullDataRequested();
    /// Emitted when the user presses a printable key, even if the text is read-only.
    void characterTyped();

protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    /// The index of the first ReadOnlyFormat in the format selector. The editable formats precede it.
    static constexpr int FirstReadOnlyFormat = 4;

    DataDisplayOptions viewFor(const std::string& bytes, std::optional<DataFormat> wanted = {}) const;
    /// Shows `bytes` read-only if `choice`, an index in the format selector, is a ReadOnlyFormat that applies to them.
    /// Otherwise, returns false and changes nothing.
    bool showReadOnlyFormat(const std::string& bytes, int choice);
    void changeFormat();
    void showEncodingMenu();
    void changeEncoding(const QByteArray& encoding);
    QString invalidTextReason() const;
    void rejectFormat(const QString& reason);
    void changePretty(bool on);
    void showFormat();
    void showProblem();
    void showPretty();
    void goToProblem();
    ui::LongLineEdit& currentEditor() const;
    void openFind();
    void findFrom(int position);

    std::string m_path;
    std::optional<tree::Znode> m_previewed;
    std::optional<ReadOnlyFormat>
        m_readOnlyFormat;                  ///< The read-only format that is shown instead of the editable text.
    std::map<std::string, int> m_formats;  ///< The user's choice in the format selector for each path.
    std::map<std::string, QByteArray> m_encodings;  ///< The encoding that the user has chosen for each path.
    bool m_prettyJson = true;
    bool m_prettyXml = false;
    QStringList m_searchTerms;

    QComboBox* m_formatBox;
    QToolButton* m_encoding;
    QToolButton* m_pretty;
    FindBar* m_find = nullptr;  ///< Created on first use.
    QStackedWidget* m_stack;
    ZnodeDataEdit* m_text;
    ui::LongLineEdit* m_prettyText;  ///< Shows previews, pretty-printed XML and read-only formats.
    QLabel* m_problem;
    DataHighlighter* m_textColors;
    DataHighlighter* m_prettyTextColors;
};

}  // namespace qs::views
