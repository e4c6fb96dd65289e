package io.slipway.universe.postgresql;

import io.slipway.runtime.time.Retry;
import java.util.function.BooleanSupplier;

/** Judges a switchover by its result: on a busy machine, Patroni stops waiting for one that then succeeds. */
final class Switchover {
    private Switchover() {}

    /** Throws the failure of the request, unless Patroni does not know the result and the primary has moved. */
    static void run(Runnable request, BooleanSupplier hasMoved, Retry patience) {
        try {
            request.run();
        } catch (IllegalStateException e) {
            if (!String.valueOf(e.getMessage()).contains("status unknown")
                    || !patience.poll(() -> isKnown(hasMoved), moved -> moved)) {
                throw e;
            }
        }
    }

    private static boolean isKnown(BooleanSupplier hasMoved) {
        try {
            return hasMoved.getAsBoolean();
        } catch (IllegalStateException e) {
            return false; // etcd is busy too
        }
    }
}
