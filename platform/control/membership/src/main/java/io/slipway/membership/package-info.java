/**
 * Several masters as one: who is the leader, how a follower forwards requests to it, and the API to add and remove
 * masters.
 */
@NullMarked
package io.slipway.membership;

import org.jspecify.annotations.NullMarked;
