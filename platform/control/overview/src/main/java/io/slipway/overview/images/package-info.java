/** The images that the cluster runs and needs, and the logins of tasks for its registries. */
@NullMarked
package io.slipway.overview.images;

import org.jspecify.annotations.NullMarked;
