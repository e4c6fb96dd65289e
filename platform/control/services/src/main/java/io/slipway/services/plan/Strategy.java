package io.slipway.services.plan;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** How many steps of a phase run at the same time. */
public enum Strategy {
    /** One after the other. */
    SERIAL,
    /** All at once. */
    PARALLEL,
    /** One after the other: the first after a first {@code continue}, the others after a second one. */
    SERIAL_CANARY,
    /** As {@link #SERIAL_CANARY}, but all others at once. */
    PARALLEL_CANARY;

    /** The name in plans and in the API, such as {@code serial-canary}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The strategy with this name. */
    public static Optional<Strategy> of(String text) {
        return Arrays.stream(values())
                .filter(strategy -> strategy.text().equals(text))
                .findFirst();
    }

    /** The names of all strategies. */
    public static List<String> names() {
        return Arrays.stream(values()).map(Strategy::text).toList();
    }

    boolean isCanary() {
        return this == SERIAL_CANARY || this == PARALLEL_CANARY;
    }

    boolean isSerial() {
        return this == SERIAL || this == SERIAL_CANARY;
    }
}
