/** A cluster in a container, for the tests of users. */
@NullMarked
package io.slipway.testcontainers;

import org.jspecify.annotations.NullMarked;
