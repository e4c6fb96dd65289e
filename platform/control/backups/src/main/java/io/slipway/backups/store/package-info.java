/** Where backups are kept: a folder or an S3 bucket, the names in it, and which of them expire. */
@NullMarked
package io.slipway.backups.store;

import org.jspecify.annotations.NullMarked;
