package io.slipway.installer.inventory;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys of DC/OS's {@code config.yaml} that {@link Key} does not have: some are converted to settings, others are
 * accepted without effect. Pure.
 */
final class DcosKeys {
    private static final Pattern SPAN = Pattern.compile("([1-9][0-9]{0,6})(weeks|days|hrs|mins|secs|ms)");

    /**
     * Keys that have no effect.
     *
     * @param why the reason, as a sentence without a period
     * @param keys their names; a star at the end matches any suffix
     */
    record Idle(String why, List<String> keys) {
        boolean has(String name) {
            return keys.stream()
                    .anyMatch(key ->
                            key.endsWith("*") ? name.startsWith(key.substring(0, key.length() - 1)) : name.equals(key));
        }
    }

    /** In the order of the documentation. */
    static final List<Idle> IDLE = List.of(
            new Idle("hosts are installed by SSH, without a bootstrap machine", List.of("bootstrap_url")),
            new Idle(
                    "the masters are set by `masters`, and keep their log themselves, without ZooKeeper",
                    List.of(
                            "master_discovery",
                            "num_masters",
                            "exhibitor_*",
                            "aws_access_key_id",
                            "aws_secret_access_key",
                            "aws_region",
                            "s3_bucket",
                            "s3_prefix")),
            new Idle(
                    "clouds and virtual machines are installed like any other host",
                    List.of("platform", "aws_template_*")),
            new Idle(
                    "see dns, and the settings of masters and agents that begin with dns",
                    List.of(
                            "dns_search",
                            "dns_forward_zones",
                            "dns_bind_ip_blacklist",
                            "master_dns_bindall",
                            "mesos_dns_*")),
            new Idle(
                    "each host has one IPv4 address",
                    List.of(
                            "ip_detect_public_filename",
                            "ip6_detect_filename",
                            "enable_ipv6",
                            "enable_mesos_ipv6_discovery")),
            new Idle(
                    "give each host its `zone`; instances spread over zones",
                    List.of("fault_domain_detect_filename", "fault_domain_enabled")),
            new Idle(
                    "see the keys that begin with `network`; virtual IPs need no settings",
                    List.of(
                            "enable_lb",
                            "dcos_overlay_*",
                            "dcos_ucr_default_bridge_subnet",
                            "dcos_l4lb_*",
                            "calico_*",
                            "mesos_cni_root_dir_persist")),
            new Idle(
                    "`tls-and-login` enables the login; the cluster manages its own users",
                    List.of("oauth_*", "auth_cookie_secure_flag", "superuser_password_hash", "security")),
            new Idle(
                    "the installer creates the cluster's certificate authorities; the certificate for users is"
                            + " `tls-certificate`",
                    List.of("ca_certificate_*")),
            new Idle("no licence is needed", List.of("license_key_contents", "customer_key")),
            new Idle("no telemetry is sent", List.of("telemetry_enabled", "ui_tracking", "intercom_enabled")),
            new Idle("the web interface of DC/OS is not included", List.of("ui_update_enabled", "ui_banner*")),
            new Idle(
                    "the API port only supports TLS 1.2 and 1.3, and sets its headers itself",
                    List.of("adminrouter_*")),
            new Idle(
                    "preflight and postflight have their own checks, including clocks",
                    List.of("check_time", "custom_checks", "custom_check_bins_dir")),
            new Idle(
                    "agents remove containers and images themselves, and take logins from docker-config",
                    List.of(
                            "docker_remove_delay",
                            "docker_stop_timeout",
                            "enable_docker_gc",
                            "cluster_docker_credentials*",
                            "cluster_docker_registry_url")),
            new Idle("volumes are on the disks of the agents", List.of("rexray_config", "rexray_config_preset")),
            new Idle(
                    "agents offer the GPUs in their `resources` to frameworks that ask for them",
                    List.of(
                            "enable_gpu_isolation",
                            "gpus_are_scarce",
                            "marathon_gpu_scheduling_behavior",
                            "metronome_gpu_scheduling_behavior")),
            new Idle(
                    "the output of tasks is in their sandboxes, in files that are rotated by size",
                    List.of("mesos_container_log_sink", "mesos_log_retention_mb", "mesos_logrotate_file_size_mb")),
            new Idle(
                    "the master and the agent have no such setting; theirs go under `master-settings` and"
                            + " `agent-settings`",
                    List.of(
                            "mesos_max_completed_*",
                            "mesos_recovery_timeout",
                            "mesos_seccomp_*",
                            "enable_mesos_input_plugin",
                            "log_offers",
                            "weights",
                            "marathon_new_group_enforce_role",
                            "marathon_java_args",
                            "metronome_java_args",
                            "cosmos_config")),
            new Idle("the installer's logs are in `.slipway-install/`", List.of("log_directory")));

    /** A key of DC/OS that is converted to an agent setting. */
    enum Setting {
        CAP_CPU("mesos_cgroups_enable_cfs", "cap-cpu", "true or false"),
        SANDBOX_AGE("gc_delay", "sandbox-max-age", "a time span such as 2days");

        private final String dcos;
        private final String setting;
        private final String expected;

        Setting(String dcos, String setting, String expected) {
            this.dcos = dcos;
            this.setting = setting;
            this.expected = expected;
        }

        /** Its name in {@code config.yaml}. */
        String dcos() {
            return dcos;
        }

        /** Its name in {@code agent-settings}. */
        String setting() {
            return setting;
        }

        /** The expected format. */
        String expected() {
            return expected;
        }

        /** The value for the agent; empty if it is not valid. */
        Optional<String> value(String text) {
            return this == CAP_CPU ? Optional.of(text).filter(flag -> flag.matches("true|false")) : span(text);
        }

        static Optional<Setting> named(String name) {
            return List.of(values()).stream()
                    .filter(one -> one.dcos.equals(name))
                    .findFirst();
        }
    }

    private DcosKeys() {}

    /** Why this key has no effect; empty for other keys. */
    static Optional<String> why(String name) {
        return IDLE.stream().filter(idle -> idle.has(name)).map(Idle::why).findFirst();
    }

    private static Optional<String> span(String text) {
        Matcher matcher = SPAN.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        long number = Long.parseLong(matcher.group(1));
        return Optional.of(
                switch (matcher.group(2)) {
                    case "weeks" -> 7 * number + "d";
                    case "days" -> number + "d";
                    case "hrs" -> number + "h";
                    case "mins" -> number + "m";
                    case "secs" -> number + "s";
                    default -> number + "ms";
                });
    }
}
