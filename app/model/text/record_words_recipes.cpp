#include "app/model/store/text.h"
#include "app/model/text/record_words.h"

namespace qs::app {

QString RecordWords::words(const trace::SessionNamed& e) const {
    return tr("session %1 is that of client %2").arg(spelt(e.session), text(e.client));
}

QString RecordWords::words(const trace::RecipeChanged& e) const {
    const QString path = text(e.path);
    const QString clients = QString::number(e.clients);
    switch (e.recipe) {
        case command::Recipe::Registry:
            return tr("clients that use the registry %1: %2").arg(path, clients);
        case command::Recipe::Config:
            return tr("clients that use the configuration %1: %2").arg(path, clients);
        case command::Recipe::Names:
            return tr("clients that take names below %1: %2, each %3").arg(path, clients, QString::number(e.each));
        case command::Recipe::Election:
            return (e.wakesAll ? tr("candidates at %1: %2, a resignation wakes all")
                               : tr("candidates at %1: %2, a resignation wakes the next"))
                .arg(path, clients);
        case command::Recipe::Lock:
            break;
    }
    const QString words = (e.wakesAll ? tr("the lock %1 is shared by %2: a release wakes all")
                                      : tr("the lock %1 is shared by %2: a release wakes the next"))
                              .arg(path, clients);
    return e.hasFence ? words : tr("%1, without a fence").arg(words);
}

QString RecordWords::words(const trace::ClientLearned& e) const {
    const QString client = text(e.client);
    const QString what = text(e.what);
    if (e.recipe == command::Recipe::Names) return tr("client %1 has the name %2").arg(client, what);
    if (e.recipe == command::Recipe::Registry)
        return what.isEmpty() ? tr("client %1 knows of no service").arg(client)
                              : tr("client %1 knows of the services %2").arg(client, what);
    return what.isEmpty() ? tr("client %1 knows of no value").arg(client)
                          : tr("client %1 has the value %2").arg(client, what);
}

QString RecordWords::words(const trace::LockBelieved& e) const {
    const bool leads = e.recipe == command::Recipe::Election;
    if (leads && e.token == Zxid{}) return tr("client %1 leads no longer").arg(text(e.client));
    if (leads) return tr("client %1 leads, with token %2").arg(text(e.client), spelt(e.token));
    if (e.token == Zxid{}) return tr("client %1 holds the lock no longer").arg(text(e.client));
    return tr("client %1 holds the lock, with token %2").arg(text(e.client), spelt(e.token));
}

QString RecordWords::words(const trace::FileWritten& e) const {
    const QString client = text(e.client);
    if (e.refused)
        return tr("the fence refuses client %1 with token %2: the file has seen %3")
            .arg(client, spelt(e.token), spelt(e.highest));
    if (e.token < e.highest)
        return tr("client %1 writes to the shared file with token %2, over what came with %3")
            .arg(client, spelt(e.token), spelt(e.highest));
    return tr("client %1 writes to the shared file with token %2").arg(client, spelt(e.token));
}

QString RecordWords::words(const trace::ClientChanged& e) const {
    switch (e.state) {
        case trace::ClientState::Running:
            return tr("client %1 runs again").arg(text(e.client));
        case trace::ClientState::Frozen:
            return tr("client %1 is frozen").arg(text(e.client));
        case trace::ClientState::Dead:
            return tr("client %1 is killed").arg(text(e.client));
    }
    return {};
}

}  // namespace qs::app
