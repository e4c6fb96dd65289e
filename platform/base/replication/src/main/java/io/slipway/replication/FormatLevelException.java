package io.slipway.replication;

import io.slipway.runtime.codes.CodedFailure;
import io.slipway.runtime.codes.ErrorCode;

/** A change needs a higher {@link FormatLevel} than the log has. Nothing was changed. */
public final class FormatLevelException extends RuntimeException implements CodedFailure {
    /** Creates the refusal of a feature that needs the level {@code needed}. */
    public FormatLevelException(String feature, int needed, int present) {
        super(feature + " needs format level " + needed + ", but the cluster is at level " + present
                + " because its upgrade is not finalized. Nothing was changed. Run 'slipway install finalize', or"
                + " 'slipway master finalize' without the installer; a rollback is not possible after that");
    }

    @Override
    public ErrorCode code() {
        return ErrorCode.FORMAT_LEVEL;
    }
}
