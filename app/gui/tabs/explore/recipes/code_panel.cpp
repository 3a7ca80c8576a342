#include "app/gui/tabs/explore/recipes/code_panel.h"

#include <QClipboard>
#include <QComboBox>
#include <QFile>
#include <QGuiApplication>
#include <QPlainTextEdit>
#include <QPushButton>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/code_snippet_box.h"
#include "app/gui/ui/widgets/wrapped_label.h"
#include "engine/base/platform/platform.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

/// The connect string in the example files, which run unmodified against an ensemble on the default ports.
constexpr QLatin1StringView DefaultConnectString("127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183");

/// Returns the example's file name, such as lock.py, Lock.java or lock.c.
QString fileOf(command::Recipe recipe, const QString& extension) {
    QString name = toQString(recipe);
    if (extension == u"java") name[0] = name[0].toUpper();
    return name + u'.' + extension;
}

}  // namespace

CodePanel::CodePanel(const model::LiveStatus& live, QWidget* parent)
    : QWidget(parent),
      m_live(live),
      m_library(ui::named(new QComboBox(this), u"codeLibrary"_s)),
      m_code(ui::named(new QPlainTextEdit(this), u"recipeCode"_s)),
      m_noPorts(ui::named(new ui::WrappedLabel(this), u"recipeNoPorts"_s)) {
    setObjectName(u"codePanel"_s);
    m_library->setAccessibleName(tr("Client library"));
    m_library->addItem(u"Python, kazoo"_s, u"py"_s);
    m_library->addItem(u"Java, Curator"_s, u"java"_s);
    m_library->addItem(u"C"_s, u"c"_s);

    m_code->setAccessibleName(tr("Program"));
    m_code->setReadOnly(true);
    ui::showAsCode(*m_code);
    m_code->setTabChangesFocus(true);

    m_noPorts->setWrappedText(tr("This ensemble does not accept external clients. The addresses are only examples."));

    auto* copy = ui::named(new QPushButton(tr("Copy"), this), u"recipeCodeCopy"_s);
    auto* head = ui::hbox({m_library, ui::Stretch{1}, copy});
    auto* column = ui::vbox(this, {24, 16, 24, 16}, {head, m_noPorts, {m_code, 1}});
    column->setSpacing(12);
    if (!platform::HasLocalClusters)
        m_noPorts->setText(tr("In the desktop application, this code can connect to the simulated ensemble."));

    connect(copy, &QPushButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(m_code->toPlainText()); });
    connect(m_library, &QComboBox::currentIndexChanged, this, &CodePanel::loadCode);
    connect(&live, &model::LiveStatus::connectionsChanged, this, &CodePanel::loadCode);

    ui::followFont(this, [this] { m_code->setFont(ui::monospaceFont(ui::uiFont(ui::FontSize::Small))); });
    loadCode();
    ui::addEdgeLine(this, Qt::LeftEdge, QPalette::Window);
}

void CodePanel::showRecipe(command::Recipe recipe) {
    if (std::exchange(m_recipe, recipe) != recipe) loadCode();
}

void CodePanel::loadCode() {
    QFile file(u":/code/"_s + fileOf(m_recipe, m_library->currentData().toString()));
    QString code = file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();

    const QString servers = connectString(m_live.endpoints());
    if (!servers.isEmpty()) code.replace(DefaultConnectString, servers);
    m_noPorts->setVisible(servers.isEmpty());

    if (code != m_code->toPlainText()) m_code->setPlainText(code);
}

}  // namespace qs::tabs

#include "moc_code_panel.cpp"
