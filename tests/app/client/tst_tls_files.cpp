// Tests loading certificates and keys, and using them for a TLS connection. The keys are used only by this test.
#include <QFile>
#include <QSslKey>
#include <QSslServer>
#include <QSslSocket>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

#include "app/client/four_letter_word.h"
#include "app/client/tls_files.h"
#include "tests/support/waiting.h"

namespace tst_tls_files {

using namespace qs;
using namespace qs::client;
using namespace qs::net;
using namespace Qt::StringLiterals;

namespace {

constexpr const char* Certificate = R"(-----BEGIN CERTIFICATE-----
MIIBbzCCARWgAwIBAgIUUdAPDkQp6nYn6vFl/hXHh20z8k8wCgYIKoZIzj0EAwIw
DDEKMAgGA1UEAwwBdDAgFw0yNjEyMjQyMTM1NTRaGA8yMTI2MTEzMDIxMzU1NFow
DDEKMAgGA1UEAwwBdDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABAP3a0npwqCr
WqZjJ4kiPHVKRc7jGBtwmn5pjBNkxKqkfP+v8j5Bo5YAoG+BRfGd+ipTt0uIc/3z
B2TgnUPiegqjUzBRMB0GA1UdDgQWBBQTP7pwCnZ/joRf5ZOrNDwC2KwguzAfBgNV
HSMEGDAWgBQTP7pwCnZ/joRf5ZOrNDwC2KwguzAPBgNVHRMBAf8EBTADAQH/MAoG
CCqGSM49BAMCA0gAMEUCIFP4bB6jrf4/PuOSI+xmsLOiUawEjA+FOpfQ7TG3KRmY
AiEA6LU2W1xMIzYP2mM8f3ryU1XUDLCZQUdNzmc1gBAjcjs=
-----END CERTIFICATE-----
)";  // for the host "t"

constexpr const char* Key = R"(-----BEGIN EC PRIVATE KEY-----
MHcCAQEEIM+Rn0bF6lRbcJ3kzLUi9lZJGTUg8McSXR2wd15CQod3oAoGCCqGSM49
AwEHoUQDQgAEA/drSenCoKtapmMniSI8dUpFzuMYG3CafmmME2TEqqR8/6/yPkGj
lgCgb4FF8Z36KlO3S4hz/fMHZOCdQ+J6Cg==
-----END EC PRIVATE KEY-----
)";

constexpr const char* EncryptedKey = R"(-----BEGIN ENCRYPTED PRIVATE KEY-----
MIHsMFcGCSqGSIb3DQEFDTBKMCkGCSqGSIb3DQEFDDAcBAgyjRCqqacU0wICCAAw
DAYIKoZIhvcNAgkFADAdBglghkgBZQMEASoEEDvdjX75JYXq7VoQWAw3TZ8EgZD6
9DrOUgGOQAsHEsubAlp78BZO/6Zzua7QGZoIgcYyeADTy+mS3YrxgfZAuJUIe07P
8q+HTn5anw9JSnk/nyCZrmRyzHdJt4YKT/0wlTaeLHWRDRSmnX+/UiKMgJFrIqOX
PVGFJujaQFF4CpvRkiB0Ri/gqqWE691+sBJcOHFOCWDs2eKgAkrKm51Xg65z+c4=
-----END ENCRYPTED PRIVATE KEY-----
)";  // the same key, encrypted with the passphrase "open"

}  // namespace

class TestTlsFiles : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        write(u"t.pem"_s, Certificate);
        write(u"t.key"_s, Key);
        write(u"locked.key"_s, EncryptedKey);
        write(u"both.pem"_s, QByteArray(Certificate) + Key);
    }

    void loadsCertificatesAndKeys() {
        QCOMPARE(loadError(u"t.pem"_s, u"t.key"_s), QString());
        QCOMPARE(loadError(u"both.pem"_s, {}), QString());
        QCOMPARE(loadError(u"t.pem"_s, u"locked.key"_s, u"open"_s), QString());
    }

    void loadsPemFileInUtf16() {
        QStringEncoder encoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom);
        write(u"utf16.pem"_s, encoder.encode(QString::fromLatin1(QByteArray(Certificate) + Key)));
        QCOMPARE(loadError(u"utf16.pem"_s, {}), QString());
    }

    void errorsIncludeFileName() {
        QVERIFY(loadError(u"t.pem"_s, u"locked.key"_s).startsWith(pathOf(u"locked.key"_s)));
        QVERIFY(loadError(u"t.pem"_s, u"locked.key"_s, u"shut"_s).startsWith(pathOf(u"locked.key"_s)));
        QVERIFY(loadError(u"t.key"_s, u"t.key"_s).startsWith(pathOf(u"t.key"_s)));
        QVERIFY(loadError(u"none.pem"_s, {}).startsWith(pathOf(u"none.pem"_s)));
        QVERIFY(loadError(u"t.pem"_s, {}).startsWith(pathOf(u"t.pem"_s)));  // the file contains no key
        QVERIFY(loadTls({true, pathOf(u"t.key"_s), {}, {}}, {}).error.startsWith(pathOf(u"t.key"_s)));
    }

    /// A certificate for a different host name is rejected unless host name verification is disabled.
    void sendsFourLetterWordOverTls() {
        TlsFiles files{true, pathOf(u"t.pem"_s), pathOf(u"t.pem"_s), pathOf(u"t.key"_s)};
        QSslServer server;
        server.setSslConfiguration(loadTls(files, {}).tls.configuration);
        connect(&server, &QSslServer::pendingConnectionAvailable, this, [&server] {
            QTcpSocket* socket = server.nextPendingConnection();
            connect(socket, &QTcpSocket::readyRead, socket, [socket] {
                socket->write("received " + socket->readAll());
                socket->disconnectFromHost();
            });
        });
        QVERIFY(server.listen(QHostAddress::LocalHost));

        const ServerEndpoint at{u"127.0.0.1"_s, server.serverPort()};
        QByteArray response;
        QString error;
        const auto take = [&](const QByteArray& received, const QString& why) {
            response = received;
            error = why;
        };

        sendFourLetterWord(at, loadTls(files, {}).tls, "srvr", MaxListingResponseBytes, this, take);
        EVENTUALLY_VERIFY(!error.isEmpty());
        QVERIFY2(error.contains(u"host name"_s), qPrintable(error));

        files.verifyHostname = false;
        sendFourLetterWord(at, loadTls(files, {}).tls, "srvr", MaxListingResponseBytes, this, take);
        EVENTUALLY_COMPARE(response, QByteArray("received srvr"));
    }

private:
    QString pathOf(const QString& name) const { return m_directory.filePath(name); }
    void write(const QString& name, const QByteArray& content) const {
        QFile file(pathOf(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(content);
    }
    QString loadError(const QString& certificate, const QString& key, const QString& passphrase = {}) const {
        return loadTls({true, {}, pathOf(certificate), key.isEmpty() ? QString() : pathOf(key)}, passphrase).error;
    }

    QTemporaryDir m_directory;
};

QTEST_GUILESS_MAIN(TestTlsFiles)

}  // namespace tst_tls_files

#include "tst_tls_files.moc"
