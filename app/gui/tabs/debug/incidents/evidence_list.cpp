#include "app/gui/tabs/debug/incidents/evidence_list.h"

#include <QFileInfo>
#include <QFontDatabase>
#include <QGridLayout>
#include <QTextBlock>

#include "app/backend/server_logs/log_files.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/background_task.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/lanes.h"
#include "app/gui/ui/widgets/wrapped_label.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;
using model::LogText;

namespace {

class Marker : public QWidget {
public:
    explicit Marker(int number) : m_text(QString::number(number)) {}
    QSize sizeHint() const override { return {ui::scaled(20), ui::scaled(20)}; }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        ui::paintMarker(painter, ui::themeOf(palette()), QRectF(rect()).center(), m_text);
    }

private:
    const QString m_text;
};

QFont logFont() {
    QFont out = QFontDatabase::systemFont(QFontDatabase::FixedFont);
    out.setPixelSize(QFontInfo(ui::uiFont(ui::FontSize::Small)).pixelSize());
    return out;
}

void showLines(QWidget* parent, const QString& title, const QStringList& lines, int citedIndex) {
    auto* dialog = ui::named(new QDialog(parent), u"logExcerpt"_s);
    auto* text = new QPlainTextEdit(lines.join(u'\n'));
    text->setReadOnly(true);
    text->setFont(logFont());
    text->setAccessibleName(title);

    QTextEdit::ExtraSelection cited{QTextCursor(text->document()->findBlockByNumber(citedIndex)), {}};
    cited.format.setBackground(ui::themeOf(parent->palette()).selectionBackground);
    cited.format.setProperty(QTextFormat::FullWidthSelection, true);
    text->setExtraSelections({cited});
    text->setTextCursor(cited.cursor);

    ui::vbox(dialog, ui::NoMargins, {text});
    dialog->setWindowTitle(title);
    dialog->resize(parent->window()->size() * 0.9);
    ui::openDialog(dialog);
    text->centerCursor();
}

}  // namespace

EvidenceList::EvidenceList() : m_grid(new QGridLayout(this)) {
    setObjectName(u"evidence"_s);
    m_grid->setContentsMargins(ui::NoMargins);
    m_grid->setColumnStretch(1, 1);
    m_grid->setVerticalSpacing(2);
}

void EvidenceList::setCitations(const std::vector<analysis::Citation>& citations, const model::RunContext& run) {
    setVisible(!citations.empty());
    if (std::exchange(m_citations, citations) == citations) return;

    qDeleteAll(findChildren<QWidget*>(Qt::FindDirectChildrenOnly));
    auto* heading = new ui::Label;
    heading->setText(tr("Evidence"));
    heading->setFont(ui::boldFont(ui::FontSize::Body));
    m_grid->addWidget(heading, 0, 0, 1, -1);
    for (int number = 1; const analysis::Citation& each : citations)
        addRow(each, number++, run);
}

void EvidenceList::addRow(const analysis::Citation& citation, int number, const model::RunContext& run) {
    auto* source = new ui::Label;
    source->setText(LogText::source(citation, run));

    analysis::Citation named = citation;
    named.file = QFileInfo(toQString(citation.file)).fileName().toStdString();
    auto* link = ui::named(new ui::Label(u"<a href='#'>%1</a>"_s.arg(LogText::place(named).toHtmlEscaped())),
                           u"openLog%1"_s.arg(number));
    link->setTextFormat(Qt::RichText);
    link->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    connect(link, &ui::Label::linkActivated, this, [this, citation] { openLog(citation); });

    auto* quote = ui::muted(new ui::WrappedLabel);
    quote->setFont(logFont());
    quote->setWrappedText(LogText::quote(citation));
    quote->setTextInteractionFlags(Qt::TextSelectableByMouse);
    quote->setContentsMargins(0, 0, 0, 8);

    m_grid->addWidget(new Marker(number), 2 * number, 0);
    m_grid->addWidget(source, 2 * number, 1);
    m_grid->addWidget(link, 2 * number, 2, Qt::AlignRight);
    m_grid->addWidget(quote, 2 * number + 1, 1, 1, -1);
}

void EvidenceList::openLog(const analysis::Citation& citation) {
    constexpr std::uint64_t ContextLines = 1000;
    const std::uint64_t first = citation.line - std::min(ContextLines, citation.line - 1);
    const auto read = [=, owner = window()](const ui::BackgroundTask::Progress& progress) -> std::function<void()> {
        const auto lines = backend::readLogLines(toQString(citation.file), first, citation.line + ContextLines,
                                                 [&progress](qint64 bytes, qint64 totalBytes) {
                                                     return progress(static_cast<int>(100 * bytes / (totalBytes + 1)));
                                                 });
        return [=] {
            if (!lines) return ui::showWarning(owner, tr("Cannot open the log"), translated(lines.error()));
            showLines(owner, LogText::place(citation), *lines, static_cast<int>(citation.line - first));
        };
    };
    (new ui::BackgroundTask(tr("Open"), tr("Reading the log"), *window(), read))->setParent(this);
}

}  // namespace qs::tabs
