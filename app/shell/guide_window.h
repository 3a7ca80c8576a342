// Shows the user guide (Help > Guide): the Markdown pages in resources/guide, in the UI language.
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
    /// Opens a link. Guide pages open in this window, and other URLs in an external application. A fragment refers to a
    /// heading in the same way as on GitHub.
    void openLink(const QUrl& link);
    void scrollTo(const QString& heading);
    /// Applies the spacing for tables, lines and headings that Markdown cannot express.
    void applySpacing();

    QTextBrowser* m_page;
};

}  // namespace qs::app
