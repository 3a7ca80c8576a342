#include "app/backend/remote/sasl.h"

#include <gsasl.h>

#include <memory>

namespace qs::app {

namespace {

class DigestMd5 {
public:
    explicit DigestMd5(SaslCredentials credentials) : m_credentials(std::move(credentials)) {}

    client::SaslStep step(const std::optional<std::string>& challenge) {
        if (!challenge) start();
        if (!m_session) return {};
        const std::string input = challenge.value_or(std::string());
        char* output = nullptr;
        std::size_t size = 0;
        const int status = gsasl_step(m_session.get(), input.c_str(), input.size(), &output, &size);
        if (status != GSASL_OK && status != GSASL_NEEDS_MORE) return {};
        const std::unique_ptr<char, decltype(&gsasl_free)> owner(output, gsasl_free);
        if (status == GSASL_OK) return {client::SaslStep::Status::Complete};
        return {client::SaslStep::Status::Continue, output ? std::string(output, size) : std::string()};
    }

private:
    /// Leaves m_session null if the library lacks the mechanism.
    void start() {
        m_session.reset();
        if (Gsasl* library = nullptr; !m_library && gsasl_init(&library) == GSASL_OK) m_library.reset(library);
        Gsasl_session* session = nullptr;
        if (!m_library || gsasl_client_start(m_library.get(), "DIGEST-MD5", &session) != GSASL_OK) return;
        m_session.reset(session);
        gsasl_property_set(session, GSASL_AUTHID, m_credentials.user.c_str());
        gsasl_property_set(session, GSASL_PASSWORD, m_credentials.password.c_str());
        gsasl_property_set(session, GSASL_SERVICE, "zookeeper");
        gsasl_property_set(session, GSASL_HOSTNAME, "zk-sasl-md5");  // ZooKeeper uses this name for every server.
    }

    const SaslCredentials m_credentials;
    std::unique_ptr<Gsasl, decltype(&gsasl_done)> m_library{nullptr, gsasl_done};
    std::unique_ptr<Gsasl_session, decltype(&gsasl_finish)> m_session{nullptr, gsasl_finish};
};

}  // namespace

client::SaslMechanism digestMd5Mechanism(const SaslCredentials& credentials) {
    return std::bind_front(&DigestMd5::step, std::make_shared<DigestMd5>(credentials));
}

}  // namespace qs::app
