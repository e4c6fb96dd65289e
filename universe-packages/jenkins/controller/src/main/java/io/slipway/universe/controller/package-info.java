/**
 * Starts a Jenkins controller as a task: {@link io.slipway.universe.controller.ControllerPrepare} prepares its home and
 * its command line, then another JVM runs the war. {@link io.slipway.universe.controller.HomeBackup} backs up the home.
 */
@NullMarked
package io.slipway.universe.controller;

import org.jspecify.annotations.NullMarked;
