#include "app/gui/views/common/connect_string_field.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>
#include <QPushButton>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/code_snippet_box.h"

namespace qs::views {

ConnectStringField::ConnectStringField(const model::LiveStatus& live, QString host, const QString& name)
    : m_live(live),
      m_host(std::move(host)),
      m_address(ui::named(new ui::CodeSnippetBox(this), name)),
      m_copy(m_address->makeCopyButton(tr("Copy the connect string"))) {
    m_address->setAccessibleName(tr("Connect string"));
    m_address->setPlaceholderText(tr("not listening"));
    m_address->setLineWrapMode(QPlainTextEdit::NoWrap);
    ui::hbox(this, ui::NoMargins, {{m_address, 1}, m_copy})->setSpacing(6);

    connect(&live, &model::LiveStatus::connectionsChanged, this, &ConnectStringField::refresh);
    ui::onFontChange(this, [this] { refresh(); });
    refresh();
}

void ConnectStringField::refresh() {
    m_endpoints = withLastKnownPorts(m_live.endpoints(), m_endpoints);
    const QString address = text();

    if (m_address->toPlainText() != address) m_address->setPlainText(address);

    m_address->setFont(ui::uiFont(ui::FontSize::Small));
    constexpr int Padding = 24;  // The margins of the box, and the gap before the button.
    const auto widthFor = [this](const QString& shown) {
        return m_address->fontMetrics().horizontalAdvance(shown) + ui::scaled(Padding + m_copy->minimumWidth());
    };

    // A narrow field still shows the first address, which is enough to connect.
    const QString whole = address.isEmpty() ? m_address->placeholderText() : address;
    const QString first = whole.section(u',', 0, 0) + QStringLiteral(",…");
    setMinimumWidth(std::max(minimumSizeHint().width(), widthFor(first)));
    setMaximumWidth(std::max(minimumWidth(), widthFor(whole)));
}

void addCopyConnectStringAction(QMenu& menu, model::LiveStatus& live, const QString& host) {
    const auto address = [&live, host] { return connectString(live.endpoints(), host); };
    QAction* copy = menu.addAction(ConnectStringField::tr("Copy the connect string"), &menu, [&live, address] {
        QGuiApplication::clipboard()->setText(address());
        emit live.noticePosted(ConnectStringField::tr("Copied %1").arg(address()));
    });
    copy->setObjectName(QStringLiteral("copyConnectString"));
    QObject::connect(&menu, &QMenu::aboutToShow, copy, [copy, address] { copy->setVisible(!address().isEmpty()); });
}

}  // namespace qs::views
