package io.slipway.installer.web;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The operations that the page can start. */
enum Operation {
    /** Checks whether the hosts are ready. */
    PREFLIGHT,
    /** Shows what would be changed. */
    PLAN,
    /** Installs the cluster. */
    INSTALL,
    /** Checks whether the cluster works. */
    POSTFLIGHT;

    /** The arguments after {@code install}. */
    List<String> arguments() {
        return this == INSTALL ? List.of() : List.of(text());
    }

    /** The phases of the operation. */
    List<String> phases() {
        return this == INSTALL ? List.of("preflight", "deploy", "postflight", "setup") : List.of(text());
    }

    /** The name in the API. */
    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<Operation> named(String text) {
        return Arrays.stream(values())
                .filter(operation -> operation.text().equals(text))
                .findFirst();
    }
}
