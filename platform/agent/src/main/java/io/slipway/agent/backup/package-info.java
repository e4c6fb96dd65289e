/** Backups of volumes, which restic writes straight from this agent to a folder or S3. */
@NullMarked
package io.slipway.agent.backup;

import org.jspecify.annotations.NullMarked;
