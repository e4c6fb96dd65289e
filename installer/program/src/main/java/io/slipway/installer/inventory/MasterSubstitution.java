package io.slipway.installer.inventory;

import io.slipway.yaml.Yaml;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Replaces a master in the text of {@code cluster.yaml}. The rest of the file is not changed. Pure. */
public final class MasterSubstitution {
    private MasterSubstitution() {}

    /**
     * The changed text.
     *
     * @param gone whether the old machine is lost: then it is also removed from the agents
     * @return empty if the format of the file does not allow this; the user has to edit it then
     */
    public static Optional<String> in(String text, String old, String fresh, boolean gone) {
        String changed = text;
        if (!old.equals(fresh)) {
            changed = replaced(changed, old, fresh);
        }
        if (gone) {
            changed = without(changed, Key.AGENTS, old);
            changed = without(changed, Key.PUBLIC_AGENTS, old);
        }
        return roles(changed).equals(expected(roles(text), old, fresh, gone)) ? Optional.of(changed) : Optional.empty();
    }

    /** The text with another list of masters. Hosts that it has already keep their settings. */
    public static String all(String text, List<String> masters) {
        List<HostSpec> known =
                lists(text).hosts().stream().filter(HostSpec::isMaster).toList();
        if (known.stream().map(HostSpec::address).toList().equals(masters)) {
            return text;
        }
        return YamlText.replaced(
                text,
                Key.MASTERS,
                masters.stream()
                        .map(name -> "\n  - "
                                + YamlText.host(
                                        name,
                                        known.stream()
                                                .filter(host -> host.address().equals(name))
                                                .findFirst()))
                        .collect(Collectors.joining()));
    }

    private static Map<String, Set<Role>> roles(String text) {
        return lists(text).hosts().stream()
                .collect(Collectors.toMap(HostSpec::address, HostSpec::roles, (one, other) -> one, TreeMap::new));
    }

    private static HostLists lists(String text) {
        return Form.lists(InventoryYaml.keys(text));
    }

    private static Map<String, Set<Role>> expected(
            Map<String, Set<Role>> before, String old, String fresh, boolean gone) {
        Map<String, Set<Role>> after = new TreeMap<>(before);
        if (!old.equals(fresh)) {
            Set<Role> left = roles(after.remove(old));
            left.remove(Role.MASTER);
            if (!gone && !left.isEmpty()) {
                after.put(old, left);
            }
            Set<Role> roles = roles(after.get(fresh));
            roles.add(Role.MASTER);
            after.put(fresh, roles);
        }
        return after;
    }

    private static Set<Role> roles(@Nullable Set<Role> known) {
        Set<Role> roles = EnumSet.noneOf(Role.class);
        if (known != null) {
            roles.addAll(known);
        }
        return roles;
    }

    /** Replaces only the name in its line, so that comments and settings of the host are kept. */
    private static String replaced(String text, String old, String fresh) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        value(text, Key.MASTERS).flatMap(value -> lineOf(value, old)).ifPresent(line -> {
            Matcher word = Pattern.compile("(?<![A-Za-z0-9.-])" + Pattern.quote(old) + "(?![A-Za-z0-9.-])")
                    .matcher(lines.get(line - 1));
            lines.set(line - 1, word.replaceFirst(Matcher.quoteReplacement(fresh)));
        });
        return joined(lines);
    }

    private static Optional<Yaml> value(String text, Key key) {
        Map<String, Yaml> fields = InventoryYaml.keys(text);
        return Optional.ofNullable(fields.get(key.text())).or(() -> Optional.ofNullable(fields.get(key.dcos())));
    }

    /** The line of a host in a list. */
    private static Optional<Integer> lineOf(Yaml value, String host) {
        if (value.isList()) {
            return value.items().stream()
                    .flatMap(item -> lineOf(item, host).stream())
                    .findFirst();
        }
        if (value.isMap()) {
            return Optional.ofNullable(value.fields().get("address")).flatMap(field -> lineOf(field, host));
        }
        boolean there = List.of(value.text().split("\\s*,\\s*", -1)).contains(host);
        return there ? Optional.of(value.line()) : Optional.empty();
    }

    /** Removes a host from a list. Its line is removed if it has one of its own, else the list is written again. */
    private static String without(String text, Key key, String host) {
        Optional<Integer> line = value(text, key).flatMap(value -> lineOf(value, host));
        if (line.isEmpty()) {
            return text;
        }
        List<String> lines = new ArrayList<>(text.lines().toList());
        boolean own = lines.get(line.get() - 1)
                .matches("\\s*-\\s+(\"|')?" + Pattern.quote(host) + "\\1?\\s*(#.*)?|\\s*-\\s+\\{[^{]*\\}\\s*(#.*)?");
        if (own) {
            lines.remove(line.get() - 1);
            return joined(lines);
        }
        Role role = key == Key.AGENTS ? Role.AGENT : Role.PUBLIC_AGENT;
        String left = lists(text).hosts().stream()
                .filter(spec -> spec.is(role) && !spec.address().equals(host))
                .map(spec -> "\n  - " + YamlText.host(spec.address(), Optional.of(spec)))
                .collect(Collectors.joining());
        return YamlText.replaced(text, key, left.isEmpty() ? " []" : left);
    }

    private static String joined(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }
}
