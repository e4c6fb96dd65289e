package io.slipway.compose.group;

import io.slipway.yaml.Yaml;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Which ports of a service need a host port although the file does not publish them.
 *
 * @param allPorts whether other services reach it without host ports
 * @param leading how many of its ports, from the first, get one in any case
 */
record PortNeeds(boolean allPorts, int leading) {
    static final String LABEL = "SLIPWAY_ALL_PORTS";

    private static final Pattern OF_PORT = Pattern.compile("HAPROXY_([0-9]{1,3})_.*");

    static PortNeeds of(Service service, List<Service> all, Target target) {
        PortNeeds mapped = new PortNeeds(false, Integer.MAX_VALUE);
        boolean runsMapped = new EarlierData(target.present())
                .app(service)
                .filter(app -> app.at("labels", LABEL).isMissing())
                .isPresent();
        // The host ports of a laptop are on loopback, so a restart would gain nothing. Its own network needs them.
        if (!target.hasAllPorts()
                || (target.isLocal()
                        && (runsMapped
                                || all.stream()
                                        .anyMatch(one ->
                                                one.get("network_mode").text().equals("host"))))) {
            return mapped;
        }
        return new PortNeeds(true, namedIndexes(service).max().orElse(-1) + 1);
    }

    /** Labels and checks of the file name ports by their places, which must mean the same on every cluster. */
    private static IntStream namedIndexes(Service service) {
        IntStream.Builder indexes = IntStream.builder();
        Stream.of("deploy", Service.EXTENSION)
                .forEach(field -> service.get(field, "labels").fields().forEach((name, value) -> {
                    Matcher port = OF_PORT.matcher(name);
                    if (port.matches()) {
                        indexes.add(Integer.parseInt(port.group(1)));
                    } else if (name.equals("DCOS_SERVICE_PORT_INDEX")) {
                        indexes.add(index(value));
                    } else if (name.equals("HAPROXY_GROUP")) {
                        indexes.add(Math.max(
                                0,
                                service.get("ports").items().size()
                                        + service.get("expose").items().size()
                                        - 1));
                    }
                }));
        service.get(Service.EXTENSION, "healthChecks").items().stream()
                .filter(check -> !check.has("command") && !check.has("port"))
                .forEach(check -> indexes.add(index(check.get("portIndex"))));
        Stream.of("http", "tcp")
                .map(kind -> service.get(Service.EXTENSION, "check", kind, "portIndex"))
                .filter(Yaml::isScalar)
                .forEach(value -> indexes.add(index(value)));
        return indexes.build();
    }

    private static int index(Yaml value) {
        return value.text().matches("[0-9]{1,3}") ? Integer.parseInt(value.text()) : 0;
    }
}
