/** What decisions consist of: records, effects, and the events of the API. */
@NullMarked
package io.slipway.scheduler.decision;

import org.jspecify.annotations.NullMarked;
