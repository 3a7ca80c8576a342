// Part of ZnodeEditor: the forms in which it shows data, the words below them, and finding text in them.
#include <QAbstractItemView>
#include <QApplication>
#include <QBoxLayout>
#include <QComboBox>
#include <QKeyEvent>
#include <QLabel>
#include <QSignalBlocker>
#include <QStackedWidget>
#include <QToolButton>
#include <algorithm>
#include <utility>

#include "app/common/plain_text.h"
#include "app/views/znodes/editor/aside.h"
#include "app/views/znodes/editor/find_bar.h"
#include "app/views/znodes/editor/text_find.h"
#include "app/views/znodes/editor/znode_editor.h"
#include "engine/zookeeper/codec/frame.h"

namespace qs::app {

namespace {

/// Most bytes of data that a request to this znode can carry: those of a frame, but for its other fields.
std::size_t roomAt(const std::string& path) {
    constexpr std::size_t OtherFields = 20;
    return codec::MaxFrame - OtherFields - std::min(path.size(), codec::MaxFrame - OtherFields);
}

}  // namespace

/// Length of the data in bytes; a guess as long as the text is not settled.
std::size_t ZnodeEditor::length() const {
    if (!m_text->isSettled()) return static_cast<std::size_t>(m_text->document()->characterCount());
    return m_text->bytes() ? m_text->bytes()->size() : 0;
}

bool ZnodeEditor::isTooLong() const {
    return m_text->isSettled() && length() > roomAt(m_path);
}

/// The bytes as `wanted`, by default in the format that fits them best; as hex if they are not text.
DataView ZnodeEditor::viewFor(const std::string& bytes, std::optional<DataFormat> wanted) const {
    const DataFormat best = wanted == DataFormat::Hex ? DataFormat::Hex : formatFor(bytes);
    if (best == DataFormat::Hex) return {DataFormat::Hex};
    const DataFormat format = wanted.value_or(best);
    return {format, format == DataFormat::Json && best == format && m_prettyJson && isOneLine(bytes)};
}

bool ZnodeEditor::showReading(const std::string& bytes, int choice) {
    if (choice == static_cast<int>(DataFormat::Hex)) return false;
    const Reading reading = choice < FirstReading ? Reading::Plain : static_cast<Reading>(choice - FirstReading);
    const bool isLong = reading == Reading::Unpacked && unpackedSize(bytes) > std::size_t{LongLineEdit::Long};
    const std::optional<QString> text = isLong ? QString() : readingOf(bytes, reading);
    if (!text) return false;
    m_isUnpacking = isLong;
    if (isLong) m_unpacking.setFuture(runAside([bytes] { return readingOf(bytes, Reading::Unpacked); }));
    m_reading = reading;
    m_prettyText->setText(*text);
    return true;
}

void ZnodeEditor::showUnpacked() {
    if (!std::exchange(m_isUnpacking, false) || !m_reading) return;
    if (const std::optional<QString> text = m_unpacking.result()) {
        m_prettyText->setText(*text);
    } else {
        m_reading.reset();
        say(tr("These data cannot be read in this form."));
        refreshState();
    }
    selectNext(shownEdit(), std::exchange(m_sought, {}), 0);
}

/// Remembers the choice for all znodes of this format.
void ZnodeEditor::changePretty(bool on) {
    if (m_text->view().format == DataFormat::Xml) {
        m_prettyXml = on;
    } else if (const std::optional<std::string> bytes = m_text->bytes()) {
        m_prettyJson = on;
        m_text->putBytes(*bytes, viewFor(*bytes, DataFormat::Json));
    }
    refreshState();
}

void ZnodeEditor::changeFormat() {
    const int choice = m_formatBox->currentIndex();
    const std::optional<std::string> bytes = m_text->bytes();
    if (!bytes) return refuseFormat(tr("Not hex yet: pairs of the digits 0-9 and a-f are needed."));
    const bool isRead = showReading(*bytes, choice);
    if (!isRead && choice >= FirstReading) return refuseFormat(tr("These data cannot be read in this form."));
    if (!isRead && choice != static_cast<int>(DataFormat::Hex) && !isEditableText(*bytes))
        return refuseFormat(tr("These bytes are not text; shown as text, saving would change them."));
    m_formats[m_path] = choice;
    if (!isRead) {
        m_reading.reset();
        m_text->putBytes(*bytes, viewFor(*bytes, static_cast<DataFormat>(choice)));
    }
    refreshState();
}

void ZnodeEditor::refuseFormat(const QString& why) {
    showFormat();
    say(why);
}

void ZnodeEditor::showFormat() {
    const QSignalBlocker quiet(m_formatBox);
    const DataView view = m_text->view();
    const bool isListed = m_reading && m_reading != Reading::Plain;
    m_formatBox->setCurrentIndex(isListed    ? FirstReading + static_cast<int>(*m_reading)
                                 : m_reading ? static_cast<int>(DataFormat::Text)
                                             : static_cast<int>(view.format));
    m_pretty->setChecked(view.formatted || (view.format == DataFormat::Xml && m_prettyXml));
    m_pretty->setVisible(!m_reading && (view.format == DataFormat::Xml || m_text->canFormat()));
}

void ZnodeEditor::showPretty() {
    const bool isXml = !m_reading && m_text->view().format == DataFormat::Xml && m_pretty->isChecked();
    const bool pretty = isXml && !m_text->formatted().isEmpty();
    if (pretty && m_prettyText->text() != m_text->formatted()) m_prettyText->setText(m_text->formatted());
    const bool isTable = m_reading == Reading::Characters;  // wrapped, its columns would fall apart
    m_prettyText->setLineWrapMode(isTable ? LongLineEdit::NoWrap : LongLineEdit::WidgetWidth);
    m_stack->setCurrentWidget(pretty || m_reading || m_glanced ? m_prettyText : m_text);
}

/// Says below the text what is wrong with it, or why it cannot be changed.
void ZnodeEditor::showProblem() {
    if (!m_text->isSettled()) return;  // it is about to be
    const auto problem = m_base && !m_reading && m_text->isChecked() ? m_text->mistake() : std::nullopt;
    m_pretty->setEnabled(!problem);
    QString words;
    if (isTooLong()) {
        words = tr("\u26a0 %1 bytes: this znode can hold %2, so the text cannot be saved.")
                    .arg(locale().toString(qulonglong(length())), locale().toString(qulonglong(roomAt(m_path))));
    } else if (m_glanced) {
        words = tr("Start of %1 bytes: click for all.").arg(locale().toString(qulonglong(m_glanced->data.size())));
    } else if (m_reading == Reading::Plain) {
        words = tr("Not UTF-8, or with line ends or spaces that would not survive here: choose Hex to change it.");
    } else if (m_reading == Reading::Unpacked) {
        words = tr("For reading only: this editor does not pack. Hex changes the packed bytes.");
    } else if (m_reading && m_text->view().format == DataFormat::Hex) {
        words = tr("For reading only: choose Hex to change the data.");
    } else if (m_reading) {
        words = tr("For reading only: choose Text or Hex to change the data.");
    } else if (problem) {
        words = tr("\u26a0 <a href=\"problem\">Line %1, column %2</a>: %3")
                    .arg(problem->line)
                    .arg(problem->column)
                    .arg(wrappable(problem->words, 4 * MaxNameLength).toHtmlEscaped());
    }
    m_problem->setText(words);
    m_problem->setVisible(!words.isEmpty());
}

void ZnodeEditor::goToProblem() {
    const std::optional<FormatProblem> mistake = m_text->mistake();
    if (!mistake) return;
    m_text->goTo(mistake->line, mistake->column);
    m_text->setFocus();
}

/// Shows only the beginning of large data while the user goes through a list of znodes, since all of them take longer
/// to load than a key may take. False: the data are to be loaded.
bool ZnodeEditor::showBeginning(const tree::Znode& znode) {
    constexpr std::size_t Large = 32 * 1024;
    constexpr std::size_t Beginning = 2 * 1024;
    const bool isBrowsed = m_glanced || qobject_cast<QAbstractItemView*>(QApplication::focusWidget());
    if (znode.data.size() <= Large || !isBrowsed) return false;
    if (m_glanced && m_glanced->data == znode.data) {
        m_glanced = znode;
        return true;
    }
    m_glanced = znode;
    const auto draft = m_drafts.find(m_path);
    const bool isTyped = draft != m_drafts.end();
    m_prettyText->setText(isTyped ? draft->second.text.text.left(Beginning) : beginningOf(*znode.data, Beginning));
    say(isTyped ? tr("Your unsaved text is back.") : QString());
    refreshState();
    return true;
}

void ZnodeEditor::showAll() {
    const std::optional<tree::Znode> znode = m_glanced;
    if (znode && !takeDraft(&*znode)) load(*znode);
}

LongLineEdit& ZnodeEditor::shownEdit() const {
    return *static_cast<LongLineEdit*>(m_stack->currentWidget());
}

void ZnodeEditor::openFind() {
    if (!m_find) {
        m_find = new FindBar(this);
        static_cast<QBoxLayout*>(layout())->insertWidget(layout()->indexOf(m_stack), m_find);
        connect(m_find, &FindBar::asked, this, [this] { findFrom(shownEdit().textCursor().selectionStart()); });
        connect(m_find, &FindBar::leftDown, this, [this] { findFrom(shownEdit().textCursor().selectionEnd()); });
        connect(m_find, &FindBar::closed, this, [this] { shownEdit().setFocus(); });
    }
    m_find->open(FindBar::Mode::Value, {});
}

void ZnodeEditor::findFrom(int position) {
    showAll();
    const bool isMissing = !m_find->text().isEmpty() && !selectNext(shownEdit(), {m_find->text()}, position);
    m_find->setState(isMissing ? tr("Not in this value.") : QString(), false);
}

/// Takes Ctrl+F before the window does.
bool ZnodeEditor::event(QEvent* event) {
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    if (!isKey || !static_cast<QKeyEvent*>(event)->matches(QKeySequence::Find)) return QWidget::event(event);
    if (event->type() == QEvent::KeyPress) openFind();
    event->accept();
    return true;
}

/// Loads all data when their beginning gets the keyboard, and says why typing does nothing.
bool ZnodeEditor::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::FocusIn && m_glanced) {
        showAll();
        shownEdit().setFocus();
    } else if (event->type() == QEvent::KeyPress && !m_readOnly.isEmpty()) {
        const QString typed = static_cast<QKeyEvent*>(event)->text();
        if (!typed.isEmpty() && typed.front().isPrint()) say(m_readOnly);
    }
    return QWidget::eventFilter(watched, event);
}

}  // namespace qs::app
