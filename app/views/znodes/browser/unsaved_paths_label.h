// Names the znodes whose text is not saved, each as a link to it.
#pragma once

#include <QLabel>
#include <string>
#include <vector>

namespace qs::app {

/// The paths of `first`, then those of `more` that are not among them.
std::vector<std::string> unionOfPaths(std::vector<std::string> first, const std::vector<std::string>& more);
/// "/a, /b": the first five of the paths, and the number of the others.
QString formatPathList(const std::vector<std::string>& paths);

/// One line at any width, since a label that wraps would make the panel around it as high as all its parts want to be.
class UnsavedPathsLabel : public QLabel {
    Q_OBJECT
public:
    explicit UnsavedPathsLabel(QWidget* parent = nullptr);

    /// Empty: the line is hidden.
    void setPaths(const std::vector<std::string>& paths);

signals:
    void pathClicked(const std::string& path);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void showPaths();
    void showAllPathsMenu();

    std::vector<std::string> m_paths;
};

}  // namespace qs::app
