#include "app/gui/views/znodes/actions/batch_progress_bar.h"

#include <QGridLayout>
#include <QProgressBar>
#include <QPushButton>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr int MessageTimeoutMs = 10'000;

}  // namespace

BatchProgressBar::BatchProgressBar(WriteBatch& batch, QWidget* parent)
    : QWidget(parent),
      m_batch(batch),
      m_label(ui::named(new ui::Label(this), u"runWords"_s)),
      m_bar(ui::named(new QProgressBar(this), u"runBar"_s)),
      m_stop(ui::named(new QPushButton(tr("Stop"), this), u"runStop"_s)) {
    m_label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_bar->setFormat(tr("%v of %m"));
    m_stop->setToolTip(tr("Stop sending requests. The request in flight may still be applied."));

    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->addWidget(m_label, 0, 0, 1, 2);
    grid->addWidget(m_bar, 1, 0);
    grid->addWidget(m_stop, 1, 1);

    connect(m_stop, &QPushButton::clicked, &m_batch, &WriteBatch::cancel);
    connect(&m_batch, &WriteBatch::changed, this, &BatchProgressBar::refresh);
    refresh();
}

void BatchProgressBar::showResult(const QString& message) {
    if (m_batch.isRunning()) return;

    m_label->setText(message);
    m_messageTimer.start(MessageTimeoutMs);
    refresh();
}

void BatchProgressBar::refresh() {
    setVisible(m_batch.isRunning() || m_messageTimer.isActive());

    // Disable word wrap during a batch, because a wrapped label could push the progress bar and the Stop button out of
    // a short panel.
    m_label->setWordWrap(!m_batch.isRunning());
    m_bar->setVisible(m_batch.isRunning());
    m_stop->setVisible(m_batch.isRunning());
    if (!m_batch.isRunning()) return;

    m_label->setText(m_batch.title());
    m_bar->setToolTip(tr("%1 (waiting for the ensemble)").arg(m_batch.title()));
    m_bar->setRange(0, m_batch.totalCount());
    m_bar->setValue(m_batch.completedCount());
}

}  // namespace qs::views

#include "moc_batch_progress_bar.cpp"
