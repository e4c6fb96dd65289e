package io.slipway.universe.jenkins.pool;

import io.slipway.mesosapi.AgentFeature;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.universe.framework.Machine;
import io.slipway.universe.framework.Sharing;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * A template for agents.
 *
 * @param name letters, digits and dashes; part of its agents' names and one of their labels
 * @param labels for the label expressions of builds
 * @param size the resources of one agent
 * @param setup the environment of its agents
 * @param minimum the number of agents that each controller always has
 * @param maximum the maximum number of agents, for all controllers together
 * @param idle after this time without a build an agent is removed
 * @param oneShot whether an agent is removed after its first build
 * @param weight if several templates match a build, the one with the highest weight is used
 * @param executors the number of concurrent builds of one agent
 * @param exclusive whether it only accepts builds with a matching label
 * @param sharing the priority of its agents, and whether they borrow
 */
public record Template(
        String name,
        Set<String> labels,
        Size size,
        Setup setup,
        int minimum,
        int maximum,
        Duration idle,
        boolean oneShot,
        int weight,
        int executors,
        boolean exclusive,
        Sharing sharing) {

    private static final String FOR_PULL_REQUESTS = "--pr";

    /**
     * The resources of one agent.
     *
     * @param cpus CPUs
     * @param memMb MiB
     * @param diskMb MiB; 0 for no reservation
     */
    public record Size(double cpus, long memMb, long diskMb) {
        @Override
        public String toString() {
            return number(cpus) + " CPU, " + memory(memMb) + (diskMb > 0 ? ", " + memory(diskMb) + " of disk" : "");
        }

        private static String number(double value) {
            return value == Math.rint(value) ? Long.toString((long) value) : Double.toString(value);
        }

        /** Formats MiB for messages. */
        public static String memory(long mb) {
            boolean large = mb >= 10 * 1024 || (mb >= 1024 && mb % 512 == 0);
            return large ? number(Math.floor(mb / 102.4) / 10) + " GB" : mb + " MB";
        }
    }

    /**
     * The environment of an agent.
     *
     * @param env variables of the agent and its builds
     * @param cacheMb MiB of the folder {@code cache}, a volume that later agents reuse; 0 for none
     * @param tools URLs of archives that are unpacked in the sandbox; their {@code bin} folders are on the path
     * @param jdk supported Java versions, such as {@code 17-}; empty for those that the controller needs
     * @param jvmOptions further options of the agent's JVM
     * @param image the container image that it runs in; empty for a plain process
     * @param machine attributes that its machine must have
     * @param buildImages whether its builds can use buildah
     */
    public record Setup(
            Map<String, String> env,
            long cacheMb,
            List<String> tools,
            String jdk,
            String jvmOptions,
            String image,
            Map<String, String> machine,
            boolean buildImages) {
        /** The default environment. */
        public static final Setup DEFAULT = new Setup(Map.of(), 0, List.of(), "", "", "", Map.of(), false);

        /** Returns a copy with this container image. */
        public Setup withImage(String newImage) {
            return new Setup(env, cacheMb, tools, jdk, jvmOptions, newImage, machine, buildImages);
        }

        /** Returns a copy that requires these attributes. */
        public Setup withMachine(Map<String, String> newMachine) {
            return new Setup(env, cacheMb, tools, jdk, jvmOptions, image, newMachine, buildImages);
        }

        /** Returns a copy with these Java versions, unless it already has some. */
        Setup withDefaultJdk(String versions) {
            return jdk.isEmpty()
                    ? new Setup(env, cacheMb, tools, versions, jvmOptions, image, machine, buildImages)
                    : this;
        }

        /** Copies the collections. */
        public Setup {
            env = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(env));
            tools = List.copyOf(tools);
            machine = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(machine));
        }

        /** The attributes that its machine must have, with the engine for an image and buildah for building one. */
        public Map<String, String> required() {
            Map<String, String> all = new LinkedHashMap<>(machine);
            if (!image.isEmpty()) {
                all.put(TaskInfo.ENGINE_ATTRIBUTE, "docker");
            }
            if (buildImages) {
                all.put(AgentFeature.BUILD_IMAGES.attribute(), AgentFeature.YES);
            }
            return all;
        }

        /**
         * Whether a machine has the required attributes.
         *
         * @param attributes returns the value of an attribute, such as {@code west} or a list in braces; empty if the
         *     machine lacks it
         */
        public boolean matches(UnaryOperator<String> attributes) {
            return required().entrySet().stream().allMatch(required -> {
                String value = attributes.apply(required.getKey());
                return value.equals(required.getValue())
                        || List.of(value.replaceAll("^\\{|}$", "").split(", *")).contains(required.getValue());
            });
        }

        /** Whether a machine has a supported Java version. */
        public boolean hasJava(Machine host) {
            return !image.isEmpty() || jdk.isEmpty() || host.hasJava(jdk);
        }
    }

    /** Copies the labels, and adds the template's name. */
    public Template {
        Set<String> all = new TreeSet<>(labels);
        all.add(name);
        labels = java.util.Collections.unmodifiableSet(all);
    }

    /**
     * What an agent keeps of its template from its launch on.
     *
     * @param digest of all fields that shape the task or the node; limits, idle time and weight do not
     * @param cpusPerBuild for the cost of its builds
     */
    public record Version(String digest, double cpusPerBuild) {}

    Version version() {
        List<Object> fields = List.of(
                labels,
                size.cpus,
                size.memMb,
                size.diskMb,
                new TreeMap<>(setup.env),
                setup.cacheMb,
                setup.tools,
                setup.jdk,
                setup.jvmOptions,
                setup.image,
                new TreeMap<>(setup.machine),
                oneShot,
                executors,
                exclusive);
        // Agents from before there were priorities keep their digest.
        String shared = sharing.priority() == null && !sharing.revocable()
                ? ""
                : sharing.priority() + " " + sharing.revocable() + " " + sharing.notice();
        String builds = setup.buildImages ? " builds images" : "";
        UUID digest = UUID.nameUUIDFromBytes((fields + shared + builds).getBytes(StandardCharsets.UTF_8));
        return new Version(digest.toString(), size.cpus / executors);
    }

    /** Whether its agents can run builds with this label expression. */
    public boolean matches(LabelExpression required) {
        return required.isAny() ? !exclusive : required.matches(labels);
    }

    /** Returns a copy with these Java versions, unless it already has some. */
    public Template withDefaultJdk(String jdk) {
        return new Template(
                name,
                labels,
                size,
                setup.withDefaultJdk(jdk),
                minimum,
                maximum,
                idle,
                oneShot,
                weight,
                executors,
                exclusive,
                sharing);
    }

    /** Whether it is a {@link #forPullRequests} copy. */
    boolean isForPullRequests() {
        return name.endsWith(FOR_PULL_REQUESTS);
    }

    /**
     * Returns a copy for code that nobody has reviewed. It has its own caches, and each agent runs one build. The
     * masters know its tasks by its name, and give them the user of the team's previews.
     */
    public Template forPullRequests() {
        return new Template(
                name + FOR_PULL_REQUESTS, labels, size, setup, 0, maximum, idle, true, weight, 1, exclusive, sharing);
    }

    /** Returns a copy with other limits. */
    public Template withLimits(int newMinimum, int newMaximum) {
        return new Template(
                name,
                labels,
                size,
                setup,
                newMinimum,
                newMaximum,
                idle,
                oneShot,
                weight,
                executors,
                exclusive,
                sharing);
    }
}
