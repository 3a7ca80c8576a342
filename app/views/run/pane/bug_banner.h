// A red line above the views that says how a displayed protocol is deliberately broken. It is hidden otherwise.
#pragma once

#include "app/model/run/view_context.h"
#include "app/ui/widgets/wrapped_label.h"

namespace qs::views {

class BugBanner : public ui::WrappedLabel {
    Q_OBJECT
public:
    BugBanner(const model::ViewContext& context, QWidget* parent);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    /// Returns the end of a sentence, or an empty string unless the variant is a bug.
    static QString descriptionOf(ProtocolVariant variant);
    void refresh();

    const model::ViewContext m_context;
};

}  // namespace qs::views
