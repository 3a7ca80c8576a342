// Tests that the settings survive a full disk and that other users cannot read them.
#include <QFile>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

#include "app/gui/window/settings_file.h"
#include "tests/support/full_disk.h"

namespace tst_settings_file {

using namespace qs;
using namespace qs::window;
using namespace Qt::StringLiterals;

class TestSettingsFile : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        QCoreApplication::setOrganizationName(u"quorumscope-test"_s);
        useJsonSettings();
        QSettings::setPath(QSettings::defaultFormat(), QSettings::UserScope, m_directory.path());
    }

    void roundTripsValues() {
        const QByteArray bytes("\0\xff", 2);
        const QStringList list{u"a, b"_s, u"节点"_s};
        QSettings settings;
        settings.setValue("bytes", bytes);
        settings.setValue("group/list", list);
        settings.setValue("number", quint16{2181});
        settings.sync();
        // QSettings caches each file, so only a copy is read from the disk.
        QVERIFY(QFile::copy(settings.fileName(), m_directory.filePath(u"copy.json"_s)));
        const QSettings copy(m_directory.filePath(u"copy.json"_s), QSettings::defaultFormat());
        QCOMPARE(copy.value("bytes").toByteArray(), bytes);
        QCOMPARE(copy.value("group/list").toStringList(), list);
        QCOMPARE(copy.value("number").toInt(), 2181);
        QVERIFY(!(QFile::permissions(settings.fileName()) & (QFile::ReadGroup | QFile::ReadOther)));
    }

    void fullDiskKeepsTheFileAndIsReported() {
        const auto save = [](const QString& key) {
            QSettings settings;
            settings.setValue(key, QString(500, u'x'));
            settings.sync();
            return settings.status();
        };

        QCOMPARE(save(u"first"_s), QSettings::NoError);
        QFile file(QSettings().fileName());
        const qint64 size = file.size();
        // The lock file still fits.
        QCOMPARE(test::onFullDisk([&] { return save(u"second"_s); }, static_cast<rlim_t>(size) - 1),
                 QSettings::AccessError);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll().size(), size);
    }

    void readsFileInUtf16() {
        const std::u16string_view text = u"\ufeff{\r\n\"name\": \"节点\"\r\n}";
        QFile file(m_directory.filePath(u"utf16.json"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(reinterpret_cast<const char*>(text.data()), 2 * std::ssize(text));
        file.close();

        QCOMPARE(QSettings(file.fileName(), QSettings::defaultFormat()).value("name").toString(), u"节点"_s);
    }

    void keepsCopyOfInvalidFile() {
        const QByteArray text = R"({"name": "a",})";
        QFile file(m_directory.filePath(u"comma.json"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text);
        file.close();

        QSettings(file.fileName(), QSettings::defaultFormat()).setValue("other", 1);
        QFile copy(file.fileName() + u".invalid"_s);
        QVERIFY(copy.open(QIODevice::ReadOnly));
        QCOMPARE(copy.readAll(), text);
    }

private:
    QTemporaryDir m_directory;
};

QTEST_GUILESS_MAIN(TestSettingsFile)

}  // namespace tst_settings_file

#include "tst_settings_file.moc"
