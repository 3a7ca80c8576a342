#include "app/client/sasl.h"

#include <sasl/sasl.h>

#include <QRegularExpression>
#include <array>
#include <memory>
#include <mutex>

#include "app/common/strings/to_qstring.h"
#include "engine/base/platform/installation.h"

namespace qs::client {

namespace {

constexpr const char* MechanismName = "DIGEST-MD5";
/// An entry without a function makes the library prompt for the value.
constexpr std::array<sasl_callback_t, 4> Callbacks{{{SASL_CB_AUTHNAME, nullptr, nullptr},
                                                    {SASL_CB_PASS, nullptr, nullptr},
                                                    {SASL_CB_GETREALM, nullptr, nullptr},
                                                    {SASL_CB_LIST_END, nullptr, nullptr}}};

/// Guards every call into the library, whose connections share state.
std::mutex libraryMutex;

/// Loads the library's plugins, and returns whether one of them provides the mechanism.
bool loadMechanism() {
    std::string bundled = (platform::installationRoot() / "lib/quorumscope/sasl2").string();
    std::error_code error;
    if (std::filesystem::exists(bundled, error)) sasl_set_path(SASL_PATH_TYPE_PLUGIN, bundled.data());
    if (sasl_client_init(nullptr) != SASL_OK) return false;

    for (const char** name = sasl_global_listmech(); name && *name; ++name)
        if (std::string_view(*name) == MechanismName) return true;
    return false;
}

/// Returns whether the text has the form of the server's first message (index 0) or its second. The plugin of Cyrus
/// SASL 2.1.28 overflows a buffer if a value needs escaping, and crashes if the second message comes first.
bool isWellFormed(const std::string& challenge, int index) {
    constexpr std::size_t MaxSize = 2048;  // RFC 2831, section 2.1.1
    static const QRegularExpression first(
        QStringLiteral(R"(\A(?!(?i)rspauth)([a-zA-Z-]+=(?:[\w.-]+|"[^"\\\x00-\x1f]*"))(?:,(?1))*\z)"));
    static const QRegularExpression second(QStringLiteral(R"(\Arspauth=[0-9a-f]{32}\z)"));

    if (challenge.size() >= MaxSize || index > 1) return false;
    return (index == 0 ? first : second).match(toQString(challenge)).hasMatch();
}

class DigestMd5 {
public:
    explicit DigestMd5(SaslCredentials credentials) : m_credentials(std::move(credentials)) {}
    ~DigestMd5() {
        const std::lock_guard lock(libraryMutex);
        sasl_dispose(&m_connection);
    }
    Q_DISABLE_COPY_MOVE(DigestMd5)

    SaslStep step(const std::optional<std::string>& challenge) {
        if (!isDigestMd5Available()) return {};

        const std::lock_guard lock(libraryMutex);
        if (!challenge) return start();
        if (!isWellFormed(*challenge, m_challengeCount++)) return {};

        const char* token = nullptr;
        unsigned size = 0;
        int status = SASL_INTERACT;
        for (sasl_interact_t* prompts = nullptr; status == SASL_INTERACT;) {
            answer(prompts);
            status = sasl_client_step(m_connection, challenge->c_str(), static_cast<unsigned>(challenge->size()),
                                      &prompts, &token, &size);
        }

        if (status == SASL_OK) return {SaslStep::Status::Complete};
        if (status != SASL_CONTINUE) return {};
        return {SaslStep::Status::Continue, token ? std::string(token, size) : std::string()};
    }

private:
    /// The first token is empty, because ZooKeeper does not accept an initial response.
    SaslStep start() {
        m_challengeCount = 0;
        sasl_dispose(&m_connection);

        // ZooKeeper uses the same name for every server.
        if (sasl_client_new("zookeeper", "zk-sasl-md5", nullptr, nullptr, Callbacks.data(), 0, &m_connection) !=
            SASL_OK)
            return {};
        if (sasl_client_start(m_connection, MechanismName, nullptr, nullptr, nullptr, nullptr) != SASL_CONTINUE)
            return {};
        return {SaslStep::Status::Continue};
    }

    void answer(sasl_interact_t* prompts) const {
        for (; prompts && prompts->id != SASL_CB_LIST_END; ++prompts) {
            std::string_view text = prompts->defresult ? prompts->defresult : "";
            if (prompts->id == SASL_CB_AUTHNAME) text = m_credentials.user;
            if (prompts->id == SASL_CB_PASS) text = m_credentials.password;
            prompts->result = text.data();
            prompts->len = static_cast<unsigned>(text.size());
        }
    }

    const SaslCredentials m_credentials;
    sasl_conn_t* m_connection = nullptr;
    int m_challengeCount = 0;
};

}  // namespace

bool isDigestMd5Available() {
    static const bool isAvailable = loadMechanism();
    return isAvailable;
}

SaslMechanism digestMd5Mechanism(const SaslCredentials& credentials) {
    return std::bind_front(&DigestMd5::step, std::make_shared<DigestMd5>(credentials));
}

}  // namespace qs::client
