// The user's guide (Help > Guide): the Markdown pages of resources/guide in the language of the window.
#pragma once

#include <QDialog>
#include <QUrl>

class QTextBrowser;

namespace qs::app {

class GuideWindow : public QDialog {
    Q_OBJECT
public:
    explicit GuideWindow(QWidget* parent);

private:
    /// Shows the page of the guide to which `link` leads. A fragment ("#outside-the-model") names a heading as
    /// GitHub does. Opens other addresses outside this program.
    void openLink(const QUrl& link);
    void scrollTo(const QString& heading);
    /// Formats the page beyond what Markdown can express: the space in and around tables, between lines and above
    /// headings.
    void applySpacing();

    QTextBrowser* m_page;
};

}  // namespace qs::app
