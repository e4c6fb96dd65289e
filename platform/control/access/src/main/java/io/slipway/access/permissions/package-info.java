/** Roles, and the check whether they allow a request. Pure. */
@NullMarked
package io.slipway.access.permissions;

import org.jspecify.annotations.NullMarked;
