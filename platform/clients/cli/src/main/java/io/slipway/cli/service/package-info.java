/** {@code slipway service}: plans and nodes of stateful services. */
@NullMarked
package io.slipway.cli.service;

import org.jspecify.annotations.NullMarked;
