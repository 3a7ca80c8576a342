#include "app/workspaces/start/start_page.h"

#include <QPainter>

#include "app/ui/style/event_watcher.h"
#include "app/ui/style/flat_style.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"
#include "app/ui/widgets/page_button.h"
#include "app/workspaces/start/protocol_tile.h"
#include "app/workspaces/start/start_simulation.h"
#include "engine/base/platform/platform.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

// The following lengths are in pixels at a zoom of 1.
constexpr QSize MaxContentSize(1220, 716);
constexpr QSizeF RoomyPageSize(1440, 780);  ///< A larger page is magnified.
constexpr QSizeF TightPageSize(1100, 600);  ///< Limits the zoom that a large application font asks for.
constexpr int StartGap = 12;
constexpr int MaxContinueEntries = 5;
constexpr char TextSizeProperty[] = "textSize";

/// Sets the font size that StartPage::updateZoom() magnifies. Returns `widget`.
template <class T>
T* withTextSize(T* widget, int pixels, bool bold = false) {
    widget->setProperty(TextSizeProperty, pixels);
    widget->setFont(uiFont(FontSize::Body, bold));
    return widget;
}

Label* sectionLabel(const QString& text) {
    return withTextSize(new Label(text), 15, true);
}

/// A framed area, with an optional icon in its left margin.
class StartCard : public QWidget {
public:
    explicit StartCard(std::optional<Icon> icon = {}) : m_icon(icon) {}

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        const Theme theme = themeOf(palette());
        paintRoundedBox(p, rect(), theme.surface, theme.border);
        const qreal side = layout()->contentsMargins().left() / 2.0;
        if (m_icon) paintIcon(p, *m_icon, QRectF(side / 2, (height() - side) / 2, side, side), theme.accent);
    }

private:
    const std::optional<Icon> m_icon;
};

QWidget* programCard(Icon icon, const QString& title, const QString& summary, PageButton* button) {
    auto* card = new StartCard(icon);
    button->setAccessibleDescription(title);
    QLayout* text = vbox(
        nullptr, {Spacer{1}, sectionLabel(title), withTextSize(muted(wrappingLabel(summary, card)), 13), Spacer{1}});
    text->setSpacing(1);
    hbox(card, {56, 6, 14, 6}, {{text, 1}, button});
    return card;
}

}  // namespace

StartPage::StartPage(QWidget* parent) : QWidget(parent), m_simulation(new StartSimulation) {
    setObjectName(u"startPage"_s);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    QLayout* column = vbox(this, {{createIntroduction(), 340},
                                  Spacer{12},
                                  sectionLabel(tr("Simulate")),
                                  {createProtocolRow(), 152},
                                  Spacer{12},
                                  sectionLabel(tr("Use your own program")),
                                  {createProgramRow(), 70},
                                  Spacer{8},
                                  createContinueRow()});
    column->setSpacing(8);
    column->setSizeConstraint(QLayout::SetNoConstraint);
    setFocusProxy(m_lesson);
    setNextLesson(1);
    onFontChange(this, [this] { updateZoom(); });
}

PageButton* StartPage::createButton(const QString& name, const QString& text, void (StartPage::*request)()) {
    auto* button = withTextSize(named(new PageButton(text), name), 14);
    button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    connect(button, &QPushButton::clicked, this, request);
    return button;
}

QWidget* StartPage::createIntroduction() {
    m_lesson = withTextSize(createButton(u"startLesson"_s, {}, &StartPage::lessonRequested), 16, true);
    m_lesson->setPrimary(true);
    m_lesson->setLineIcon(Icon::Resume);
    auto* all =
        withTextSize(createButton(u"startLessons"_s, tr("Browse lessons"), &StartPage::lessonListRequested), 16);
    all->setLineIcon(Icon::Book);
    QLayout* headline = vbox(nullptr, {withTextSize(new Label(tr("See how servers agree,")), 32, true),
                                       withTextSize(new Label(tr("then try to break them.")), 32, true)});
    headline->setSpacing(0);
    auto* hint = muted(new Label(tr("This is a live simulation. Click a node to crash it.")));
    hint->setContentsMargins(0, 0, 0, StartGap);
    QLayout* text =
        vbox(nullptr, {Spacer{1}, headline, withTextSize(hint, 15), hbox({m_lesson, all, Spacer{1}}), Spacer{1}});
    text->setSpacing(StartGap);
    auto* card = new StartCard;
    hbox(card, {12, 6, 12, 6}, {Spacer{1}, text, Spacer{2}, {m_simulation, 30}, Spacer{1}});
    return card;
}

QLayout* StartPage::createProtocolRow() {
    auto* row = new QHBoxLayout;
    row->setSpacing(StartGap);
    for (const ProtocolChoice& each : protocolChoices()) {
        auto* tile = named(new ProtocolTile(each), u"start-"_s + QString::fromUtf8(toString(each.protocol)));
        connect(tile, &ProtocolTile::clicked, this,
                [this, protocol = each.protocol] { emit ensembleRequested(protocol); });
        row->addWidget(withTextSize(tile, 16, true), 1);
    }
    return row;
}

QLayout* StartPage::createProgramRow() {
    if (!platform::HasLocalClusters) {
        auto* card = new StartCard(Icon::Servers);
        const QString text =
            tr("The desktop application for Linux also runs real servers, accepts any ZooKeeper client, and tests how "
               "your program handles faults.");
        hbox(card, {56, 6, 14, 6}, {withTextSize(wrappingLabel(text, card), 14)});
        return hbox({card});
    }
    QWidget* local = programCard(Icon::Servers, tr("Local cluster"), tr("Three servers on this computer"),
                                 createButton(u"startServers"_s, tr("Start"), &StartPage::localClusterRequested));
    QWidget* test = programCard(Icon::Simulator, tr("Fault test"), tr("Find bugs in your error handling"),
                                createButton(u"startFaultTest"_s, tr("Set up..."), &StartPage::faultTestRequested));
    QWidget* remote = programCard(Icon::Plug, tr("Existing ensemble"), tr("Inspect servers and znodes"),
                                  createButton(u"startConnect"_s, tr("Connect..."), &StartPage::connectRequested));
    QLayout* row = hbox({{local, 1}, {test, 1}, {remote, 1}});
    row->setSpacing(StartGap);
    return row;
}

QLayout* StartPage::createContinueRow() {
    m_continueLabel = sectionLabel(tr("Continue"));
    m_continueButtons = new QWidget;
    for (int i = 0; i < MaxContinueEntries; ++i) {
        auto* button = withTextSize(named(new PageButton({}, m_continueButtons), u"startContinue%1"_s.arg(i + 1)), 14);
        // Copy the entry, because opening it can change the list.
        connect(button, &QPushButton::clicked, this, [this, i] { m_entries.value(i).open(); });
    }
    onEvent(m_continueButtons, QEvent::Resize, [this] { updateContinueRow(); });
    PageButton* open = createButton(u"startOpen"_s, tr("Open..."), &StartPage::openFileRequested);
    open->setLineIcon(Icon::Folder);
    return hbox({m_continueLabel, {m_continueButtons, 1}, open});
}

void StartPage::setNextLesson(int number) {
    m_lesson->setPlainText(tr("Start lesson %1").arg(number));
}

void StartPage::setReducedMotion(bool reduced) {
    m_simulation->setReducedMotion(reduced);
}

void StartPage::setContinueEntries(const QList<ContinueEntry>& entries) {
    m_entries = entries;
    m_continueLabel->setVisible(!entries.isEmpty());
    updateContinueRow();
}

void StartPage::updateContinueRow() {
    const int available = m_continueButtons->width();
    int index = 0;
    int left = 0;
    for (PageButton* button : m_continueButtons->findChildren<PageButton*>()) {
        const ContinueEntry entry = m_entries.value(index++);
        button->setLineIcon(entry.icon);
        button->setPlainText(tr("%1 (%2)").arg(elideWords(entry.name, button->font(), available / 3.0), entry.note));
        button->setGeometry(left, 0, button->sizeHint().width(), button->height());
        button->setVisible(entry.open && left + button->width() <= available);
        left += button->width() + layout()->spacing();
    }
}

void StartPage::resizeEvent(QResizeEvent*) {
    updateZoom();
}

void StartPage::updateZoom() {
    const auto ratioTo = [this](QSizeF base) { return std::min(width() / base.width(), height() / base.height()); };
    const qreal zoom = std::max({1.0, ratioTo(RoomyPageSize), std::min(fontScale(), ratioTo(TightPageSize))});
    for (QWidget* each : findChildren<QWidget*>()) {
        const int pixels = qRound(each->property(TextSizeProperty).toInt() * zoom);
        if (pixels == 0) continue;
        QFont font = each->font();
        font.setPixelSize(pixels);
        each->setFont(font);
        if (qobject_cast<PageButton*>(each)) each->setFixedHeight(pixels * 5 / 2);
    }
    const QSize margin = ((size() - MaxContentSize * zoom) / 2).expandedTo({StartGap, StartGap});
    layout()->setContentsMargins(margin.width(), margin.height(), margin.width(), margin.height());
    updateContinueRow();
}

}  // namespace qs::app

#include "moc_start_page.cpp"
