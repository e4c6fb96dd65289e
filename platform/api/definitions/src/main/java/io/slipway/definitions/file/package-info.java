/** Turns the text of a file into what a release sends: variables, local files, members, jobs and policy. */
@NullMarked
package io.slipway.definitions.file;

import org.jspecify.annotations.NullMarked;
