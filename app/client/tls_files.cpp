#include "app/client/tls_files.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QSslCertificate>
#include <QSslKey>

#include "app/common/strings/to_qstring.h"
#include "engine/base/io/read_text.h"

namespace qs::client {

using namespace Qt::StringLiterals;

namespace {

/// Reads the files one by one and stores the first error.
class TlsReader {
    Q_DECLARE_TR_FUNCTIONS(TlsReader)
public:
    explicit TlsReader(const QString& passphrase) : m_passphrase(passphrase.toUtf8()) {}

    const QString& error() const { return m_error; }

    QList<QSslCertificate> certificates(const QString& name) {
        QList<QSslCertificate> out = QSslCertificate::fromData(contentOf(name, io::readText));
        if (out.isEmpty()) setError(name, tr("no PEM certificate found"));
        return out;
    }

    void addClientCertificate(const TlsFiles& files, QSslConfiguration& out) {
        // A PKCS #12 file is DER-encoded, whereas a PEM file is text.
        if (contentOf(files.certificatePath).startsWith('\x30')) return addPkcs12(files.certificatePath, out);

        out.setLocalCertificateChain(certificates(files.certificatePath));
        out.setPrivateKey(key(files.keyPath.isEmpty() ? files.certificatePath : files.keyPath));
    }

private:
    void setError(const QString& name, const QString& reason) {
        if (m_error.isEmpty()) m_error = u"%1: %2"_s.arg(name, reason);
    }
    void setPassphraseError(const QString& name) {
        setError(name, m_passphrase.isEmpty() ? tr("the key requires a passphrase") : tr("incorrect passphrase"));
    }

    QByteArray contentOf(const QString& name, decltype(&io::readFile) read = io::readFile) {
        constexpr std::size_t MaxBytes = 4UZ << 20U;
        const auto content = read(name.toStdString(), MaxBytes, io::PipePolicy::Refuse);
        if (!content) setError(name, toQString(content.error().text.english));
        return content ? QByteArray::fromStdString(*content) : QByteArray();
    }

    void addPkcs12(const QString& name, QSslConfiguration& out) {
        QBuffer file;
        file.setData(contentOf(name));
        QSslKey key;
        QSslCertificate certificate;
        const bool isOpen = file.open(QIODevice::ReadOnly);
        if (!isOpen || !QSslCertificate::importPkcs12(&file, &key, &certificate, nullptr, m_passphrase))
            return setPassphraseError(name);

        out.setLocalCertificate(certificate);
        out.setPrivateKey(key);
    }

    /// Returns the private key in the file, trying each supported algorithm.
    QSslKey key(const QString& name) {
        const QByteArray pem = contentOf(name, io::readText);
        for (const auto kind : {QSsl::Rsa, QSsl::Ec, QSsl::Dsa}) {
            QSslKey out(pem, kind, QSsl::Pem, QSsl::PrivateKey, m_passphrase);
            if (!out.isNull()) return out;
        }

        if (pem.contains("ENCRYPTED")) {
            setPassphraseError(name);
        } else {
            setError(name, tr("no private key found"));
        }
        return {};
    }

    const QByteArray m_passphrase;
    QString m_error;
};

}  // namespace

TlsLoadResult loadTls(const TlsFiles& files, const QString& passphrase) {
    TlsLoadResult out{{QSslConfiguration::defaultConfiguration(), files.verifyHostname}, {}};
    TlsReader reader(passphrase);
    if (!files.caCertificatesPath.isEmpty())
        out.tls.configuration.setCaCertificates(reader.certificates(files.caCertificatesPath));
    if (!files.certificatePath.isEmpty()) reader.addClientCertificate(files, out.tls.configuration);
    out.error = reader.error();
    return out;
}

}  // namespace qs::client
