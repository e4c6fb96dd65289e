package io.slipway.installer.plan;

import io.slipway.runtime.version.Build;
import java.util.Optional;

/**
 * A release, identified by its content.
 *
 * @param id version and digest, for display and folder names
 * @param archive SHA-256 of the archive
 * @param java the included runtime; empty if hosts need their own
 */
public record ReleaseId(String id, String archive, Optional<BundledJava> java) {
    /**
     * Returns why the installer refuses a release with this id. That of a checkout has no version, and passes.
     *
     * @param subject what runs that release
     */
    public static Optional<String> tooOld(String id, String subject) {
        return id.matches("\\d.*") ? Build.parse(id).tooOld(subject) : Optional.empty();
    }
}
