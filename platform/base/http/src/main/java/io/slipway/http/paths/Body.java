package io.slipway.http.paths;

import org.jspecify.annotations.Nullable;

/**
 * The content of a request or an answer.
 *
 * @param type a record, or an array of them; null if the body has a shape instead
 * @param shape a media type for content that is not JSON. For JSON that is written as a tree: {@code text},
 *     {@code flag}, {@code whole}, {@code number}, {@code object}, a name such as {@code App}, a list such as
 *     {@code [App]}, a map with its values in braces, alternatives such as {@code App|Pod}, or
 *     fields such as {@code apps:[App] total:whole}. Empty for no content
 */
public record Body(@Nullable Class<?> type, String shape) {
    /** No content. */
    public static final Body NONE = new Body(null, "");
}
