#include "app/gui/views/znodes/editor/editor_notice.h"

#include <QPushButton>
#include <utility>

#include "app/gui/ui/widgets/builders.h"

namespace qs::views {

using namespace Qt::StringLiterals;

EditorNotice::EditorNotice(QWidget* parent)
    : QWidget(parent), m_label(ui::named(ui::wrappingLabel(this), u"znodeNotice"_s)) {
    const auto addButton = [&](const QString& text, const QString& name, auto onClick) {
        auto* button = ui::named(new QPushButton(text, this), name);
        connect(button, &QPushButton::clicked, this, onClick);
        return button;
    };

    m_compare = addButton(tr("Compare..."), u"znodeCompareConflict"_s, &EditorNotice::comparisonRequested);
    m_compare->setToolTip(tr("Show the other client's version beside your text"));
    m_overwrite = addButton(tr("Overwrite"), u"znodeOverwrite"_s, &EditorNotice::overwriteRequested);
    m_overwrite->setToolTip(tr("Replace the other client's version with your text"));
    m_theirs = addButton(tr("Discard..."), u"znodeTheirs"_s,
                         [this] { emit discardRequested(tr("The other client's version will be loaded instead.")); });
    m_create = addButton(tr("Recreate"), u"znodeCreateAgain"_s, &EditorNotice::createRequested);
    m_create->setToolTip(tr("Recreate the znode with this text and its previous ACL"));
    m_discard = addButton(tr("Discard..."), u"znodeDiscard"_s,
                          [this] { emit discardRequested(tr("The znode will not be changed.")); });

    ui::vbox(this, ui::NoMargins,
             {m_label, ui::hbox({m_compare, m_overwrite, m_theirs, m_create, m_discard, ui::Stretch{1}})});
}

void EditorNotice::showMessage(const QString& text, OfferedAction offer, Kind kind) {
    m_kind = kind;
    m_age.start();
    m_label->setText(text);
    setVisible(!text.isEmpty());

    for (QPushButton* button : {m_compare, m_overwrite, m_theirs})
        button->setVisible(offer == OfferedAction::Resolve);
    m_create->setVisible(offer == OfferedAction::Create);
    m_discard->setVisible(offer == OfferedAction::Create || offer == OfferedAction::Discard);
}

void EditorNotice::showSaveInProgress() {
    showMessage(m_delayReason.isEmpty() ? tr("Saving… Waiting for quorum acknowledgment.") : m_delayReason,
                OfferedAction::None, Kind::Sent);
}

void EditorNotice::showSyntaxWarning(OfferedAction offer) {
    showMessage(tr("The text has a syntax error (see below). Click Save again to save it anyway."), offer,
                Kind::SyntaxWarning);
}

void EditorNotice::setSaveDelayReason(const QString& reason) {
    if (std::exchange(m_delayReason, reason) != reason && m_kind == Kind::Sent) showSaveInProgress();
}

void EditorNotice::setActionsEnabled(bool canOverwrite, bool canTakeTheirs) {
    m_theirs->setEnabled(canTakeTheirs);
    m_compare->setEnabled(canOverwrite);
    m_overwrite->setEnabled(canOverwrite);
}

}  // namespace qs::views

#include "moc_editor_notice.cpp"
