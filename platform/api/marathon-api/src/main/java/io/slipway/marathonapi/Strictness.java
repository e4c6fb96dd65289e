package io.slipway.marathonapi;

import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Which warnings refuse a change of a definition. */
public enum Strictness {
    NOTHING,
    /**
     * Only a host or name that another app has. For the definitions of packages, which their users cannot correct. It
     * alone lets {@link RetentionVariables} change.
     */
    TAKEN,
    HARMFUL,
    ALL;

    private static final String HEADER = "X-Slipway-Refuse";

    /** Whether it refuses all that would not do what it says. */
    public boolean refusesHarm() {
        return compareTo(HARMFUL) >= 0;
    }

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
                        .orElseThrow(() -> ApiError.badRequest("The header " + HEADER + " is '" + text
                                + "'; expected nothing, taken, harmful or all.")))
                .orElse(otherwise);
    }
}
