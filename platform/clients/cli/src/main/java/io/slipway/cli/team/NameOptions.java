package io.slipway.cli.team;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options for names in the network. */
final class NameOptions {
    @Option(
            names = "--host",
            paramLabel = "HOST",
            split = ",",
            description = "Host of the load balancers, or a wildcard such as '*.shop.example.com'.")
    private List<String> hosts = new ArrayList<>();

    @Option(names = "--port", paramLabel = "PORT", split = ",", description = "Service port of the load balancers.")
    private List<String> ports = new ArrayList<>();

    @Option(
            names = "--vip",
            paramLabel = "VIP",
            split = ",",
            description = "Name or address of a virtual IP, with all its ports.")
    private List<String> vips = new ArrayList<>();

    @Option(
            names = "--service",
            paramLabel = "NAME",
            split = ",",
            description = "Name below /service/ at the API port.")
    private List<String> services = new ArrayList<>();

    @Option(
            names = "--dns",
            paramLabel = "NAME",
            split = ",",
            description = "Name before .marathon.mesos that the ids of two teams lead to.")
    private List<String> dns = new ArrayList<>();

    /** As the API has them, such as {@code host:shop.example.com}. */
    List<String> all() {
        List<String> names = new ArrayList<>();
        hosts.forEach(name -> names.add("host:" + name));
        ports.forEach(name -> names.add("port:" + name));
        vips.forEach(name -> names.add("vip:" + name));
        services.forEach(name -> names.add("service:" + name));
        dns.forEach(name -> names.add("dns:" + name));
        return names;
    }
}
