package io.slipway.agent.container;

/**
 * The resource usage of a container.
 *
 * @param processes how many processes it has
 * @param userSeconds processor time in user mode so far
 * @param systemSeconds processor time in the kernel so far
 * @param memoryBytes resident memory now
 * @param memoryLimitBytes the limit in force; 0 for none
 * @param cacheBytes memory that caches its files; 0 without a control group
 * @param sharedBytes the part of that which cannot be dropped: shared memory, and files in a tmpfs
 * @param throttledSeconds how long its CPU limit has held it back so far
 */
public record ContainerUsage(
        int processes,
        double userSeconds,
        double systemSeconds,
        long memoryBytes,
        long memoryLimitBytes,
        long cacheBytes,
        long sharedBytes,
        double throttledSeconds) {
    /** The memory that nobody else can have. */
    public long heldBytes() {
        return memoryBytes + sharedBytes;
    }
}
