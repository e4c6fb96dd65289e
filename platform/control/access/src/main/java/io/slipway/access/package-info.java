/** Authentication and authorization: users, tokens and permissions, stored in the replicated log. */
@NullMarked
package io.slipway.access;

import org.jspecify.annotations.NullMarked;
