/** Recorded conversations between clients of Marathon and the real scheduler. */
package io.slipway.scheduler.compatibility;
