// A red line above the views that says which safety rules are off in the displayed protocols. It is hidden otherwise.
#pragma once

#include "app/gui/ui/widgets/wrapped_label.h"
#include "app/model/run/view_context.h"

namespace qs::views {

class RuleBanner : public ui::WrappedLabel {
    Q_OBJECT
public:
    enum class Detail {
        Hidden,      ///< Something else shows the rule.
        NumberOnly,  ///< A lesson is about to ask what the nodes do.
        Full,
    };

    RuleBanner(const model::ViewContext& context, QWidget* parent);

    void setDetail(Detail detail);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QString descriptionOf(const ProtocolVariant& variant) const;
    void refresh();

    const model::ViewContext m_context;
    Detail m_detail = Detail::Full;
};

}  // namespace qs::views
