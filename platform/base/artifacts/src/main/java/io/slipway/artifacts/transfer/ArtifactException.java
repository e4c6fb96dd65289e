package io.slipway.artifacts.transfer;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A file that a task needs cannot be fetched. The message says what, why, and what to do. */
public final class ArtifactException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The reason of a failure. */
    public enum Code {
        /** The address is invalid. */
        BAD_URI,
        /** The file does not exist at its source. */
        NOT_FOUND,
        /** The server refused access. */
        REFUSED,
        /** The server did not respond, or the connection was lost or stalled, in every attempt. */
        UNREACHABLE,
        /** The content does not match its checksum. */
        CHECKSUM_MISMATCH,
        /** A lock file is damaged, or belongs to another request. */
        BAD_LOCK,
        /** The dependencies of Maven coordinates cannot be resolved. */
        UNRESOLVED,
        /** The disk is full. */
        DISK_FULL,
        /** An archive is damaged, or has entries outside of its folder. */
        BAD_ARCHIVE,
        /** The fetch was cancelled. */
        CANCELLED,
        /** A local file cannot be read or written. */
        LOCAL_IO
    }

    private final Code code;

    /** @param message what failed, the value, what was expected, and what to do */
    public ArtifactException(Code code, String message) {
        this(code, message, null);
    }

    /** @param cause the original exception; null if there is none */
    public ArtifactException(Code code, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.code = code;
    }

    /** The reason. */
    public Code code() {
        return code;
    }

    /** A failure to write or read {@code path}: {@link Code#DISK_FULL} if the disk is full, else LOCAL_IO. */
    public static ArtifactException local(String what, Path path, IOException cause) {
        String reason = reason(cause);
        if (reason.toLowerCase(Locale.ROOT).contains("no space left")
                || reason.toLowerCase(Locale.ROOT).contains("quota exceeded")) {
            return new ArtifactException(
                    Code.DISK_FULL,
                    "cannot " + what + " " + path + ": the disk is full; free some space there and try again",
                    cause);
        }
        return new ArtifactException(Code.LOCAL_IO, "cannot " + what + " " + path + ": " + reason, cause);
    }

    private static String reason(IOException cause) {
        if (cause instanceof FileSystemException file && file.getReason() == null) {
            return cause.getClass().getSimpleName() + ": " + cause.getMessage();
        }
        String message = cause.getMessage();
        return message == null ? cause.getClass().getSimpleName() : message;
    }
}
