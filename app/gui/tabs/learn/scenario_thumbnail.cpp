#include "app/gui/tabs/learn/scenario_thumbnail.h"

#include <QPainter>
#include <QTimer>

#include "app/common/async.h"
#include "app/common/built_in_scenarios.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/views/topology/run_picture.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr QSize ThumbnailSceneSize(780, 400);
constexpr int ThumbnailPollMs = 20;

}  // namespace

ScenarioThumbnail::ScenarioThumbnail(const QString& name, VirtualTime time, int width)
    : m_file(builtInScenarioFile(name)), m_time(time) {
    setObjectName(u"chapterThumbnail"_s);
    setFixedSize(ThumbnailSceneSize.scaled(width, width, Qt::KeepAspectRatio));
    ui::onEvent(this, QEvent::PaletteChange, [this] { m_image = {}; });
}

void ScenarioThumbnail::paintEvent(QPaintEvent*) {
    const Theme theme = ui::themeOf(palette());

    if (!m_playback)
        m_playback = runAsync([file = m_file, time = m_time] {
            return std::make_shared<const Playback>(backend::playScenario(file, time));
        });

    if (!m_playback->isFinished()) {
        QTimer::singleShot(ThumbnailPollMs, this, [this] { update(); });
    } else if (const Playback& played = *m_playback->result(); played && m_image.isNull()) {
        views::RunPicture picture(played->settings);
        picture.run.append(played->batch);
        m_image = picture.draw(ThumbnailSceneSize, 2 * width() * devicePixelRatioF(), theme);
    }

    QPainter painter(this);
    ui::paintRoundedBox(painter, rect(), theme.surface, theme.border);
    painter.setRenderHint(QPainter::SmoothPixmapTransform);
    painter.drawImage(rect().adjusted(6, 3, -6, -3), m_image);
}

}  // namespace qs::tabs
