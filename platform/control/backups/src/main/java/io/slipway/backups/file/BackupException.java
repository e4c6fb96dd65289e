package io.slipway.backups.file;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/** A backup cannot be written, read or opened. The message is for users, and never has a key. */
public final class BackupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param message what failed, and what to do */
    public BackupException(String message) {
        super(message);
    }

    /** @param what such as {@code cannot read the backup FILE} */
    public BackupException(String what, IOException cause) {
        super(what + ": " + describe(cause), cause);
    }

    private static String describe(IOException cause) {
        if (cause instanceof NoSuchFileException) {
            return "there is no such file or folder";
        }
        if (cause instanceof java.nio.file.FileAlreadyExistsException) {
            return cause.getMessage() + " is no folder";
        }
        return cause instanceof AccessDeniedException
                ? "the user " + System.getProperty("user.name") + " has no permission"
                : String.valueOf(cause.getMessage());
    }
}
