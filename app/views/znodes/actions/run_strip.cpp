#include "app/views/znodes/actions/run_strip.h"

#include <QGridLayout>
#include <QProgressBar>
#include <QPushButton>

#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int ToldMs = 10'000;  ///< time to read a sentence

}  // namespace

RunStrip::RunStrip(WriteRun& run, QWidget* parent)
    : QWidget(parent),
      m_run(run),
      m_label(named(new Label(this), u"runWords"_s)),
      m_bar(named(new QProgressBar(this), u"runBar"_s)),
      m_stop(named(new QPushButton(tr("Stop"), this), u"runStop"_s)) {
    m_label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_bar->setFormat(tr("%v of %m"));
    m_stop->setToolTip(tr("Stop sending requests. The request in flight may still be applied."));
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->addWidget(m_label, 0, 0, 1, 2);
    grid->addWidget(m_bar, 1, 0);
    grid->addWidget(m_stop, 1, 1);
    connect(m_stop, &QPushButton::clicked, &m_run, &WriteRun::cancel);
    connect(&m_run, &WriteRun::changed, this, &RunStrip::refresh);
    m_told.setSingleShot(true);
    m_told.setInterval(ToldMs);
    connect(&m_told, &QTimer::timeout, this, &RunStrip::refresh);
    refresh();
}

void RunStrip::tell(const QString& sentence) {
    if (m_run.running()) return;
    m_label->setText(sentence);
    m_told.start();
    refresh();
}

void RunStrip::refresh() {
    setVisible(m_run.running() || m_told.isActive());
    m_label->setWordWrap(!m_run.running());  // a label that wraps can push the bar and Stop out of a low panel
    m_bar->setVisible(m_run.running());
    m_stop->setVisible(m_run.running());
    if (!m_run.running()) return;
    m_label->setText(m_run.title());
    m_bar->setToolTip(tr("%1 (waiting for the ensemble)").arg(m_run.title()));
    m_bar->setRange(0, m_run.total());
    m_bar->setValue(m_run.done());
}

}  // namespace qs::app

#include "moc_run_strip.cpp"
