#include "app/gui/views/znodes/editor/data_pane.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QKeyEvent>
#include <QPushButton>
#include <QSignalBlocker>
#include <QTimer>
#include <QToolButton>
#include <algorithm>
#include <utility>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/znodes/editor/data_highlighter.h"
#include "app/gui/views/znodes/editor/find_bar.h"
#include "engine/base/containers.h"
#include "engine/zookeeper/codec/frame.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr int MinFormatChars = 10;
constexpr int MinLines = 3;  ///< Minimum height of the editor, in lines of text.

/// Returns the maximum size of the data in a setData request for `path`.
std::size_t maxDataSize(const std::string& path) {
    constexpr std::size_t OtherFields = 20;
    return codec::MaxRequestFrameBytes - OtherFields - std::min(path.size(), codec::MaxRequestFrameBytes - OtherFields);
}

}  // namespace

DataPane::DataPane(QWidget* button, QWidget* notice, QWidget* parent)
    : QWidget(parent),
      m_formatBox(ui::named(new QComboBox(this), u"znodeFormat"_s)),
      m_pretty(ui::makeToolButton(u"znodePretty"_s, tr("Pretty"),
                                  tr("Show one value per line. Unedited parts are saved unchanged."), this)),
      m_text(ui::named(new ZnodeDataEdit(this), u"znodeData"_s)),
      m_problem(ui::named(ui::wrappingLabel(this), u"znodeProblem"_s)),
      m_highlighter(new DataHighlighter(*m_text)) {
    m_formatBox->setAccessibleName(tr("Data format"));
    m_formatBox->setToolTip(tr("Display format, remembered for each znode"));
    m_formatBox->addItems({tr("Text"), tr("JSON"), tr("Hex"), tr("Gzip")});  // In the order of DataFormat.
    // In a narrow panel, the format selector gives up space to the buttons.
    m_formatBox->setMinimumWidth(MinFormatChars * fontMetrics().averageCharWidth());
    m_pretty->setCheckable(true);

    m_text->installEventFilter(this);
    m_text->setMinimumHeight(MinLines * fontMetrics().height());
    m_text->setAccessibleName(tr("Znode data"));
    m_problem->setTextFormat(Qt::RichText);
    m_problem->setTextInteractionFlags(Qt::TextBrowserInteraction);

    ui::vbox(this, ui::NoMargins,
             {ui::hbox({m_formatBox, m_pretty, ui::Stretch{1}, button}), notice, {m_text, 1}, m_problem});
    setTabOrder(m_pretty, button);
    QWidget* previous = button;
    for (QPushButton* next : notice->findChildren<QPushButton*>())
        setTabOrder(std::exchange(previous, next), next);

    connect(m_formatBox, &QComboBox::currentIndexChanged, this, &DataPane::changeFormat);
    connect(m_pretty, &QToolButton::clicked, this, &DataPane::changePretty);
    connect(m_problem, &QLabel::linkActivated, this, &DataPane::goToProblem);
}

bool DataPane::exceedsSizeLimit() const {
    return m_text->bytes() && m_text->bytes()->size() > maxDataSize(m_path);
}

void DataPane::reset(const std::string& path) {
    m_path = path;
    m_text->showBytes({}, {});
}

void DataPane::load(const std::string& bytes) {
    auto* chosen = findValue(m_formats, m_path);
    m_text->showBytes(bytes, !chosen ? viewFor(bytes) : viewFor(bytes, *chosen));
}

void DataPane::editBytes(const std::string& bytes) {
    m_text->editBytes(bytes, viewFor(bytes));
    m_text->setFocus();
}

void DataPane::refresh(bool canChangeFormat) {
    m_formatBox->setEnabled(canChangeFormat);
    showFormat();
    showProblems();
}

void DataPane::selectSearchTerms() {
    m_text->selectNextMatch(std::exchange(m_searchTerms, {}), 0);
}

/// Returns the display options for the `wanted` format, or for the most suitable format if none is given.
DataDisplayOptions DataPane::viewFor(const std::string& bytes, std::optional<DataFormat> wanted) const {
    const DataFormat best = detectFormat(bytes);
    const bool isGzip = best == DataFormat::Hex && gunzip(bytes);
    if (isGzip && wanted.value_or(DataFormat::Gzip) == DataFormat::Gzip)
        return {.format = DataFormat::Gzip, .isLossy = true};

    const DataFormat format = wanted == DataFormat::Gzip ? best : wanted.value_or(best);
    if (format == DataFormat::Hex) return {.format = format};
    if (!isEditableText(bytes)) return {.format = format, .isLossy = true};

    const bool isValidJson = format == DataFormat::Json && best == DataFormat::Json;
    return {.format = format, .isPrettyPrinted = isValidJson && m_prettyJson && isSingleLine(bytes)};
}

/// Turns pretty-printing on or off for all znodes.
void DataPane::changePretty(bool on) {
    const std::string bytes = m_text->bytes().value();
    m_prettyJson = on;
    m_text->editBytes(bytes, viewFor(bytes, DataFormat::Json));
}

void DataPane::changeFormat() {
    const std::optional<std::string> bytes = m_text->bytes();
    if (!bytes) {
        showFormat();
        return emit formatRejected(tr("Invalid hex data. Enter two hex digits (0-9, a-f) per byte."));
    }

    const auto format = static_cast<DataFormat>(m_formatBox->currentIndex());
    if (format == DataFormat::Gzip && !gunzip(*bytes)) {
        showFormat();
        return emit formatRejected(tr("The data is not compressed with gzip, or its content exceeds 16 MiB."));
    }

    m_formats[m_path] = format;
    m_text->editBytes(*bytes, viewFor(*bytes, format));
}

void DataPane::showFormat() {
    const QSignalBlocker quiet(m_formatBox);
    const DataDisplayOptions view = m_text->displayOptions();
    m_formatBox->setCurrentIndex(static_cast<int>(view.format));
    m_highlighter->setEnabled(view.format == DataFormat::Json && !m_text->isTooLong());

    m_pretty->setChecked(view.isPrettyPrinted);
    m_pretty->setVisible(m_text->canPrettyPrint());
    m_pretty->setEnabled(!m_text->syntaxError());
}

/// Shows why the text is read-only, and what is wrong with it.
void DataPane::showProblems() {
    QStringList messages;
    if (const QString reason = m_text->readOnlyReason(); !reason.isEmpty()) messages << reason.toHtmlEscaped();

    if (exceedsSizeLimit()) {
        messages << tr("\u26a0 Too large to save: %1 bytes (the limit for this znode is %2).")
                        .arg(locale().toString(qulonglong(m_text->bytes()->size())),
                             locale().toString(qulonglong(maxDataSize(m_path))));
    } else if (const std::optional<SyntaxError>& error = m_text->syntaxError()) {
        QString place = tr("Line %1, column %2").arg(error->line).arg(error->column);
        if (!m_text->isTooLong()) place = u"<a href=\"problem\">%1</a>"_s.arg(place);
        messages << tr("\u26a0 %1: %2").arg(place, error->message.toHtmlEscaped());
    }

    m_problem->setText(messages.join(u"<br>"_s));
    m_problem->setVisible(!messages.isEmpty());
}

void DataPane::goToProblem() {
    const std::optional<SyntaxError>& error = m_text->syntaxError();
    if (!error) return;

    QTextCursor cursor(m_text->document());
    cursor.setPosition(error->position);
    m_text->setTextCursor(cursor);
    m_text->setFocus();
}

void DataPane::openFind() {
    if (!m_find) {
        m_find = new FindBar(this);
        static_cast<QBoxLayout*>(layout())->insertWidget(layout()->indexOf(m_text), m_find);
        connect(m_find, &FindBar::queryChanged, this, [this] { findFrom(m_text->textCursor().selectionStart()); });
        connect(m_find, &FindBar::focusResultsRequested, this,
                [this] { findFrom(m_text->textCursor().selectionEnd()); });
        connect(m_find, &FindBar::closed, this, [this] { m_text->setFocus(); });
    }
    m_find->open(FindBar::Mode::Value, {});
}

void DataPane::findFrom(int position) {
    const bool isMissing = !m_find->text().isEmpty() && !m_text->selectNextMatch({m_find->text()}, position);
    m_find->setStatus(isMissing ? tr("No matches.") : QString(), false);
}

/// Handles Ctrl+F, overriding the shortcut of the window.
bool DataPane::event(QEvent* event) {
    if (event->type() == QEvent::PaletteChange)
        QTimer::singleShot(0, this, [this] { refresh(m_formatBox->isEnabled()); });

    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    if (!isKey || !static_cast<QKeyEvent*>(event)->matches(QKeySequence::Find)) return QWidget::event(event);

    if (event->type() == QEvent::KeyPress) openFind();
    event->accept();
    return true;
}

bool DataPane::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::KeyPress) {
        const QString typed = static_cast<QKeyEvent*>(event)->text();
        if (!typed.isEmpty() && typed.front().isPrint()) emit characterTyped();
    }
    return QWidget::eventFilter(watched, event);
}

}  // namespace qs::views

#include "moc_data_pane.cpp"
