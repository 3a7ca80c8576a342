// Tests that the name and description of every invariant are in the translation file. tests/tidy/translations.py
// extracts them from the checker sources.
#include <QFile>
#include <QSet>
#include <QTest>
#include <QXmlStreamReader>

#include "app/common/strings/to_qstring.h"
#include "engine/invariants/checker.h"

namespace tst_checker_text {

using namespace qs;
using namespace qs::model;
using namespace Qt::StringLiterals;

namespace {

/// Returns the source texts of the "Checks" context in the translation file.
QSet<QString> checkerTexts() {
    QFile file(QStringLiteral(QS_SOURCE_DIR "/resources/translations/quorumscope_zh_CN.ts"));
    if (!file.open(QIODevice::ReadOnly)) return {};
    QXmlStreamReader xml(&file);
    QSet<QString> out;
    QString context;
    while (!xml.atEnd()) {
        xml.readNext();
        if (!xml.isStartElement()) continue;
        if (xml.name() == u"name"_s) context = xml.readElementText();
        if (xml.name() == u"source"_s && context == u"Checks"_s) out.insert(xml.readElementText());
    }
    return out;
}

}  // namespace

class TestCheckerText : public QObject {
    Q_OBJECT

private slots:
    void everyInvariantIsTranslatable() {
        const QSet<QString> known = checkerTexts();
        const auto statuses = invariants::CheckerSuite(trace::EnsembleSettings{Membership::ofSize(3, 0)}).statuses();
        QVERIFY(statuses.size() > 30);
        for (const trace::CheckerStatus& status : statuses) {
            QVERIFY2(known.contains(toQString(status.name)), status.name.data());
            QVERIFY2(known.contains(toQString(status.description)), status.description.data());
        }
    }
};

QTEST_APPLESS_MAIN(TestCheckerText)

}  // namespace tst_checker_text

#include "tst_checker_text.moc"
