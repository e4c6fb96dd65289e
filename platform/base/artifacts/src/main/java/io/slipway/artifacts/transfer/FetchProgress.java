package io.slipway.artifacts.transfer;

/**
 * The progress of a fetch.
 *
 * @param filesDone the number of files in the sandbox or the cache
 * @param filesTotal the known number of required files; increases while coordinates are resolved
 * @param bytesDone the available bytes, including those from the cache
 * @param bytesTotal the known number of required bytes; increases as sizes become known; never below {@code bytesDone}
 * @param current the current activity, for display: a file name, or {@code resolving g:a:v}
 */
public record FetchProgress(int filesDone, int filesTotal, long bytesDone, long bytesTotal, String current) {}
