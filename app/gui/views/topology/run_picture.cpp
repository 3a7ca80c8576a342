#include "app/gui/views/topology/run_picture.h"

#include <QPainter>

#include "app/gui/ui/style/fonts.h"

namespace qs::views {

QImage RunPicture::draw(QSize sceneSize, qreal width, const Theme& theme) {
    canvas.setTheme(theme);
    canvas.resize(sceneSize * ui::fontScale());
    const qreal scale = width / canvas.width();
    QImage image(canvas.size() * scale, QImage::Format_RGB32);
    image.fill(theme.surface);
    QPainter painter(&image);
    painter.scale(scale, scale);
    canvas.render(&painter);
    return image;
}

}  // namespace qs::views
