#include "app/gui/tabs/learn/workshop_notes.h"

#include <QDialogButtonBox>
#include <QPushButton>
#include <QTextBrowser>

#include "app/common/strings/translation.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/file_dialog.h"
#include "app/gui/ui/widgets/segmented_control.h"
#include "app/gui/ui/widgets/window_placement.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr qreal ProjectedTextFactor = 1.5;

}  // namespace

WorkshopNotes::WorkshopNotes(const QList<Workshop>& workshops, std::shared_ptr<WorkshopPosition> position,
                             QWidget* parent)
    : QDialog(parent),
      m_workshops(workshops),
      m_position(std::move(position)),
      m_parts(new ui::SegmentedControl),
      m_text(ui::named(new QTextBrowser, u"workshopText"_s)) {
    setAttribute(Qt::WA_DeleteOnClose);
    m_parts->addSegment(u"workshopQuestions"_s, tr("Questions"));
    m_parts->addSegment(u"workshopAnswers"_s, tr("Answers"));
    m_parts->addSegment(u"workshopSpeakerNotes"_s, tr("Speaker notes"));
    m_text->setOpenLinks(false);
    m_text->document()->setDocumentMargin(ui::scaled(12));

    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    QPushButton* save = buttons->addButton(tr("Save all notes as PDF..."), QDialogButtonBox::ActionRole);
    save->setObjectName(u"workshopSavePdf"_s);
    ui::vbox(this, {ui::hbox({m_parts, ui::Stretch{1}}), {m_text, 1}, buttons});
    resize(QSize(ui::scaled(820), ui::scaled(520)).boundedTo(ui::maxSizeOnScreen(*this)));

    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(save, &QPushButton::clicked, this, &WorkshopNotes::promptForPdf);
    connect(m_parts, &ui::SegmentedControl::activated, this, &WorkshopNotes::refresh);
    connect(m_position.get(), &WorkshopPosition::changed, this, &WorkshopNotes::followPosition);
    ui::onEvent(this, QEvent::LanguageChange, [this] { reject(); });  // The workshops are in the previous language.
    ui::followFont(this, [this] { refresh(); });
}

void WorkshopNotes::followPosition() {
    if (!m_position->isActive()) return reject();

    // The class must not see the answers of the next step before its questions.
    if (m_parts->currentIndex() == Answers) m_parts->setCurrentIndex(Questions);
    refresh();
}

void WorkshopNotes::refresh() {
    const WorkshopStep& step = workshop().steps.at(m_position->step());
    setWindowTitle(workshop().title);

    const QStringList parts{step.questionsText(), step.answersText(), step.notes};
    QString text = parts.at(m_parts->currentIndex());
    if (text.isEmpty()) text = tr("This part has no discussion questions.");

    // The class reads the questions and answers from the projector.
    const bool isForClass = m_parts->currentIndex() == Questions || m_parts->currentIndex() == Answers;
    m_text->setFont(ui::scaledFont(ui::uiFont(ui::FontSize::Caption), isForClass ? ProjectedTextFactor : 1));
    m_text->setAccessibleName(step.title);
    setWorkshopText(*m_text->document(), u"## %1\n\n%2"_s.arg(step.title, text));
    m_text->moveCursor(QTextCursor::Start);
}

void WorkshopNotes::promptForPdf() {
    const QString name = u"workshop-%1-min.pdf"_s.arg(workshop().minutes());
    const ui::FileRequest request{ui::FileRequest::Save, tr("Save workshop notes"), tr("PDF (*.pdf)"), name};
    ui::chooseFile(this, request, [this](const QString& file) {
        const Result<void> saved = saveWorkshopNotes(workshop(), file);
        if (!saved.ok()) ui::showWarning(this, tr("Not saved"), translated(saved.error()));
    });
}

}  // namespace qs::tabs

#include "moc_workshop_notes.cpp"
