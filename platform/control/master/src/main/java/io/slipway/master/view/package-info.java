/** Immutable snapshots of the master for readers. */
@NullMarked
package io.slipway.master.view;

import org.jspecify.annotations.NullMarked;
