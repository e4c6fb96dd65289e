/**
 * How an agent gets its certificate. On masters: join tokens, each for one agent and a limited time, and the API that
 * signs certificates. A token counts as used when that is in the log, so it can be used only once, whichever master is
 * the leader. On agents: the first request with a token, and the renewal before the certificate expires.
 */
@NullMarked
package io.slipway.admission;

import org.jspecify.annotations.NullMarked;
