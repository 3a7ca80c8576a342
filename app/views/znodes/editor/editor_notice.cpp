#include "app/views/znodes/editor/editor_notice.h"

#include <QPushButton>
#include <utility>

#include "app/ui/widgets/builders.h"

namespace qs::app {

using namespace Qt::StringLiterals;

EditorNotice::EditorNotice(QWidget* parent) : QWidget(parent), m_label(named(wrappingLabel(this), u"znodeNotice"_s)) {
    const auto addButton = [&](const QString& text, const QString& name, auto onClick) {
        auto* button = named(new QPushButton(text, this), name);
        connect(button, &QPushButton::clicked, this, onClick);
        return button;
    };
    m_merge = addButton(tr("Merge…"), u"znodeMerge"_s, &EditorNotice::mergeRequested);
    m_merge->setToolTip(tr("Show your version, their version and the common base side by side"));
    m_theirs = addButton(tr("Discard mine…"), u"znodeTheirs"_s,
                         [this] { emit discardRequested(tr("The other client's version will be loaded instead.")); });
    m_create = addButton(tr("Recreate"), u"znodeCreateAgain"_s, &EditorNotice::createRequested);
    m_create->setToolTip(tr("Recreate the znode with this text and its previous ACL"));
    m_discard = addButton(tr("Discard…"), u"znodeDiscard"_s,
                          [this] { emit discardRequested(tr("The znode will not be changed.")); });
    vbox(this, NoMargins, {m_label, hbox({m_merge, m_theirs, m_create, m_discard, Spacer{1}})});
}

void EditorNotice::showMessage(const QString& text, Offer offer, Kind kind) {
    m_kind = kind;
    m_age.start();
    m_label->setText(text);
    setVisible(!text.isEmpty());
    m_merge->setVisible(offer == Offer::Merge);
    m_theirs->setVisible(offer == Offer::Merge);
    m_create->setVisible(offer == Offer::Create);
    m_discard->setVisible(offer == Offer::Create || offer == Offer::Discard);
}

void EditorNotice::showSent() {
    showMessage(m_delayReason.isEmpty() ? tr("Saving… Waiting for a quorum to acknowledge.") : m_delayReason,
                Offer::None, Kind::Sent);
}

void EditorNotice::showSyntaxWarning(Offer offer) {
    showMessage(tr("The text has a syntax error (see below). Click Save again to save it anyway."), offer,
                Kind::SyntaxWarning);
}

void EditorNotice::setDelayReason(const QString& reason) {
    if (std::exchange(m_delayReason, reason) != reason && m_kind == Kind::Sent) showSent();
}

void EditorNotice::setActionsEnabled(bool canMerge, bool canTakeTheirs) {
    m_theirs->setEnabled(canTakeTheirs);
    m_merge->setEnabled(canMerge);
}

QString EditorNotice::text() const {
    return m_label->text();
}

}  // namespace qs::app

#include "moc_editor_notice.cpp"
