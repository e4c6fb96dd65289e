package io.slipway.http;

import java.util.Map;

/**
 * The parameters of a route's template in one path, decoded.
 *
 * @param values name to value; only those of optional parameters can be empty
 */
public record PathParameters(Map<String, String> values) {
    /** No parameters. */
    public static final PathParameters NONE = new PathParameters(Map.of());

    /** Copies the map. */
    public PathParameters {
        values = Map.copyOf(values);
    }

    /**
     * The value of the parameter {@code name}.
     *
     * @throws IllegalArgumentException if the template has no such parameter
     */
    public String get(String name) {
        String value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the route has no parameter {" + name + "}, only " + values.keySet());
        }
        return value;
    }
}
