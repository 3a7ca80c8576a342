#include "app/gui/views/playback/run_until_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QStackedWidget>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

template <class E>
RunUntilEventType goalEvent(const QString& label) {
    return {label, trace::Event(E{}).index()};
}

QString txnIdHint(model::TxnNotation notation) {
    if (notation == model::TxnNotation::Zxid) return RunUntilDialog::tr("epoch:counter, for example 1:5");
    if (notation == model::TxnNotation::Version) return RunUntilDialog::tr("node:counter, for example 1:5");
    return RunUntilDialog::tr("a number, for example 5");
}

}  // namespace

QList<RunUntilEventType> runUntilEventTypes() {
    return {
        goalEvent<trace::EpochEstablished>(RunUntilDialog::tr("a new leader takes over")),
        goalEvent<trace::Proposed>(RunUntilDialog::tr("a proposal is made")),
        goalEvent<trace::ProposalAcked>(RunUntilDialog::tr("an ACK reaches the leader")),
        goalEvent<trace::Committed>(RunUntilDialog::tr("a proposal is committed")),
        goalEvent<trace::Applied>(RunUntilDialog::tr("a node applies a transaction")),
        goalEvent<trace::Persisted>(RunUntilDialog::tr("data is persisted")),
        goalEvent<trace::MessageReceived>(RunUntilDialog::tr("a message arrives")),
        goalEvent<trace::VoteChanged>(RunUntilDialog::tr("a vote changes")),
        goalEvent<trace::TimerFired>(RunUntilDialog::tr("a timer fires")),
        goalEvent<trace::NodeKilled>(RunUntilDialog::tr("a node crashes")),
        goalEvent<trace::SyncChosen>(RunUntilDialog::tr("the leader syncs a learner")),
        goalEvent<trace::ClientCall>(RunUntilDialog::tr("a client sends a request")),
        goalEvent<trace::ClientReturn>(RunUntilDialog::tr("a client receives a response")),
        goalEvent<trace::WatchFired>(RunUntilDialog::tr("a watch fires")),
        goalEvent<trace::SessionExpired>(RunUntilDialog::tr("a session times out")),
    };
}

RunUntilDialog::RunUntilDialog(NodeSet nodes, VirtualTime now, model::TxnNotation notation, QWidget* parent)
    : QDialog(parent),
      m_goalKind(ui::named(new QComboBox(this), u"untilWhat"_s)),
      m_pages(new QStackedWidget(this)),
      m_timeEdit(ui::named(new QLineEdit(this), u"untilMoment"_s)),
      m_event(ui::named(new QComboBox(this), u"untilEvent"_s)),
      m_eventNode(makeNodeComboBox(nodes)),
      m_roleNode(makeNodeComboBox(nodes)),
      m_notation(notation),
      m_zxid(ui::named(new QLineEdit(this), u"untilZxid"_s)),
      m_fullSpeed(ui::named(new QCheckBox(tr("As &fast as possible"), this), u"untilFlatOut"_s)),
      m_errorLabel(ui::named(ui::wrappingLabel(this), u"untilProblem"_s)),
      m_run(nullptr),
      m_now(now) {
    setWindowTitle(tr("Run until"));
    m_goalKind->setAccessibleName(tr("Run until"));
    for (const RunUntilEventType& each : runUntilEventTypes())
        m_event->addItem(each.label, QVariant::fromValue<qulonglong>(each.eventIndex));
    m_timeEdit->setText(toQString(formatDuration(VirtualTime{(now.us / 1'000'000 + 10) * 1'000'000})));
    m_zxid->setPlaceholderText(txnIdHint(notation));
    const auto page = [this](const QString& title, std::initializer_list<std::pair<QString, QWidget*>> rows) {
        m_goalKind->addItem(title);
        m_pages->addWidget(makePage(rows));
    };
    page(tr("an event occurs"), {{tr("&Event"), m_event}, {tr("&Node"), m_eventNode}});
    page(tr("a role changes"), {{tr("&Node"), m_roleNode}});
    page(tr("a transaction is committed"), {{model::txnIdTitle(notation), m_zxid}});
    page(tr("a virtual time is reached"), {{tr("&Time"), m_timeEdit}});
    page(tr("an invariant is violated"), {});
    m_fullSpeed->setChecked(true);
    m_fullSpeed->setToolTip(tr("If unchecked, the simulation runs at the current speed"));
    auto* buttons = ui::makeDialogButtons(this);
    m_run = ui::named(buttons->addButton(tr("&Run"), QDialogButtonBox::AcceptRole), u"untilRun"_s);
    m_run->setDefault(true);
    auto* form = new QFormLayout;
    form->addRow(tr("&Until"), m_goalKind);
    ui::vbox(this, {form, m_pages, m_fullSpeed, m_errorLabel, buttons});
    int widest = 0;  // width of the widest label, used to align the fields of all forms
    const auto labels = findChildren<QLabel*>();
    for (const QLabel* label : labels)
        if (label->buddy()) widest = std::max(widest, label->sizeHint().width());
    for (QLabel* label : labels)
        if (label->buddy()) label->setMinimumWidth(widest);
    connect(m_goalKind, &QComboBox::currentIndexChanged, m_pages, &QStackedWidget::setCurrentIndex);
    connect(m_goalKind, &QComboBox::currentIndexChanged, this, &RunUntilDialog::refresh);
    connect(m_timeEdit, &QLineEdit::textChanged, this, &RunUntilDialog::refresh);
    connect(m_zxid, &QLineEdit::textChanged, this, &RunUntilDialog::refresh);
    refresh();
}

QComboBox* RunUntilDialog::makeNodeComboBox(NodeSet nodes) {
    auto* box = new QComboBox(this);
    box->addItem(tr("any"), 0);
    for (const NodeId node : nodes.nodes())
        box->addItem(toQString(toString(node)), node.value);
    return box;
}

QWidget* RunUntilDialog::makePage(std::initializer_list<std::pair<QString, QWidget*>> rows) {
    auto* page = new QWidget(this);
    auto* form = new QFormLayout(page);
    form->setContentsMargins(0, 0, 0, 0);
    for (const auto& [label, field] : rows) {
        form->addRow(label, field);
        field->setAccessibleName(QString(label).remove(u'&'));
    }
    return page;
}

std::optional<StopCondition> RunUntilDialog::goal() const {
    const bool atFullSpeed = m_fullSpeed->isChecked();
    const auto nodeOf = [](const QComboBox* box) {
        return NodeId::fromByte(static_cast<std::uint8_t>(box->currentData().toUInt()));
    };

    switch (m_goalKind->currentIndex()) {
        case 0: {
            const auto typeIndex = static_cast<std::size_t>(m_event->currentData().toULongLong());
            return StopCondition{UntilEvent{typeIndex, nodeOf(m_eventNode)}, atFullSpeed};
        }
        case 1:
            return StopCondition{UntilRoleChange{nodeOf(m_roleNode)}, atFullSpeed};
        case 2: {
            const auto zxid = model::parseTxnId(m_zxid->text().trimmed(), m_notation);
            if (!zxid) return std::nullopt;
            return StopCondition{UntilCommit{*zxid}, atFullSpeed};
        }
        case 3: {
            const auto time = parseDuration(m_timeEdit->text().trimmed().toStdString());
            if (!time || *time <= m_now) return std::nullopt;
            return StopCondition{UntilTime{*time}, atFullSpeed};
        }
        default:
            return StopCondition{UntilViolation{}, atFullSpeed};
    }
}

void RunUntilDialog::refresh() {
    const bool good = goal().has_value();
    m_run->setEnabled(good);
    m_errorLabel->setVisible(!good);
    if (m_goalKind->currentIndex() == 2) m_errorLabel->setText(tr("Enter %1.").arg(m_zxid->placeholderText()));
    if (m_goalKind->currentIndex() == 3)
        m_errorLabel->setText(tr("Enter a time later than the current time (%1), in a format such as 12s or 2500ms.")
                                  .arg(toQString(toString(m_now))));
}

}  // namespace qs::views

#include "moc_run_until_dialog.cpp"
