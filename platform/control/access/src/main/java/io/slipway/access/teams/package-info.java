/** Teams: top-level paths with a role, a quota, members, a Unix user and names in the network. */
@NullMarked
package io.slipway.access.teams;

import org.jspecify.annotations.NullMarked;
