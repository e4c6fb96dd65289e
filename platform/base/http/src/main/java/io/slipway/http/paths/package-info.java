/**
 * The definitions of what components serve at the front door, and the table of all of them: required permissions,
 * behaviour of followers, and route names in metrics.
 */
@NullMarked
package io.slipway.http.paths;

import org.jspecify.annotations.NullMarked;
