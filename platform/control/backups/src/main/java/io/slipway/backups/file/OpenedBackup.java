package io.slipway.backups.file;

import java.time.Instant;
import java.util.Optional;

/**
 * The content of a backup that has passed all checks.
 *
 * @param cluster the name of the cluster in its log, which is the installer's id of it
 * @param time when it was taken; empty for a file that is not encrypted
 * @param state a plain backup, as {@code slipway backup FILE} writes it
 * @param installer empty unless the installer had sent its files for this key
 */
public record OpenedBackup(String cluster, Optional<Instant> time, byte[] state, Optional<InstallerFiles> installer) {}
