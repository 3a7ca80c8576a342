package org.quorumscope.junit;

/** The cluster could not start, a statement failed, or a wait timed out. */
public final class QuorumscopeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    QuorumscopeException(String message) {
        super(message);
    }
}
