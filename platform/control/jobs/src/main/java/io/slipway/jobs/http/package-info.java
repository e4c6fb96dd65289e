/** The API of Metronome v1, with some fields more. */
@NullMarked
package io.slipway.jobs.http;

import org.jspecify.annotations.NullMarked;
