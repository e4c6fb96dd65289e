/** For each kind of object: how it is read, compared, written and removed. */
@NullMarked
package io.slipway.deploy.apply.kinds;

import org.jspecify.annotations.NullMarked;
