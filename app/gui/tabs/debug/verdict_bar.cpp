#include "app/gui/tabs/debug/verdict_bar.h"

#include <QPainter>
#include <QToolButton>
#include <span>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/wrapped_label.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

VerdictBar::VerdictBar(model::Run& run, QWidget* parent)
    : QWidget(parent),
      m_run(run),
      m_message(ui::named(new ui::WrappedLabel(this), u"verdictMessage"_s)),
      m_faults(ui::named(new ui::WrappedLabel(this), u"verdictFaults"_s)) {
    m_message->setTextInteractionFlags(Qt::TextSelectableByMouse);

    QToolButton* goToFailure = ui::makeToolButton(u"goToFailure"_s, tr("Go to failure"), {}, this);
    connect(goToFailure, &QToolButton::clicked, this, [this] {
        m_run.viewState.setCursor(Cursor{m_run.index.extent().verdict->time});
        emit failureShown();
    });

    QToolButton* exportPage = ui::makeToolButton(u"exportFailure"_s, tr("Export"),
                                                 tr("Save this failure as a web page for a bug report"), this);
    connect(exportPage, &QToolButton::clicked, this, &VerdictBar::exportRequested);

    auto* texts = new QWidget(this);
    ui::vbox(texts, ui::NoMargins, {m_message, m_faults})->setSpacing(2);
    ui::hbox(this, {26, 6, 8, 6}, {{texts, 1}, goToFailure, exportPage});
    ui::onFontChange(this, [this] { m_message->setFont(ui::boldFont(ui::FontSize::Body)); });
}

void VerdictBar::refresh() {
    constexpr std::size_t MaxShownFaults = 3;
    constexpr qsizetype MaxMessageLength = 240;
    const HistoryExtent& extent = m_run.index.extent();
    const auto& faults = extent.verdict->faults;

    const QString text = toQString(extent.verdict->message);
    m_message->setFont(ui::boldFont(ui::FontSize::Body));
    m_message->setWrappedText(tr("Failed: %1").arg(abbreviated(text.simplified(), MaxMessageLength)));
    m_message->setToolTip(text);

    QStringList shown;
    for (const auto& each : std::span(faults).last(std::min(faults.size(), MaxShownFaults)))
        shown << tr("%1 at %2", "a fault and its time")
                     .arg(abbreviated(toQString(each.command)), timeText(each.time, extent.startUnixMs));

    if (faults.empty()) {
        m_faults->setWrappedText(tr("No fault was injected."));
    } else if (faults.size() > MaxShownFaults) {
        m_faults->setWrappedText(tr("Latest faults: %1").arg(shown.join(u"; ")));
    } else {
        m_faults->setWrappedText(tr("Faults: %1").arg(shown.join(u"; ")));
    }
}

void VerdictBar::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.fillRect(12, 6, 4, height() - 12, ui::themeOf(palette()).statusError);
}

}  // namespace qs::tabs

#include "moc_verdict_bar.cpp"
