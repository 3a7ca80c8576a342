#include "app/gui/views/znodes/browser/stat_view.h"

#include <QCheckBox>
#include <QFormLayout>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/ui/widgets/wrapped_label.h"
#include "app/model/store/znode_text.h"

namespace qs::views {

namespace {

bool haveSameStat(const tree::Znode& a, const tree::Znode& b) {
    const bool haveSameZxids = a.czxid == b.czxid && a.mzxid == b.mzxid && a.pzxid == b.pzxid;
    return haveSameZxids && a.aversion == b.aversion && a.acl == b.acl;
}

}  // namespace

using namespace Qt::StringLiterals;

StatView::StatView(QWidget* parent, model::TxnNotation notation)
    : ui::StableScrollArea(parent),
      m_notation(notation),
      m_empty(ui::wrappingLabel(tr("Select a znode to see its stat."), this)),
      m_form(new QFormLayout),
      m_epoch(ui::named(new QCheckBox(tr("Show Uni&x time in ms"), this), u"statEpoch"_s)) {
    m_form->setHorizontalSpacing(10);
    m_form->setVerticalSpacing(4);
    m_form->setRowWrapPolicy(QFormLayout::DontWrapRows);

    auto* whole = new QWidget;
    ui::vbox(whole, {4, 6, 4, 4}, {m_empty, m_form, m_epoch, ui::Stretch{1}});
    setWidget(whole);

    connect(m_epoch, &QCheckBox::toggled, this, &StatView::updateRows);
    updateRows();
}

void StatView::setZnode(const std::string& path, const tree::Znode* znode, const QString& owner) {
    const bool isSameZnode = znode && m_znode && path == m_path;
    const bool same = isSameZnode && haveSameStat(*znode, *m_znode) && owner == m_owner;
    if (same || (!znode && !m_znode)) return;

    m_path = path;
    m_owner = owner;
    m_znode = znode ? std::optional(*znode) : std::nullopt;
    updateRows();
}

void StatView::updateRows() {
    const QList<model::StatLine> lines =
        m_znode ? model::statLines(*m_znode, m_epoch->isChecked(), m_owner, m_notation) : QList<model::StatLine>();

    while (m_rows.size() < lines.size()) {
        auto* field = new ui::WrappedLabel(this);
        field->setTextFormat(Qt::RichText);
        field->setTextInteractionFlags(Qt::TextBrowserInteraction);
        connect(field, &QLabel::linkActivated, this, &StatView::openLink);
        auto* label = new ui::Label(this);
        label->setForegroundRole(QPalette::PlaceholderText);
        label->setBuddy(field);
        m_form->addRow(label, field);
        m_rows.append(std::pair{label, field});
    }

    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        const bool used = i < lines.size();
        const auto [label, field] = m_rows[i];
        label->setVisible(used);
        field->setVisible(used);
        if (!used) continue;

        label->setText(lines[i].label);
        field->setWrappedText(lines[i].text);
        field->setAccessibleName(lines[i].label);
        field->setObjectName(u"stat%1"_s.arg(i));
    }

    m_empty->setVisible(lines.isEmpty());
    m_epoch->setVisible(!lines.isEmpty());
}

void StatView::openLink(const QString& link) {
    if (!m_znode) return;

    if (link.section(u':', 0, 0) == u"zxid") {
        const auto zxid = parseZxid(link.section(u':', 1).toStdString());
        if (zxid) emit zxidClicked(*zxid, *zxid != m_znode->czxid && *zxid != m_znode->mzxid);
    } else {
        emit sessionClicked(m_znode->owner);
    }
}

}  // namespace qs::views

#include "moc_stat_view.cpp"
