#include "app/model/store/txn_notation.h"

#include <QCoreApplication>

#include "app/common/strings/to_qstring.h"

namespace qs::model {

namespace {

struct TxnIdText {
    Q_DECLARE_TR_FUNCTIONS(TxnIdText)
};

bool isLogPosition(TxnNotation notation) {
    return notation == TxnNotation::Slot || notation == TxnNotation::Entry;
}

}  // namespace

QString txnIdTitle(TxnNotation notation) {
    switch (notation) {
        case TxnNotation::Zxid:
            return TxnIdText::tr("Zxid");
        case TxnNotation::Slot:
            return TxnIdText::tr("Slot");
        case TxnNotation::Entry:
            return TxnIdText::tr("Entry");
        case TxnNotation::Version:
            return TxnIdText::tr("Version");
    }
    return {};
}

QString txnIdText(Zxid id, TxnNotation notation) {
    return isLogPosition(notation) ? QString::number(id.value) : toQString(id);
}

QString txnIdPhrase(Zxid id, TxnNotation notation) {
    const QString text = txnIdText(id, notation);
    switch (notation) {
        case TxnNotation::Zxid:
            return TxnIdText::tr("zxid %1").arg(text);
        case TxnNotation::Slot:
            return TxnIdText::tr("slot %1").arg(text);
        case TxnNotation::Entry:
            return TxnIdText::tr("entry %1").arg(text);
        case TxnNotation::Version:
            return TxnIdText::tr("version %1").arg(text);
    }
    return {};
}

std::optional<Zxid> parseTxnId(const QString& text, TxnNotation notation) {
    if (!isLogPosition(notation)) return parseZxid(text.toStdString());

    bool isNumber = false;
    const Zxid id{text.toULongLong(&isNumber)};
    return isNumber ? std::optional(id) : std::nullopt;
}

}  // namespace qs::model
