#include "app/gui/tabs/debug/programs/read_tracing_bar.h"

#include <QCheckBox>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

ReadTracingBar::ReadTracingBar(model::LiveStatus& live, QWidget* parent)
    : QWidget(parent),
      m_live(live),
      m_omitted(ui::muted(ui::named(new ui::Label(this), u"omittedRequests"_s))),
      m_traceReads(ui::named(new QCheckBox(tr("Record all reads"), this), u"traceReads"_s)) {
    m_traceReads->setToolTip(tr("Also record reads that set no watch. This slows down a busy cluster."));
    ui::hbox(this, ui::NoMargins, {m_omitted, m_traceReads});

    connect(m_traceReads, &QCheckBox::clicked, &live, &model::LiveStatus::readTracingRequested);
    connect(&live, &model::LiveStatus::readTracingChanged, this, [this] {
        m_traceReads->setChecked(m_live.isTracingReads());
        refresh();
    });
    connect(&live, &model::LiveStatus::playbackChanged, this, &ReadTracingBar::refresh);
    connect(&live, &model::LiveStatus::ensembleFailed, this, &ReadTracingBar::refresh);
    ui::onFontChange(this, [this] { refresh(); });

    m_traceReads->setChecked(live.isTracingReads());
    refresh();
}

void ReadTracingBar::refresh() {
    m_omitted->setFont(ui::uiFont(ui::FontSize::Small));
    m_traceReads->setFont(ui::uiFont(ui::FontSize::Small));

    const Capabilities& capabilities = m_live.capabilities();
    m_omitted->setText(tr("Reads that set no watch may not have been recorded."));
    m_omitted->setVisible(capabilities.isReadOnly);

    m_traceReads->setEnabled(!m_live.hasClusterStopped());
    m_traceReads->setVisible(!capabilities.isReadOnly);
    setVisible(!capabilities.tracesAllReads);
}

}  // namespace qs::tabs
