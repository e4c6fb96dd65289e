/** Counts what the volumes of teams really hold against their quotas. */
@NullMarked
package io.slipway.access.disk;

import org.jspecify.annotations.NullMarked;
