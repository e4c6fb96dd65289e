/**
 * The command line. It calls the API of the cluster and shows the results; decisions are made in the cluster. There is
 * one package for each command.
 */
@NullMarked
package io.slipway.cli;

import org.jspecify.annotations.NullMarked;
