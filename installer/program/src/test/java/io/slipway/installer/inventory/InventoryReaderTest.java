package io.slipway.installer.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InventoryReaderTest {
    private static List<String> problems(String text) {
        return InventoryReader.read(text).problems().stream()
                .map(problem -> problem.line() + ": " + problem.message())
                .toList();
    }

    private static Inventory inventory(String text) {
        InventoryReader.Reading reading = InventoryReader.read(text);
        assertThat(reading.problems()).isEmpty();
        return reading.inventory().orElseThrow();
    }

    @Test
    void readsAClusterYaml() {
        Inventory inventory = inventory("""
            cluster-name: plant
            masters: [10.0.0.1, 10.0.0.2, 10.0.0.3]
            agents:
              - 10.0.0.3
              - {address: a1.example, ssh-user: core, ssh-port: 2222, attributes: {rack: a}, resources: "cpus:2"}
            public-agents: [10.0.0.9]
            ssh-user: admin
            command-timeout: 2m
            agent-settings: {cap-cpu: true}
            no-proxy: [.example]
            http-proxy: http://proxy.example:3128
            ip-detect: |
              hostname -I
            """);
        assertThat(inventory.clusterName()).isEqualTo("plant");
        assertThat(inventory.masters()).hasSize(3);
        assertThat(inventory.agents())
                .extracting(HostSpec::address)
                .containsExactly("10.0.0.3", "a1.example", "10.0.0.9");
        assertThat(inventory.hosts().get(2).roles()).containsExactlyInAnyOrder(Role.MASTER, Role.AGENT);
        HostSpec a1 = inventory.hosts().get(3);
        assertThat(a1.sshUser()).contains("core");
        assertThat(a1.sshPort()).hasValue(2222);
        assertThat(a1.attributes()).isEqualTo(Map.of("rack", "a"));
        assertThat(a1.resources()).contains("cpus:2");
        assertThat(inventory.ssh().commandTimeout()).isEqualTo(Duration.ofMinutes(2));
        assertThat(inventory.agentSettings()).isEqualTo(Map.of("cap-cpu", "true"));
        assertThat(inventory.proxy().none()).containsExactly(".example");
        assertThat(inventory.ipDetect()).contains("hostname -I\n");
        assertThat(inventory.ports()).isEqualTo(Ports.DEFAULTS);
    }

    @Test
    void readsAConfigYamlOfDcos() {
        InventoryReader.Reading reading = InventoryReader.read("""
            bootstrap_url: http://192.0.2.10:80
            cluster_name: example
            exhibitor_storage_backend: static
            master_discovery: static
            master_list: [192.0.2.20]
            agent_list:
            - 192.0.2.21
            public_agent_list:
            - 192.0.2.22
            resolvers: [192.0.2.53]
            ssh_user: centos
            ssh_port: '2222'
            ssh_key_path: genconf/ssh_key
            process_timeout: 120
            oauth_enabled: 'false'
            telemetry_enabled: 'false'
            """);
        assertThat(reading.problems()).isEmpty();
        Inventory inventory = reading.inventory().orElseThrow();
        assertThat(inventory.hosts()).hasSize(3);
        assertThat(inventory.ssh().user()).isEqualTo("centos");
        assertThat(inventory.ssh().port()).isEqualTo(2222);
        assertThat(inventory.ssh().key()).contains("genconf/ssh_key");
        assertThat(inventory.ssh().commandTimeout()).isEqualTo(Duration.ofMinutes(2));
        assertThat(reading.notes()).extracting(Problem::line).containsExactly(1, 3, 4, 15, 16);
    }

    @Test
    void acceptsEveryKeyOfDcos() {
        List<String> idle = List.of(("bootstrap_url exhibitor_storage_backend exhibitor_zk_hosts exhibitor_zk_path"
                        + " aws_access_key_id aws_secret_access_key aws_region s3_bucket s3_prefix"
                        + " exhibitor_explicit_keys exhibitor_azure_account_name exhibitor_azure_account_key"
                        + " exhibitor_azure_prefix exhibitor_admin_password exhibitor_address num_masters platform"
                        + " dns_search dns_forward_zones dns_bind_ip_blacklist master_dns_bindall"
                        + " mesos_dns_set_truncate_bit mesos_dns_ip_sources log_directory ip_detect_public_filename"
                        + " ip6_detect_filename fault_domain_detect_filename fault_domain_enabled oauth_enabled"
                        + " oauth_issuer_url oauth_auth_redirector oauth_client_id oauth_auth_host"
                        + " auth_cookie_secure_flag telemetry_enabled check_time enable_lb enable_ipv6"
                        + " docker_remove_delay docker_stop_timeout enable_docker_gc"
                        + " mesos_max_completed_tasks_per_framework mesos_max_completed_frameworks"
                        + " mesos_recovery_timeout mesos_container_log_sink mesos_log_retention_mb"
                        + " mesos_logrotate_file_size_mb mesos_seccomp_enabled mesos_seccomp_profile_name log_offers"
                        + " ui_tracking ui_update_enabled intercom_enabled ui_banner ui_banner_header_title"
                        + " mesos_cni_root_dir_persist enable_mesos_input_plugin enable_mesos_ipv6_discovery weights"
                        + " adminrouter_tls_1_0_enabled adminrouter_tls_1_1_enabled adminrouter_tls_1_2_enabled"
                        + " adminrouter_tls_cipher_suite adminrouter_x_frame_options dcos_overlay_enable"
                        + " dcos_overlay_mtu dcos_overlay_config_attempts dcos_overlay_network"
                        + " dcos_ucr_default_bridge_subnet dcos_l4lb_min_named_ip dcos_l4lb_max_named_ip"
                        + " dcos_l4lb_enable_ipv6 calico_enabled calico_network_cidr calico_vxlan_enabled"
                        + " calico_vxlan_port calico_vxlan_vni calico_ipinip_mtu calico_veth_mtu calico_vxlan_mtu"
                        + " rexray_config rexray_config_preset cluster_docker_credentials"
                        + " cluster_docker_credentials_enabled cluster_docker_credentials_dcos_owned"
                        + " cluster_docker_credentials_write_to_etc cluster_docker_credentials_path"
                        + " cluster_docker_registry_url enable_gpu_isolation gpus_are_scarce"
                        + " marathon_gpu_scheduling_behavior metronome_gpu_scheduling_behavior"
                        + " marathon_new_group_enforce_role marathon_java_args metronome_java_args custom_checks"
                        + " custom_check_bins_dir cosmos_config superuser_password_hash security"
                        + " license_key_contents customer_key ca_certificate_path ca_certificate_key_path"
                        + " aws_template_storage_bucket aws_template_upload")
                .split(" "));
        InventoryReader.Reading reading = InventoryReader.read(
                "master_list: [192.0.2.20]\n" + String.join(": x\n", idle) + ": x\n" + "agent_list: [192.0.2.21]\n");
        assertThat(reading.problems()).isEmpty();
        assertThat(reading.notes())
                .hasSize(idle.size())
                .allSatisfy(note -> assertThat(note.message()).matches("[a-z0-9_]+ has no effect: .{10,}"));
    }

    @Test
    void convertsKeysOfDcosToAgentSettings() {
        assertThat(inventory("masters: [10.0.0.1]\nmesos_cgroups_enable_cfs: 'true'\ngc_delay: 2days")
                        .agentSettings())
                .isEqualTo(Map.of("cap-cpu", "true", "sandbox-max-age", "2d"));
        assertThat(inventory("masters: [10.0.0.1]\ngc_delay: 1weeks\nagent-settings: {sandbox-max-age: 3h}")
                        .agentSettings())
                .isEqualTo(Map.of("sandbox-max-age", "3h"));
        assertThat(problems("masters: [10.0.0.1]\ngc_delay: soon"))
                .containsExactly("2: gc_delay is 'soon'; expected a time span such as 2days");
    }

    @Test
    void usesAProxyByDefault() {
        String named = "masters: [10.0.0.1]\nhttp_proxy: http://proxy.example:3128\n";
        assertThat(inventory(named).proxy().http()).isEqualTo("http://proxy.example:3128");
        assertThat(inventory(named + "use_proxy: 'true'").proxy().isSet()).isTrue();
        assertThat(inventory(named + "use_proxy: TRUE").proxy().isSet()).isTrue();
        assertThat(inventory(named + "use_proxy: 'false'").proxy()).isEqualTo(Proxy.NONE);
        assertThat(problems("masters: [10.0.0.1]\nuse_proxy: 'true'"))
                .singleElement()
                .asString()
                .contains("there is no proxy", "http-proxy");
    }

    @Test
    void refusesIpv6AddressesOfHosts() {
        assertThat(problems("masters: ['fd00::1']\nagents: [{address: '::1'}]"))
                .hasSize(2)
                .anySatisfy(one -> assertThat(one).contains("masters is 'fd00::1', an IPv6 address", "IPv4"))
                .anySatisfy(one -> assertThat(one).contains("agents.address is '::1', an IPv6 address"));
        assertThat(inventory("masters: [10.0.0.1]\nresolvers: ['fd00::53']").resolvers())
                .containsExactly("fd00::53");
    }

    @Test
    void requiresOneIpDetectScript() {
        assertThat(problems("masters: [10.0.0.1]\nip-detect: hostname -I\nip_detect_filename: genconf/ip-detect"))
                .containsExactly("3: ip-detect and ip-detect-file are both set; remove one");
    }

    @Test
    void reportsAllProblemsWithTheirLines() {
        assertThat(problems("""
            masters: [10.0.0.1, 10.0.0.300]
            agents:
              - 10.0.0.4
              - 10.0.0.4
              - {adress: 10.0.0.5}
            public-agents: 10.0.0.4
            ssh_usr: x
            ssh-port: abc
            log-port: 7070
            agent_list: [10.0.0.7]
            tls-key: key.pem
            parallel: 5
            parallel: 6
            master_discovery: master_http_loadbalancer
            """))
                .containsExactly(
                        "1: masters is '10.0.0.300'; expected the name or address of a host such as 10.0.0.1",
                        "4: host 10.0.0.4 is in agents twice, first in line 3; remove one",
                        "5: a host has no 'adress'; did you mean address?",
                        "5: a host of agents has no address; expected the name or address of a host such as 10.0.0.1",
                        "6: host 10.0.0.4 is both an agent and a public agent (line 3); expected only one",
                        "7: there is no key 'ssh_usr'; did you mean ssh_user?",
                        "8: ssh-port is 'abc'; expected a whole number from 1 to 65535",
                        "9: front-door-port and log-port are both 7070; expected different ports",
                        "10: agent_list has the same meaning as agents in line 2; remove one",
                        "11: tls-certificate and tls-key have to be set together",
                        "13: 'parallel' is also given in line 12; remove one",
                        "14: master_discovery is 'master_http_loadbalancer'; expected static, with master_list");
    }

    @Test
    void requiresAnOddNumberOfMasters() {
        assertThat(problems("agents: [10.0.0.4]")).singleElement().asString().contains("there are no masters");
        assertThat(problems("masters: [a, b]")).singleElement().asString().startsWith("1: there are 2 masters");
        assertThat(problems("masters: [a, A, b]")).singleElement().asString().contains("a and A are the same host");
    }

    @Test
    void reportsTheLineOfAYamlError() {
        assertThat(problems("masters: [10.0.0.1\nagents: x"))
                .singleElement()
                .asString()
                .contains("invalid YAML");
        assertThat(problems("- a\n- b"))
                .anySatisfy(problem -> assertThat(problem).contains("the file is not a map"));
    }

    @Test
    void readsTheTemplate() {
        ClusterYamlTemplate.Answers answers = new ClusterYamlTemplate.Answers(
                "one", List.of("10.0.0.1"), List.of(), List.of("10.0.0.2"), "admin", "~/.ssh/id_rsa");
        Inventory inventory = inventory(ClusterYamlTemplate.file(answers));
        assertThat(inventory.hosts()).hasSize(2);
        assertThat(inventory.ssh().key()).contains("~/.ssh/id_rsa");
        inventory(ClusterYamlTemplate.file(ClusterYamlTemplate.Answers.examples()));
    }

    @Test
    void tlsAndLoginAreEnabledByDefault() {
        assertThat(inventory("masters: [10.0.0.1]").tlsAndLogin()).isEmpty();
        assertThat(inventory("masters: [10.0.0.1]\ntls-and-login: false").tlsAndLogin())
                .contains(false);
        assertThat(problems("masters: [10.0.0.1]\ntls-and-login: maybe"))
                .singleElement()
                .asString()
                .contains("tls-and-login", "maybe", "true or false");
    }

    @Test
    void refusesSettingsThatTheInstallerManages() {
        assertThat(problems("masters: [10.0.0.1]\nmaster-settings: {auth: false, ping-interval: 10s}"))
                .containsExactly("2: master-settings: auth is managed by the installer; remove it");
        assertThat(problems("masters: [10.0.0.1]\nmaster-settings: {port: 8080}"))
                .singleElement()
                .asString()
                .contains("set front-door-port instead");
        assertThat(problems("masters: [10.0.0.1]\nadmin-user: slipway-installer"))
                .singleElement()
                .asString()
                .contains("admin-user");
    }

    /** A daemon does not start with any of these settings. */
    @Test
    void refusesSettingsThatDaemonsWouldRefuse() {
        assertThat(problems("""
            masters: [10.0.0.1]
            agents:
              - {address: 10.0.0.2, attributes: {rack: Köln, zone: b}}
              - {address: 10.0.0.3, resources: 'cpus:4; mem:8GB'}
            master-settings:
              ping-intervall: 10s
              ping-interval: 10
            agent-settings: {sandbox-max-agee: 3d, cap-cpu: yes}
            """))
                .satisfiesExactly(
                        one -> assertThat(one)
                                .startsWith("3: attributes.rack is 'Köln'; expected")
                                .contains("letters, digits and _/.-"),
                        one -> assertThat(one)
                                .startsWith("4: resources is 'cpus:4; mem:8GB'; expected such as cpus:4;mem:8192"),
                        one -> assertThat(one)
                                .isEqualTo("6: master-settings: there is no setting 'ping-intervall'; did you mean"
                                        + " ping-interval?"),
                        one -> assertThat(one)
                                .isEqualTo("7: master-settings: ping-interval is '10'; expected a time span up to 30s"
                                        + " such as 15s"),
                        one -> assertThat(one).contains("8: agent-settings", "did you mean sandbox-max-age?"),
                        one -> assertThat(one).endsWith("cap-cpu is 'yes'; expected true or false"));
    }

    /** Each problem is reported once, with its line and the expected value. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "masters: [198.18.77.12-13] | 1: | ranges are not supported: list every host",
                "masters: ['198.18.77.[1-3]'] | 1: | ranges are not supported: list every host",
                "masters: 198.18.77.0/30 | 1: | ranges are not supported: list every host",
                "masters: [198.18.077.012] | 1: | remove the leading zeros",
                "masters: [198.18.77.12:2222] | 1: | write {address: 198.18.77.12, ssh-port: 2222}",
                "masters: [admin@198.18.77.12] | 1: | write {address: 198.18.77.12, ssh-user: admin}",
                "masters: 10.0.0.1 10.0.0.2 10.0.0.3 | 1: | separate several values with commas",
                "masters:\\n\\t- 10.0.0.1 | 2: | a tab; write ordinary spaces",
                "masters:\\t[10.0.0.1]\\nssh-user: a: b | 1: | a tab; write ordinary spaces",
                "masters: [10.0.0.1]\\nssh-user:admin\\nssh-port: 22 | 2: | a space is missing after the colon",
                "masters:[10.0.0.1] | 1: | a space is missing after the colon",
                "masters: [10.0.0.1]\\nssh-user：admin\\nssh-port: 22 | 2: | instead of a colon",
                "masters: [10.0.0.1]\\nssh-user:\u00A0admin\\nssh-port: 22 | 2: | no-break space",
                "masters: [10.0.0.1]\\nx: 1 | 2: | there is no key 'x'; see docs/reference/cluster-yaml.md",
                "masters: [10.0.0.1]\\nagents: [a, b\\nssh-port: 22 | 3: | invalid YAML: "
            })
    void explainsCommonMistakes(String text, String place, String words) {
        assertThat(problems(text.replace("\\n", "\n").replace("\\t", "\t")))
                .singleElement()
                .asString()
                .startsWith(place)
                .contains(words)
                .doesNotContain("while ");
    }

    @Test
    void ignoresInvisibleCharacters() {
        assertThat(inventory("masters: [10.0.0.1]\nssh-user: admin\u00A0\n")
                        .ssh()
                        .user())
                .isEqualTo("admin");
    }

    @Test
    void aZoneIsAnAttribute() {
        assertThat(inventory("masters: [m]\nagents: [{address: a, zone: west, attributes: {disk: ssd}}]")
                        .agents()
                        .get(0)
                        .attributes())
                .isEqualTo(Map.of("zone", "west", "disk", "ssd"));
        assertThat(problems("masters: [m]\nagents: [{address: a, zone: west, attributes: {zone: east}}]"))
                .containsExactly("2: zone is 'west', but attributes.zone is 'east'; remove one");
    }
}
