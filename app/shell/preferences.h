// Persistent settings of the user, except colours and language (ThemeManager, LanguageManager). Menu and settings
// dialog share one object; each change is saved at once.
#pragma once

#include <QObject>

namespace qs::app {

class Preferences : public QObject {
    Q_OBJECT
public:
    explicit Preferences(QObject* parent = nullptr);

    /// True: the canvas counts messages at the ends of their links instead of moving them, and animates no layout
    /// change.
    bool reducedMotion() const { return m_reducedMotion; }
    void setReducedMotion(bool on);
    /// True: the program asks for confirmation before a run with unsaved changes ends.
    bool askBeforeEnding() const { return m_askBeforeEnding; }
    void setAskBeforeEnding(bool on);
    /// Client port of replica 1, 1 to 65535; the command line option --client-port overrides it.
    quint16 clientPort() const { return m_clientPort; }
    void setClientPort(quint16 port);

signals:
    void changed();

private:
    void saveSetting(const QString& key, const QVariant& value);

    bool m_reducedMotion;
    bool m_askBeforeEnding;
    quint16 m_clientPort;
};

}  // namespace qs::app
