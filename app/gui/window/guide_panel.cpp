#include "app/gui/window/guide_panel.h"

#include <QFile>
#include <QKeyEvent>
#include <QLineEdit>
#include <QRegularExpression>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/icon_button.h"
#include "app/gui/ui/widgets/search_field.h"
#include "app/gui/window/guide_page.h"
#include "app/gui/window/guide_sections.h"

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

// In pixels at a font scale of 1.
constexpr int MinGuideWidth = 340;
constexpr int GuideListWidth = 250;
constexpr int MinWidthBesideList = 460;
constexpr int GuideSearchHeight = 36;

/// Returns the start of the passage that matches, or else of the section.
QString snippetOf(const tabs::EntrySearch::Result& result) {
    constexpr qsizetype MaxLength = 120;
    QString text = result.passage.isEmpty() ? result.entry.text.section(u'\n', 0, 0) : result.passage;
    text.replace(u'\t', u" \u00b7 "_s);
    if (text.size() <= MaxLength) return text;

    // Chinese has no spaces, so it is cut anywhere.
    const qsizetype space = text.lastIndexOf(u' ', MaxLength);
    return text.first(space > MaxLength / 2 ? space : MaxLength) + u'\u2026';
}

}  // namespace

GuidePanel::GuidePanel()
    : m_search(new ui::SearchField(tr("Search the guide"))),
      m_contents(ui::makeIconButton(u"guideContents"_s, ui::Icon::Book, tr("Contents"), this)),
      m_list(ui::named(new ui::MasterList(tr("Contents")), u"guideList"_s)),
      m_page(new GuidePage) {
    setObjectName(u"guide"_s);
    setMinimumWidth(ui::scaled(MinGuideWidth));
    setFocusProxy(m_search);
    m_page->setAccessibleName(tr("Guide"));
    m_contents->setCheckable(true);
    m_search->setFixedHeight(ui::scaled(GuideSearchHeight));

    QToolButton* back = ui::makeIconButton(u"guideBack"_s, ui::Icon::Back, tr("Back"), this);
    QToolButton* close = ui::makeIconButton(u"guideClose"_s, ui::Icon::Close, tr("Close the guide (Esc)"), this);
    back->setEnabled(false);
    QLayout* bar = ui::hbox(nullptr, {6, 4, 6, 4}, {m_contents, back, {m_search, 1}, close});
    bar->setSpacing(4);
    ui::vbox(this, ui::NoMargins, {bar, {ui::hbox({m_list, m_page}), 1}})->setSpacing(0);

    connect(close, &QToolButton::clicked, this, &QWidget::hide);
    connect(back, &QToolButton::clicked, m_page, &QTextBrowser::backward);
    connect(m_page, &QTextBrowser::backwardAvailable, back, &QWidget::setEnabled);
    connect(m_contents, &QToolButton::toggled, this, &GuidePanel::arrange);
    connect(m_page, &QTextBrowser::sourceChanged, this, [this](const QUrl& page) {
        m_contents->setChecked(false);
        if (m_search->lineEdit().text().isEmpty()) m_list->select(u'/' + page.fileName());
    });
    connect(&m_search->lineEdit(), &QLineEdit::textChanged, this, &GuidePanel::search);
    connect(&m_search->lineEdit(), &QLineEdit::returnPressed, this, &GuidePanel::openSelectedEntry);
    connect(m_list, &QListWidget::itemClicked, this, &GuidePanel::openSelectedEntry);
    connect(m_list, &QListWidget::itemActivated, this, &GuidePanel::openSelectedEntry);

    listContents();
    showSection(u"/index.md"_s);
}

QString GuidePanel::directory() {
    return u":/guide/"_s + tr("en", "folder of the guide in this language");
}

QList<tabs::LessonEntry> GuidePanel::sections() {
    return readGuideSections(directory());
}

QString GuidePanel::pageName() const {
    return u'/' + m_page->source().fileName();
}

void GuidePanel::showSection(const QString& link, const QString& question) {
    QString passage;
    for (const tabs::EntrySearch::Result& result : findSections(question))
        if (result.entry.filePath == link) passage = result.passage;

    m_contents->setChecked(false);
    m_page->openPassage(QUrl(u"qrc%1%2"_s.arg(m_directory, link)), passage.section(u'\t', 0, 0));
    m_page->markWords(question);
}

void GuidePanel::openSelectedEntry() {
    if (m_list->currentRow() >= 0) showSection(m_list->selectedKey(), m_search->lineEdit().text());
}

/// The contents are the headings of the index page, and the first link of each item below them.
void GuidePanel::listContents() {
    static const QRegularExpression entry(uR"(^(?:## (.+)|- [^\[\n]*\[(.+?)\]\(([\w-]+\.md)\)))"_s,
                                          QRegularExpression::MultilineOption);
    QFile index(m_directory + u"/index.md"_s);
    const QString text = index.open(QIODevice::ReadOnly) ? QString::fromUtf8(index.readAll()) : QString();

    QList<ui::MasterList::Entry> entries{{.title = tr("Overview"), .key = u"/index.md"_s}};
    for (const QRegularExpressionMatch& match : entry.globalMatch(text))
        entries.append({.title = match.captured(1) + match.captured(2).remove(u'`'),
                        .key = u'/' + match.captured(3),
                        .isHeading = match.hasCaptured(1)});
    m_list->setEntries(entries);
    m_list->select(pageName());
}

QList<tabs::EntrySearch::Result> GuidePanel::findSections(const QString& question) {
    if (question.isEmpty()) return {};

    if (m_index.isEmpty()) {
        for (const tabs::LessonEntry& section : readGuideSections(m_directory))
            m_index.add(section, section.terms.first());
    }
    return m_index.find(question);
}

void GuidePanel::search(const QString& question) {
    m_contents->setChecked(true);
    m_page->markWords({});
    if (question.trimmed().isEmpty()) return listContents();

    const QList<tabs::EntrySearch::Result> results = findSections(question);
    QString heading = tr("Search results");
    if (!results.value(0).isAboutQuestion) heading = tr("No section fits. These only have some of the words.");
    if (results.isEmpty()) heading = tr("No section fits. Try other words.");

    QList<ui::MasterList::Entry> entries{{.title = heading, .isHeading = true}};
    for (const tabs::EntrySearch::Result& result : results) {
        const QString& page = result.entry.terms.first();
        entries.append({.title = page == result.entry.question ? page : tr("%1: %2").arg(page, result.entry.question),
                        .key = result.entry.filePath,
                        .summary = snippetOf(result)});
    }
    m_list->setEntries(entries);
    m_list->select(entries.value(1).key);
    m_list->scrollToTop();
}

void GuidePanel::arrange() {
    const bool isWide = width() >= ui::scaled(GuideListWidth + MinWidthBesideList);
    m_contents->setVisible(!isWide);
    m_list->setMaximumWidth(isWide ? ui::scaled(GuideListWidth) : QWIDGETSIZE_MAX);
    m_list->setVisible(isWide || m_contents->isChecked());
    m_page->setVisible(isWide || !m_contents->isChecked());
    layout()->activate();
}

/// Within the guide, keys such as Page Down and Ctrl+F do not act on the rest of the window.
bool GuidePanel::event(QEvent* event) {
    if (event->type() == QEvent::Resize) arrange();
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress) return QWidget::event(event);

    const auto* key = static_cast<QKeyEvent*>(event);
    const bool isFind = key->matches(QKeySequence::Find);
    const bool isFunctionKey = key->key() >= Qt::Key_F1 && key->key() <= Qt::Key_F10;
    event->setAccepted(isFind || (key->modifiers() == Qt::NoModifier && !isFunctionKey));
    if (event->type() == QEvent::ShortcutOverride) return true;

    if (key->key() == Qt::Key_Escape) hide();
    if (key->key() == Qt::Key_Down && m_search->isAncestorOf(focusWidget())) m_list->setFocus();
    if (isFind) {
        m_search->setFocus(Qt::ShortcutFocusReason);
        m_search->lineEdit().selectAll();
    }
    return QWidget::event(event);
}

}  // namespace qs::window

#include "moc_guide_panel.cpp"
