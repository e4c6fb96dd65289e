package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.runtime.codes.WarningCode;
import java.util.List;

/**
 * What a release changes, as the cluster has computed it at its start or in a dry run.
 *
 * @param json the complete answer
 */
public record ReleasePlan(Json json) {
    /**
     * What happens to one app or pod.
     *
     * @param action {@code create}, {@code restart}, {@code update} if its tasks stay, or {@code none}
     * @param reasons for a restart, as far as the definitions do not show them
     * @param before the complete definition; like {@code after}, it is missing with {@code create} and {@code none}
     */
    public record AppChange(String id, String action, List<String> reasons, Json before, Json after) {}

    /** One for each app and pod. Empty if the request was repeated. */
    public List<AppChange> changes() {
        return json.get("changes").items().stream()
                .map(one -> new AppChange(
                        one.get("id").text(""),
                        one.get("action").text(""),
                        one.get("reasons").texts(),
                        one.get("before"),
                        one.get("after")))
                .toList();
    }

    /** Tags that could not be resolved, and hosts that may not lead to their apps. */
    public List<String> warnings() {
        return json.get("warnings").texts();
    }

    /**
     * A warning with its stable code.
     *
     * @param app the app or pod that it is about; may be empty
     * @param subject the host, dependency or field, if its code has one
     */
    public record CodedWarning(String code, String message, String app, String subject) {
        /** Whether it has this code. */
        public boolean is(WarningCode wanted) {
            return code.equals(wanted.text());
        }
    }

    /** The warnings about the definitions, which the client's listener gets too, and then the {@link #warnings}. */
    public List<CodedWarning> codedWarnings() {
        return json.get("codedWarnings").items().stream()
                .map(one -> new CodedWarning(
                        one.get("code").text(""),
                        one.get("message").text(""),
                        one.get("app").text(""),
                        one.get("subject").text("")))
                .toList();
    }
}
