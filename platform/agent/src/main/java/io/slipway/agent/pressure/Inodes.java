package io.slipway.agent.pressure;

/** How many more files a file system can have, and how many in all. The total is 0 if it is unknown or unlimited. */
public record Inodes(long left, long total) {
    /** Of a file system that does not tell. */
    public static final Inodes UNKNOWN = new Inodes(0, 0);
}
