package io.slipway.definitions;

import java.util.List;
import java.util.Optional;

/** A deployment that was refused or has failed. The message says what failed, why, and what to do. */
public final class DeployException extends RuntimeException {
    private final Code code;
    private final transient List<Finding> findings;
    private final String release;

    /** The kind of failure. Unlike the message it stays the same from release to release. */
    public enum Code implements io.slipway.runtime.codes.Code {
        /** It has failed, and was not rolled back. */
        FAILED(1),
        /** The app or pod does not exist. */
        NOT_FOUND(1),
        /** The present state does not allow it, and nothing was changed. */
        CONFLICT(1),
        /** The caller has stopped waiting for something that goes on in the cluster. */
        STILL_RUNNING(1),
        /** A file or an option is wrong, and nothing was changed. */
        INVALID(2),
        /** The release was not live in time. */
        TIMED_OUT(3),
        /** The release has failed, and was rolled back. */
        ROLLED_BACK(4),
        /** The release waits for a person. */
        HELD(5),
        /** The folder would not do what the reviewed plan has shown, and nothing was changed. */
        PLAN_OUTDATED(8);

        private final int exitCode;

        Code(int exitCode) {
            this.exitCode = exitCode;
        }
    }

    /** With the code {@link Code#FAILED}. */
    public DeployException(String message) {
        this(Code.FAILED, message);
    }

    public DeployException(Code code, String message) {
        this(code, message, List.of(), "");
    }

    private DeployException(Code code, String message, List<Finding> findings, String release) {
        super(message);
        this.code = code;
        this.findings = List.copyOf(findings);
        this.release = release;
    }

    /** With the code {@link Code#INVALID}. */
    public static DeployException invalid(String message) {
        return new DeployException(Code.INVALID, message);
    }

    /** The same failure with the mistakes in files that have caused it. */
    public DeployException with(List<Finding> mistakes) {
        return new DeployException(code, getMessage(), mistakes, release);
    }

    /** The same failure as that of a release. */
    public DeployException ofRelease(String id) {
        return new DeployException(code, getMessage(), findings, id);
    }

    /** The same failure in a larger operation. */
    public DeployException as(Code other, String message) {
        return new DeployException(other, message, findings, release);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    public Code code() {
        return code;
    }

    /** The mistakes in files, as far as they have lines. */
    public List<Finding> findings() {
        return findings;
    }

    /** The id of the release that has failed or waits. */
    public Optional<String> release() {
        return Optional.of(release).filter(id -> !id.isEmpty());
    }

    /** The exit code of a command that ends with it. */
    public int exitCode() {
        return code.exitCode;
    }
}
