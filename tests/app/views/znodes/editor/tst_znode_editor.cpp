// Tests the znode editor with real key strokes: saving against a version, and the merge after another client has
// changed the znode.
#include <QApplication>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QTimer>
#include <QToolButton>

#include "app/views/znodes/editor/merge_dialog.h"
#include "app/views/znodes/editor/znode_editor.h"

namespace tst_znode_editor {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

tree::Znode znode(const std::string& data, int version) {
    tree::Znode z;
    z.data = tree::Data(data);
    z.acl = tree::openAcl();
    z.version = version;
    z.mzxid = Zxid::of(Epoch{1}, static_cast<std::uint32_t>(version) + 1);
    return z;
}

struct Bench {
    ZnodeEditor editor;
    QSignalSpy saved{&editor, &ZnodeEditor::saveRequested};
    QPlainTextEdit* text = editor.findChild<QPlainTextEdit*>(u"znodeData"_s);
    QPushButton* save = editor.findChild<QPushButton*>(u"znodeSave"_s);
    QComboBox* format = editor.findChild<QComboBox*>(u"znodeFormat"_s);
    QLabel* notice = editor.findChild<QLabel*>(u"znodeNotice"_s);
    QPushButton* merge = editor.findChild<QPushButton*>(u"znodeMerge"_s);
    QLabel* problem = editor.findChild<QLabel*>(u"znodeProblem"_s);
    QToolButton* pretty = editor.findChild<QToolButton*>(u"znodePretty"_s);
    QPushButton* theirs = editor.findChild<QPushButton*>(u"znodeTheirs"_s);

    Bench() {
        editor.resize(500, 400);
        editor.QWidget::show();
    }
    void open(const std::string& data, int version) {
        const tree::Znode z = znode(data, version);
        editor.setZnode("/a", &z);
    }
    std::string savedBytes() const { return saved.last().at(1).value<std::string>(); }
    int savedVersion() const { return saved.last().at(2).toInt(); }
};

/// Clicks Merge, and calls `act` with the dialog that opens.
void inMerge(Bench& b, const std::function<void(QDialog&)>& act) {
    bool seen = false;
    QTimer::singleShot(0, &b.editor, [&] {
        auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
        QVERIFY(dialog);
        seen = true;
        act(*dialog);
        dialog->close();
    });
    QTest::mouseClick(b.merge, Qt::LeftButton);
    QVERIFY(seen);
}

}  // namespace

class TstZnodeEditor : public QObject {
    Q_OBJECT

private slots:
    void nothing_chosen_nothing_editable() {
        Bench b;
        QVERIFY(!b.text->isEnabled());
        QVERIFY(!b.save->isEnabled());
    }

    void typing_and_saving_asks_for_the_version_shown() {
        Bench b;
        b.open("old", 3);
        QVERIFY(!b.save->isEnabled());
        b.text->selectAll();
        QTest::keyClicks(b.text, u"new"_s);
        QVERIFY(b.save->isEnabled());
        QTest::mouseClick(b.save, Qt::LeftButton);
        QCOMPARE(b.saved.size(), 1);
        QCOMPARE(b.savedBytes(), std::string("new"));
        QCOMPARE(b.savedVersion(), 3);
        QVERIFY(!b.save->isEnabled());
        b.open("new", 4);
        QVERIFY(!b.editor.isDirty());
        QCOMPARE(b.notice->text(), u"Saved as version 4."_s);
    }

    void somebody_else_saves_while_the_text_is_untouched() {
        Bench b;
        b.open("old", 0);
        b.open("theirs", 1);
        QCOMPARE(b.text->toPlainText(), u"theirs"_s);
    }

    void somebody_else_saves_while_the_text_is_edited() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.open("theirs", 1);
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
        QVERIFY(b.notice->isVisible());
        inMerge(b, [](QDialog& merge) {
            QTest::mouseClick(merge.findChild<QPushButton*>(u"mergeOverwrite"_s), Qt::LeftButton);
        });
        QCOMPARE(b.savedBytes(), std::string("my old"));
        QCOMPARE(b.savedVersion(), 1);
    }

    void a_merge_holds_both_changes_and_is_saved_against_theirs() {
        Bench b;
        b.open("one\ntwo\nthree", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.open("one\ntwo\nTHREE", 1);
        inMerge(b, [](QDialog& merge) {
            QCOMPARE(merge.findChild<QPlainTextEdit*>(u"mergeMine"_s)->toPlainText(), u"my one\ntwo\nTHREE"_s);
            QCOMPARE(merge.findChild<QPlainTextEdit*>(u"mergeTheirText"_s)->toPlainText(), u"one\ntwo\nTHREE"_s);
            QCOMPARE(merge.findChild<QPlainTextEdit*>(u"mergeBaseText"_s)->toPlainText(), u"one\ntwo\nthree"_s);
            QTest::mouseClick(merge.findChild<QPushButton*>(u"mergeSave"_s), Qt::LeftButton);
        });
        QCOMPARE(b.savedBytes(), std::string("my one\ntwo\nTHREE"));
        QCOMPARE(b.savedVersion(), 1);
        b.open("my one\ntwo\nTHREE", 2);
        QVERIFY(!b.editor.isDirty());
    }

    void a_merge_tells_of_a_newer_version_and_saves_nothing_over_it() {
        Bench b;
        b.open("one\ntwo\nthree\nfour\nfive", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.open("one\ntwo\nTHREE\nfour\nfive", 1);
        const auto save = [](QDialog& merge) {
            QTest::mouseClick(merge.findChild<QPushButton*>(u"mergeSave"_s), Qt::LeftButton);
        };
        inMerge(b, [&](QDialog& merge) {
            const auto* newer = merge.findChild<QLabel*>(u"mergeNewer"_s);
            QVERIFY(!newer->isVisible());
            b.open("one\ntwo\nTHREE\nfour\nFIVE", 2);
            QVERIFY(newer->isVisible() && newer->text().contains(u"version 2"_s));
            save(merge);
        });
        QCOMPARE(b.saved.size(), 0);
        inMerge(b, save);
        QCOMPARE(b.savedBytes(), std::string("my one\ntwo\nTHREE\nfour\nFIVE"));
        QCOMPARE(b.savedVersion(), 2);
    }

    void overwriting_asks_about_text_that_was_typed_in_the_merge() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.open("theirs", 1);
        inMerge(b, [&b](QDialog& merge) {
            QTest::keyClicks(merge.findChild<QPlainTextEdit*>(u"mergeMine"_s), u"typed "_s);
            merge.findChild<QPushButton*>(u"mergeOverwrite"_s)->click();
            QVERIFY(merge.isVisible() && b.saved.isEmpty());
            merge.findChild<QMessageBox*>()->button(QMessageBox::Discard)->click();
        });
        QCOMPARE(b.savedBytes(), std::string("my old"));
    }

    void a_merge_outlives_the_znode() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.open("theirs", 1);
        inMerge(b, [&b](QDialog& merge) {
            merge.findChild<QPlainTextEdit*>(u"mergeMine"_s)->setPlainText(u"ours"_s);
            b.editor.setZnode("/a", nullptr);
            QVERIFY(merge.findChild<QLabel*>(u"mergeNewer"_s)->text().contains(u"deleted"_s));
            QTest::mouseClick(merge.findChild<QPushButton*>(u"mergeSave"_s), Qt::LeftButton);
        });
        QCOMPARE(b.saved.size(), 0);
        QCOMPARE(b.text->toPlainText(), u"ours"_s);
    }

    void a_merge_of_binary_data_stays_hex() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.open(std::string("\x00\xff", 2), 1);
        inMerge(b, [](QDialog& merge) {
            merge.findChild<QPlainTextEdit*>(u"mergeMine"_s)->setPlainText(u"00 ff 10"_s);
            QTest::mouseClick(merge.findChild<QPushButton*>(u"mergeSave"_s), Qt::LeftButton);
        });
        QCOMPARE(b.savedBytes(), std::string("\x00\xff\x10", 3));
        QCOMPARE(b.format->currentText(), u"Hex"_s);
        QCOMPARE(b.text->toPlainText(), u"00 ff 10"_s);
    }

    void a_merge_is_saved_again_with_the_same_line_ends() {
        Bench b;
        b.open("a\r\nb", 0);
        b.text->selectAll();
        QTest::keyClicks(b.text, u"x"_s);
        b.open("a\r\nc", 1);
        inMerge(b, [](QDialog& merge) {
            merge.findChild<QPlainTextEdit*>(u"mergeMine"_s)->setPlainText(u"x\ny"_s);
            QTest::mouseClick(merge.findChild<QPushButton*>(u"mergeSave"_s), Qt::LeftButton);
        });
        const std::string merged = b.savedBytes();
        b.editor.handleResponse("/a", merged, u"the version changed"_s);
        b.editor.save();
        QCOMPARE(b.savedBytes(), merged);
    }

    void a_merge_that_is_left_changes_nothing() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.open("theirs", 1);
        inMerge(b, [](QDialog& merge) { QTest::keyClick(&merge, Qt::Key_Escape); });
        QCOMPARE(b.saved.size(), 0);
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
        QVERIFY(b.merge->isVisible());
    }

    void json_is_checked_while_it_is_typed() {
        Bench b;
        b.open("{\"a\":1}", 0);
        QCOMPARE(b.format->currentText(), u"JSON"_s);
        QVERIFY(!b.problem->isVisible());
        QCOMPARE(b.text->toPlainText(), u"{\n  \"a\": 1\n}"_s);
        b.text->moveCursor(QTextCursor::End);
        QTest::keyClick(b.text, Qt::Key_Backspace);
        QVERIFY(b.problem->isVisible());
        QVERIFY2(b.problem->text().contains(u"Line 3, column 1"_s), qPrintable(b.problem->text()));
        QVERIFY(b.save->isEnabled());  // an error is shown, but does not prevent saving
        QVERIFY(!b.pretty->isEnabled());
    }

    void json_is_edited_formatted_and_saved_as_it_was() {
        Bench b;
        b.open("{\"a\":[1,2]}", 0);
        QCOMPARE(b.text->toPlainText().count(u'\n'), 5);
        QVERIFY(!b.editor.isDirty());
        b.text->moveCursor(QTextCursor::End);
        for (int i = 0; i < 2; ++i)
            b.text->moveCursor(QTextCursor::PreviousCharacter);
        b.text->moveCursor(QTextCursor::EndOfLine);
        QTest::keyClicks(b.text, u",\"b\": 3"_s);
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("{\"a\":[1,2],\"b\":3}"));
    }

    void the_choice_of_the_formatted_view_holds_for_the_next_znode() {
        Bench b;
        b.open("{\"a\":[1,2]}", 0);
        QTest::mouseClick(b.pretty, Qt::LeftButton);
        QCOMPARE(b.text->toPlainText(), u"{\"a\":[1,2]}"_s);
        const tree::Znode other = znode("[3,4]", 0);
        b.editor.setZnode("/b", &other);
        QCOMPARE(b.text->toPlainText(), u"[3,4]"_s);
        QTest::mouseClick(b.pretty, Qt::LeftButton);
        b.open("{\"a\":[1,2]}", 0);
        QCOMPARE(b.text->toPlainText().count(u'\n'), 5);
    }

    void xml_has_a_view_to_read() {
        Bench b;
        b.open("<a><b/></a>", 0);
        auto* view = b.editor.findChild<QPlainTextEdit*>(u"znodePrettyData"_s);
        QTest::mouseClick(b.pretty, Qt::LeftButton);
        QVERIFY(view->isVisible());
        QCOMPARE(view->toPlainText().count(u'\n'), 2);
        QTest::mouseClick(b.pretty, Qt::LeftButton);
        QCOMPARE(b.text->toPlainText(), u"<a><b/></a>"_s);
    }

    void text_that_is_saved_again_during_a_save_is_saved_next() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"a"_s);
        b.editor.save();
        QTest::keyClicks(b.text, u"b"_s);
        QVERIFY(b.save->isEnabled());
        b.editor.save();
        QCOMPARE(b.saved.size(), 1);
        b.open("aold", 1);
        QCOMPARE(b.saved.size(), 2);
        QCOMPARE(b.savedBytes(), std::string("abold"));
        QCOMPARE(b.savedVersion(), 1);
        b.open("abold", 2);
        QCOMPARE(b.notice->text(), u"Saved as version 2."_s);
        QTest::keyClicks(b.text, u"c"_s);
        QVERIFY(!b.notice->isVisible());
    }

    void what_stood_there_is_saved_next_also_while_another_znode_is_shown() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"a"_s);
        b.editor.save();
        QTest::keyClicks(b.text, u"b"_s);
        b.editor.save();
        QTest::keyClicks(b.text, u"half"_s);
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        b.editor.handleResponse("/a", "aold", {});
        QCOMPARE(b.saved.size(), 2);
        QCOMPARE(b.savedBytes(), std::string("abold"));
        QCOMPARE(b.savedVersion(), 1);
        b.editor.handleResponse("/a", "abold", {});
        b.open("abold", 2);
        QCOMPARE(b.text->toPlainText(), u"abhalfold"_s);
        QVERIFY(b.save->isEnabled());
    }

    void broken_json_is_saved_at_the_second_press() {
        Bench b;
        b.open("[1]", 0);
        b.text->moveCursor(QTextCursor::End);
        QTest::keyClick(b.text, Qt::Key_Backspace);
        b.editor.save();
        QCOMPARE(b.saved.size(), 0);
        QVERIFY(b.notice->text().contains(u"syntax error"_s));
        b.editor.save();  // by a double click, before anybody can have read that
        QCOMPARE(b.saved.size(), 0);
        QTest::qWait(QApplication::doubleClickInterval() + 1);
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("[1"));
    }

    void typing_goes_on_when_the_znode_is_deleted() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.setZnode("/a", nullptr);
        QTest::keyClicks(b.text, u"own "_s);
        QCOMPARE(b.text->toPlainText(), u"my own old"_s);
    }

    void a_value_that_is_too_long_names_the_limit() {
        Bench b;
        b.open("old", 0);
        b.editor.editBytes(std::string(1'200'000, 'x'));
        QVERIFY2(b.problem->text().contains(u"1,200,000"_s) && b.problem->text().contains(u"1,048,553"_s),
                 qPrintable(b.problem->text()));
        QVERIFY(!b.save->isEnabled());
    }

    void the_format_is_remembered_for_each_znode() {
        Bench b;
        b.open("text", 0);
        b.format->setCurrentIndex(3);
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        QCOMPARE(b.format->currentText(), u"Text"_s);
        b.open("text", 0);
        QCOMPARE(b.format->currentText(), u"Hex"_s);
    }

    /// Undo must not show old text in the format of the text that came later.
    void undo_brings_a_text_back_in_its_own_format() {
        Bench b;
        b.open("[1,2]", 0);
        const QString json = b.text->toPlainText();
        b.editor.editBytes(std::string("\x00\xff", 2));
        QCOMPARE(b.format->currentText(), u"Hex"_s);
        b.text->undo();
        QCOMPARE(b.format->currentText(), u"JSON"_s);
        QCOMPARE(b.text->toPlainText(), json);
        QVERIFY(!b.editor.isDirty());
        b.text->redo();
        QCOMPARE(b.format->currentText(), u"Hex"_s);
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("\x00\xff", 2));
    }

    void the_cursor_stays_when_a_save_is_done() {
        Bench b;
        b.open("{\"a\":1}", 0);
        b.text->moveCursor(QTextCursor::Down);
        b.text->moveCursor(QTextCursor::EndOfLine);
        QTest::keyClicks(b.text, u",\"b\":2"_s);
        b.editor.save();
        b.open(b.savedBytes(), 1);
        QCOMPARE(b.notice->text(), u"Saved as version 1."_s);
        QTest::keyClicks(b.text, u"3"_s);
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("{\"a\":1,\"b\":23}"));
    }

    void unsaved_text_goes_with_its_znode() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.moveDrafts("/a", "/new/a");
        tree::Znode moved = znode("old", 0);
        moved.czxid = moved.mzxid = Zxid::of(Epoch{1}, 9);
        b.editor.setZnode("/new/a", &moved);
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
        QVERIFY(!b.merge->isVisible());
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("my old"));
        QCOMPARE(b.editor.unsavedPaths(), std::vector<std::string>{"/new/a"});
    }

    /// The save to the old path is refused, and no answer comes for the new one.
    void text_that_was_on_its_way_when_its_znode_moved_can_be_saved_again() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.save();
        b.editor.moveDrafts("/a", "/b");
        const tree::Znode moved = znode("old", 0);
        b.editor.setZnode("/b", &moved);
        QVERIFY(b.save->isEnabled());
        b.editor.save();
        QCOMPARE(b.saved.size(), 2);
        QCOMPARE(b.saved.last().first().value<std::string>(), std::string("/b"));
    }

    /// The new znode has the version of the old one, so a server would take the text.
    void text_is_not_saved_over_a_znode_that_was_created_again() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.setZnode("/a", nullptr);
        tree::Znode again = znode("theirs", 0);
        again.czxid = again.mzxid = Zxid::of(Epoch{1}, 9);
        b.editor.setZnode("/a", &again);
        QTest::mouseClick(b.save, Qt::LeftButton);
        QCOMPARE(b.saved.size(), 0);
        QVERIFY(b.merge->isVisible());
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
    }

    void half_typed_hex_survives_the_save_of_an_empty_text() {
        Bench b;
        b.open(std::string("\x01\x02", 2), 0);
        b.text->selectAll();
        QTest::keyClick(b.text, Qt::Key_Delete);
        b.editor.save();
        QTest::keyClicks(b.text, u"abc"_s);
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        b.editor.handleResponse("/a", "", {});
        QCOMPARE(b.editor.unsavedPaths(), std::vector<std::string>{"/a"});
    }

    void the_past_shows_its_own_data_and_keeps_the_text() {
        Bench b;
        b.open("new", 1);
        QTest::keyClicks(b.text, u"my "_s);
        const tree::Znode before = znode("old", 0);
        b.editor.setHistoricalZnode("/a", &before);
        QCOMPARE(b.text->toPlainText(), u"old"_s);
        QVERIFY(b.text->isReadOnly() && !b.editor.exactUnsavedPaths().empty());
        b.open("new", 1);
        QCOMPARE(b.text->toPlainText(), u"my new"_s);
        QVERIFY(b.save->isEnabled());
    }

    /// The answer was lost, and the znode shows that the text was saved all the same.
    void a_save_of_unknown_outcome_is_recognised() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.save();
        b.editor.handleResponse("/a", "my old", u"unknown"_s);
        b.open("my old", 1);
        QVERIFY(!b.editor.isDirty());
        QCOMPARE(b.notice->text(), u"Saved as version 1."_s);
    }

    void a_save_in_paused_time_says_so() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.save();
        b.editor.setDelayReason(u"Time is paused."_s);
        QVERIFY(b.notice->text().contains(u"paused"_s));
        b.editor.setDelayReason({});
        QVERIFY(!b.notice->text().contains(u"paused"_s));
    }

    void what_cannot_be_edited_can_be_read() {
        Bench b;
        auto* read = b.editor.findChild<QPlainTextEdit*>(u"znodePrettyData"_s);
        b.open("caf\xe9 au lait\r", 0);
        QVERIFY(read->isVisible());
        QCOMPARE(read->toPlainText(), u"café au lait↵\n"_s);
        QVERIFY(b.problem->text().contains(u"Hex"_s));
        b.format->setCurrentIndex(3);
        QVERIFY(b.text->isVisible());
        QVERIFY(b.text->toPlainText().startsWith(u"63 61 66 e9"_s));
        b.format->setCurrentIndex(5);  // it is no gzip file
        QCOMPARE(b.format->currentText(), u"Hex"_s);
        b.format->setCurrentIndex(4);
        QCOMPARE(read->toPlainText().section(u'\n', 0, 0), u"00000  63 61 66 e9 20 61 75 20  caf· au "_s);
    }

    void the_hint_below_a_reading_names_only_forms_that_work() {
        Bench b;
        b.open(std::string("\x00\xff", 2), 0);
        b.format->setCurrentIndex(4);
        QCOMPARE(b.problem->text(), u"Read-only. Select Hex to edit the data."_s);
    }

    /// The conversion of long text may take longer than a key may.
    void long_text_is_converted_in_a_pause_and_before_a_save() {
        Bench b;
        b.open(std::string(500'000, 'x'), 0);
        QTest::keyClicks(b.text, u"ab"_s);
        QVERIFY(b.save->isEnabled() && b.editor.isDirty());
        b.editor.save();
        QCOMPARE(b.savedBytes().substr(0, 3), std::string("abx"));
        QTest::keyClick(b.text, Qt::Key_Backspace);
        QTest::keyClick(b.text, Qt::Key_Backspace);
        QVERIFY(b.editor.isDirty());
        QTRY_VERIFY(!b.editor.isDirty());
    }

    void long_text_is_checked_aside_and_the_notice_stays() {
        Bench b;
        b.open("[" + std::string(100'000, ' ') + "\n]", 0);
        QTest::keyClick(b.text, Qt::Key_X);
        b.editor.save();
        QCOMPARE(b.saved.size(), 0);
        QTRY_VERIFY(b.problem->text().contains(u"Line 1, column 1"_s));
        QVERIFY(b.notice->text().contains(u"syntax error"_s));
    }

    void long_xml_is_checked_aside_and_saved_as_it_was_at_the_press() {
        Bench b;
        const std::string xml = "<a>" + std::string(100'000, 'x') + "</a>";
        b.open(xml, 0);
        QTest::keyClick(b.text, Qt::Key_Space);
        b.editor.save();
        QTest::keyClick(b.text, Qt::Key_X);
        const tree::Znode other = znode("", 0);
        b.editor.setZnode("/b", &other);
        QCOMPARE(b.saved.size(), 0);
        QTRY_COMPARE(b.saved.size(), 1);
        QVERIFY(b.savedBytes() == " " + xml);
        b.open(" " + xml, 1);
        b.editor.save();
        QTRY_VERIFY(b.notice->text().contains(u"Save again"_s));
        QCOMPARE(b.saved.size(), 1);
        QVERIFY(b.editor.canSave());
    }

    void a_held_save_that_is_broken_is_reported_after_another_znode_was_chosen() {
        Bench b;
        const QSignalSpy said(&b.editor, &ZnodeEditor::statusMessage);
        b.open("<a>" + std::string(100'000, 'x') + "</a>", 0);
        QTest::keyClick(b.text, Qt::Key_X);
        b.editor.save();
        const tree::Znode other = znode("", 0);
        b.editor.setZnode("/b", &other);
        QTRY_COMPARE(said.size(), 1);
        QCOMPARE(said.last().at(0).toString(), u"/a was not saved because its text has a syntax error."_s);
        QCOMPARE(b.saved.size(), 0);
        QCOMPARE(b.editor.unsavedPaths(), std::vector<std::string>{"/a"});
    }

    void correctedTextReplacesInvalidDeferredSave() {
        Bench b;
        const std::string xml = "<a>" + std::string(100'000, 'x') + "</a>";
        b.open(xml, 0);
        QTest::keyClick(b.text, Qt::Key_X);
        b.editor.save();
        QTest::keyClick(b.text, Qt::Key_Backspace);
        QTest::keyClick(b.text, Qt::Key_Space);
        b.editor.save();
        QTRY_COMPARE(b.saved.size(), 1);
        QVERIFY(b.savedBytes() == " " + xml);
    }

    void a_merge_of_long_texts_is_whole_even_if_it_is_saved_at_once() {
        const std::string middle(100'000, '\n');
        MergeDialog dialog(u"/a"_s, {"a" + middle + "b", "A" + middle + "b", "a" + middle + "B"}, {});
        dialog.findChild<QPushButton*>(u"mergeSave"_s)->click();
        QVERIFY(dialog.bytes() == "A" + middle + "B");
    }

    void long_packed_data_are_unpacked_aside() {
        const std::string packed = QByteArray::fromHex(
                                       "1f8b0800000000000203edc13101000000c2a0da8b6f094fa000000000000000000000"
                                       "000000000000000000000000000000000000003e06fdb0657530750000")
                                       .toStdString();
        Bench b;
        auto* view = b.editor.findChild<LongLineEdit*>(u"znodePrettyData"_s);
        b.open(packed, 0);
        QTRY_COMPARE(view->text(), QString(30'000, u'x'));
        std::string damaged = packed;
        damaged[damaged.size() - 5] ^= 1;
        b.open(damaged, 1);
        QTRY_COMPARE(b.format->currentText(), u"Hex"_s);
        QVERIFY(b.text->isVisible());
    }

    void dos_line_ends_survive_an_edit() {
        Bench b;
        b.open("a\r\nb\r\n", 0);
        QVERIFY(!b.editor.isDirty());
        QTest::keyClicks(b.text, u"x"_s);
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("xa\r\nb\r\n"));
    }

    void in_the_past_nothing_is_saved() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"x"_s);
        b.editor.setReadOnly(u"You are viewing history."_s);
        QVERIFY(!b.save->isEnabled());
        QCOMPARE(b.save->toolTip(), u"You are viewing history."_s);
        QVERIFY(b.text->isReadOnly());
        b.editor.setReadOnly({});
        QVERIFY(b.save->isEnabled());
    }

    void mine_is_discarded_after_a_question_and_no_undo_saves_it_over_theirs() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.open("theirs", 1);
        for (const auto answer : {QMessageBox::Cancel, QMessageBox::Discard}) {
            QCOMPARE(b.text->toPlainText(), u"my old"_s);
            QTest::mouseClick(b.theirs, Qt::LeftButton);
            qobject_cast<QMessageBox*>(QApplication::activeModalWidget())->button(answer)->click();
        }
        b.text->undo();
        QCOMPARE(b.text->toPlainText(), u"theirs"_s);
        QVERIFY(!b.editor.isDirty());
        QCOMPARE(b.saved.size(), 0);
    }

    void enter_saves_no_merge_and_undo_takes_none_apart() {
        Bench b;
        b.open("one\ntwo", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.open("ONE\nTWO", 1);
        inMerge(b, [](QDialog& merge) {
            QVERIFY(merge.findChild<QLabel*>(u"mergeHint"_s)->text().contains(u"line 1"_s));
            QTest::keyClick(&merge, Qt::Key_Return);
            QVERIFY(merge.isVisible());
            auto* save = merge.findChild<QPushButton*>(u"mergeSave"_s);
            save->setFocus();
            QTest::keyClick(save, Qt::Key_Return);
        });
        QCOMPARE(b.savedBytes(), std::string("my one\nTWO"));
        b.text->undo();
        QCOMPARE(b.text->toPlainText(), u"my one\nTWO"_s);
    }

    void a_refused_save_keeps_the_text_and_says_why() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.save();
        b.editor.handleResponse("/a", "my old", u"the version changed"_s);
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
        QVERIFY(b.notice->text().contains(u"the version changed"_s));
        QVERIFY(b.save->isEnabled());
    }

    void a_save_refused_while_another_znode_is_shown_keeps_the_text() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.save();
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        b.editor.handleResponse("/a", "my old", u"the version changed"_s);
        QCOMPARE(b.text->toPlainText(), u"words"_s);
        b.open("old", 0);
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
        QVERIFY(b.save->isEnabled());
    }

    void a_save_under_way_goes_on_while_another_znode_is_shown() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.save();
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        b.open("old", 0);
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
        QVERIFY(!b.save->isEnabled());
        b.open("my old", 1);
        QVERIFY(!b.editor.isDirty());
        QCOMPARE(b.notice->text(), u"Saved as version 1."_s);
    }

    /// Once the save has succeeded, the text is not unsaved, whatever others have written to the znode since then.
    void a_save_done_while_another_znode_is_shown_leaves_no_unsaved_text() {
        Bench b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.save();
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        b.editor.handleResponse("/a", "my old", {});
        b.open("theirs", 2);
        QCOMPARE(b.text->toPlainText(), u"theirs"_s);
        QVERIFY(!b.notice->isVisible());
    }

    void line_ends_chosen_for_a_new_text_survive_a_look_at_another_znode() {
        Bench b;
        b.open(std::string("\x00", 1), 0);
        b.text->selectAll();
        QTest::keyClicks(b.text, u"61 0d 0a"_s);
        b.format->setCurrentIndex(0);
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        b.open(std::string("\x00", 1), 0);
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("a\r\n"));
    }

    void binary_data_opens_as_hex_and_survives_a_save() {
        Bench b;
        const std::string binary("\x00\xff\x10", 3);
        b.open(binary, 0);
        QCOMPARE(b.format->currentText(), u"Hex"_s);
        QCOMPARE(b.text->toPlainText(), u"00 ff 10"_s);
        b.format->setCurrentIndex(0);
        QCOMPARE(b.format->currentText(), u"Hex"_s);  // the text view would change these bytes
        b.text->moveCursor(QTextCursor::End);
        QTest::keyClicks(b.text, u" 7f"_s);
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("\x00\xff\x10\x7f", 4));
    }

    void half_a_hex_digit_cannot_be_saved() {
        Bench b;
        b.open("a", 0);
        b.format->setCurrentIndex(3);
        QCOMPARE(b.text->toPlainText(), u"61"_s);
        b.text->moveCursor(QTextCursor::End);
        QTest::keyClicks(b.text, u" 6"_s);
        QVERIFY(!b.save->isEnabled());
        QTest::keyClicks(b.text, u"2"_s);
        QVERIFY(b.save->isEnabled());
    }

    void keepsTextOfDeletedZnodeAndRecreatesIt() {
        Bench b;
        QSignalSpy created(&b.editor, &ZnodeEditor::createRequested);
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        b.editor.setZnode("/a", nullptr);
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
        QTest::mouseClick(b.editor.findChild<QPushButton*>(u"znodeCreateAgain"_s), Qt::LeftButton);
        QCOMPARE(created.size(), 1);
        QCOMPARE(created.first().at(1).value<std::string>(), std::string("my old"));
        tree::Znode again = znode("my old", 0);
        again.czxid = again.mzxid = Zxid::of(Epoch{2}, 1);
        b.editor.setZnode("/a", &again);
        QVERIFY(b.editor.exactUnsavedPaths().empty());
    }

    void a_deleted_znode_says_so_and_is_not_saved() {
        Bench b;
        b.open("a", 0);
        b.editor.setZnode("/a", nullptr);
        QVERIFY(b.notice->text().contains(u"no longer exists"_s));
        QVERIFY(!b.text->isEnabled());
    }
};

QTEST_MAIN(TstZnodeEditor)

}  // namespace tst_znode_editor

#include "tst_znode_editor.moc"
