// Editor for the data of one znode as text, JSON, XML or hex, with further views to read. Saving goes through
// saveRequested(), with the version that the user's text began from. If the znode changes meanwhile, the editor keeps
// the text and offers a merge; if it is deleted, to create it again.
#pragma once

#include <QElapsedTimer>
#include <QWidget>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/views/znodes/editor/data_edit.h"
#include "app/views/znodes/editor/data_reading.h"
#include "engine/zookeeper/tree/tree.h"

class QComboBox;
class QLabel;
class QPushButton;
class QStackedWidget;
class QToolButton;

namespace qs::app {

class FindBar;

class ZnodeEditor : public QWidget {
    Q_OBJECT
public:
    explicit ZnodeEditor(QWidget* parent = nullptr);

    /// Shows `znode`, the present state of `path`; null: the znode is gone. Unsaved text is kept, also while another
    /// path is shown or the text is on its way.
    void setZnode(const std::string& path, const tree::Znode* znode);
    /// Notes the ACL of a znode for createRequested(). setZnode() does so itself if its znode has one.
    void noteAcl(const std::string& path, const tree::AclList& acl);
    /// Shows the unsaved text of a path whose znode cannot be read at present. Requires: it is among unsaved().
    void showUnsavedText(const std::string& path);
    /// Shows a state of the past, to be read only. Unsaved text waits until setZnode() shows the path again.
    void setPastZnode(const std::string& path, const tree::Znode* znode);
    /// Takes over the unsaved texts of an editor that is about to be deleted.
    void takeDraftsOf(ZnodeEditor& before);
    /// The znode `from` now is `to`, with all znodes below it: unsaved text goes with them.
    void moveTexts(const std::string& from, const std::string& to);
    /// Shows that no znode is chosen. Unsaved text is lost.
    void clear();
    /// Takes the answer to saveRequested() or createRequested(), with the same arguments. `problem`: reason that the
    /// save was refused, or if not `isKnown`, that its outcome is unknown; the text counts as unsaved again, and the
    /// reason is shown. Empty: the bytes are saved.
    void answered(const std::string& path, const std::string& bytes, const QString& problem, bool isKnown = true);
    /// `why`: reason that nothing can be written, as a sentence; empty: writing is possible.
    void setReadOnly(const QString& why);
    /// `why`: what a save has to wait for now, as a sentence; empty: it is sent at once.
    void setWait(const QString& why);
    /// The first of these words is selected in the data that are loaded next.
    void setSought(const QStringList& words) { m_sought = words; }

    const std::string& path() const { return m_path; }
    /// Whether the text differs from the data that it began from. True also of long text that was typed just now and
    /// has not been compared yet.
    bool isDirty() const;
    /// Whether the text is dirty, or has the keyboard and so may be dirty with the next key.
    bool isInUse() const { return isDirty() || (m_base && m_text->hasFocus()); }
    /// The znodes whose text is not known to be saved; isDirty() decides about the shown one.
    std::vector<std::string> unsaved() const;
    /// The same for pathsInWords(), after long text was compared.
    std::vector<std::string> unsavedNow() const;
    bool canEdit() const { return m_base && m_latest && !m_isPast && m_readOnly.isEmpty(); }
    bool canSave() const;

public slots:
    void save();
    /// Replaces the text by these bytes, as if the user had typed them. Requires: canEdit().
    void putBytes(const std::string& bytes);
    /// Like putBytes(), but asks first if that would replace unsaved text. Does nothing unless the data can be edited.
    void offerBytes(const std::string& bytes);
    /// Opens the MergeDialog. Requires: the znode changed while there was unsaved text.
    void openMerge();

signals:
    /// `version` and `created` (czxid) are those of the znode that the text began from.
    void saveRequested(const std::string& path, const std::string& bytes, std::int32_t version, qs::Zxid created);
    /// The znode was deleted, and the user wants it back with this text. `acl`: the text of its last ACL; empty: it
    /// was open to all.
    void createRequested(const std::string& path, const std::string& bytes, const std::string& acl);
    /// A sentence about a znode that is not shown any more.
    void said(const QString& sentence);
    void stateChanged();

protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Draft {
        tree::Znode base;
        std::optional<std::string> saving;
        std::optional<std::string> next;
        DataEdit::Draft text;
    };
    struct HeldSave {
        std::string path;
        std::string bytes;
        tree::Znode base;
    };
    enum class Offer { None, Merge, Create, Discard };
    /// Index in the box of formats of the first Reading. The formats in which data can be edited stand before it.
    static constexpr int FirstReading = 4;

    void makeHead();
    QWidget* makeNotice();
    void layOut();
    void connectAll();
    void onText();
    void followText();
    void load(const tree::Znode& znode);
    bool showBeginning(const tree::Znode& znode);
    void showAll();
    LongLineEdit& shownEdit() const;
    void openFind();
    void findFrom(int position);
    void askToDiscardText(const QString& words, const std::function<void()>& then);
    void refresh(const tree::Znode& znode);
    void takeSaved(const tree::Znode& znode);
    void keepDraft();
    bool takeDraft(const tree::Znode* znode);
    void showAgain();
    void showGone();
    DataView viewFor(const std::string& bytes, std::optional<DataFormat> wanted = {}) const;
    /// Shows the bytes for reading only, if `choice`, an index in the box of formats, is such a view of them. False: it
    /// is not, and nothing changes.
    bool showReading(const std::string& bytes, int choice);
    void showUnpacked();
    void changeFormat();
    void refuseFormat(const QString& why);
    void changePretty(bool on);
    void refreshState();
    void showFormat();
    void showProblem();
    void goToProblem();
    void showPretty();
    void say(const QString& notice, Offer offer = Offer::None);
    void saySent();
    void sayChanged();
    bool isAnother() const;
    void createAgain();
    std::size_t length() const;
    bool isTooLong() const;
    /// The reason that `theirs` is no longer the state of the znode, as a sentence; empty: it still is.
    QString whyOutdated(const tree::Znode& theirs) const;
    bool isHeldBackAsBroken();
    void warnOfMistake();
    void holdSave(const std::string& bytes);
    void releaseSave();
    void saveAgainst(const std::string& bytes, const tree::Znode& base);

    std::string m_path;
    std::optional<tree::Znode> m_base;     ///< the znode that the user's text began from
    std::optional<tree::Znode> m_latest;   ///< the znode as the replica holds it now; none: it is gone
    std::optional<tree::Znode> m_glanced;  ///< a znode whose data are shown only in part. Invariant: none if m_base
    std::optional<std::string> m_saving;   ///< data that was sent and is not yet seen in the tree
    std::optional<std::string> m_next;     ///< data to be saved as soon as m_saving is
    bool m_isPast = false;                 ///< see setPastZnode()
    bool m_isSaved = false;                ///< the notice says so
    bool m_isSent = false;                 ///< the notice says that the text was sent
    bool m_mayBreak = false;               ///< the user was told that the text is no longer JSON or XML
    QElapsedTimer m_warned;                ///< time since then
    QString m_wait;                        ///< see setWait()
    QString m_readOnly;
    QStringList m_sought;              ///< see setSought()
    std::optional<Reading> m_reading;  ///< the way in which the data can be read, in place of the text
    std::optional<HeldSave> m_held;    ///< a save that counts as sent, and waits for m_isBroken
    QFutureWatcher<bool> m_isBroken;
    QFutureWatcher<std::optional<QString>> m_unpacking;
    bool m_isUnpacking = false;                   ///< m_unpacking works for the last showReading()
    std::map<std::string, int> m_formats;         ///< choices of the user in the box of formats, by path
    std::map<std::string, tree::AclList> m_acls;  ///< the last ACLs of the znodes shown, unless they were open
    bool m_prettyJson = true;                     ///< JSON is to be shown formatted
    bool m_prettyXml = false;
    std::map<std::string, Draft> m_drafts;  ///< text not known to be saved of znodes not shown, by path

    QLabel* m_empty;
    QComboBox* m_formatBox;
    QToolButton* m_pretty;
    QPushButton* m_save;
    QWidget* m_noticeBar;
    QLabel* m_notice;
    QPushButton* m_merge;
    QPushButton* m_theirs;
    QPushButton* m_create;
    QPushButton* m_discard;
    FindBar* m_find = nullptr;  ///< made when it is first needed
    QStackedWidget* m_stack;
    DataEdit* m_text;
    LongLineEdit* m_prettyText;  ///< shows what cannot be edited
    QLabel* m_problem;
};

}  // namespace qs::app
