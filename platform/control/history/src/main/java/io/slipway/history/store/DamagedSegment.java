package io.slipway.history.store;

import java.io.IOException;

/** The bytes of a segment are missing, or are not those that were written. */
public final class DamagedSegment extends IOException {
    private static final long serialVersionUID = 1;

    final String name;

    DamagedSegment(String name, Exception cause) {
        super("the history file " + name + " is damaged: " + cause, cause);
        this.name = name;
    }
}
