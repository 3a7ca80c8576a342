#include "app/gui/tabs/debug/verdict_bar.h"

#include <span>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/widgets/page_button.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

VerdictBar::VerdictBar(model::Run& run) : Notice(u"verdictMessage"_s), m_run(run) {
    setContentsMargins(12, 6, 12, 6);
    connect(addButton(u"goToFailure"_s, tr("Go to failure")), &QPushButton::clicked, this, [this] {
        m_run.viewState.setCursor(Cursor{m_run.index.extent().verdict->time});
        emit failureShown();
    });

    ui::PageButton* exportPage = addButton(u"exportFailure"_s, tr("Export"));
    exportPage->setToolTip(tr("Save this failure as a web page for a bug report"));
    connect(exportPage, &QPushButton::clicked, this, &VerdictBar::exportRequested);
}

void VerdictBar::refresh() {
    constexpr std::size_t MaxShownFaults = 3;
    constexpr qsizetype MaxMessageLength = 240;
    const HistoryExtent& extent = m_run.index.extent();
    const auto& faults = extent.verdict->faults;

    QStringList shown;
    for (const auto& each : std::span(faults).last(std::min(faults.size(), MaxShownFaults)))
        shown << tr("%1 at %2", "a fault and its time")
                     .arg(abbreviated(toQString(each.command)), timeText(each.time, extent.startUnixMs));

    const QString pattern = faults.size() > MaxShownFaults ? tr("Latest faults: %1") : tr("Faults: %1");
    const QString faultsText = faults.empty() ? tr("No fault was injected.") : pattern.arg(shown.join(u"; "));
    const QString text = toQString(extent.verdict->message);
    setMessage(tr("Failed: %1").arg(abbreviated(text.simplified(), MaxMessageLength)) + u'\n' + faultsText,
               ui::Tone::Error);
    setToolTip(text);
}

}  // namespace qs::tabs

#include "moc_verdict_bar.cpp"
