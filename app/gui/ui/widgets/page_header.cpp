#include "app/gui/ui/widgets/page_header.h"

#include <QMenu>

#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/icon_button.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/ui/widgets/wrapped_label.h"

namespace qs::ui {

using namespace Qt::StringLiterals;

class TagLabel : public Label {
public:
    void setTag(const Tag& tag) {
        m_tag = tag;
        setText(tag.text);
        setVisible(!tag.text.isEmpty());
        update();
    }
    QSize sizeHint() const override { return m_tag.size(); }
    QSize minimumSizeHint() const override { return m_tag.size(); }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        m_tag.paint(painter, rect(), themeOf(palette()));
    }

private:
    Tag m_tag;
};

PageHeader::PageHeader(const QString& name)
    : m_title(withFont(named(new WrappedLabel, name + u"Title"_s), FontSize::Heading, QFont::Bold)),
      m_state(named(new TagLabel, name + u"State"_s)),
      m_summary(withFont(muted(named(new WrappedLabel, name + u"Summary"_s)), FontSize::Body)),
      m_buttons(hbox({})) {
    setObjectName(name + u"Header"_s);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    for (WrappedLabel* label : {m_title, m_summary}) {
        label->setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }

    QLayout* status = hbox({m_state, {m_summary, 1}});
    QLayout* texts = vbox(nullptr, NoMargins, {hbox({{m_title, 1}, m_buttons}), status, Stretch{}});
    m_buttons->setSpacing(8);
    status->setSpacing(8);
    texts->setSpacing(2);
    hbox(this, NoMargins, {{texts, 1}})->setSpacing(16);
    setTexts({});
}

void PageHeader::setTexts(const QString& title, const QString& summary, const Tag& state) {
    m_title->setWrappedText(title);
    m_summary->setWrappedText(summary);
    m_summary->setVisible(!summary.isEmpty() || !state.text.isEmpty());
    m_state->setTag(state);
}

PageButton* PageHeader::addButton(const QString& name, Icon icon, const QString& text) {
    PageButton* button = makeCompactButton(name, text);
    button->setLineIcon(icon);
    button->setPrimary(m_buttons->count() == 0);
    m_buttons->addWidget(button, 0, Qt::AlignTop);
    return button;
}

QMenu* PageHeader::addMenu() {
    QToolButton* button = makeMenuButton(objectName().replace(u"Header"_s, u"Menu"_s));
    m_buttons->addWidget(button, 0, Qt::AlignTop);
    return button->menu();
}

void PageHeader::setPicture(QWidget* picture) {
    delete m_picture;
    m_picture = picture;
    if (picture) layout()->addWidget(picture);
}

}  // namespace qs::ui
