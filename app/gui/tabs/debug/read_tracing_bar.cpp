#include "app/gui/tabs/debug/read_tracing_bar.h"

#include <QCheckBox>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/wrapped_label.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

ReadTracingBar::ReadTracingBar(model::LiveStatus& live, QWidget* parent)
    : QWidget(parent),
      m_live(live),
      m_omitted(ui::muted(ui::named(new ui::WrappedLabel(this), u"omittedRequests"_s))),
      m_traceReads(ui::named(new QCheckBox(tr("Record all reads"), this), u"traceReads"_s)) {
    m_omitted->setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_traceReads->setToolTip(tr("Also record reads that set no watch. This slows down a busy cluster."));
    ui::hbox(this, {16, 2, 8, 4}, {{m_omitted, 1}, m_traceReads});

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
    if (capabilities.isReadOnly) {
        m_omitted->setWrappedText(tr("Reads that set no watch may not have been recorded."));
    } else if (m_live.isTracingReads()) {
        m_omitted->setWrappedText(tr("All reads are being recorded."));
    } else {
        m_omitted->setWrappedText(tr("Reads that set no watch are not being recorded."));
    }

    m_traceReads->setEnabled(!m_live.hasClusterStopped());
    m_traceReads->setVisible(!capabilities.isReadOnly);
    setVisible(!capabilities.tracesAllReads);
}

}  // namespace qs::tabs
