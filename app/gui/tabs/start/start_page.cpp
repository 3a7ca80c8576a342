#include "app/gui/tabs/start/start_page.h"

#include <QPainter>

#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/start/protocol_tile.h"
#include "app/gui/tabs/start/start_simulation.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/ui/widgets/page_button.h"
#include "engine/base/platform/platform.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

// The following lengths are in pixels at a zoom of 1.
constexpr QSize MaxContentSize(1220, 716);
constexpr QSizeF RoomyPageSize(1440, 780);  ///< A larger page is magnified.
constexpr QSizeF TightPageSize(1100, 600);  ///< Limits the zoom that a large application font asks for.
constexpr int StartGap = 12;
constexpr QMargins IconCardMargins(56, 6, 14, 6);  ///< The left margin holds the icon.

constexpr int MaxContinueEntries = 5;
constexpr char TextSizeProperty[] = "textSize";

struct TextStyle {
    int pixels;
    bool isBold = false;
};
constexpr TextStyle HeadlineText{.pixels = 32, .isBold = true};
constexpr TextStyle ProminentText{.pixels = 16, .isBold = true};
constexpr TextStyle SectionText{.pixels = 15, .isBold = true};

/// Sets the font that StartPage::updateZoom() magnifies. Returns `widget`.
template <class T>
T* styled(T* widget, TextStyle style = {.pixels = 14}) {
    widget->setProperty(TextSizeProperty, style.pixels);
    widget->setFont(ui::uiFont(ui::FontSize::Body, style.isBold));
    return widget;
}

ui::Label* sectionLabel(const QString& text) {
    return styled(new ui::Label(text), SectionText);
}

/// A framed area, with an optional icon in its left margin.
class StartCard : public QWidget {
public:
    explicit StartCard(std::optional<ui::Icon> icon = {}) : m_icon(icon) {}

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        const Theme theme = ui::themeOf(palette());
        ui::paintRoundedBox(p, rect(), theme.surface, theme.border);

        const qreal side = layout()->contentsMargins().left() / 2.0;
        if (m_icon) ui::paintIcon(p, *m_icon, QRectF(side / 2, (height() - side) / 2, side, side), theme.accent);
    }

private:
    const std::optional<ui::Icon> m_icon;
};

QWidget* programCard(ui::Icon icon, const QString& title, const QString& summary, ui::PageButton* button) {
    auto* card = new StartCard(icon);
    button->setAccessibleDescription(title);
    QLayout* text =
        ui::vbox(nullptr, {ui::Stretch{1}, sectionLabel(title),
                           styled(ui::muted(ui::wrappingLabel(summary, card)), {.pixels = 13}), ui::Stretch{1}});
    text->setSpacing(1);
    ui::hbox(card, IconCardMargins, {{text, 1}, button});
    return card;
}

}  // namespace

StartPage::StartPage(QWidget* parent) : QWidget(parent), m_simulation(new StartSimulation) {
    setObjectName(u"startPage"_s);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);

    // The numbers are stretch factors, which divide the height of the page among the sections and the gaps.
    QLayout* column = ui::vbox(this, {{createIntroduction(), 340},
                                      ui::Stretch{12},
                                      sectionLabel(tr("Simulate")),
                                      {createProtocolRow(), 152},
                                      ui::Stretch{12},
                                      sectionLabel(tr("Use your own program")),
                                      {createProgramRow(), 70},
                                      ui::Stretch{8},
                                      createContinueRow()});
    column->setSpacing(8);
    column->setSizeConstraint(QLayout::SetNoConstraint);

    setFocusProxy(m_lesson);
    setNextLesson(1);
    ui::onFontChange(this, [this] { updateZoom(); });
}

ui::PageButton* StartPage::createButton(const QString& name, const QString& text, void (StartPage::*request)()) {
    auto* button = styled(ui::named(new ui::PageButton(text), name));
    button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    connect(button, &QPushButton::clicked, this, request);
    return button;
}

QWidget* StartPage::createIntroduction() {
    m_lesson = styled(createButton(u"startLesson"_s, {}, &StartPage::lessonRequested), ProminentText);
    m_lesson->setPrimary(true);
    m_lesson->setLineIcon(ui::Icon::Resume);

    auto* all =
        styled(createButton(u"startLessons"_s, tr("Browse lessons"), &StartPage::lessonListRequested), {.pixels = 16});
    all->setLineIcon(ui::Icon::Book);

    QLayout* headline = ui::vbox(nullptr, {styled(new ui::Label(tr("See how servers agree,")), HeadlineText),
                                           styled(new ui::Label(tr("then try to break them.")), HeadlineText)});
    headline->setSpacing(0);
    auto* hint = ui::muted(new ui::Label(tr("This is a live simulation. Click a node to crash it.")));
    hint->setContentsMargins(0, 0, 0, StartGap);

    QLayout* text = ui::vbox(nullptr, {ui::Stretch{1}, headline, styled(hint, {.pixels = 15}),
                                       ui::hbox({m_lesson, all, ui::Stretch{1}}), ui::Stretch{1}});
    text->setSpacing(StartGap);

    // The simulation gets most of the spare width.
    auto* card = new StartCard;
    ui::hbox(card, {12, 6, 12, 6}, {ui::Stretch{1}, text, ui::Stretch{2}, {m_simulation, 30}, ui::Stretch{1}});
    return card;
}

QLayout* StartPage::createProtocolRow() {
    auto* row = new QHBoxLayout;
    row->setSpacing(StartGap);
    for (const ProtocolChoice& each : protocolChoices()) {
        auto* tile = ui::named(new ProtocolTile(each), u"start-"_s + toQString(each.protocol));
        connect(tile, &ProtocolTile::clicked, this,
                [this, protocol = each.protocol] { emit ensembleRequested(protocol); });
        row->addWidget(styled(tile, ProminentText), 1);
    }
    return row;
}

QLayout* StartPage::createProgramRow() {
    if (!platform::HasLocalClusters) {
        auto* card = new StartCard(ui::Icon::Servers);
        const QString text =
            tr("The desktop application for Linux also runs real servers, accepts any ZooKeeper client, and tests how "
               "your program handles faults.");
        ui::hbox(card, IconCardMargins, {styled(ui::wrappingLabel(text, card))});
        return ui::hbox({card});
    }

    QWidget* local = programCard(ui::Icon::Servers, tr("Local cluster"), tr("Three servers on this computer"),
                                 createButton(u"startServers"_s, tr("Start"), &StartPage::localClusterRequested));
    QWidget* test = programCard(ui::Icon::Simulator, tr("Fault test"), tr("Find bugs in your error handling"),
                                createButton(u"startFaultTest"_s, tr("Set up..."), &StartPage::faultTestRequested));
    QWidget* remote = programCard(ui::Icon::Plug, tr("Existing ensemble"), tr("Inspect servers and znodes"),
                                  createButton(u"startConnect"_s, tr("Connect..."), &StartPage::connectRequested));

    QLayout* row = ui::hbox({{local, 1}, {test, 1}, {remote, 1}});
    row->setSpacing(StartGap);
    return row;
}

QLayout* StartPage::createContinueRow() {
    m_continueLabel = sectionLabel(tr("Continue"));
    m_continueButtons = new QWidget;
    for (int i = 0; i < MaxContinueEntries; ++i) {
        auto* button = styled(ui::named(new ui::PageButton({}, m_continueButtons), u"startContinue%1"_s.arg(i + 1)));
        // Copy the entry, because opening it can change the list.
        connect(button, &QPushButton::clicked, this, [this, i] { m_entries.value(i).open(); });
    }
    ui::onEvent(m_continueButtons, QEvent::Resize, [this] { updateContinueRow(); });

    ui::PageButton* open = createButton(u"startOpen"_s, tr("Open..."), &StartPage::openFileRequested);
    open->setLineIcon(ui::Icon::Folder);
    return ui::hbox({m_continueLabel, {m_continueButtons, 1}, open});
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
    for (ui::PageButton* button : m_continueButtons->findChildren<ui::PageButton*>()) {
        // A button without an entry gets an empty one, and is hidden. A name may take a third of the row.
        const ContinueEntry entry = m_entries.value(index++);
        button->setLineIcon(entry.icon);
        button->setPlainText(
            tr("%1 (%2)").arg(ui::elideWords(entry.name, button->font(), available / 3.0), entry.note));

        button->setGeometry(left, 0, button->sizeHint().width(), button->height());
        button->setVisible(entry.open && left + button->width() <= available);
        left += button->width() + layout()->spacing();
    }
}

void StartPage::resizeEvent(QResizeEvent*) {
    updateZoom();
}

void StartPage::updateZoom() {
    // The page zooms in to fill a large window, or to follow a large application font as far as that fits.
    const auto ratioTo = [this](QSizeF base) { return std::min(width() / base.width(), height() / base.height()); };
    const qreal zoom = std::max({1.0, ratioTo(RoomyPageSize), std::min(ui::fontScale(), ratioTo(TightPageSize))});

    for (QWidget* each : findChildren<QWidget*>()) {
        const int pixels = qRound(each->property(TextSizeProperty).toInt() * zoom);
        if (pixels == 0) continue;  // The widget has no TextStyle.

        QFont font = each->font();
        font.setPixelSize(pixels);
        each->setFont(font);
        // A button is two and a half times as high as its text.
        if (qobject_cast<ui::PageButton*>(each)) each->setFixedHeight(pixels * 5 / 2);
    }

    // Center the content, and keep a gap at the edges.
    const QSize margin = ((size() - MaxContentSize * zoom) / 2).expandedTo({StartGap, StartGap});
    layout()->setContentsMargins(margin.width(), margin.height(), margin.width(), margin.height());
    updateContinueRow();
}

}  // namespace qs::tabs

#include "moc_start_page.cpp"
