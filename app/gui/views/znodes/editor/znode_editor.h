// Editor for the data of one znode. It shows a ZnodeDocument in a DataPane and keeps the documents of other znodes that
// have unsaved text. If the znode changes during editing, the editor keeps the text and reports a conflict. If the
// znode is deleted, the editor offers to recreate it.
#pragma once

#include <QWidget>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/gui/views/znodes/editor/data_pane.h"
#include "app/gui/views/znodes/editor/editor_notice.h"
#include "app/gui/views/znodes/editor/znode_document.h"

class QLabel;
class QPushButton;

namespace qs::views {

class ZnodeEditor : public QWidget {
    Q_OBJECT
public:
    explicit ZnodeEditor(QWidget* parent = nullptr);

    /// Shows `znode`, the current state of `path`, or null if the znode is deleted. Never discards unsaved text.
    void setZnode(const std::string& path, const tree::Znode* znode);
    /// Remembers a znode's ACL, so that the znode can be recreated with the same ACL if it is deleted. setZnode() calls
    /// this automatically when the ACL is available.
    void recordAcl(const std::string& path, const tree::AclList& acl);
    /// Shows the unsaved text of a znode that cannot currently be read. `path` must be in unsavedPaths().
    void showUnsavedText(const std::string& path);
    /// Shows a historical state, read-only. Unsaved text is restored when setZnode() shows the path again.
    void setHistoricalZnode(const std::string& path, const tree::Znode* znode);
    /// Handles the response to saveRequested() or createRequested(). `problem` is an error message, or an empty string
    /// on success. After an error, the text counts as unsaved again. `isOutcomeKnown` is false if the write may have
    /// been applied.
    void handleResponse(const std::string& path, const std::string& bytes, const QString& problem,
                        bool isOutcomeKnown = true);
    /// Disables writes and uses `reason` as the explanation. An empty string enables writes.
    void setReadOnly(const QString& reason);
    /// Sets the explanation for why saves are delayed. An empty string means that they are sent immediately.
    void setSaveDelayReason(const QString& reason) { m_notice->setSaveDelayReason(reason); }
    /// Selects the first match of these terms in the data that is loaded next.
    void setSearchTerms(const QStringList& terms) { m_pane->setSearchTerms(terms); }

    void focusText() { m_text.setFocus(); }

    const std::string& path() const { return m_document.path(); }
    /// Returns true if the text differs from the data that was loaded.
    bool isDirty() const;
    /// Returns true if the text is dirty or has focus.
    bool isDirtyOrFocused() const { return isDirty() || (m_document.baseZnode() && m_text.hasFocus()); }
    /// Returns the paths whose text is not known to be saved. The shown path is included if isDirty().
    std::vector<std::string> unsavedPaths() const;
    /// Requires: `path` is in unsavedPaths().
    SaveState saveStateOf(const std::string& path) const;
    bool canEdit() const { return m_document.isOpen() && !m_isHistorical && m_readOnly.isEmpty(); }
    bool canSave() const;

public slots:
    void save();
    /// Replaces the text with `bytes` as if the user had typed them. Requires canEdit().
    void editBytes(const std::string& bytes);
    /// Like editBytes(), but asks before replacing unsaved text. Does nothing if the data cannot be edited.
    void editBytesWithConfirmation(const std::string& bytes);

signals:
    /// Emitted to request a conditional write of `bytes`. `version` and `czxid` identify the znode version that the
    /// user edited.
    void saveRequested(const std::string& path, const std::string& bytes, std::int32_t version, qs::Zxid czxid);
    /// Requests that a deleted znode be recreated. `acl` is its last known ACL, or empty for the open ACL.
    void createRequested(const std::string& path, const std::string& bytes, const std::string& acl);
    void stateChanged();

private:
    using Offer = EditorNotice::OfferedAction;

    /// Starts an empty document for `path`. Discards the text unless storeDraft() was called first.
    void reset(std::string path);
    void storeDraft();
    /// Shows the stored text of the current path. Returns false if there is none.
    bool restoreDraft(const tree::Znode* znode);
    /// Discards the shown text and reloads the current path, with its stored text if there is any.
    void reload();
    void load(const tree::Znode& znode);
    void applyUpdate(const tree::Znode& znode);
    /// A znode is not recreated with a masked ACL, which would lock its users out, or if its ACL is unknown.
    Offer offerAfterDeletion() const;
    void showDeleted();
    void showConflict();
    void onTextChanged();
    void refreshState();

    /// Returns true if the text is well formed, or if the user has been warned. Otherwise shows the warning.
    bool confirmSyntax();
    void send(const ZnodeDocument::SaveRequest& save);
    void recreate();
    void compareWithLatest();
    void overwriteLatest();
    /// Calls `onConfirmed` if the user confirms and the same znode is still shown.
    void confirmDiscard(const QString& consequence, const std::function<void()>& onConfirmed);

    ZnodeDocument m_document;
    /// The documents of other znodes whose edits are not known to be saved, keyed by path.
    std::map<std::string, ZnodeDocument> m_drafts;
    /// The last known ACL of each znode that has been shown.
    std::map<std::string, tree::AclList> m_acls;
    bool m_isHistorical = false;  ///< True if the editor shows a read-only state from an earlier time.
    QString m_readOnly;

    QLabel* m_empty;
    QPushButton* m_save;
    EditorNotice* m_notice;
    DataPane* m_pane;
    ZnodeDataEdit& m_text;
};

}  // namespace qs::views
