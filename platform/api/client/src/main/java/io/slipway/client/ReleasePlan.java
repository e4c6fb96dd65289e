package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import io.slipway.runtime.codes.WarningCode;
import java.util.List;

/**
 * What a release changes, as the cluster has computed it at its start or in a dry run.
 *
 * @param runsJobs always true; commands of release 0.4.0 send the jobs of a release only then
 * @param steps those of its deployment, in a dry run
 * @param changes one for each app and pod; empty if the request was repeated
 * @param warnings about tags that could not be resolved, and hosts that may not lead to their apps
 * @param codedWarnings the warnings about the definitions, which the client's listener gets too, and then the others
 */
public record ReleasePlan(
        boolean runsJobs,
        List<Json> steps,
        List<AppChange> changes,
        List<String> warnings,
        List<CodedWarning> codedWarnings)
        implements JsonRecord {
    /**
     * What happens to one app or pod.
     *
     * @param action {@code create}, {@code restart}, {@code update} if its tasks stay, or {@code none}
     * @param reasons for a restart, as far as the definitions do not show them
     * @param before the complete definition; like {@code after}, it is missing with {@code create} and {@code none}
     */
    public record AppChange(
            String id,
            String action,
            List<String> reasons,
            @OmitEmpty Json before,
            @OmitEmpty Json after) {}

    /**
     * A warning with its stable code.
     *
     * @param app the app or pod that it is about; may be empty
     * @param subject the host, dependency or field, if its code has one
     */
    public record CodedWarning(String code, String message, String app, String subject) {
        /** Returns whether it has this code. */
        public boolean is(WarningCode wanted) {
            return code.equals(wanted.text());
        }
    }
}
