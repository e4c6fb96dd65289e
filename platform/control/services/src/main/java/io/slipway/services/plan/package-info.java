/** Plans of stateful services and the state machine that decides their next steps. Pure. */
@NullMarked
package io.slipway.services.plan;

import org.jspecify.annotations.NullMarked;
