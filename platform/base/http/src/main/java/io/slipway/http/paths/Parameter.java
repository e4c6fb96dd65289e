package io.slipway.http.paths;

/**
 * A parameter in the query of a route.
 *
 * @param shape in the notation of {@link Body}
 */
public record Parameter(String name, String shape, String meaning) {
    /** A parameter with any text. */
    public static Parameter text(String name, String meaning) {
        return new Parameter(name, "text", meaning);
    }

    /** A parameter that is true or false. */
    public static Parameter flag(String name, String meaning) {
        return new Parameter(name, "flag", meaning);
    }

    /** A parameter with a whole number. */
    public static Parameter whole(String name, String meaning) {
        return new Parameter(name, "whole", meaning);
    }
}
