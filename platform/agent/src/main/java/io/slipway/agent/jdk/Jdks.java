package io.slipway.agent.jdk;

import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Attributes;
import io.slipway.resources.Value;
import io.slipway.runtime.jdk.JavaAdvice;
import io.slipway.runtime.jdk.JavaBuild;
import io.slipway.runtime.jdk.JdkCopy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The JDKs of a machine, newest first; within a major version those with a compiler first.
 *
 * @param all in any order
 */
public record Jdks(List<Jdk> all) {
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    /** Sorts. */
    public Jdks {
        List<Jdk> sorted = new ArrayList<>(all);
        sorted.sort(Comparator.comparingInt(Jdk::major)
                .thenComparing(Jdk::compiler)
                .thenComparing(Jdks::padded)
                .reversed());
        all = List.copyOf(sorted);
    }

    /**
     * The newest JDK in the range of the label {@link TaskInfo#JDK_LABEL}; without a label the newest of all, if there
     * is one.
     *
     * @throws IllegalArgumentException when the label is invalid or no JDK matches; the message is for the task's owner
     */
    public Optional<Jdk> choose(@Nullable String label) {
        if (label == null) {
            return all.stream().findFirst();
        }
        JdkRange range = JdkRange.parse(label);
        Optional<Jdk> fit =
                all.stream().filter(jdk -> range.contains(jdk.major())).findFirst();
        if (fit.isEmpty()) {
            throw new IllegalArgumentException("the task needs a JDK " + range + " (label " + TaskInfo.JDK_LABEL
                    + "); this agent has " + describe() + ". Install one, or set JAVA_HOME for the agent");
        }
        return fit;
    }

    /**
     * The versions of which a task with this label needs one fetched, newest first. Empty if an installed one fits, or
     * if {@link #choose} has to refuse the label.
     */
    public List<Integer> toFetch(@Nullable String label) {
        if (label == null) {
            return List.of();
        }
        try {
            JdkRange range = JdkRange.parse(label);
            return majors().stream().anyMatch(range::contains)
                    ? List.of()
                    : JavaBuild.MAJORS.stream().filter(range::contains).toList();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    /** What gives this machine's agent one of these versions. Blocks. */
    public static String remedy(List<Integer> majors) {
        return "On the agent's machine, " + JavaAdvice.forThisMachine().install(majors)
                + " or set java-source (SLIPWAY_JAVA_SOURCE) to a mirror, and restart the agent";
    }

    /** These attributes and {@link TaskInfo#JDK_FETCH_ATTRIBUTE}, unless the operator has listed the versions. */
    public Attributes withFetchable(Attributes attributes) {
        TreeSet<String> lacking = new TreeSet<>();
        JavaBuild.MAJORS.stream()
                .filter(major -> !majors().contains(major))
                .forEach(major -> lacking.add(major.toString()));
        return lacking.isEmpty() || attributes.values().containsKey(TaskInfo.JDK_ATTRIBUTE)
                ? attributes
                : attributes.with(TaskInfo.JDK_FETCH_ATTRIBUTE, new Value.Items(lacking));
    }

    /** The major versions, for people. */
    public String describe() {
        return all.isEmpty()
                ? "none"
                : String.join(
                        ", ", majors().stream().map(major -> "JDK " + major).toList());
    }

    /** These attributes and, unless they have it, {@link TaskInfo#JDK_ATTRIBUTE} with the major versions. */
    public Attributes describe(Attributes attributes) {
        if (all.isEmpty() || attributes.values().containsKey(TaskInfo.JDK_ATTRIBUTE)) {
            return attributes;
        }
        TreeSet<String> majors = new TreeSet<>();
        majors().forEach(major -> majors.add(Integer.toString(major)));
        return attributes.with(TaskInfo.JDK_ATTRIBUTE, new Value.Items(majors));
    }

    boolean fits(@Nullable String label) {
        return all.stream()
                .anyMatch(jdk -> label == null || JdkRange.parse(label).contains(jdk.major()));
    }

    /** What is in their folders now. Blocks. */
    Map<Path, String> builds() {
        return all.stream().collect(Collectors.toMap(Jdk::home, jdk -> JdkCopy.buildOf(jdk.home())));
    }

    /** So that 17.0.21 sorts after 17.0.9. */
    private static String padded(Jdk jdk) {
        return NUMBER.matcher(jdk.version()).replaceAll(number -> "%9s".formatted(number.group()));
    }

    private TreeSet<Integer> majors() {
        TreeSet<Integer> majors = new TreeSet<>();
        all.forEach(jdk -> majors.add(jdk.major()));
        return majors;
    }
}
