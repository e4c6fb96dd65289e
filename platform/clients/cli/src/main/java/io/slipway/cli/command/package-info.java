/**
 * What all command lines of Slipway share: how commands are created, how errors are reported, and exit codes. The
 * installer uses it, too; it depends on no other package of this module but {@code terminal}.
 */
@NullMarked
package io.slipway.cli.command;

import org.jspecify.annotations.NullMarked;
