package io.slipway.packages.repository;

import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.Repository;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * Limits the memory for the packages of all repositories, also while several are read at the same time. Thread-safe.
 */
final class ReadLimit {
    /** The maximum size of the packages of all repositories, compressed. The Universe has about 15 MiB. */
    static final long BYTES_MAX = 96L << 20;

    private final AtomicLong reading = new AtomicLong();

    /**
     * Starts to read a repository.
     *
     * @param cached the size of the cached packages of all others
     */
    Part start(Repository repository, long cached) {
        return new Part(repository, cached);
    }

    /** One repository that is being read, by one thread. */
    final class Part implements LongConsumer, AutoCloseable {
        private final Repository repository;
        private long cached;
        private volatile long own;
        private volatile boolean started;

        private Part(Repository repository, long cached) {
            this.repository = repository;
            this.cached = cached;
        }

        /**
         * Counts one more package; 0 when the first data has arrived.
         *
         * @throws CosmosException if that is too much
         */
        @Override
        @SuppressWarnings("NonAtomicVolatileUpdate") // only one thread reads
        public void accept(long bytes) {
            started = true;
            own += bytes;
            refuseIfTooLarge(reading.addAndGet(bytes));
        }

        /**
         * Checks the size again, because other repositories may have been cached in the meantime.
         *
         * @throws CosmosException if it is too much
         */
        void check(long cachedNow) {
            cached = cachedNow;
            refuseIfTooLarge(reading.get());
        }

        private void refuseIfTooLarge(long all) {
            long others = Math.max(cached, all - own);
            if (own > 0 && own + others > BYTES_MAX) {
                throw tooLarge(repository, own, others);
            }
        }

        /** Whether any data has arrived. */
        boolean hasStarted() {
            return started;
        }

        /** Ends reading, with or without success. */
        @Override
        public void close() {
            reading.addAndGet(-own);
            own = 0;
        }
    }

    private static CosmosException tooLarge(Repository repository, long own, long others) {
        return new CosmosException(CosmosError.of(
                        "RepositoryTooLarge",
                        "Repository [" + repository.name() + "] has more than " + (own >> 20)
                                + " MiB of packages, compressed, and the others have " + (others >> 20)
                                + " MiB; together they may have " + (BYTES_MAX >> 20)
                                + " MiB. Delete a repository that is not needed")
                .with("repository", repository.uri()));
    }
}
