#include "app/views/znodes/editor/data_pane.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QFontDatabase>
#include <QKeyEvent>
#include <QMenu>
#include <QPushButton>
#include <QSignalBlocker>
#include <QStackedWidget>
#include <QToolButton>
#include <algorithm>
#include <utility>

#include "app/common/plain_text.h"
#include "app/ui/widgets/builders.h"
#include "app/views/znodes/editor/data_highlighter.h"
#include "app/views/znodes/editor/find_bar.h"
#include "app/views/znodes/editor/text_find.h"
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

QString encodingName(const QByteArray& encoding) {
    return encoding.isEmpty() ? u"UTF-8"_s : QString::fromLatin1(encoding);
}

}  // namespace

DataPane::DataPane(QWidget* button, QWidget* notice, QWidget* parent)
    : QWidget(parent),
      m_formatBox(ui::named(new QComboBox(this), u"znodeFormat"_s)),
      m_encoding(ui::makeToolButton(u"znodeEncoding"_s, {}, tr("Text encoding, remembered for each znode"), this)),
      m_pretty(ui::makeToolButton(u"znodePretty"_s, tr("Pretty"),
                                  tr("Show one value or element per line. Unedited parts are saved unchanged."), this)),
      m_stack(new QStackedWidget(this)),
      m_text(ui::named(new ZnodeDataEdit(m_stack), u"znodeData"_s)),
      m_prettyText(ui::named(new ui::LongLineEdit(m_stack), u"znodePrettyData"_s)),
      m_problem(ui::named(ui::wrappingLabel(this), u"znodeProblem"_s)),
      m_textColors(new DataHighlighter(*m_text)),
      m_prettyTextColors(new DataHighlighter(*m_prettyText)) {
    m_formatBox->setAccessibleName(tr("Data format"));
    m_formatBox->setToolTip(tr("Display format, remembered for each znode"));
    m_formatBox->addItems({tr("Text"), tr("JSON"), tr("XML"), tr("Hex")});
    m_formatBox->addItems({tr("Hex dump"), tr("Numbers")});
    m_encoding->setAccessibleName(tr("Text encoding"));
    connect(m_encoding, &QToolButton::clicked, this, &DataPane::showEncodingMenu);
    // In a narrow panel, the format selector gives up space to the buttons.
    m_formatBox->setMinimumWidth(MinFormatChars * fontMetrics().averageCharWidth());
    m_pretty->setCheckable(true);
    for (ui::LongLineEdit* edit : std::initializer_list<ui::LongLineEdit*>{m_text, m_prettyText}) {
        edit->setTabChangesFocus(true);
        edit->installEventFilter(this);
        edit->setMinimumHeight(MinLines * fontMetrics().height());
        edit->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    }
    m_text->setAccessibleName(tr("Znode data"));
    m_prettyText->setAccessibleName(tr("Znode data (read-only)"));
    m_prettyText->setReadOnly(true);
    m_problem->setTextFormat(Qt::RichText);
    m_problem->setTextInteractionFlags(Qt::TextBrowserInteraction);

    m_stack->addWidget(m_text);
    m_stack->addWidget(m_prettyText);
    ui::vbox(this, ui::NoMargins,
             {ui::hbox({m_formatBox, m_encoding, m_pretty, ui::Spacer{1}, button}), notice, {m_stack, 1}, m_problem});
    setTabOrder(m_pretty, button);
    for (QWidget* previous = button; QPushButton * next : notice->findChildren<QPushButton*>())
        setTabOrder(std::exchange(previous, next), next);

    connect(m_formatBox, &QComboBox::currentIndexChanged, this, &DataPane::changeFormat);
    connect(m_pretty, &QToolButton::clicked, this, &DataPane::changePretty);
    connect(m_problem, &QLabel::linkActivated, this, &DataPane::goToProblem);
}

bool DataPane::exceedsSizeLimit() const {
    return m_text->areBytesUpToDate() && m_text->bytes() && m_text->bytes()->size() > maxDataSize(m_path);
}

void DataPane::reset(const std::string& path) {
    m_path = path;
    m_previewed.reset();
    m_readOnlyFormat.reset();
    m_text->showBytes({}, {});
}

void DataPane::load(const std::string& bytes) {
    m_previewed.reset();
    const auto saved = m_formats.find(m_path);
    const bool hasSavedFormat = saved != m_formats.end();
    const bool isEdited = hasSavedFormat && saved->second < FirstReadOnlyFormat;
    const DataDisplayOptions view = isEdited ? viewFor(bytes, static_cast<DataFormat>(saved->second)) : viewFor(bytes);
    m_text->showBytes(bytes, view);
    m_readOnlyFormat.reset();
    if (hasSavedFormat) {
        showReadOnlyFormat(bytes, saved->second);
    } else if (view.format == DataFormat::Hex) {
        showReadOnlyFormat(bytes, static_cast<int>(DataFormat::Text));
    }
}

void DataPane::showDraft(const DataDraft& draft) {
    m_previewed.reset();
    m_readOnlyFormat.reset();
    m_text->showDraft(draft);
}

void DataPane::editBytes(const std::string& bytes) {
    m_readOnlyFormat.reset();
    m_text->editBytes(bytes, viewFor(bytes));
    m_text->setFocus();
}

void DataPane::showPreview(const tree::Znode& znode, const DataDraft* draft) {
    constexpr std::size_t Length = std::size_t{2} * 1024;
    m_previewed = znode;
    m_prettyText->setText(draft ? draft->text.left(Length) : previewText(*znode.data, Length));
}

void DataPane::refresh(bool canChangeFormat) {
    m_formatBox->setEnabled(canChangeFormat);
    m_encoding->setEnabled(canChangeFormat);
    showFormat();
    showProblem();
    showPretty();
}

void DataPane::selectSearchTerms() {
    selectNextMatch(currentEditor(), std::exchange(m_searchTerms, {}), 0);
}

/// Returns the display options for the `wanted` format, or for the most suitable format if none is given. Binary data
/// is always shown as hex.
DataDisplayOptions DataPane::viewFor(const std::string& bytes, std::optional<DataFormat> wanted) const {
    if (wanted == DataFormat::Hex) return {DataFormat::Hex};
    const auto chosen = m_encodings.find(m_path);
    const QByteArray encoding = chosen == m_encodings.end() ? QByteArray() : chosen->second;
    const std::optional<std::string> content = editableContent(bytes, encoding);
    if (!content) return {DataFormat::Hex};
    const DataFormat best = detectFormat(*content);
    const DataFormat format = wanted.value_or(best);
    return {format, format == DataFormat::Json && best == format && m_prettyJson && isSingleLine(*content), encoding};
}

bool DataPane::showReadOnlyFormat(const std::string& bytes, int choice) {
    if (choice == static_cast<int>(DataFormat::Hex)) return false;
    if (choice < FirstReadOnlyFormat && viewFor(bytes).format != DataFormat::Hex) return false;
    const ReadOnlyFormat readOnlyFormat = choice < FirstReadOnlyFormat
                                              ? ReadOnlyFormat::Plain
                                              : static_cast<ReadOnlyFormat>(choice - FirstReadOnlyFormat);
    const std::optional<QString> text = formatReadOnly(bytes, readOnlyFormat);
    if (!text) return false;
    m_readOnlyFormat = readOnlyFormat;
    m_prettyText->setText(*text);
    return true;
}

/// Turns pretty-printing on or off for all znodes that are shown in the current format.
void DataPane::changePretty(bool on) {
    if (m_text->displayOptions().format == DataFormat::Xml) {
        m_prettyXml = on;
    } else if (const std::optional<std::string> bytes = m_text->bytes()) {
        m_prettyJson = on;
        m_text->editBytes(*bytes, viewFor(*bytes, DataFormat::Json));
    }
    emit formatChanged();
}

void DataPane::changeFormat() {
    const int choice = m_formatBox->currentIndex();
    const std::optional<std::string> bytes = m_text->bytes();
    if (!bytes) return rejectFormat(invalidTextReason());
    const bool isRead = showReadOnlyFormat(*bytes, choice);
    if (!isRead && choice >= FirstReadOnlyFormat) return rejectFormat(tr("The data cannot be shown in this format."));
    if (!isRead && choice != static_cast<int>(DataFormat::Hex) && viewFor(*bytes).format == DataFormat::Hex)
        return rejectFormat(tr("The data is binary. Saving it as text would corrupt it."));
    m_formats[m_path] = choice;
    if (!isRead) {
        m_readOnlyFormat.reset();
        m_text->editBytes(*bytes, viewFor(*bytes, static_cast<DataFormat>(choice)));
    }
    emit formatChanged();
}

void DataPane::showEncodingMenu() {
    auto* menu = new QMenu(m_encoding);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const QByteArray& encoding : QList<QByteArray>{QByteArray()} + textEncodings()) {
        QAction* action = menu->addAction(encodingName(encoding), this, [this, encoding] { changeEncoding(encoding); });
        action->setCheckable(true);
        action->setChecked(encoding == m_text->displayOptions().encoding);
    }
    menu->popup(m_encoding->mapToGlobal(m_encoding->rect().bottomLeft()));
}

/// Interprets the same bytes in another encoding. It never converts them.
void DataPane::changeEncoding(const QByteArray& encoding) {
    const std::optional<std::string> bytes = m_text->bytes();
    if (!bytes) return rejectFormat(invalidTextReason());
    const QByteArray previous = std::exchange(m_encodings[m_path], encoding);
    const DataDisplayOptions view = viewFor(*bytes);
    if (view.format == DataFormat::Hex) {
        m_encodings[m_path] = previous;
        return rejectFormat(tr("The data is not editable text in %1.").arg(encodingName(encoding)));
    }
    m_formats.erase(m_path);
    m_readOnlyFormat.reset();
    m_text->editBytes(*bytes, view);
    emit formatChanged();
}

QString DataPane::invalidTextReason() const {
    if (m_text->displayOptions().format == DataFormat::Hex)
        return tr("Invalid hex data. Enter two hex digits (0-9, a-f) per byte.");
    return tr("The selected encoding cannot represent all of the text.");
}

void DataPane::rejectFormat(const QString& reason) {
    showFormat();
    emit formatRejected(reason);
}

void DataPane::showFormat() {
    const QSignalBlocker quiet(m_formatBox);
    const DataDisplayOptions view = m_text->displayOptions();
    const bool isListed = m_readOnlyFormat && m_readOnlyFormat != ReadOnlyFormat::Plain;
    const DataFormat format = m_readOnlyFormat ? DataFormat::Text : view.format;
    m_formatBox->setCurrentIndex(isListed ? FirstReadOnlyFormat + static_cast<int>(*m_readOnlyFormat)
                                          : static_cast<int>(format));
    m_encoding->setText(encodingName(view.encoding));
    m_textColors->setDataFormat(view.format);
    m_pretty->setChecked(view.isPrettyPrinted || (view.format == DataFormat::Xml && m_prettyXml));
    m_pretty->setVisible(!m_readOnlyFormat && (view.format == DataFormat::Xml || m_text->canPrettyPrint()));
}

void DataPane::showPretty() {
    const bool isXml = !m_readOnlyFormat && m_text->displayOptions().format == DataFormat::Xml && m_pretty->isChecked();
    const bool pretty = isXml && !m_text->prettyXml().isEmpty();
    if (pretty && m_prettyText->text() != m_text->prettyXml()) m_prettyText->setText(m_text->prettyXml());
    m_prettyTextColors->setDataFormat(pretty && !m_previewed ? DataFormat::Xml : DataFormat::Text);
    // A hex dump must not wrap, because wrapping would misalign its columns.
    const bool isTable = m_readOnlyFormat == ReadOnlyFormat::HexDump;
    m_prettyText->setLineWrapMode(isTable ? ui::LongLineEdit::NoWrap : ui::LongLineEdit::WidgetWidth);
    m_stack->setCurrentWidget(pretty || m_readOnlyFormat || m_previewed ? m_prettyText : m_text);
}

/// Shows a syntax error or explains why the text is read-only.
void DataPane::showProblem() {
    if (!m_text->areBytesUpToDate()) return;  // ZnodeDataEdit::validated() triggers another refresh.
    const auto problem = !m_readOnlyFormat && m_text->isValidated() ? m_text->syntaxError() : std::nullopt;
    m_pretty->setEnabled(!problem);
    QString message;
    if (exceedsSizeLimit()) {
        message = tr("\u26a0 Too large to save: %1 bytes (the limit for this znode is %2).")
                      .arg(locale().toString(qulonglong(m_text->bytes()->size())),
                           locale().toString(qulonglong(maxDataSize(m_path))));
    } else if (m_previewed) {
        message = tr("Preview (%1 bytes total). Click to load all.")
                      .arg(locale().toString(qulonglong(m_previewed->data.size())));
    } else if (m_readOnlyFormat == ReadOnlyFormat::Plain) {
        message =
            tr("Read-only: the data is not UTF-8, or contains whitespace that the text editor cannot preserve. Select "
               "another encoding or Hex to edit the data.");
    } else if (m_readOnlyFormat && m_text->displayOptions().format == DataFormat::Hex) {
        message = tr("Read-only. Select Hex to edit the data.");
    } else if (m_readOnlyFormat) {
        message = tr("Read-only. Select Text or Hex to edit the data.");
    } else if (problem) {
        message = tr("\u26a0 <a href=\"problem\">Line %1, column %2</a>: %3")
                      .arg(problem->line)
                      .arg(problem->column)
                      .arg(toWrappableText(problem->message, 4 * MaxNameLength).toHtmlEscaped());
    }
    m_problem->setText(message);
    m_problem->setVisible(!message.isEmpty());
}

void DataPane::goToProblem() {
    const std::optional<SyntaxError> error = m_text->syntaxError();
    if (!error) return;
    m_text->moveCursorTo(error->line, error->column);
    m_text->setFocus();
}

ui::LongLineEdit& DataPane::currentEditor() const {
    return *static_cast<ui::LongLineEdit*>(m_stack->currentWidget());
}

void DataPane::openFind() {
    if (!m_find) {
        m_find = new FindBar(this);
        static_cast<QBoxLayout*>(layout())->insertWidget(layout()->indexOf(m_stack), m_find);
        connect(m_find, &FindBar::queryChanged, this,
                [this] { findFrom(currentEditor().textCursor().selectionStart()); });
        connect(m_find, &FindBar::focusResultsRequested, this,
                [this] { findFrom(currentEditor().textCursor().selectionEnd()); });
        connect(m_find, &FindBar::closed, this, [this] { currentEditor().setFocus(); });
    }
    m_find->open(FindBar::Mode::Value, {});
}

void DataPane::findFrom(int position) {
    emit fullDataRequested();
    const bool isMissing = !m_find->text().isEmpty() && !selectNextMatch(currentEditor(), {m_find->text()}, position);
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
    if (event->type() == QEvent::FocusIn && m_previewed) {
        emit fullDataRequested();
        currentEditor().setFocus();
    } else if (event->type() == QEvent::KeyPress) {
        const QString typed = static_cast<QKeyEvent*>(event)->text();
        if (!typed.isEmpty() && typed.front().isPrint()) emit characterTyped();
    }
    return QWidget::eventFilter(watched, event);
}

}  // namespace qs::views

#include "moc_data_pane.cpp"
