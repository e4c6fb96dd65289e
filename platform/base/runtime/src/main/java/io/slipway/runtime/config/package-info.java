/**
 * Configuration from a file, the environment and command line options, with all problems reported at once. Options
 * override the environment, which overrides the file.
 */
@NullMarked
package io.slipway.runtime.config;

import org.jspecify.annotations.NullMarked;
