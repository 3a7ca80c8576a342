// A red line above the views that says which safety rules are off in the displayed protocols. It is hidden otherwise.
// It always has the height of its full text, so that the views keep their size when a lesson reveals that text.
#pragma once

#include "app/gui/ui/widgets/wrapped_label.h"
#include "app/model/run/view_context.h"

namespace qs::views {

class RuleBanner : public ui::WrappedLabel {
    Q_OBJECT
public:
    enum class Detail {
        NameOnly,  ///< A lesson is about to ask what the nodes do.
        Full,
    };

    RuleBanner(const model::ViewContext& context, QWidget* parent);

    void setDetail(Detail detail);
    int heightForWidth(int width) const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QString textAt(Detail detail) const;
    void refresh();

    const model::ViewContext m_context;
    Detail m_detail = Detail::Full;
    QString m_fullText;
};

}  // namespace qs::views
