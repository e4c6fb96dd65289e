/** Repositories: their list, reading them, and the catalog of their packages. */
@NullMarked
package io.slipway.packages.repository;

import org.jspecify.annotations.NullMarked;
