/** The S3 client of all backups that Java writes. Its users bring the AWS SDK. */
@NullMarked
package io.slipway.http.s3;

import org.jspecify.annotations.NullMarked;
