#include "app/gui/views/znodes/browser/unsaved_paths_label.h"

#include <QMenu>
#include <QResizeEvent>
#include <algorithm>
#include <span>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/views/znodes/actions/pending_dialog_tracker.h"
#include "app/gui/views/znodes/editor/znode_editor.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// The target of the link to the remaining paths. It cannot be mistaken for a znode path, because paths start with a
/// slash.
const QString MoreLink = u"more"_s;

QString linePattern(SaveState state) {
    switch (state) {
        case SaveState::Pending:
            return UnsavedPathsLabel::tr("Saving: %1");
        case SaveState::Unknown:
            return UnsavedPathsLabel::tr("Outcome unknown: %1");
        case SaveState::Unsaved:
            break;
    }
    return UnsavedPathsLabel::tr("Not saved: %1");
}

}  // namespace

std::vector<std::string> unionOfPaths(std::vector<std::string> first, const std::vector<std::string>& more) {
    for (const std::string& path : more)
        if (!std::ranges::contains(first, path)) first.push_back(path);
    return first;
}

QString formatPathList(const std::vector<std::string>& paths) {
    constexpr std::size_t MaxListed = 5;
    QStringList out;
    for (const std::string& path : std::span(paths).first(std::min(paths.size(), MaxListed)))
        out << abbreviated(toQString(path));
    if (paths.size() > MaxListed)
        out << UnsavedPathsLabel::tr("%n more", nullptr, static_cast<int>(paths.size() - MaxListed));
    return out.join(u", "_s);
}

UnsavedPathsLabel::UnsavedPathsLabel(QWidget* parent) : QLabel(parent) {
    setObjectName(u"znodeUnsaved"_s);
    setTextFormat(Qt::RichText);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    connect(this, &QLabel::linkActivated, this, [this](const QString& link) {
        if (link == MoreLink) return showAllPathsMenu();
        emit pathClicked(link.toStdString());
    });
    hide();
}

void UnsavedPathsLabel::setPaths(const ZnodeEditor& editor, bool isEditorShown, const PendingDialogTracker& dialogs) {
    m_paths.clear();
    for (const std::string& path : editor.unsavedPaths())
        if (!isEditorShown || path != editor.path()) m_paths[editor.saveStateOf(path)].push_back(path);
    for (const std::string& path : dialogs.paths()) {
        std::vector<std::string>& list = m_paths[dialogs.saveStateOf(path)];
        list = unionOfPaths(list, {path});
    }

    setToolTip(formatPathList(allPaths()));
    showPaths();
    setVisible(!text().isEmpty());
}

std::vector<std::string> UnsavedPathsLabel::allPaths() const {
    std::vector<std::string> out;
    for (const auto& [state, paths] : m_paths)
        out = unionOfPaths(out, paths);
    return out;
}

void UnsavedPathsLabel::showAllPathsMenu() {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const std::string& path : allPaths())
        menu->addAction(toButtonText(toQString(path)), this, [this, path] { emit pathClicked(path); });
    menu->popup(mapToGlobal(rect().topLeft()));
}

void UnsavedPathsLabel::resizeEvent(QResizeEvent* event) {
    QLabel::resizeEvent(event);
    if (event->size().width() != event->oldSize().width()) showPaths();
}

void UnsavedPathsLabel::showPaths() {
    QStringList lines;
    for (const auto& [state, paths] : m_paths)
        lines << withLinks(linePattern(state), paths);
    setText(lines.join(u"<br>"_s));
}

/// Elides long paths in the middle so that they share the width equally.
QString UnsavedPathsLabel::withLinks(const QString& line, const std::vector<std::string>& paths) const {
    constexpr std::size_t MaxListed = 3;
    const std::size_t count = std::min(paths.size(), MaxListed);
    const int more = static_cast<int>(paths.size() - count);
    const QString rest = more > 0 ? tr("%n more", nullptr, more) : QString();
    const int available = contentsRect().width() - fontMetrics().horizontalAdvance(line + u", "_s + rest);
    const int share = available / static_cast<int>(count) - fontMetrics().horizontalAdvance(u", "_s);

    const auto link = [](const QString& target, const QString& label) {
        return u"<a href=\"%1\">%2</a>"_s.arg(target.toHtmlEscaped(), label.toHtmlEscaped());
    };
    QStringList links;
    for (std::size_t i = 0; i < count; ++i) {
        const QString path = toQString(paths[i]);
        const QString label = fontMetrics().elidedText(path, Qt::ElideMiddle, std::max(share, 0));
        links << link(path, label);
    }

    if (more > 0) links << link(MoreLink, rest);
    return line.arg(links.join(u", "_s));
}

}  // namespace qs::views

#include "moc_unsaved_paths_label.cpp"
