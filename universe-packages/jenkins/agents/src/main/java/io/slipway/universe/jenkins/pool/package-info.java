/**
 * Decides how many build agents run, and with which templates: a core without IO, threads or clocks. Its caller reports
 * the state of controllers and cluster, and carries out the returned actions.
 */
@NullMarked
package io.slipway.universe.jenkins.pool;

import org.jspecify.annotations.NullMarked;
