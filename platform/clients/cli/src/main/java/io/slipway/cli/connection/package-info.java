/** What commands for a cluster share: its URL, the connection, and error messages. */
@NullMarked
package io.slipway.cli.connection;

import org.jspecify.annotations.NullMarked;
