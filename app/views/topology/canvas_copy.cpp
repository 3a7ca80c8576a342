// Copies the topology canvas to the clipboard, as text or image, and saves it as a PNG file.
#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QMessageBox>

#include "app/common/save_file.h"
#include "app/ui/widgets/file_dialog.h"
#include "app/views/topology/scene_words.h"
#include "app/views/topology/topology_canvas.h"

namespace qs::app {

using namespace Qt::StringLiterals;

void TopologyCanvas::addCopyActions() {
    const auto add = [this](const QString& text, const QString& name, const QKeySequence& keys, auto act) {
        auto* action = new QAction(text, this);
        action->setObjectName(name);
        action->setShortcut(keys);
        connect(action, &QAction::triggered, this, act);
        m_copyActions << action;
    };
    auto* line = new QAction(this);
    line->setSeparator(true);
    m_copyActions << line;
    add(tr("Copy as &text"), u"copyAsText"_s, QKeySequence(u"Ctrl+Shift+C"_s), [this] {
        QApplication::clipboard()->setText(SceneWords::all(m_index, m_requests ? *m_requests : RequestLedger()));
    });
    add(tr("Copy &picture"), u"copyPicture"_s, QKeySequence(u"Ctrl+Alt+C"_s),
        [this] { QApplication::clipboard()->setImage(picture()); });
    add(tr("Sa&ve picture..."), u"savePicture"_s, QKeySequence(u"Ctrl+Alt+S"_s), [this] { savePicture(); });
}

QImage TopologyCanvas::picture() {
    QImage out(size() * devicePixelRatioF(), QImage::Format_RGB32);
    out.setDevicePixelRatio(devicePixelRatioF());
    render(&out, {}, {}, QWidget::DrawWindowBackground);
    return out;
}

void TopologyCanvas::savePicture() {
    const QImage now = picture();
    const QString file = FileDialog(this, tr("Save picture"), tr("Pictures (*.png)"), u"quorumscope.png"_s).ask();
    if (file.isEmpty()) return;
    const QString problem = saveFile(file, [&now](QIODevice& out) { now.save(&out, "PNG"); });
    if (!problem.isEmpty()) QMessageBox::warning(this, tr("Not saved"), problem);
}

}  // namespace qs::app
