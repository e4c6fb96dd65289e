/** The tree of groups and apps, and its history. Pure. */
@NullMarked
package io.slipway.scheduler.group;

import org.jspecify.annotations.NullMarked;
