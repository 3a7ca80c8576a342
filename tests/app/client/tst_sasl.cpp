// Tests the DIGEST-MD5 mechanism with faulty servers. tests/interop/test_sasl.py tests it with Apache ZooKeeper.
#include <QTest>

#include "app/client/sasl.h"

namespace tst_sasl {

using namespace qs;
using namespace qs::client;
using Status = qs::client::SaslStep::Status;

const std::string Challenge = "realm=\"zk-sasl-md5\",nonce=\"a+b/c=\",charset=utf-8,algorithm=md5-sess";
const std::string WrongProof = "rspauth=" + std::string(32, '0');

class TestSasl : public QObject {
    Q_OBJECT
private slots:
    void rejectsServerThatDoesNotKnowThePassword() {
        const auto mechanism = digestMd5Mechanism({"bob", "secret"});
        for (const std::string& second : {WrongProof, Challenge}) {
            QCOMPARE(mechanism(std::nullopt).status, Status::Continue);
            QVERIFY(mechanism(Challenge).token.starts_with("username=\"bob\""));
            QCOMPARE(mechanism(second).status, Status::Failed);
        }
    }

    void rejectsMalformedChallenges() {
        const auto mechanism = digestMd5Mechanism({"bob", "secret"});
        const std::string rest = ",algorithm=md5-sess";
        for (const std::string& first : {WrongProof, "RSPAUTH=00," + Challenge, "nonce=\"\\\"\\\"\\\"\\\"\\\"\"" + rest,
                                         "nonce=a" + std::string(100, '"') + rest,
                                         "nonce=" + std::string(3000, 'a') + rest, Challenge + '\0', std::string()}) {
            QCOMPARE(mechanism(std::nullopt).status, Status::Continue);
            QVERIFY2(mechanism(first).status == Status::Failed, first.c_str());
        }
    }
};

QTEST_GUILESS_MAIN(TestSasl)

}  // namespace tst_sasl

#include "tst_sasl.moc"
