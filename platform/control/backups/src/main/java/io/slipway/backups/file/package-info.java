/** The encrypted backup file and its key. Commands and the installer use it without a cluster. */
@NullMarked
package io.slipway.backups.file;

import org.jspecify.annotations.NullMarked;
