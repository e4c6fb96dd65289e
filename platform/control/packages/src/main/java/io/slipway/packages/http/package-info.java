/** The HTTP API of the package manager, compatible with Cosmos. */
@NullMarked
package io.slipway.packages.http;

import org.jspecify.annotations.NullMarked;
