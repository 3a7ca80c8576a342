#include "app/workspaces/start/start_page.h"

#include <QDir>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>

#include "app/ui/style/fonts.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/entry_list.h"
#include "app/ui/widgets/label.h"
#include "app/ui/widgets/page_button.h"
#include "app/ui/widgets/search_field.h"
#include "app/workspaces/start/ensemble_button.h"
#include "app/workspaces/start/start_entry_model.h"
#include "app/workspaces/start/start_page_card.h"
#include "engine/base/platform/platform.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int MaxWidth = 1176;
constexpr int MaxCardsHeight = 720;
// The following heights allow for Chinese text, whose taller lines leave less space for the ensemble diagrams.
constexpr int CompactStartHeight = 784;  ///< Below this height, the page uses smaller gaps.
constexpr int MinHeightForNote = 652;    ///< Below this height, the page hides the fault tolerance note.
constexpr int MaxTileHeight = 240;       ///< Maximum height of an ensemble button.
constexpr int ButtonSpacing = 12;
constexpr int MaxRecentFilesShown = 3;
/// Relative widths of the two columns of cards.
constexpr int LeftColumnStretch = 616;
constexpr int RightColumnStretch = 536;

QHBoxLayout* rowOf(const QList<PageButton*>& buttons, int margin = StartPageCard::BodyInset) {
    auto* row = new QHBoxLayout;
    row->setSpacing(scaled(ButtonSpacing));
    row->setContentsMargins(margin, 0, margin, 0);
    for (PageButton* button : buttons)
        row->addWidget(button);
    return row;
}

}  // namespace

StartPage::StartPage(const StartPageContent& content, QWidget* parent)
    : QScrollArea(parent),
      m_entries(new StartEntryModel(this)),
      m_search(new SearchField(tr("Search questions, examples and files"))),
      m_list(named(new EntryList, u"startQuestions"_s)),
      m_emptyLabel(named(new Label(tr("No results.")), u"startNothing"_s)),
      m_files(new QWidget),
      m_column(new QVBoxLayout),
      m_right(new QVBoxLayout) {
    setObjectName(u"startPage"_s);
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::NoFocus);

    auto* cards = new QWidget;
    cards->setMaximumHeight(scaled(MaxCardsHeight));
    auto* row = hbox(cards, NoMargins, {{createLearnCard(), LeftColumnStretch}, {m_right, RightColumnStretch}});
    row->setSpacing(24);
    m_right->addWidget(createSimulateCard(), 1);
    m_right->addWidget(createCompareCard());
    m_right->addWidget(createServersCard());

    auto* inner = new QWidget;
    inner->setMaximumWidth(scaled(MaxWidth));
    inner->setLayout(m_column);
    m_column->addStretch(1);
    m_column->addWidget(m_search);
    m_column->addWidget(cards, 1000);
    m_column->addWidget(m_files);
    m_column->addStretch(2);
    auto* page = new QWidget;
    hbox(page, {16, 0, 16, 0}, {Spacer{1}, {inner, MaxWidth}, Spacer{1}});
    setWidget(page);
    setFocusProxy(m_list);
    setTabOrder(m_categoryButtons.first(), m_categoryButtons.last());
    setTabOrder(m_categoryButtons.last(), m_list);
    m_search->lineEdit().installEventFilter(this);
    connect(&m_search->lineEdit(), &QLineEdit::textChanged, this, &StartPage::search);
    setContent(content);
    updateSpacing();
}

void StartPage::setContent(const StartPageContent& content) {
    m_entries->setContent(content);
    m_search->lineEdit().clear();
    search({});
    QWidget* files = createRecentFilesRow(content.recentFiles);
    delete m_column->replaceWidget(m_files, files);
    m_files->hide();
    m_files->deleteLater();  // deferred because one of its buttons may be handling a click
    m_files = files;
}

StartPageCard* StartPage::createLearnCard() {
    auto* card = new StartPageCard(Icon::Watch, tr("Learn"), {});
    m_cards << card;
    for (const bool demos : {false, true}) {
        m_categoryButtons << createCategoryButton(demos);
        card->addHeaderWidget(m_categoryButtons.last());
    }
    m_list->setAccessibleName(tr("Questions"));
    m_list->setModel(m_entries);
    m_emptyLabel->setFont(uiFont(FontSize::Body));
    m_emptyLabel->setAlignment(Qt::AlignCenter);
    card->bodyLayout().addSpacing(scaled(12));
    card->bodyLayout().addWidget(m_list, 1);
    card->bodyLayout().addWidget(m_emptyLabel, 1);
    connect(m_list, &EntryList::entryOpened, this, [this](const QModelIndex& entry) {
        const QString path = entry.data(StartEntryModel::PathRole).toString();
        emit entry.data(StartEntryModel::IsFileRole).toBool() ? fileSelected(path) : scenarioSelected(path);
    });
    return card;
}

QPushButton* StartPage::createCategoryButton(bool demos) {
    auto* button = named(new QPushButton, demos ? u"startDemos"_s : u"startLessons"_s);
    button->setCheckable(true);
    button->setAutoExclusive(true);
    button->setChecked(demos == m_entries->showsDemos());
    button->setFocusPolicy(Qt::TabFocus);
    connect(button, &QPushButton::clicked, this, [this, demos] {
        m_entries->setShowsDemos(demos);
        updateLearnCard();
    });
    return button;
}

StartPageCard* StartPage::createSimulateCard() {
    auto* card =
        new StartPageCard(Icon::Simulator, tr("Simulate"), tr("Write to a simulated ensemble and inject faults."));
    m_cards << card;
    QList<PageButton*> buttons;
    for (const int voters : {3, 5}) {
        buttons << named(new EnsembleButton(tr("%1 nodes").arg(voters), voters), u"startEnsemble%1"_s.arg(voters));
        connect(buttons.last(), &QPushButton::clicked, this,
                [this, voters] { emit ensembleRequested(voters, Protocol::Zab); });
    }
    buttons << named(new EnsembleButton(tr("Multi-Paxos"), 3), u"startMultiPaxos"_s);
    buttons.last()->setToolTip(tr("Three nodes replicate the same znode tree with Multi-Paxos instead of ZAB"));
    connect(buttons.last(), &QPushButton::clicked, this, [this] { emit ensembleRequested(3, Protocol::MultiPaxos); });
    buttons << named(new EnsembleButton(tr("Paxos"), EnsembleButton::PaxosDiagram), u"startPaxos"_s);
    buttons.last()->setToolTip(tr("Proposers, acceptors and learners choose one value"));
    connect(buttons.last(), &QPushButton::clicked, this, &StartPage::paxosEnsembleRequested);
    auto* other = named(new PageButton(tr("More...")), u"startOtherEnsemble"_s);
    other->setAccessibleName(tr("Custom ensemble..."));
    connect(other, &QPushButton::clicked, this, &StartPage::customEnsembleRequested);
    card->addHeaderWidget(other);
    QBoxLayout* row = rowOf(buttons);
    for (PageButton* button : buttons) {
        row->setStretchFactor(button, button->sizeHint().width());
        button->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
        button->setMaximumHeight(scaled(MaxTileHeight));
    }
    card->bodyLayout().addSpacing(scaled(16));
    card->bodyLayout().addLayout(row, 1000);
    m_faultToleranceLabel =
        mutedLabel(tr("3, 5 or 7 nodes tolerate 1, 2 or 3 crashes, respectively."), FontSize::Table, card);
    m_faultToleranceLabel->setContentsMargins(StartPageCard::BodyInset, scaled(12), StartPageCard::BodyInset, 0);
    card->bodyLayout().addWidget(m_faultToleranceLabel);
    card->bodyLayout().addStretch(1);
    return card;
}

StartPageCard* StartPage::createCompareCard() {
    auto* card = new StartPageCard(Icon::Compare, tr("Compare"), tr("CAP side by side."));
    m_cards << card;
    auto* button = named(new PageButton(tr("ZAB vs. AP store")), u"startCompare"_s);
    connect(button, &QPushButton::clicked, this, &StartPage::comparisonRequested);
    card->addHeaderWidget(button);
    return card;
}

StartPageCard* StartPage::createServersCard() {
    auto* card =
        new StartPageCard(Icon::Servers, tr("Run servers"), tr("Run a local cluster to test your own program."));
    m_cards << card;
    auto* three = named(new PageButton(tr("Start 3 servers")), u"startServers"_s);
    connect(three, &QPushButton::clicked, this, &StartPage::localClusterRequested);
    auto* other = named(new PageButton(tr("More...")), u"startOtherServers"_s);
    other->setAccessibleName(tr("Custom local cluster..."));
    connect(other, &QPushButton::clicked, this, &StartPage::customClusterRequested);
    auto* running = named(new PageButton(tr("Connect...")), u"startConnect"_s);
    running->setToolTip(tr("Connect to a running ZooKeeper ensemble"));
    connect(running, &QPushButton::clicked, this, &StartPage::connectRequested);
    m_runningClusters = named(new PageButton({}), u"startRunningClusters"_s);
    m_runningClusters->setMaximumWidth(scaled(180));
    connect(m_runningClusters, &QPushButton::clicked, this, &StartPage::clustersRequested);
    card->addHeaderWidget(m_runningClusters);
    m_runningClusters->hide();
    QHBoxLayout* row = rowOf({three, other, running});
    row->addStretch();
    card->bodyLayout().addSpacing(scaled(16));
    card->bodyLayout().addLayout(row);
    three->setToolTip(tr("Any ZooKeeper client can connect to these servers."));
    if (!platform::HasLocalClusters) {
        card->setDescription(tr("This build has no local clusters, which require Linux."));
        three->setEnabled(false);
        other->setEnabled(false);
    }
    return card;
}

QWidget* StartPage::createRecentFilesRow(const QList<RecentFileEntry>& files) {
    auto* open = named(new PageButton(tr("Open...")), u"startOpen"_s);
    open->setLineIcon(Icon::Folder);
    connect(open, &QPushButton::clicked, this, &StartPage::openFileRequested);
    auto* whole = new QWidget;
    QHBoxLayout* row = rowOf({open}, 0);
    whole->setLayout(row);
    if (files.isEmpty()) {
        row->addStretch();
        return whole;
    }
    auto* recent = muted(new Label(tr("Recent")));
    recent->setFont(uiFont(FontSize::Body));
    row->addSpacing(scaled(ButtonSpacing));
    row->addWidget(recent);
    for (int i = 0; i < MaxRecentFilesShown; ++i) {
        if (i >= files.size()) {
            row->addStretch(1);
            continue;
        }
        const RecentFileEntry& file = files.at(i);
        auto* button = named(new PageButton(file.name), u"startFile%1"_s.arg(i + 1));
        button->setNote(file.detailsText);
        button->setAccessibleDescription(file.detailsText);
        button->setToolTip(QDir::toNativeSeparators(file.path));
        button->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        connect(button, &QPushButton::clicked, this, [this, path = file.path] { emit fileSelected(path); });
        row->addWidget(button, 1);
    }
    return whole;
}

void StartPage::setRunningClusters(const QStringList& names) {
    m_runningClusters->setPlainText(tr("Running: %1").arg(names.join(u", ")));
    m_runningClusters->setVisible(!names.isEmpty());
}

void StartPage::focusSearchField() {
    m_search->lineEdit().selectAll();
    m_search->setFocus(Qt::ShortcutFocusReason);
}

void StartPage::openSearchResult() {
    if (!m_search->lineEdit().text().trimmed().isEmpty()) m_list->openCurrent();
}

/// Lists all entries that match `text` and selects the first one, so that Enter opens it.
void StartPage::search(const QString& text) {
    m_entries->search(text);
    updateLearnCard();
}

/// Updates the Learn card's labels and buttons to match its list.
void StartPage::updateLearnCard() {
    const int count = m_entries->rowCount();
    const bool searching = !m_search->lineEdit().text().trimmed().isEmpty();
    StartPageCard& card = *m_cards.first();
    card.trailingLabel().setText(searching ? tr("%1 found").arg(count) : QString());
    card.setDescription(searching                 ? tr("Question marks indicate lessons; triangles, demos.")
                        : m_entries->showsDemos() ? tr("Watch the answer play out.")
                                                  : tr("Predict, try it, and learn why."));
    const int lessons = m_entries->lessonCount();
    const int done = m_entries->completedLessonCount();
    m_categoryButtons.first()->setText(done > 0 ? tr("%1 of %n lesson(s) done", nullptr, lessons).arg(done)
                                                : tr("%n lesson(s)", nullptr, lessons));
    m_categoryButtons.last()->setText(tr("%n demo(s)", nullptr, m_entries->demoCount()));
    for (QPushButton* kind : m_categoryButtons) {
        kind->setMinimumWidth(kind->fontMetrics().horizontalAdvance(kind->text()) + 2 * scaled(ButtonSpacing));
        kind->setVisible(!searching);
    }
    m_list->setVisible(count > 0);
    m_emptyLabel->setVisible(count == 0);
    if (count > 0) m_list->moveSelection(0);
}

/// Lets the user navigate the list and open an entry while the search field has focus.
bool StartPage::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) return QScrollArea::eventFilter(watched, event);
    switch (static_cast<QKeyEvent*>(event)->key()) {
        case Qt::Key_Down:
            m_list->moveSelection(1);
            return true;
        case Qt::Key_Up:
            m_list->moveSelection(-1);
            return true;
        case Qt::Key_Return:
        case Qt::Key_Enter:
            m_list->openCurrent();
            return true;
        case Qt::Key_Escape:
            m_search->lineEdit().clear();
            return true;
        default:
            return QScrollArea::eventFilter(watched, event);
    }
}

void StartPage::resizeEvent(QResizeEvent* event) {
    QScrollArea::resizeEvent(event);
    updateSpacing();
}

/// Reduces the spacing, but not the font size, on a short page.
void StartPage::updateSpacing() {
    const bool low = height() < scaled(CompactStartHeight);
    m_column->setContentsMargins(0, low ? 16 : 40, 0, low ? 16 : 24);
    m_column->setSpacing(low ? 16 : 24);
    m_right->setSpacing(16);
    m_faultToleranceLabel->setVisible(height() >= scaled(MinHeightForNote));
    const int padding = low ? 16 : 24;
    for (StartPageCard* card : m_cards)
        // Reduce the bottom padding of the first card, because its list has its own margin.
        card->setPadding(padding, card == m_cards.first() ? padding - StartPageCard::BodyInset : padding);
}

}  // namespace qs::app

#include "moc_start_page.cpp"
