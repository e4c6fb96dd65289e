package io.slipway.universe.spark.task;

import io.slipway.universe.spark.driver.Submission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the settings that Spark leaves to its launcher or cluster manager, and that have no effect here. */
public final class SubmissionRules {
    static final String EXCLUSION = "[\\w.+*-]+:[\\w.+*-]+";

    /** What to do instead, by the pattern of the names. */
    private static final Map<String, String> IGNORED = Map.of(
            "spark\\.jars\\.(repositories|ivySettings)",
                    "agents fetch packages; add the repository to their ~/.m2/settings.xml, or use --jars",
            "spark\\.(driver|executor)\\.resource\\..+\\.amount",
                    "only CPUs and memory are reserved; choose machines with spark.slipway.executor.attributes",
            "spark\\.kerberos\\.(keytab|principal)",
                    "drivers on the cluster are not logged in to Kerberos; run spark-submit in client mode",
            "spark\\.executor\\.logs\\.rolling\\..+", "agents keep the output of executors; remove the setting",
            "spark\\.mesos\\..+",
                    "Spark 4 has no settings for Mesos; choose machines with spark.slipway.executor.attributes, and the"
                            + " role with the package's option service.role");

    private SubmissionRules() {}

    /** A sentence for each setting without effect. */
    public static List<String> warnings(Submission submission) {
        Map<String, String> properties = new TreeMap<>(submission.properties());
        List<String> warnings = new ArrayList<>();
        IGNORED.forEach((pattern, advice) -> {
            List<String> names = properties.entrySet().stream()
                    .filter(one -> !one.getValue().isBlank() && !one.getValue().equals("0"))
                    .map(Map.Entry::getKey)
                    .filter(name -> name.matches(pattern))
                    .toList();
            if (!names.isEmpty()) {
                warnings.add("the cluster ignores " + String.join(", ", names) + ": " + advice);
            }
        });
        for (String excluded : DriverFiles.addresses(properties.getOrDefault("spark.jars.excludes", ""))) {
            if (!excluded.matches(EXCLUSION)) {
                warnings.add("the cluster ignores '" + excluded + "' in spark.jars.excludes: expected group:artifact");
            }
        }
        return warnings.stream().sorted().toList();
    }

    /** @throws IllegalArgumentException with all files that would replace each other */
    static void check(Submission submission) {
        Map<String, String> properties = submission.properties();
        List<String> problems = new ArrayList<>();
        for (String list : List.of("spark.jars", "spark.submit.pyFiles")) {
            Map<String, String> byName = new HashMap<>();
            for (String address : DriverFiles.fetched(submission.resource(), properties.getOrDefault(list, ""))) {
                String other = byName.put(DriverFiles.name(address), address);
                if (other != null) {
                    problems.add(other + " and " + address + " have the same file name; rename one of them");
                }
            }
        }
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(String.join(". ", problems));
        }
    }
}
