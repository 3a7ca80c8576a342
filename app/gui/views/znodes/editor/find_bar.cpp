#include "app/gui/views/znodes/editor/find_bar.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QToolButton>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/ui/widgets/second_click.h"

namespace qs::views {

namespace {

QString describeFindScope(FindBar::Mode mode, const QString& folder) {
    switch (mode) {
        case FindBar::Mode::Search:
            return FindBar::tr("Search all znodes");
        case FindBar::Mode::Subtree:
            return FindBar::tr("Search the subtree at %1").arg(folder);
        case FindBar::Mode::Value:
            return FindBar::tr("Find in this value");
        case FindBar::Mode::Filter:
            break;
    }
    return FindBar::tr("Filter the children of %1").arg(folder);
}

}  // namespace

using namespace Qt::StringLiterals;

FindBar::FindBar(QWidget* parent)
    : QWidget(parent),
      m_scopeLabel(ui::wrappingLabel(this)),
      m_edit(ui::named(new QLineEdit(this), u"znodeFind"_s)),
      m_data(ui::named(new QCheckBox(tr("&Include data"), this), u"znodeFindData"_s)),
      m_state(ui::muted(ui::named(new ui::Label(this), u"znodeFindState"_s))),
      m_start(ui::makeToolButton(u"znodeFindStart"_s, tr("Search"), {}, this)),
      m_stop(ui::named(new QToolButton(this), u"znodeFindStop"_s)) {
    m_edit->setClearButtonEnabled(true);
    m_edit->installEventFilter(this);

    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setVerticalSpacing(2);
    grid->addWidget(m_scopeLabel, 0, 0, 1, 3);
    grid->addWidget(m_edit, 1, 0);
    grid->addWidget(m_start, 1, 1);
    grid->addWidget(m_stop, 1, 2);
    auto* last = ui::hbox({m_data});
    last->addSpacing(8);
    last->addWidget(m_state, 1);
    grid->addLayout(last, 2, 0, 1, 3);

    connect(m_edit, &QLineEdit::textChanged, this, &FindBar::queryChanged);
    connect(m_data, &QCheckBox::toggled, this, [this] {
        updatePlaceholder();
        emit queryChanged();
    });
    connect(this, &FindBar::queryChanged, this, [this] { m_isChanged = true; });
    connect(m_start, &QToolButton::clicked, this, [this] {
        m_isChanged = false;
        emit startRequested();
    });
    connect(m_stop, &QToolButton::clicked, this, [this] {
        if (!m_isStoppable) return close();
        ui::ignoreSecondClick();
        emit stopRequested();
    });

    setStatus({}, false);
    hide();
}

void FindBar::open(Mode mode, const QString& folder) {
    m_mode = mode;
    setScopePath(folder);
    m_scopeLabel->setVisible(mode == Mode::Filter || mode == Mode::Subtree);
    updatePlaceholder();
    m_data->setVisible(mode == Mode::Search || mode == Mode::Subtree);
    m_start->setVisible(mode == Mode::Subtree);
    m_state->setWordWrap(mode == Mode::Search || mode == Mode::Subtree);

    show();
    m_edit->selectAll();
    m_edit->setFocus(Qt::ShortcutFocusReason);
    emit queryChanged();
}

void FindBar::setScopePath(const QString& folder) {
    const QString description = describeFindScope(m_mode, folder);
    m_scopeLabel->setText(description);
    m_edit->setAccessibleName(description);
    m_isChanged = true;
}

void FindBar::updatePlaceholder() {
    if (m_mode == Mode::Filter) return m_edit->setPlaceholderText(tr("Filter by name"));
    if (m_mode == Mode::Value) return m_edit->setPlaceholderText(tr("Find text (Enter for next)"));
    m_edit->setPlaceholderText(includesData() ? tr("Search paths and data") : tr("Search paths"));
}

QString FindBar::text() const {
    return m_edit->text();
}

bool FindBar::includesData() const {
    return m_data->isChecked();
}

void FindBar::setStatus(const QString& status, bool stoppable) {
    m_state->setText(status);
    m_state->setVisible(!status.isEmpty());
    m_start->setEnabled(!stoppable && !text().trimmed().isEmpty());
    m_isStoppable = stoppable;
    m_stop->setText(stoppable ? tr("Stop") : tr("Close"));
    m_stop->setToolTip(stoppable ? tr("Stop searching and keep the results so far") : tr("Close (Esc)"));
}

void FindBar::close() {
    hide();  // Hide first. Otherwise, clearing the text would start a search and lose the selected result.
    m_edit->clear();
    emit closed();
}

void FindBar::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_Escape) return QWidget::keyPressEvent(event);
    close();
    event->accept();
}

bool FindBar::eventFilter(QObject* watched, QEvent* event) {
    const int key = watched == m_edit && event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
    const bool isEnter = key == Qt::Key_Return || key == Qt::Key_Enter;
    if (!isEnter && key != Qt::Key_Down) return QWidget::eventFilter(watched, event);

    if (isEnter && m_mode == Mode::Subtree && m_isChanged) {
        m_start->click();
    } else {
        emit focusResultsRequested();
    }
    return true;
}

}  // namespace qs::views

#include "moc_find_bar.cpp"
