package io.slipway.universe.controller;

import io.slipway.universe.discovery.TaskSettings;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The settings of a controller, from its environment.
 *
 * @param service its name at the front door and the folder of its secrets ({@code JENKINS_SERVICE})
 * @param kind the type of the war ({@code JENKINS_KIND})
 * @param host the address to listen on ({@code HOST})
 * @param httpPort the port for HTTP ({@code PORT_HTTP})
 * @param agentPort for agents that connect by TCP ({@code PORT_AGENTS}); 0 for none
 * @param admin the administrator's name ({@code JENKINS_ADMIN})
 * @param heapMb heap of its JVM ({@code JENKINS_HEAP_MB})
 * @param jvmOptions further options of its JVM ({@code JENKINS_JVM_OPTIONS})
 * @param plugins plugins to install ({@code JENKINS_PLUGINS}), as {@code name:version}
 * @param pinnedPlugins when to install the {@link PinnedPlugins} ({@code JENKINS_PINNED_PLUGINS})
 * @param pluginSource the source of plugins ({@code JENKINS_PLUGIN_SOURCE}): a URL or a folder
 * @param casc configuration as code, YAML ({@code JENKINS_CASC}); empty for none
 * @param url the URL for users ({@code JENKINS_URL}); empty for that of the front door
 * @param sha256 of the war ({@code JENKINS_WAR_SHA256}); empty if it is not checked
 * @param backup the folder for backups ({@code JENKINS_BACKUP}); empty for no backups
 * @param backupName how the names of its backups begin
 * @param restore a backup for a new home ({@code JENKINS_RESTORE}); empty for none
 * @param repositories that get jobs ({@code JENKINS_REPOSITORIES})
 * @param trust by which their builds get tokens ({@code JENKINS_TRUST})
 */
record ControllerSettings(
        String service,
        Kind kind,
        String host,
        int httpPort,
        int agentPort,
        String admin,
        int heapMb,
        List<String> jvmOptions,
        List<String> plugins,
        String pinnedPlugins,
        String pluginSource,
        String casc,
        String url,
        String sha256,
        String backup,
        String backupName,
        String restore,
        List<Repository> repositories,
        String trust) {

    /** Copies the lists. */
    ControllerSettings {
        jvmOptions = List.copyOf(jvmOptions);
        plugins = List.copyOf(plugins);
    }

    /** @throws io.slipway.runtime.config.ConfigException with all missing and invalid variables */
    static ControllerSettings of(Map<String, String> environment) {
        TaskSettings task = new TaskSettings(environment);
        boolean tcp = task.text("JENKINS_AGENT_TCP", "false").equals("true");
        ControllerSettings settings = new ControllerSettings(
                task.required("JENKINS_SERVICE"),
                task.text("JENKINS_KIND", "jenkins").equals("hudson") ? Kind.HUDSON : Kind.JENKINS,
                task.required("HOST"),
                task.port("HTTP"),
                tcp ? task.port("AGENTS") : 0,
                task.text("JENKINS_ADMIN", "admin"),
                task.number("JENKINS_HEAP_MB", 512, 128, 1 << 20),
                words(task.text("JENKINS_JVM_OPTIONS", "")),
                words(task.text("JENKINS_PLUGINS", "").replace(',', ' ')),
                task.text("JENKINS_PINNED_PLUGINS", "never"),
                task.text("JENKINS_PLUGIN_SOURCE", ""),
                task.text("JENKINS_CASC", ""),
                task.text("JENKINS_URL", ""),
                task.text("JENKINS_WAR_SHA256", ""),
                task.text("JENKINS_BACKUP", ""),
                HomeBackup.ownName(environment, task.text("JENKINS_SERVICE", "")),
                task.text("JENKINS_RESTORE", ""),
                words(task.text("JENKINS_REPOSITORIES", "")).stream()
                        .map(Repository::parse)
                        .toList(),
                task.text("JENKINS_TRUST", ""));
        task.throwIfAny();
        return settings;
    }

    private static List<String> words(String text) {
        return Arrays.stream(text.split("\\s+")).filter(word -> !word.isEmpty()).toList();
    }

    /** The prefix of its paths, the same as at the front door. */
    String prefix() {
        return "/service/" + service;
    }
}
