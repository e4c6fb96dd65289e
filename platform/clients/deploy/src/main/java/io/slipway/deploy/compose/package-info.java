/** Brings a Compose application to a cluster: its images, its secrets and its group. */
@NullMarked
package io.slipway.deploy.compose;

import org.jspecify.annotations.NullMarked;
