/** Translates the services of a project into the apps and release jobs of a group. It reads files and changes nothing. */
@NullMarked
package io.slipway.compose.group;

import org.jspecify.annotations.NullMarked;
