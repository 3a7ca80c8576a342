#include "app/gui/views/znodes/browser/path_bar.h"

#include <QCompleter>
#include <QKeyEvent>
#include <QToolTip>

#include "app/common/strings/to_qstring.h"
#include "app/model/znodes/subtree.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype MaxCompletions = 200;

}  // namespace

PathBar::PathBar(std::function<const tree::Tree&()> tree, QWidget* parent)
    : QLineEdit(parent), m_tree(std::move(tree)) {
    setObjectName(u"znodePath"_s);
    setAccessibleName(tr("Znode path"));
    setPlaceholderText(u"/"_s);
    setToolTip(tr("Path of the selected znode. Type a path and press Enter to go to it (Ctrl+L)."));

    auto* completer = new QCompleter(&m_names, this);
    completer->setCompletionMode(QCompleter::PopupCompletion);
    setCompleter(completer);

    connect(this, &QLineEdit::textEdited, this, &PathBar::complete);
    connect(this, &QLineEdit::returnPressed, this, [this] {
        QString path = text().trimmed();
        if (!path.startsWith(u'/')) path.prepend(u'/');
        while (path.size() > 1 && path.endsWith(u'/'))
            path.chop(1);
        emit pathEntered(path.toStdString());
    });
}

void PathBar::showPath(const QString& path) {
    m_shown = path;
    if (hasFocus() && isModified()) return;
    if (text() != path) setText(path);
}

void PathBar::showError(const QString& message) {
    QToolTip::showText(mapToGlobal(QPoint(0, height())), message, this);
    selectAll();
}

/// Suggests completions for `typed`. The text before the last slash is the parent path, and the rest is a prefix of the
/// child's name.
void PathBar::complete(const QString& typed) {
    const auto slash = typed.lastIndexOf(u'/');
    const std::string folder = slash <= 0 ? "/" : typed.left(slash).toStdString();
    const std::string prefix = typed.mid(slash + 1).toStdString();

    QStringList names;
    m_tree().forEachChild(folder, [&](std::string_view name, const tree::Znode&) {
        if (name.starts_with(prefix)) names.append(toQString(model::childPath(folder, name)));
        return names.size() < MaxCompletions;
    });
    m_names.setStringList(names);
}

void PathBar::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) {
        setText(m_shown);
        setModified(false);
        emit escapePressed();
        event->accept();
        return;
    }
    QLineEdit::keyPressEvent(event);
}

void PathBar::focusOutEvent(QFocusEvent* event) {
    QLineEdit::focusOutEvent(event);
    if (event->reason() == Qt::PopupFocusReason) return;
    setText(m_shown);
    setModified(false);
}

}  // namespace qs::views

#include "moc_path_bar.cpp"
