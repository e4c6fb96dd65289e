/** Tells whether edge routes the hosts of a release to its apps. */
@NullMarked
package io.slipway.scheduler.hosts;

import org.jspecify.annotations.NullMarked;
