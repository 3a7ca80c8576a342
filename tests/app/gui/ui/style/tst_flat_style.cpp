// Tests the widget style. Disabled menu text is drawn once in the disabled color, all input fields have the same
// height, and text and lines have enough contrast.
#include <QComboBox>
#include <QDialog>
#include <QDoubleSpinBox>
#include <QLineEdit>
#include <QMenu>
#include <QProxyStyle>
#include <QPushButton>
#include <QScrollArea>
#include <QStyleOptionMenuItem>
#include <QTabBar>
#include <QTest>
#include <QToolButton>
#include <QWheelEvent>
#include <algorithm>
#include <cmath>

#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/theme.h"
#include "tests/support/widgets.h"

namespace tst_flat_style {

using namespace qs;
using namespace qs::ui;
using namespace Qt::StringLiterals;

namespace {

/// Returns the relative luminance as defined by WCAG 2.
double luminance(const QColor& color) {
    const auto part = [](double c) { return c <= 0.03928 ? c / 12.92 : std::pow((c + 0.055) / 1.055, 2.4); };
    return 0.2126 * part(color.redF()) + 0.7152 * part(color.greenF()) + 0.0722 * part(color.blueF());
}

double contrast(const QColor& a, const QColor& b) {
    const auto [dark, light] = std::minmax({luminance(a), luminance(b)});
    return (light + 0.05) / (dark + 0.05);
}

}  // namespace

class TestFlatStyle : public QObject {
    Q_OBJECT
private slots:
    void disabledEntriesAreFlat() {
        const Theme theme = darkTheme();
        applyTheme(theme);
        QMenu menu;
        QAction* entry = menu.addAction(u"Undo"_s);
        entry->setEnabled(false);
        menu.resize(menu.sizeHint());
        const QImage image = menu.grab(menu.actionGeometry(entry).adjusted(4, 4, -4, -4)).toImage();
        int lightest = 0;
        for (int y = 0; y < image.height(); ++y)
            for (int x = 0; x < image.width(); ++x)
                lightest = std::max(lightest, qGray(image.pixel(x, y)));
        QVERIFY(lightest > qGray(theme.raisedSurface.rgb()));  // there is text
        QVERIFY2(lightest <= qGray(theme.downNode.rgb()) + 4, qPrintable(QString::number(lightest)));
    }

    /// The icon of the selected menu item has the same color as its text.
    void selectedMenuIconIsVisible() {
        const Theme theme = lightTheme();
        applyTheme(theme);
        QMenu menu;
        QAction* entry = menu.addAction(lineIcon(Icon::Fault), QString());
        menu.setActiveAction(entry);
        menu.resize(menu.sizeHint());
        const QImage image = menu.grab(menu.actionGeometry(entry)).toImage();
        int dark = 0;
        for (int y = 0; y < image.height(); ++y) {
            for (int x = 0; x < image.width(); ++x) {
                dark += contrast(image.pixelColor(x, y), theme.text) < 1.5;
            }
        }
        QVERIFY(dark > 5);
        QCOMPARE(image.pixelColor(image.width() - 4, image.height() / 2), theme.selectionBackground);
    }

    /// The menu border is continuous around the corners, and no item covers it.
    void menuBorderIsContinuous() {
        const Theme theme = lightTheme();
        applyTheme(theme);
        QMenu menu;
        menu.setActiveAction(menu.addAction(u"Undo"_s));
        menu.resize(menu.sizeHint());
        const QImage image = menu.grab().toImage();
        const int right = image.width() - 1;
        const int middle = image.height() / 2;
        for (const QPoint at : {QPoint(0, middle), QPoint(right, middle), QPoint(right / 2, 0), QPoint(1, 1),
                                QPoint(right - 1, 1), QPoint(1, image.height() - 2)})
            QVERIFY2(image.pixelColor(at) != theme.surface && image.pixelColor(at) != theme.accent,
                     qPrintable(u"%1,%2"_s.arg(at.x()).arg(at.y())));
    }

    void dialogFieldsAndButtonsHaveSameHeight() {
        applyTheme(lightTheme());
        QDialog dialog;
        const int height = QPushButton(u"Start"_s, &dialog).sizeHint().height();
        QComboBox choice(&dialog);
        QComboBox typed(&dialog);
        typed.setEditable(true);
        for (const QWidget* field : std::initializer_list<QWidget*>{
                 &choice, &typed, new QSpinBox(&dialog), new QDoubleSpinBox(&dialog), new QLineEdit(&dialog)})
            QCOMPARE(field->sizeHint().height(), height);
    }

    /// A page keeps scrolling when a field moves under the pointer, even if it is the field that was used last.
    void wheelScrollsPageWithoutChangingFields() {
        applyTheme(lightTheme());
        QScrollArea area;
        auto* page = new QWidget;
        page->setFixedSize(200, 2000);
        auto* choice = new QComboBox(page);
        choice->addItems({u"a"_s, u"b"_s, u"c"_s});
        auto* number = new QSpinBox(page);
        number->setValue(7);
        auto* tabs = new QTabBar(page);
        tabs->addTab(u"a"_s);
        tabs->addTab(u"b"_s);
        area.setWidget(page);
        area.resize(300, 300);
        test::showWindow(area);
        // A field passes the wheel event to the page by ignoring it.
        const auto ignoresWheel = [](QWidget* field) {
            const QPointF at = field->rect().center();
            QWheelEvent wheel(at, field->mapToGlobal(at), {}, {0, -120}, Qt::NoButton, Qt::NoModifier,
                              Qt::NoScrollPhase, false);
            QCoreApplication::sendEvent(field, &wheel);
            return !wheel.isAccepted();
        };

        choice->setFocus();
        for (QWidget* field : std::initializer_list<QWidget*>{choice, number, tabs})
            QVERIFY2(ignoresWheel(field), field->metaObject()->className());
        QCOMPARE(choice->currentIndex(), 0);
        QCOMPARE(number->value(), 7);
        QCOMPARE(tabs->currentIndex(), 0);
        QVERIFY(choice->hasFocus());

        number->setFocus();
        QVERIFY(!ignoresWheel(number));
        QCOMPARE(number->value(), 6);
    }

    void focusIsVisibleOnEveryButton() {
        for (const bool isPlain : {true, false}) {
            QWidget window;
            QToolButton button(&window);
            button.setText(u"Why?"_s);
            button.setAutoRaise(isPlain);
            button.setFocusPolicy(Qt::TabFocus);
            test::showWindow(window);
            button.clearFocus();
            const QImage before = button.grab().toImage();
            button.setFocus();
            QVERIFY(button.grab().toImage() != before);
        }
    }

    /// Qt clips an item that is narrower than its text including the ampersand.
    void menuFitsMnemonicsInParentheses() {
        QMenu menu;
        menu.addAction(u"简体中文(&C)"_s);
        const QFontMetrics metrics = menu.fontMetrics();
        const int textWidth =
            metrics.size(Qt::TextSingleLine | Qt::TextShowMnemonic, menu.actions().first()->text()).width();
        QStyleOptionMenuItem item;
        item.initFrom(&menu);
        item.text = menu.actions().first()->text();
        item.menuItemType = QStyleOptionMenuItem::Normal;
        const QSize plain =
            QProxyStyle(u"Fusion"_s).sizeFromContents(QStyle::CT_MenuItem, &item, {textWidth, 16}, &menu);
        const QSize ours = menu.style()->sizeFromContents(QStyle::CT_MenuItem, &item, {textWidth, 16}, &menu);
        QVERIFY(ours.width() >= plain.width() + metrics.horizontalAdvance(u'&'));
    }

    /// Text needs a contrast ratio of 4.5:1 on every background it appears on. Meaningful lines need 3:1.
    void textAndLinesHaveEnoughContrast() {
        for (const Theme& theme : {lightTheme(), darkTheme()}) {
            for (const QColor& foreground :
                 {theme.text, theme.mutedText, theme.leaderNode, theme.followerNode, theme.lookingNode, theme.downNode,
                  theme.frozenNode, theme.statusOk, theme.statusError})
                for (const QColor& background :
                     {theme.background, theme.surface, theme.raisedSurface, theme.selectionBackground,
                      theme.quorumSideBackground, theme.electingSideBackground, theme.noQuorumSideBackground})
                    QVERIFY2(contrast(foreground, background) >= 4.5,
                             qPrintable(u"%1 on %2: %3"_s.arg(foreground.name(), background.name())
                                            .arg(contrast(foreground, background))));
            QVERIFY(contrast(theme.linkStroke, theme.surface) >= 3);
        }
    }
};

QTEST_MAIN(TestFlatStyle)

}  // namespace tst_flat_style

#include "tst_flat_style.moc"
