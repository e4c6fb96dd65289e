package io.slipway.runtime.codes;

/**
 * A field that asks for a power that a policy refuses.
 *
 * @param id of the app, pod or job
 * @param field such as {@code container.volumes[0].hostPath}
 * @param wish the power, in words
 */
public record RefusedField(String id, String field, String wish) {}
