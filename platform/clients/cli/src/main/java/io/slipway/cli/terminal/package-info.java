/** Terminal output: lines, tables, progress, JSON, and readable numbers, sizes and times. */
@NullMarked
package io.slipway.cli.terminal;

import org.jspecify.annotations.NullMarked;
