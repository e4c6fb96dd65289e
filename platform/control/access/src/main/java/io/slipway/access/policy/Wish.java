package io.slipway.access.policy;

import io.slipway.marathonapi.PathId;
import java.util.List;
import java.util.stream.Collectors;

/** A power that a workload asks for, and the field with which it does. */
public record Wish(String field, Permit permit) {
    /** The command with which an admin allows these for a path. */
    public static String command(PathId path, List<Wish> wishes) {
        return "slipway policy allow " + path + " "
                + wishes.stream().map(wish -> wish.permit.quoted()).distinct().collect(Collectors.joining(" "));
    }

    /** Tells a user that they are refused, and ends with the {@link #command}. */
    public static String refusal(PathId path, List<Wish> wishes) {
        return "the policy of " + path + " refuses "
                + wishes.stream().map(Wish::toString).collect(Collectors.joining("; "))
                + ". An admin allows that with: " + command(path, wishes);
    }

    @Override
    public String toString() {
        return field + ", which wants " + permit.wish();
    }
}
