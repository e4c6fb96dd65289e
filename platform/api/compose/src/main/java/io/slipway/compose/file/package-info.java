/**
 * Reads Compose files as {@code docker compose config} does, and keeps the line of each value.
 *
 * @see <a href="https://compose-spec.io/">The Compose specification</a>
 */
@NullMarked
package io.slipway.compose.file;

import org.jspecify.annotations.NullMarked;
