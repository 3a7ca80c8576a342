// Asks the user to confirm the recursive deletion of znodes. Shows how many znodes are affected and whether the
// deletion is atomic.
#pragma once

#include "app/gui/ui/widgets/form_dialog.h"
#include "app/model/znodes/subtree.h"

namespace qs::views {

class DeleteDialog : public ui::FormDialog {
    Q_OBJECT
public:
    /// To delete this many znodes or more, the user must confirm by typing the count.
    static constexpr int TypedConfirmationThreshold = 20;

    DeleteDialog(const QStringList& paths, const model::WritePlan& plan, QWidget* parent = nullptr);
};

}  // namespace qs::views
