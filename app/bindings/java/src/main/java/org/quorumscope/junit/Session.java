package org.quorumscope.junit;

import java.util.OptionalInt;

/** An open session on the cluster. */
public final class Session {
    private final Response entry;

    Session(Response entry) {
        this.entry = entry;
    }

    /** Returns the session ID, as {@code ZooKeeper.getSessionId()} does. */
    public long id() {
        return Long.parseUnsignedLong(entry.get("id").substring("0x".length()), 16);
    }

    /** Returns the name for use in statements, such as {@code program#2}. */
    public String client() {
        return entry.get("client");
    }

    /** Returns the server to which the client was connected, or an empty value if it was disconnected. */
    public OptionalInt server() {
        return entry.getInt("server");
    }

    @Override
    public String toString() {
        return client() + " (" + entry.get("id") + ")";
    }
}
