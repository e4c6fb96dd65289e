package io.slipway.marathonapi;

/** The value of an environment variable. */
public sealed interface EnvValue {
    /** A plain text. */
    record Text(String value) implements EnvValue {}

    /** The secret with this name in {@code secrets}. */
    record Secret(String name) implements EnvValue {}
}
