// Tests that all text in every dialog, including error messages, fits its widget in both languages, and that the
// Chinese dialogs contain no English. The new ensemble dialog must also fit a 1440x900 screen at a scale factor of 2.
#include <QApplication>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QTabWidget>
#include <QTest>
#include <QTreeWidget>
#include <functional>

#include "app/common/strings/language_manager.h"
#include "app/common/strings/plain_text.h"
#include "app/gui/tabs/clusters/new_cluster_dialog.h"
#include "app/gui/tabs/start/new_ensemble_dialog.h"
#include "app/gui/views/playback/run_until_dialog.h"
#include "app/gui/views/znodes/actions/acl_dialog.h"
#include "app/gui/views/znodes/actions/acl_entry_dialog.h"
#include "app/gui/views/znodes/actions/create_znode_dialog.h"
#include "app/gui/views/znodes/actions/delete_dialog.h"
#include "app/gui/window/preferences.h"
#include "app/gui/window/settings_dialog.h"
#include "app/gui/window/shortcuts_dialog.h"
#include "app/gui/window/theme_manager.h"
#include "app/model/clients/gui_client.h"
#include "tests/support/clipped_text.h"
#include "tests/support/sliced_work.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/widget_text.h"
#include "tests/support/widgets.h"

namespace tst_dialog_text {

using namespace qs;
using namespace qs::model;
using namespace qs::window;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

class TestDialogText : public QObject {
    Q_OBJECT
private:
    using Make = std::function<QDialog*()>;

    QList<std::pair<const char*, Make>> dialogs() {
        return {
            {"new ensemble", [] { return new NewEnsembleDialog({}); }},
            {"local cluster", [] { return new NewClusterDialog(2181, {}); }},
            {"local cluster with ports out of range", [] { return new NewClusterDialog(65535, {}); }},
            {"new ensemble with invalid input", [] { return dialogWithInvalidInput(u"newTick"_s, u"never"_s); }},
            {"new ensemble without a quorum", [] { return dialogWithInvalidInput(u"newWeights"_s, u"1:0,2:0,3:0"_s); }},
            {"settings", [this] { return new SettingsDialog(m_preferences, m_theme, *m_language); }},
            {"run until",
             [] { return new RunUntilDialog(NodeSet(0b1110), VirtualTime::ofMs(1500), TxnNotation::Zxid); }},
            {"keyboard shortcuts",
             [] {
                 auto* sheet = new ShortcutsDialog(nullptr);
                 sheet->addSection(ShortcutsDialog::tr("Keyboard shortcuts"),
                                   {{u"Ctrl+K"_s, ShortcutsDialog::tr("Keyboard shortcuts")}});
                 return sheet;
             }},
            {"acl", [this] { return new AclDialog("/", *m_tree.find("/"), {}); }},
            {"acl entry", [] { return new AclEntryDialog(nullptr); }},
            {"create znode", [] { return new CreateZnodeDialog("/"); }},
            {"delete", [] { return new DeleteDialog({u"/zookeeper"_s}, plan()); }},
        };
    }

    static WritePlan plan() {
        WritePlan out;
        out.requests.push_back(deleteRequest("/app", 3));
        out.deleteCount = 1;
        return out;
    }

    static QDialog* dialogWithInvalidInput(const QString& field, const QString& text) {
        auto* dialog = new NewEnsembleDialog({});
        test::child<QAbstractButton>(*dialog, "newMore").click();
        auto* widget = dialog->findChild<QWidget*>(field);
        auto* line = qobject_cast<QLineEdit*>(widget);
        if (!line) line = widget->findChild<QLineEdit*>();
        line->setText(text);
        return dialog;
    }

    template <class Inspect>
    static void eachPage(QDialog& dialog, Inspect inspect) {
        inspect();
        for (QTabWidget* tabs : dialog.findChildren<QTabWidget*>()) {
            for (int i = 0; i < tabs->count(); ++i) {
                tabs->setCurrentIndex(i);
                test::finishLayout();
                inspect();
            }
        }
    }

    test::TemporarySettings m_settings;
    Preferences m_preferences;
    ThemeManager m_theme;
    std::unique_ptr<LanguageManager> m_language;
    tree::Tree m_tree;

private slots:
    void joinsChineseSentencesWithoutSpace() { QCOMPARE(joinSentences({u"A."_s, u"B。"_s, u"C"_s}), u"A. B。C"_s); }

    void allTextFits_data() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<int>("dialog");
        m_theme.setTheme(u"light"_s);
        for (const QString& language : {u"en"_s, u"zh_CN"_s}) {
            const auto all = dialogs();
            for (int i = 0; i < all.size(); ++i)
                QTest::addRow("%s %s", qPrintable(language), all.at(i).first) << language << i;
        }
    }
    void allTextFits() {
        QFETCH(QString, language);
        QFETCH(int, dialog);
        m_language = std::make_unique<LanguageManager>(language);
        const std::unique_ptr<QDialog> shown(dialogs().at(dialog).second());
        test::showWindow(*shown);
        test::finishLayout();
        QStringList problems;
        eachPage(*shown, [&] { problems << test::clippedTexts(*shown); });
        if (language == u"zh_CN") problems << test::englishIn(*shown);
        if (language == u"zh_CN" && test::isEnglish(shown->windowTitle())) problems << shown->windowTitle();
        problems.removeDuplicates();
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join(u'\n')));
        QVERIFY(!shown->windowTitle().isEmpty());
    }

    /// Text dialogs are sized in lines of text, but are never taller than the screen.
    void textDialogsFitTheScreen() {
        m_language = std::make_unique<LanguageManager>(u"en"_s);
        const QFont usual = QApplication::font();
        QFont large = usual;
        large.setPointSize(3 * usual.pointSize());
        QApplication::setFont(large);
        const ShortcutsDialog keys(nullptr);
        QApplication::setFont(usual);
        QVERIFY(keys.height() < keys.screen()->availableSize().height());
    }

    void filtersShortcuts() {
        ShortcutsDialog sheet(nullptr);
        sheet.addSection(u"Charts"_s, {{u"+"_s, u"Zoom in"_s}, {u"Left"_s, u"Pan"_s}});
        sheet.addSection(u"Lessons"_s, {{u"1"_s, u"Select an answer"_s}});
        sheet.findChild<QLineEdit*>(u"shortcutSearch"_s)->setText(u"zoom"_s);

        const auto* list = sheet.findChild<QTreeWidget*>();
        QVERIFY(!list->topLevelItem(0)->isHidden());
        QVERIFY(!list->topLevelItem(0)->child(0)->isHidden());
        QVERIFY(list->topLevelItem(0)->child(1)->isHidden());
        QVERIFY(list->topLevelItem(1)->isHidden());
    }

    void newEnsembleDialogFitsSmallScreen_data() {
        QTest::addColumn<QString>("language");
        QTest::newRow("en") << u"en"_s;
        QTest::newRow("zh_CN") << u"zh_CN"_s;
    }
    void newEnsembleDialogFitsSmallScreen() {
        QFETCH(QString, language);
        m_language = std::make_unique<LanguageManager>(language);
        NewEnsembleDialog dialog({});
        test::child<QAbstractButton>(dialog, "newMore").click();
        dialog.show();
        test::finishLayout();
        QVERIFY2(dialog.minimumSizeHint().height() <= 430,
                 qPrintable(QString::number(dialog.minimumSizeHint().height())));
        QVERIFY2(dialog.minimumSizeHint().width() <= 720,
                 qPrintable(QString::number(dialog.minimumSizeHint().width())));
    }
};

QTEST_MAIN(TestDialogText)

}  // namespace tst_dialog_text

#include "tst_dialog_text.moc"
