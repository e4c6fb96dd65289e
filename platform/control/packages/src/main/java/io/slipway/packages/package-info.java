/** The package manager: installs packages from repositories as apps, with the API of Cosmos. */
@NullMarked
package io.slipway.packages;

import org.jspecify.annotations.NullMarked;
