package io.slipway.marathonapi;

import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.List;
import java.util.regex.Pattern;

/** Rules for the files that are fetched before a task starts. */
final class FetchRules {
    private static final Pattern SHA256 = Pattern.compile("[0-9a-fA-F]{64}");

    private FetchRules() {}

    /** @param path of the list of files */
    static void check(String path, List<Fetch> files, List<Violation> violations) {
        for (int i = 0; i < files.size(); i++) {
            check(path + "(" + i + ")", files.get(i), violations);
        }
    }

    private static void check(String path, Fetch file, List<Violation> violations) {
        String problem = FetchUris.problem(file.uri());
        if (problem != null) {
            violations.add(new Violation(path + "/uri", problem));
        }
        String sha256 = file.sha256();
        if (sha256 != null && !SHA256.matcher(sha256).matches()) {
            violations.add(new Violation(
                    path + "/sha256", "must have 64 hexadecimal digits, but has " + sha256.length() + " characters"));
        }
        String destination = file.destPath();
        if (destination != null && !staysInside(destination)) {
            violations.add(new Violation(path + "/destPath", "'" + destination + "' must lie inside the sandbox"));
        }
    }

    private static boolean staysInside(String path) {
        return !path.isEmpty()
                && !path.startsWith("/")
                && !List.of(path.split("/")).contains("..");
    }
}
