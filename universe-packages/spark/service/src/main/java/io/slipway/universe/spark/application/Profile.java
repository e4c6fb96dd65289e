package io.slipway.universe.spark.application;

/**
 * The size of an executor. A Spark application can have several.
 *
 * @param id Spark's number of the resource profile
 * @param cores how many Spark tasks it runs at once, and its CPUs
 * @param heapMb its Java heap
 * @param memoryMb its memory: the heap and what Java needs besides
 */
public record Profile(int id, int cores, int heapMb, int memoryMb) {
    /** @throws IllegalArgumentException for an impossible size */
    public Profile {
        check(id >= 0, "profile is " + id + ", expected 0 or more");
        check(cores > 0, "cores is " + cores + ", expected 1 or more; see spark.executor.cores");
        check(heapMb > 0, "heapMb is " + heapMb + ", expected 1 or more; see spark.executor.memory");
        check(memoryMb >= heapMb, "memoryMb is " + memoryMb + ", expected at least heapMb, which is " + heapMb);
    }

    private static void check(boolean ok, String message) {
        if (!ok) {
            throw new IllegalArgumentException(message);
        }
    }
}
