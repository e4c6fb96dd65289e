package io.slipway.artifacts.archive;

/**
 * Limits for unpacked archives. The ratio only applies above {@code freeBytes}.
 *
 * @param entries the number of files, folders and links
 * @param bytes the total size of the files
 * @param freeBytes a total size that is always accepted
 * @param ratio the maximum unpacked size, relative to the archive
 */
public record ArchiveLimits(long entries, long bytes, long freeBytes, long ratio) {
    /** A million entries, 100 GiB, and above 1 GiB no more than 200 times the archive. */
    public static final ArchiveLimits DEFAULT = new ArchiveLimits(1_000_000, 100L << 30, 1L << 30, 200);
}
