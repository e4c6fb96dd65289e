/** Translates the services of a project into the apps and release jobs of a group. It only reads files. */
@NullMarked
package io.slipway.compose.group;

import org.jspecify.annotations.NullMarked;
