/** The API of teams, which sets up, shows and removes their parts in all components. */
@NullMarked
package io.slipway.access.teamsetup;

import org.jspecify.annotations.NullMarked;
