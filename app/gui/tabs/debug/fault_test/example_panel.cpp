#include "app/gui/tabs/debug/fault_test/example_panel.h"

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/code_snippet_box.h"
#include "app/gui/ui/widgets/page_button.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

ExamplePanel::ExamplePanel(FaultTestSession& session)
    : m_session(session),
      m_title(new ui::Label(tr("Example: can a lock have two holders?"))),
      m_description(ui::named(ui::wrappingLabel(nullptr), u"faultTestExampleText"_s)),
      m_runWithBug(createButton(u"faultTestExample"_s, tr("Run the example"), ExampleVariant::WithBug)),
      m_runCorrected(
          createButton(u"faultTestCorrectedExample"_s, tr("Run the corrected version"), ExampleVariant::Corrected)),
      m_commandLine(ui::named(new ui::CodeSnippetBox, u"faultTestExampleCommand"_s)),
      m_source(ui::named(new QPlainTextEdit(exampleSource()), u"faultTestExampleSource"_s)) {
    m_commandLine->setAccessibleName(tr("Command line of the example"));
    m_source->setAccessibleName(tr("Source of the example"));
    m_source->setReadOnly(true);
    m_source->setTabChangesFocus(true);
    m_source->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    ui::showAsCode(*m_source);

    QLayout* buttons = ui::hbox({m_runWithBug, m_runCorrected, ui::Stretch{}});
    ui::vbox(this, {0, 10, 0, 0}, {m_title, m_description, buttons, {m_source, 1}, m_commandLine})->setSpacing(8);

    connect(&session, &FaultTestSession::changed, this, &ExamplePanel::refresh);
    ui::onFontChange(this, [this] { applyFonts(); });
    applyFonts();
}

ui::PageButton* ExamplePanel::createButton(const QString& name, const QString& text, ExampleVariant variant) {
    auto* button = ui::named(new ui::PageButton(text), name);
    button->setCompact(true);
    button->setLineIcon(ui::Icon::Resume);
    connect(button, &QPushButton::clicked, this, [this, variant] { m_session.startExample(variant); });
    return button;
}

QString ExamplePanel::description() const {
    if (!m_canRun)
        return tr("The example needs Python 3, but python3 was not found. Install it, and restart Quorumscope.");
    if (m_session.example() == ExampleVariant::Corrected)
        return tr(
            "The corrected version stops leading as soon as it loses its connection, before its session expires.");

    return tr(
        "Two instances of this program compete for a lock. The holder ignores the state of its connection. The test "
        "kills it in one run and isolates it in another, which takes about half a minute.");
}

void ExamplePanel::applyFonts() {
    m_title->setFont(ui::boldFont(ui::FontSize::Caption));

    const QFont code = ui::monospaceFont(ui::uiFont(ui::FontSize::Small));
    m_source->setFont(code);
    m_commandLine->setFont(code);
    m_commandLine->clear();  // It adjusts its height when its text changes.
    refresh();
}

void ExamplePanel::refresh() {
    const bool canStart = m_canRun && !m_session.isRunning();
    const bool hasShownBug = m_session.example() == ExampleVariant::WithBug && !m_session.runs().isEmpty();
    m_runWithBug->setEnabled(canStart);
    m_runWithBug->setPrimary(!m_session.example());
    m_runCorrected->setEnabled(canStart);
    m_runCorrected->setPrimary(hasShownBug);
    m_description->setText(description());

    const QStringList arguments = exampleArguments(m_session.example().value_or(ExampleVariant::WithBug));
    const QString line = faultTestCommandLine(m_session.exampleDirectory(), arguments);
    if (m_commandLine->toPlainText() != line) m_commandLine->setPlainText(line);
}

}  // namespace qs::tabs

#include "moc_example_panel.cpp"
