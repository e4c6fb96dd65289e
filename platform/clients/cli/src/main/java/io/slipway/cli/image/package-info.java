/** {@code slipway image}. */
@org.jspecify.annotations.NullMarked
package io.slipway.cli.image;
