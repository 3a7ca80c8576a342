#include "app/gui/views/sessions/session_view.h"

#include <QAction>
#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QToolTip>
#include <QValidator>
#include <algorithm>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/common/client_actions.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// Draws the text above a bar that shows the remaining session timeout.
class SessionTimeoutDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        QStyledItemDelegate::paint(painter, option, index);
        const QVariant fraction = index.data(SessionModel::TimeoutFractionRole);
        if (!fraction.isValid()) return;

        QRect bar = option.rect.adjusted(3, 0, -3, -1);
        bar.setTop(bar.bottom() - 2);
        painter->fillRect(bar, option.palette.color(QPalette::Mid));
        bar.setWidth(static_cast<int>(bar.width() * std::clamp(fraction.toDouble(), 0.0, 1.0)));
        painter->fillRect(bar, option.palette.color(QPalette::Link));
    }
};

/// Accepts only valid client names, and shows a tooltip with the naming rule when input is rejected.
class NameValidator : public QValidator {
public:
    explicit NameValidator(QLineEdit* field) : QValidator(field) {
        connect(field, &QLineEdit::inputRejected, this, [field] {
            QToolTip::showText(
                field->mapToGlobal(field->rect().bottomLeft()),
                SessionView::tr("The name is used in commands, so it can contain only a-z, A-Z, 0-9, _ and -."), field);
        });
    }
    State validate(QString& text, int&) const override {
        if (text.isEmpty()) return Intermediate;
        return command::isValidClientName(text.toStdString()) ? Acceptable : Invalid;
    }
};

/// Keeps model updates from overwriting a client name that the user is editing. The model changes several times per
/// second, and Qt would otherwise reset the editor each time.
class NameDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;
    QWidget* createEditor(QWidget* parent, const QStyleOptionViewItem&, const QModelIndex&) const override {
        auto* field = new QLineEdit(parent);
        field->setValidator(new NameValidator(field));
        return field;
    }
    void setEditorData(QWidget* editor, const QModelIndex& index) const override {
        constexpr const char* Filled = "filled";
        if (editor->property(Filled).toBool()) return;
        editor->setProperty(Filled, true);
        QStyledItemDelegate::setEditorData(editor, index);
    }
};

}  // namespace

SessionView::SessionView(const model::TraceIndex& index, const model::ClientInfo& clientState, model::ViewState& state,
                         model::GuiClient& client, QWidget* parent)
    : QWidget(parent),
      m_index(index),
      m_clientState(clientState),
      m_state(state),
      m_client(client),
      m_model(new SessionModel(index, clientState, this)),
      m_placeholder(ui::named(ui::wrappingLabel(this), u"sessionCount"_s)),
      m_view(ui::named(new SessionList(m_model), u"sessionTree"_s)),
      m_rename(ui::named(new QAction(tr("&Rename"), this), u"sessionRename"_s)),
      m_reset(ui::named(new QAction(tr("&Break connection"), this), u"sessionReset"_s)),
      m_close(ui::named(new QAction(tr("&Close session"), this), u"sessionClose"_s)),
      m_expire(ui::named(new QAction(tr("&Expire session"), this), u"sessionExpire"_s)) {
    m_view->setEditTriggers(QAbstractItemView::DoubleClicked);
    m_view->setItemDelegateForColumn(SessionRow::StateColumn, new SessionTimeoutDelegate(m_view));
    m_view->setItemDelegateForColumn(SessionRow::NameColumn, new NameDelegate(m_view));
    m_view->hideColumn(SessionRow::IdColumn);
    fitColumns();
    createActions();

    m_placeholder->setContentsMargins(6, 0, 16, 0);
    m_placeholder->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    // The margin aligns the first column with the title.
    ui::vbox(this, {10, 0, 0, 0}, {ui::muted(m_placeholder), {m_view, 1}});

    connect(m_model, &SessionModel::renameRequested, this, [this](ConnectionId connection, const std::string& name) {
        m_client.submit(command::NameClient{connection, name});
    });
    connect(m_view, &SessionList::znodeRequested, this,
            [this](const QString& path) { emit znodeSelected(path.toStdString()); });
    connect(m_view, &SessionList::menuRequested, this, &SessionView::fillMenu);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex& now) {
        refreshActions();
        if (!m_refreshing && now.isValid()) m_state.selectClient(currentClientName());
    });
    connect(&m_state, &model::ViewState::selectionChanged, this, &SessionView::syncWithViewState);
    refreshActions();
}

/// Sizes the State column to fit the longest possible text, so that the column width stays constant.
void SessionView::fitColumns() {
    using enum model::SessionLifetime::State;
    constexpr VirtualTime Long = VirtualTime::ofMs(39'900);
    const QFontMetrics metrics = fontMetrics();
    int widest = 0;
    for (const model::SessionLifetime& life : std::initializer_list<model::SessionLifetime>{
             {Expiring, Long}, {Expiring, Long, true}, {Expiring, {}}, {NoLeader, {}}, {Expired, {}, true}})
        widest = std::max(widest, metrics.horizontalAdvance(model::lifetimeText(life)));

    QHeaderView& header = *m_view->header();
    header.resizeSection(SessionRow::StateColumn, widest + 16);
    header.resizeSection(SessionRow::ServerColumn, 10 * metrics.averageCharWidth());
}

/// A narrow view hides some columns to make space for the Ephemerals column.
void SessionView::showColumnsThatFit() {
    constexpr int MinCharsForWatches = 64;
    constexpr int MaxNameChars = 26;
    const int charWidth = fontMetrics().averageCharWidth();

    const auto fitToContents = [&](int column) {
        int widest = 0;
        for (int row = 0; row < m_model->rowCount(); ++row)
            widest = std::max(widest, fontMetrics().horizontalAdvance(m_model->index(row, column).data().toString()));

        m_view->setColumnHidden(column, widest == 0);
        m_view->setColumnWidth(column, std::clamp(widest + 16, 10 * charWidth, MaxNameChars * charWidth));
        return m_view->columnWidth(column);
    };
    const int rest = width() - fitToContents(SessionRow::NameColumn) - fitToContents(SessionRow::ProcessColumn);
    m_view->setColumnHidden(SessionRow::WatchesColumn, rest < MinCharsForWatches * charWidth);
    m_view->setColumnHidden(SessionRow::ServerColumn, rest < MinCharsForWatches * charWidth);
}

void SessionView::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() != QEvent::FontChange) return;

    fitColumns();
    showColumnsThatFit();
}

void SessionView::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    showColumnsThatFit();
}

void SessionView::createActions() {
    m_rename->setShortcut(Qt::Key_F2);
    m_rename->setShortcutContext(Qt::WidgetShortcut);

    connect(m_rename, &QAction::triggered, this, [this] { m_view->edit(m_model->indexOfKey(current().id)); });
    connect(m_reset, &QAction::triggered, this, [this] {
        if (const auto wanted = disconnectCommand()) m_client.submit(*wanted);
    });
    connect(m_close, &QAction::triggered, this,
            [this] { m_client.submit(model::closeRequest(currentBuiltInClient())); });
    connect(m_expire, &QAction::triggered, this, [this] { m_client.submit(expireCommand()); });
    m_view->addActions({m_rename, m_reset, m_close, m_expire});
}

void SessionView::setPlaceholderText(const QString& text) {
    m_placeholder->setText(text);
}

void SessionView::refresh(NodeId replica) {
    m_model->refresh(replica);
    showColumnsThatFit();
    syncWithViewState();

    const int sessions = m_model->rowCount();
    m_placeholder->setVisible(sessions == 0);
    // Without this, Qt would move the focus to a text field when the list becomes empty.
    if (sessions == 0 && m_view->hasFocus()) m_view->clearFocus();
    m_view->setVisible(sessions > 0);
    refreshActions();
}

/// Selects the row of the selected client. If the client has no session, clears the selection so that no action targets
/// another client.
void SessionView::syncWithViewState() {
    const std::string& client = m_state.selectedClient();
    if (client.empty() || client == currentClientName()) return;

    m_refreshing = true;
    m_view->setCurrentIndex(m_model->indexOf(client));
    m_refreshing = false;
}

void SessionView::setReadOnly(const QString& reason) {
    m_readOnlyReason = reason;
    refreshActions();
}

void SessionView::fillMenu(QMenu* menu) {
    menu->addActions(m_view->actions());
    menu->addSeparator();

    const auto clientItems = clientMenuItems(currentClientName(), current().externalConnection, m_index.shownState());
    for (const ClientMenuItem& item : clientItems) {
        // Skip Break connection and Expire session, which the menu always contains.
        if (std::holds_alternative<command::ExpireSession>(item.command) || &item == &clientItems.front()) continue;

        QAction* action = menu->addAction(item.text, this, [this, item] { m_client.submit(item.command); });
        ui::setAvailability(*action, m_readOnlyReason, model::commandText(item.command));
    }
}

/// Returns the command that breaks the selected session's connection, or nullopt if there is no such connection.
std::optional<command::Command> SessionView::disconnectCommand() const {
    const ConnectionId external = current().externalConnection;
    const std::string client = external ? currentClientName() : currentBuiltInClient();
    if (client.empty() && !external) return std::nullopt;
    return model::resetConnectionCommand(client, external);
}

RunSession SessionView::current() const {
    const RunSession* session = m_model->rowAt(m_view->currentIndex());
    if (!session) return {};
    return *session;
}

std::string SessionView::currentBuiltInClient() const {
    return m_clientState.requests.builtInClientNameOf(current().id);
}

/// Returns the name of the selected session's client, whether built-in or external.
std::string SessionView::currentClientName() const {
    return m_clientState.requests.clientNameOf(current().id);
}

void SessionView::refreshActions() {
    const QModelIndex row = m_model->indexOfKey(current().id);
    m_rename->setEnabled(m_model->flags(row).testFlag(Qt::ItemIsEditable));
    m_rename->setToolTip(m_rename->isEnabled() ? tr("The client keeps this name after a restart.")
                                               : tr("Only connected external clients can be renamed."));

    QString disabledReason = m_readOnlyReason;
    if (disabledReason.isEmpty() && !disconnectCommand()) disabledReason = tr("This session has no connected client.");
    m_reset->setEnabled(disabledReason.isEmpty());
    m_reset->setToolTip(disabledReason.isEmpty() ? model::commandText(*disconnectCommand()) : disabledReason);

    const std::string client = currentBuiltInClient();
    const bool external = client.empty() || current().externalConnection;
    m_close->setEnabled(m_readOnlyReason.isEmpty() && !external);
    const QString refusal =
        m_readOnlyReason.isEmpty() ? tr("Only the client that opened the session can close it.") : m_readOnlyReason;
    m_close->setToolTip(m_close->isEnabled() ? model::commandText(model::closeRequest(client)) : refusal);

    const bool isAlive = current().id && current().lifetime.state != model::SessionLifetime::State::Expired;
    m_expire->setEnabled(m_readOnlyReason.isEmpty() && isAlive);
    m_expire->setToolTip(m_readOnlyReason.isEmpty() ? model::commandText(expireCommand()) : m_readOnlyReason);
}

}  // namespace qs::views

#include "moc_session_view.cpp"
