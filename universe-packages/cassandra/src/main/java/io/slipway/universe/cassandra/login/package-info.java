/** The login of CQL clients. */
@NullMarked
package io.slipway.universe.cassandra.login;

import org.jspecify.annotations.NullMarked;
