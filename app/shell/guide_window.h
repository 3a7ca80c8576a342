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
    /// Opens a link. Guide pages open in this window, and other URLs open in an external application. URL fragments are
    /// resolved as GitHub-style heading anchors.
    void openLink(const QUrl& link);
    void scrollTo(const QString& heading);
    /// Applies the spacing for tables, lines and headings that Markdown cannot express.
    void applySpacing();

    QTextBrowser* m_page;
};

}  // namespace qs::app
