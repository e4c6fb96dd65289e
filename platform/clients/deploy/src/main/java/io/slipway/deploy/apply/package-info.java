/** Plans, applies and exports folders. */
@NullMarked
package io.slipway.deploy.apply;

import org.jspecify.annotations.NullMarked;
