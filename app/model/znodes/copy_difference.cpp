#include "app/model/znodes/copy_difference.h"

#include <QCoreApplication>
#include <algorithm>
#include <array>

#include "app/common/strings/to_qstring.h"
#include "app/model/store/znode_text.h"

namespace qs::model {

namespace {

struct CopyText {
    Q_DECLARE_TR_FUNCTIONS(CopyText)
};

QString aspectText(CopyDifference::Aspect aspect) {
    using enum CopyDifference::Aspect;
    switch (aspect) {
        case Znode:
            return CopyText::tr("whole znode");
        case Data:
            return CopyText::tr("data");
        case Acl:
            return CopyText::tr("ACL");
        case Kind:
            return CopyText::tr("type");
        case Sequence:
            return CopyText::tr("sequence counter");
        case Quota:
            return CopyText::tr("quota");
    }
    return {};
}

}  // namespace

bool isCertain(const CopyDifference& difference) {
    using enum CopyDifference::Cause;
    constexpr std::array Uncertain{NotExported, UnreadableDestination, HiddenAcl, HiddenKind,
                                   Oversized,   OutcomeUnknown};
    return !std::ranges::contains(Uncertain, difference.cause);
}

const char* aspectKey(CopyDifference::Aspect aspect) {
    using enum CopyDifference::Aspect;
    switch (aspect) {
        case Znode:
            return "znode";
        case Data:
            return "data";
        case Acl:
            return "acl";
        case Kind:
            return "kind";
        case Sequence:
            return "sequence";
        case Quota:
            return "quota";
    }
    return "";
}

QString causeText(const CopyDifference& difference) {
    using enum CopyDifference::Cause;
    switch (difference.cause) {
        case NotExported:
            return CopyText::tr("the export could not read this znode, and omits it and its descendants");
        case ParentLeftOut:
            return CopyText::tr("its parent was not imported");
        case ReservedPath:
            return CopyText::tr("/zookeeper is reserved for the server");
        case EphemeralSource:
            return CopyText::tr("an ephemeral znode belongs to its session, and is not imported");
        case EphemeralDestination:
            return CopyText::tr("the existing znode is ephemeral, and belongs to another session");
        case UnreadableDestination:
            return CopyText::tr("not compared, because this client cannot read the existing znode or an ancestor");
        case NotOverwritten:
            return CopyText::tr("the existing znode differs, and overwriting is off");
        case HiddenAcl:
            return CopyText::tr("the existing ACL cannot be compared without the admin permission");
        case HiddenKind:
            return CopyText::tr("the server does not report whether the existing znode is a container or has a TTL");
        case FixedKind:
            return CopyText::tr("the type and TTL of an existing znode cannot be changed");
        case NullInCommand:
            return CopyText::tr("the built-in client writes null as empty data; use 'quorumscope znode import'");
        case AclInCommand:
            return CopyText::tr("the built-in client cannot send this ACL; use 'quorumscope znode import'");
        case WouldExposeNewData:
            return CopyText::tr("the ACL that protects the data could not be set; sign in with the admin permission");
        case WouldExposeOldData:
            return CopyText::tr("the ACL applies to the imported data, which could not be written");
        case SequenceTooHigh:
            return CopyText::tr("the counter is too high to restore, so sequential creates may fail or reuse numbers");
        case QuotaNotImported:
            return CopyText::tr("quotas are not imported; set this one with ZooKeeper's setquota command");
        case Rejected:
            return errorReasonText(difference.error);
        case Oversized:
            return CopyText::tr("the connection was lost, probably because the data exceeds jute.maxbuffer");
        case OutcomeUnknown:
            return CopyText::tr("no response arrived, so the outcome is unknown");
        case Stopped:
            return CopyText::tr("the import stopped early; repeat it to continue");
    }
    return {};
}

QString differenceText(const CopyDifference& difference) {
    return CopyText::tr("%1 (%2): %3", "a path, what differs, and why")
        .arg(toQString(difference.path), aspectText(difference.aspect), causeText(difference));
}

}  // namespace qs::model
