package io.slipway.marathonapi;

import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Which warnings refuse a change of a definition. */
public enum Strictness {
    NOTHING,
    HARMFUL,
    ALL;

    private static final String HEADER = "X-Slipway-Refuse";

    /**
     * What a request asks for.
     *
     * @throws ApiError 400 if its header has another value
     */
    public static Strictness of(Function<String, Optional<String>> headers, Strictness otherwise) {
        return headers.apply(HEADER)
                .map(text -> Stream.of(values())
                        .filter(level -> level.name().equalsIgnoreCase(text))
                        .findFirst()
                        .orElseThrow(() -> ApiError.badRequest(
                                "The header " + HEADER + " is '" + text + "'; expected nothing, harmful or all.")))
                .orElse(otherwise);
    }
}
