// Shows one Markdown page of the guide, with its pictures scaled to the width of the view.
#pragma once

#include <QTextBrowser>

#include "app/gui/ui/widgets/single_shot_timer.h"

namespace qs::window {

class GuidePage : public QTextBrowser {
public:
    using PictureCallback = std::function<void(const QImage&)>;
    /// Reads a file of the guide's folder of pictures. It may call back later, or never if it fails.
    using PictureLoader = std::function<void(const QString& fileName, QObject* context, const PictureCallback&)>;

    GuidePage();
    /// By default, the pictures are resources of the program. The browser version downloads them.
    static void setPictureLoader(PictureLoader loader);

    /// Opens a page of the guide, and scrolls to the heading in the fragment. Other links open in another application.
    void openLink(const QUrl& link);
    /// Like openLink(), but scrolls further if the paragraph or table cell with the text `passage` is far below the
    /// heading. A passage outside that section is ignored.
    void openPassage(const QUrl& link, const QString& passage);
    /// Highlights the words of the open page that a search for `question` matches.
    void markWords(const QString& question);

protected:
    QVariant loadResource(int type, const QUrl& name) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void scrollToAnchor();
    void applyStyle();
    bool isNarrow() const;
    void fitToWidth();
    void fitPictures();
    void showPicture(const QString& name, const QImage& picture);

    bool m_stacksTables = false;  ///< The page was loaded for a width at which tables do not fit.
    QString m_anchor;   ///< The heading that stays at the top while the layout changes, until the user scrolls.
    QString m_passage;  ///< The text in that section which stays in view. May be empty.
    ui::SingleShotTimer m_resizeTimer{this, &GuidePage::fitToWidth};
};

}  // namespace qs::window
