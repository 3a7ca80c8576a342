#include "app/gui/window/guide_panel.h"

#include <QDir>
#include <QKeyEvent>
#include <QLineEdit>
#include <QRegularExpression>
#include <algorithm>
#include <map>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/icon_button.h"
#include "app/gui/ui/widgets/search_field.h"
#include "app/gui/window/guide_page.h"

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

// In pixels at a font scale of 1.
constexpr int MinGuideWidth = 340;
constexpr int GuideListWidth = 250;
constexpr int MinWidthBesideList = 460;
constexpr int GuideSearchHeight = 36;
/// The notes of the workshops mention every subject, but explain how to do little.
constexpr double WorkshopScoreFactor = 0.5;

/// Chinese has no spaces, so it is cut anywhere.
QString cutAtWord(const QString& text, qsizetype maxLength, const QString& ellipsis) {
    if (text.size() <= maxLength) return text;

    const qsizetype space = text.lastIndexOf(u' ', maxLength);
    return text.first(space > maxLength / 2 ? space : maxLength) + ellipsis;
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
    static const QRegularExpression linkTarget(uR"(\]\([^)]*\))"_s);
    QList<tabs::LessonEntry> out;
    for (const QFileInfo& page : QDir(directory()).entryInfoList()) {
        QFile file(page.filePath());
        if (page.baseName() == u"index" || !file.open(QIODevice::ReadOnly)) continue;

        QString title;
        bool isCode = false;
        for (const QString& line : QString::fromUtf8(file.readAll()).remove(linkTarget).split(u'\n')) {
            if (line.startsWith(u"```")) isCode = !isCode;
            if (!isCode && line.startsWith(u'#')) {
                const QString heading = line.section(u' ', 1).remove(u'`');
                if (title.isEmpty()) title = heading;
                out.append({heading, u'/' + page.fileName() + u'#' + anchorOf(heading), 0, u"guide"_s, {title}});
            }
            if (!title.isEmpty()) out.last().text += line + u'\n';
        }
    }
    return out;
}

QString GuidePanel::pageName() const {
    return u'/' + m_page->source().fileName();
}

void GuidePanel::showSection(const QString& link, const QString& text) {
    m_contents->setChecked(false);
    m_page->openLink(QUrl(u"qrc%1%2"_s.arg(m_directory, link)));

    if (m_page->find(text)) m_page->moveCursor(QTextCursor::Right);  // Leaves no selection.
    m_page->scrollToAnchor();
    m_page->markWords(m_search->lineEdit().text());
}

void GuidePanel::openSelectedEntry() {
    const QString key = m_list->selectedKey();
    if (m_list->currentRow() >= 0) showSection(key.section(u' ', 0, 0), key.section(u' ', 1));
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

/// A passage is a paragraph, an item or a row of a table. Its key is the link of its section and its first words.
void GuidePanel::indexPassages() {
    constexpr qsizetype SnippetLength = 120;
    constexpr qsizetype LeadLength = 24;
    static const QRegularExpression boundary(uR"((?:^#.*)?\n(?:\n|\||- |\d+\. |```\w*)+)"_s);
    static const QRegularExpression markup(uR"(!\[.*|[`*\[]|^\s*>|-{3,})"_s);
    for (const tabs::LessonEntry& section : sections()) {
        for (QString passage : section.text.split(boundary, Qt::SkipEmptyParts)) {
            passage = passage.remove(markup).simplified();
            if (passage.count(u'|') == passage.size()) continue;

            const QString page = section.terms.first();
            const QString lead = cutAtWord(passage.section(u'|', 0, 0).trimmed(), LeadLength, {});
            // The name of the file is the main topic of a page, for which its first passage stands.
            const QString file = section.filePath.section(u'.', 0, 0);
            const bool isFirst = m_passages.isEmpty() || !m_passages.last().key.startsWith(file + u'.');
            m_index.add(isFirst ? file + u' ' + page : QString(), section.question + u' ' + page, passage);
            m_passages.append({.title = page == section.question ? page : tr("%1: %2").arg(page, section.question),
                               .key = section.filePath + u' ' + lead,
                               .summary = cutAtWord(passage.split(u'|', Qt::SkipEmptyParts).join(u'\u00b7'),
                                                    SnippetLength, u"\u2026"_s)});
        }
    }
}

void GuidePanel::search(const QString& question) {
    constexpr qsizetype MaxResults = 12;
    m_contents->setChecked(true);
    m_page->markWords({});
    if (question.trimmed().isEmpty()) return listContents();
    if (m_index.isEmpty()) indexPassages();

    std::multimap<double, ui::MasterList::Entry, std::greater<>> ranked;
    for (qsizetype i = 0; const double score : m_index.scores(question)) {
        const ui::MasterList::Entry& passage = m_passages[i++];
        const double factor = passage.key.startsWith(u"/workshops.md") ? WorkshopScoreFactor : 1;
        if (score > 0) ranked.emplace(factor * score, passage);
    }

    QList<ui::MasterList::Entry> entries{
        {.title = ranked.empty() ? tr("No section has these words.") : tr("Search results"), .isHeading = true}};
    for (const auto& [score, entry] : ranked) {
        const bool isSectionListed = std::ranges::contains(entries, entry.title, &ui::MasterList::Entry::title);
        if (entries.size() <= MaxResults && !isSectionListed) entries << entry;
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
