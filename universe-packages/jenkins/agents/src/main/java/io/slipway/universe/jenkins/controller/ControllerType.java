package io.slipway.universe.jenkins.controller;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.Headers;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The types of controllers and their differences. */
public enum ControllerType {
    /** Jenkins 2. */
    JENKINS("agent.jar", "jenkins-agent.jnlp") {
        @Override
        void launcher(ObjectNode launcher, boolean webSocket) {
            launcher.put("$class", "hudson.slaves.JNLPLauncher");
            launcher.put("webSocket", webSocket);
            launcher.putObject("workDirSettings")
                    .put("disabled", false)
                    .put("workDirPath", "")
                    .put("internalDir", "remoting")
                    .put("failIfWorkDirIsMissing", false);
        }

        @Override
        String credential(String descriptor) {
            Matcher matcher = ARGUMENT.matcher(descriptor);
            if (!matcher.find()) {
                throw new ControllerException("the description of the node has no secret: the pool's user needs the"
                        + " permission Agent/Connect");
            }
            return matcher.group(1).strip() + "\n";
        }

        @Override
        List<String> arguments(URI controller, String node, boolean webSocket) {
            List<String> common = List.of(
                    "-url",
                    withSlash(controller),
                    "-name",
                    node,
                    "-secret",
                    "@" + CREDENTIAL_FILE,
                    "-workDir",
                    WORK_FOLDER);
            return webSocket
                    ? Stream.concat(common.stream(), Stream.of("-webSocket")).toList()
                    : common;
        }

        @Override
        String jdk(String version) {
            Matcher matcher = VERSION.matcher(version);
            return matcher.matches() && Integer.parseInt(matcher.group(1)) < JAVA_21_SINCE ? "17-" : "21-";
        }
    },

    /** Hudson 3: agents read the whole description; it supports no WebSocket. */
    HUDSON("slave.jar", "slave-agent.jnlp") {
        @Override
        void launcher(ObjectNode launcher, boolean webSocket) {
            // the class alone
        }

        @Override
        String credential(String descriptor) {
            return descriptor;
        }

        @Override
        List<String> arguments(URI controller, String node, boolean webSocket) {
            return List.of("-jnlpUrl", "file://" + CREDENTIAL_FILE);
        }

        @Override
        List<String> javaOptions() {
            return OPENS;
        }

        /** Its agents set a security manager, which Java supports up to version 23. */
        @Override
        String jdk(String version) {
            return "17-23";
        }
    };

    /** Placeholder in arguments for the file with the credential, which is deleted before the agent starts. */
    public static final String CREDENTIAL_FILE = "/dev/fd/3";

    /** The folder for an agent's files, relative to its sandbox. */
    static final String WORK_FOLDER = "work";

    private static final Pattern VERSION = Pattern.compile("2\\.(\\d{1,6}).*");

    /** Agents need Java 21 since Jenkins 2.545, and so since the LTS release 2.555. */
    private static final int JAVA_21_SINCE = 545;

    private static final Pattern ARGUMENT = Pattern.compile("<argument>([0-9a-fA-F]{16,})</argument>");

    /** JDK internals that old versions of remoting need. */
    private static final List<String> OPENS = Stream.of(
                    "java.base/java.lang",
                    "java.base/java.lang.reflect",
                    "java.base/java.lang.invoke",
                    "java.base/java.util",
                    "java.base/java.util.concurrent",
                    "java.base/java.util.concurrent.atomic",
                    "java.base/java.io",
                    "java.base/java.net",
                    "java.base/java.text",
                    "java.base/java.nio",
                    "java.base/java.security",
                    "java.base/sun.nio.ch",
                    "java.desktop/java.awt",
                    "java.desktop/java.awt.font",
                    "java.desktop/java.beans")
            .map(opened -> "--add-opens=" + opened + "=ALL-UNNAMED")
            .collect(Collectors.collectingAndThen(Collectors.toList(), options -> {
                options.add("-Djava.security.manager=allow");
                return List.copyOf(options);
            }));

    private final String jar;
    private final String descriptor;

    ControllerType(String jar, String descriptor) {
        this.jar = jar;
        this.descriptor = descriptor;
    }

    /** Detects the type by the headers of a response; empty if there are none. */
    static Optional<ControllerType> of(Headers headers) {
        if (headers.first("X-Jenkins").isPresent()) {
            return Optional.of(JENKINS);
        }
        return headers.first("X-Hudson").isPresent() ? Optional.of(HUDSON) : Optional.empty();
    }

    /** The file name of the agent's program. */
    public String jar() {
        return jar;
    }

    /** The path of the agent's program. */
    String jarPath() {
        return "/jnlpJars/" + jar;
    }

    /** The path of the description of a node for its agent. */
    String descriptorPath(String node) {
        return "/computer/" + node + "/" + descriptor;
    }

    /** Adds how the node's agent connects. */
    abstract void launcher(ObjectNode launcher, boolean webSocket);

    /** Reads an agent's credential from the description of its node: the content of file descriptor 3. */
    abstract String credential(String descriptor);

    /** The arguments of the agent's program. */
    abstract List<String> arguments(URI controller, String node, boolean webSocket);

    /** Options that the agent's JVM needs. */
    List<String> javaOptions() {
        return List.of();
    }

    /**
     * The Java versions that agents support, such as {@code 21-}.
     *
     * @param version of the controller, such as {@code 2.555.1}; empty if unknown
     */
    abstract String jdk(String version);

    private static String withSlash(URI controller) {
        String text = controller.toString();
        return text.endsWith("/") ? text : text + "/";
    }
}
