package io.slipway.dns.names;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the records of a name by taking it apart. */
record Lookup(Zone zone, View view) {
    private static final Pattern SERVICE = Pattern.compile("_(.+?)\\._(tcp|udp)\\.(.+)");
    private static final Pattern BELOW_PROTOCOL = Pattern.compile("(?:_?(.+?)\\.)?_(?:tcp|udp)\\.(.+)");
    private static final Pattern CANONICAL = Pattern.compile("(.+)-([a-z0-9]{5}-[a-z0-9]+)");
    private static final Pattern UNIQUE = Pattern.compile("-[a-z0-9]{5}-[a-z0-9]+(?=\\.)");
    private static final Pattern NUMBERED = Pattern.compile("master(0|[1-9][0-9]?)");
    private static final String FRAMEWORK = "_framework._tcp.";
    private static final List<String> FIXED =
            List.of("leader", "master", "ns1", "slave", "_leader._tcp", "_leader._udp", "_slave._tcp");

    /** The names that do not belong to tasks. */
    static List<String> ofCluster(Zone zone) {
        List<String> names = new ArrayList<>(FIXED);
        IntStream.range(0, zone.masters().size()).forEach(number -> names.add("master" + number));
        zone.frameworks().stream()
                .map(Entry.Framework::name)
                .filter(name -> !name.isEmpty())
                .forEach(name -> names.addAll(List.of(name, FRAMEWORK + name)));
        return names;
    }

    Optional<List<Answer>> find(String name) {
        List<Answer> found = ofNodes(name)
                .orElseGet(() -> Stream.concat(ofTasks(name), ofSchedulers(name)))
                .distinct()
                .toList();
        if (found.isEmpty()) {
            found = addresses(zone.frameworks().stream()
                            .filter(framework -> framework.name().equals(name)))
                    .distinct()
                    .toList();
        }
        return !found.isEmpty() || hasNamesBelow(name) ? Optional.of(found) : Optional.empty();
    }

    private Optional<Stream<Answer>> ofNodes(String name) {
        if (NUMBERED.matcher(name).matches()) {
            return Optional.of(addresses(zone.masters().stream()
                    .skip(Integer.parseInt(name.substring("master".length())))
                    .limit(1)));
        }
        return Optional.ofNullable(
                switch (name) {
                    case "leader" -> addresses(leader());
                    case "master", "ns1" -> addresses(zone.masters().stream());
                    case "slave" -> addresses(zone.agents().stream());
                    case "_leader._tcp", "_leader._udp" ->
                        leader().map(master -> new Answer.Service("leader", master.port()));
                    case "_slave._tcp" ->
                        zone.agents().stream().map(agent -> new Answer.Service("slave", agent.port()));
                    default -> null;
                });
    }

    private Stream<Answer> ofSchedulers(String name) {
        return name.startsWith(FRAMEWORK)
                ? schedulers(name.substring(FRAMEWORK.length()))
                        .map(framework -> new Answer.Service(framework.name(), framework.port()))
                : Stream.empty();
    }

    private Stream<Entry.Framework> schedulers(String name) {
        return zone.frameworks().stream()
                .filter(framework -> framework.port() > 0 && framework.name().equals(name));
    }

    /** The tasks whose addresses a name has. */
    Stream<Entry.Task> tasksAt(String name) {
        return name.endsWith(TaskNames.ON_AGENT) ? Stream.concat(named(name), named(withoutAgent(name))) : named(name);
    }

    private Stream<Entry.Master> leader() {
        return zone.masters().stream().filter(Entry.Master::leads);
    }

    private Stream<Answer> addresses(Stream<? extends Entry.Located> places) {
        return places.flatMap(place -> zone.addresses(place.host()).stream()).map(Answer.Address::new);
    }

    Stream<Answer> ofTasks(String name) {
        Stream<Answer> found = ofTasks(name, false);
        return name.endsWith(TaskNames.ON_AGENT) ? Stream.concat(found, ofTasks(withoutAgent(name), true)) : found;
    }

    private static String withoutAgent(String name) {
        return name.substring(0, name.length() - TaskNames.ON_AGENT.length());
    }

    private Stream<Answer> ofTasks(String name, boolean onAgent) {
        Matcher service = SERVICE.matcher(name);
        if (service.matches()) {
            String stem = service.group(1);
            Stream<Answer> all = services(stem, "", service, onAgent);
            int port = stem.indexOf("._");
            return port < 1
                    ? all
                    : Stream.concat(all, services(stem.substring(port + 2), stem.substring(0, port), service, onAgent));
        }
        return named(name)
                .flatMap(
                        task -> view
                                .address(task)
                                .filter(any -> !onAgent)
                                .map(List::of)
                                .orElseGet(() -> zone.addresses(task))
                                .stream())
                .map(Answer.Address::new);
    }

    private Stream<Entry.Task> named(String name) {
        return zone.tasksOf(name).findAny().isPresent() ? zone.tasksOf(name) : canonical(name);
    }

    private Stream<Answer> services(String stem, String port, Matcher name, boolean onAgent) {
        return zone.tasksOf(stem + "." + name.group(3))
                .filter(task ->
                        task.framework().equals(name.group(3)) && agentOf(task).isPresent())
                .flatMap(task -> TaskNames.services(stem, task, port, name.group(2), onAgent));
    }

    /** Both the task's name and its framework's can have dots. */
    private Stream<Entry.Task> canonical(String name) {
        Stream<Entry.Task> found = Stream.empty();
        for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
            Matcher head = CANONICAL.matcher(name.substring(0, dot));
            if (head.matches()) {
                String unique = head.group(2);
                found = Stream.concat(
                        found,
                        zone.tasksOf(head.group(1) + name.substring(dot))
                                .filter(task -> task.unique().equals(unique)));
            }
        }
        return found;
    }

    private Optional<Entry.Agent> agentOf(Entry.Task task) {
        return Optional.ofNullable((Entry.Agent) zone.entries().get(Entry.Agent.key(task.agentId())));
    }

    /** Resolvers take "no such name" for all names below it too (RFC 8020). */
    private boolean hasNamesBelow(String name) {
        if (name.isEmpty() || name.equals("_tcp") || name.equals("_udp") || FIXED.contains(name)) {
            return true;
        }
        return isAboveServices(name) || (name.endsWith(TaskNames.ON_AGENT) && isAboveServices(withoutAgent(name)));
    }

    private boolean isAboveServices(String name) {
        Matcher below = BELOW_PROTOCOL.matcher(name);
        if (!below.matches()) {
            return zone.hasServicesBelow(name)
                    || UNIQUE.matcher(name)
                            .results()
                            .anyMatch(part -> zone.hasServicesBelow(
                                    name.substring(0, part.start()) + name.substring(part.end())));
        }
        if (below.group(1) == null) {
            return zone.hasServicesBelow(below.group(2))
                    || (name.startsWith("_tcp.")
                            && schedulers(below.group(2)).findAny().isPresent());
        }
        String above = below.group(1) + "." + below.group(2); // a part of a task's name can begin with _ too
        return zone.hasServicesBelow(above) || (name.startsWith("_") && zone.hasServicesBelow("_" + above));
    }
}
