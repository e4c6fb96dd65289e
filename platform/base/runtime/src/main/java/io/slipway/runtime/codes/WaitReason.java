package io.slipway.runtime.codes;

import java.util.List;

/** One reason for waiting. */
public record WaitReason(WaitCode code, String message) {
    /** The same reason in other words. */
    public WaitReason withMessage(String other) {
        return new WaitReason(code, other);
    }

    /** Gives each sentence this code. */
    public static List<WaitReason> all(WaitCode code, List<String> messages) {
        return messages.stream().map(message -> new WaitReason(code, message)).toList();
    }

    /** The sentences alone. */
    public static List<String> messages(List<WaitReason> reasons) {
        return reasons.stream().map(WaitReason::message).toList();
    }
}
