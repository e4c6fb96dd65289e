/** Secrets that apps use by path: stored in the log, with the API of DC/OS, and sent to the agents that start tasks. */
@NullMarked
package io.slipway.access.secrets;

import org.jspecify.annotations.NullMarked;
