/** Users, service accounts, API tokens and signing keys, stored in the log. */
@NullMarked
package io.slipway.access.users;

import org.jspecify.annotations.NullMarked;
