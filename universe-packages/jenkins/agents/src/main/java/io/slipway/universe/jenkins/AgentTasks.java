package io.slipway.universe.jenkins;

import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import io.slipway.runtime.text.ShellQuote;
import io.slipway.universe.framework.PendingTask;
import io.slipway.universe.framework.Size;
import io.slipway.universe.jenkins.controller.AgentProgram;
import io.slipway.universe.jenkins.controller.ControllerType;
import io.slipway.universe.jenkins.http.GuardJar;
import io.slipway.universe.jenkins.pool.PendingAgent;
import io.slipway.universe.jenkins.pool.Template;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Creates the tasks of build agents. The cluster's agent fetches the controller's own agent program and its credential,
 * so machines only need Java. The credential is read from an open file that is already deleted, so no command line,
 * variable or file of the task shows it.
 *
 * @param frontDoor the address of the front door, for the tasks
 * @param pool the address of the pool's own API
 * @param prefix what the ids of the tasks have before the names of the agents
 */
record AgentTasks(String frontDoor, String pool, String prefix) {
    private static final String CREDENTIAL = ".credential";
    private static final String LOGIN = ".docker/config.json";
    private static final String SANDBOX_IN_IMAGE = "/mnt/mesos/sandbox";

    /** An image has its own working folder. Builds must not see the login that has pulled it. */
    private static final String ENTER_SANDBOX = "cd \"$MESOS_SANDBOX\" && rm -f " + LOGIN + " || exit 1\n";

    private static final String GUARD = "guard.jar";
    private static final long HEAP_MIN_MB = 64;
    private static final long HEAP_MAX_MB = 512;

    /**
     * The task of an agent.
     *
     * @param pendingAgent the agent; its template must have Java versions
     * @param ticket the one-time ticket for its credential
     * @param slot the number of its cache volume
     */
    TaskInfo task(
            PendingAgent pendingAgent,
            Offer offer,
            Resources resources,
            AgentProgram program,
            String ticket,
            int slot) {
        Template template = pendingAgent.template();
        Template.Setup setup = template.setup();
        List<CommandInfo.Uri> uris = new ArrayList<>();
        uris.add(new CommandInfo.Uri(program.address(), false, false, true, program.jar(), null));
        String self = pool + "/v1/agents/" + pendingAgent.name();
        uris.add(new CommandInfo.Uri(self + "/credential?ticket=" + ticket, false, false, false, CREDENTIAL, null));
        if (template.oneShot()) {
            uris.add(new CommandInfo.Uri(pool + GuardJar.PATH, false, false, false, GUARD, null));
        }
        for (String tool : setup.tools()) {
            String file = tool.replaceFirst("[?#].*", "").replaceFirst(".*/", "");
            uris.add(new CommandInfo.Uri(tool, false, true, true, "tools/" + file, null));
        }
        login(setup).ifPresent(uris::add);
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("SLIPWAY_URL", frontDoor);
        environment.put("JENKINS_AGENT_TEMPLATE", template.name());
        if (!setup.image().isEmpty()) {
            environment.put("HOME", SANDBOX_IN_IMAGE);
        }
        environment.putAll(setup.env());
        List<PersistentVolume> volumes = setup.cacheMb() == 0
                ? List.of()
                : List.of(new PersistentVolume(template.name() + "-cache-" + slot, "cache", setup.cacheMb()));
        return new TaskInfo(
                pendingAgent.name(),
                new TaskId(prefix + pendingAgent.name()),
                offer.agentId(),
                resources,
                new CommandInfo(
                        uris,
                        environment,
                        true,
                        (setup.image().isEmpty() ? "" : ENTER_SANDBOX) + start(template, program, self),
                        List.of(),
                        null),
                volumes,
                null,
                null,
                null,
                labels(pendingAgent),
                offer.role(),
                container(setup),
                null);
    }

    /** On the network of the host, with the user of the image. */
    private static @Nullable ContainerInfo container(Template.Setup setup) {
        return setup.image().isEmpty()
                ? null
                : new ContainerInfo(
                        ContainerInfo.Type.DOCKER,
                        setup.image(),
                        false,
                        false,
                        List.of(),
                        null,
                        List.of(),
                        List.of(),
                        null);
    }

    /** The logins of the Docker client in {@code DOCKER_CONFIG}, put where the cluster's agent looks for them. */
    private static Optional<CommandInfo.Uri> login(Template.Setup setup) {
        return Optional.ofNullable(setup.env().get("DOCKER_CONFIG"))
                .filter(folder -> !setup.image().isEmpty() && folder.startsWith("/"))
                .map(folder -> new CommandInfo.Uri(folder + "/config.json", false, false, false, LOGIN, null));
    }

    /** What an agent needs of the machine that it is launched on. */
    static PendingTask pending(PendingAgent agent) {
        Template.Size size = agent.template().size();
        Template.Setup setup = agent.template().setup();
        return new PendingTask(
                agent.name(),
                new Size(size.cpus(), size.memMb(), size.diskMb() + setup.cacheMb()),
                setup.required(),
                setup.image().isEmpty() ? setup.jdk() : null, // an image has its own Java
                agent.workload(),
                agent.template().sharing());
    }

    private static Map<String, String> labels(PendingAgent pendingAgent) {
        Template.Setup setup = pendingAgent.template().setup();
        Map<String, String> labels = new LinkedHashMap<>();
        if (setup.image().isEmpty()) { // an image has its own Java
            labels.put(TaskInfo.JDK_LABEL, setup.jdk());
        }
        if (setup.buildImages()) {
            labels.put(TaskInfo.BUILD_IMAGES_LABEL, "true");
        }
        labels.put(TaskInfo.DOOR_LABEL, "agent");
        labels.put(TaskInfo.BUILD_AGENT_LABEL, pendingAgent.controller());
        labels.put("JENKINS_TEMPLATE", pendingAgent.template().name());
        return labels;
    }

    private static String start(Template template, AgentProgram program, String self) {
        long heap = Math.min(HEAP_MAX_MB, Math.max(HEAP_MIN_MB, template.size().memMb() / 4));
        List<String> java = new ArrayList<>(List.of("-Xmx" + heap + "m", "-XX:+UseSerialGC", "-Xshare:auto"));
        if (template.oneShot()) {
            java.add("-javaagent:" + GUARD + "=" + self + "/begun");
        }
        java.addAll(program.javaOptions());
        String arguments =
                program.arguments().stream().map(AgentTasks::argument).collect(Collectors.joining(" "));
        return String.join(
                "\n",
                "exec 3<" + CREDENTIAL + " || exit 1",
                "rm -f " + CREDENTIAL,
                // After a lost connection the agent restarts itself without this file, so another process keeps it
                // open.
                "(while kill -0 $$; do sleep 30; done) </dev/null >/dev/null 2>&1 &",
                "credential=/proc/$!/fd/3",
                "[ -e \"$credential\" ] || credential=" + ControllerType.CREDENTIAL_FILE,
                "mkdir -p work",
                "for bin in \"$PWD\"/tools/bin \"$PWD\"/tools/*/bin; do",
                "  if [ -d \"$bin\" ]; then PATH=\"$bin:$PATH\"; fi",
                "done",
                "if [ -d cache ]; then SLIPWAY_CACHE=\"$PWD/cache\"; export SLIPWAY_CACHE; fi",
                "export PATH",
                "exec \"${JAVA_HOME:+$JAVA_HOME/bin/}java\" " + String.join(" ", java) + " "
                        + template.setup().jvmOptions() + " -jar " + ShellQuote.ifNeeded(program.jar())
                        + " " + arguments);
    }

    private static String argument(String text) {
        return text.contains(ControllerType.CREDENTIAL_FILE)
                ? "\"" + text.replace(ControllerType.CREDENTIAL_FILE, "$credential") + "\""
                : ShellQuote.ifNeeded(text);
    }
}
