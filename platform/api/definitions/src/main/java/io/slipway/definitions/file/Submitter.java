package io.slipway.definitions.file;

import java.io.InputStream;

/** The person or program whose files are read. */
public interface Submitter {
    /** What the file name {@code -} stands for. */
    InputStream in();

    /** Tells of a probable mistake. */
    void warn(String text);
}
