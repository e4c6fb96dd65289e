/** Reads, translates and compares definitions, for the masters, the library for deployments and the commands. */
@NullMarked
package io.slipway.definitions;

import org.jspecify.annotations.NullMarked;
