/** The history of a group and its rollback, computed from the stored versions of its apps and pods. */
@NullMarked
package io.slipway.scheduler.timeline;

import org.jspecify.annotations.NullMarked;
