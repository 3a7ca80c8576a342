#include "app/gui/tabs/clusters/cluster_config_view.h"

#include <QLineEdit>
#include <QPushButton>
#include <QTreeWidget>
#include <algorithm>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

ClusterConfigView::ClusterConfigView()
    : m_table(ui::named(new QTreeWidget, u"clusterConfig"_s)),
      m_setting(ui::named(new QLineEdit, u"clusterSetting"_s)),
      m_set(ui::named(new QPushButton(tr("Set")), u"setSetting"_s)),
      m_unset(ui::named(new QPushButton(tr("Remove setting")), u"unsetSetting"_s)) {
    m_table->setHeaderLabels({tr("Key"), tr("Servers"), tr("Value")});
    m_table->setAccessibleName(tr("Settings"));
    m_table->setRootIsDecorated(false);
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setColumnWidth(0, ui::scaled(280));

    m_setting->setPlaceholderText(tr("KEY=VALUE, such as maxSessionTimeout=60000"));
    m_setting->setAccessibleName(tr("Setting"));

    ui::vbox(this, {0, 8, 0, 0}, {ui::hbox({{m_setting, 1}, m_set, m_unset}), {m_table, 1}});

    connect(m_table, &QTreeWidget::itemActivated, this, [this](const QTreeWidgetItem* item) {
        const QString key = item->text(0);
        m_setting->setText(key + u'=' + (cluster::isSecretSetting(key) ? QString() : item->text(2)));
        m_setting->setFocus();
    });
    connect(m_setting, &QLineEdit::textChanged, this, &ClusterConfigView::updateButtons);
    connect(m_setting, &QLineEdit::returnPressed, m_set, &QPushButton::click);
    connect(m_set, &QPushButton::clicked, this, [this] { emit changeRequested({m_setting->text().trimmed()}); });
    connect(m_unset, &QPushButton::clicked, this, [this] { emit changeRequested({u"--unset"_s, typedKey()}); });

    updateButtons();
}

void ClusterConfigView::setSettings(const QList<cluster::ConfigEntry>& settings) {
    if (std::exchange(m_settings, settings) == settings) return;

    m_table->clear();
    for (const cluster::ConfigEntry& entry : settings) {
        const QString servers = entry.server ? QString::number(entry.server.value) : tr("All");
        const QString value = cluster::isSecretSetting(entry.key) ? u"••••••••"_s : entry.value;
        auto* item = new QTreeWidgetItem(m_table, {entry.key, servers, value});
        item->setToolTip(0, cluster::isEditableKey(entry.key) ? tr("Double-click to edit")
                                                              : tr("To change this setting, edit the zoo.cfg files."));
    }

    updateButtons();
}

QString ClusterConfigView::typedKey() const {
    return m_setting->text().section(u'=', 0, 0).trimmed();
}

void ClusterConfigView::updateButtons() {
    m_set->setEnabled(m_setting->text().contains(u'=') && !typedKey().startsWith(u'-'));
    m_unset->setEnabled(std::ranges::contains(m_settings, typedKey(), &cluster::ConfigEntry::key));
}

}  // namespace qs::tabs

#include "moc_cluster_config_view.cpp"
