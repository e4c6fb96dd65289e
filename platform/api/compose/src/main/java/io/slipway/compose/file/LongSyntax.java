package io.slipway.compose.file;

import io.slipway.yaml.Yaml;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites each short notation of a file as its long one, so that merging and translating know only that.
 *
 * @param folder what relative paths begin at
 */
public record LongSyntax(Path folder, Map<String, String> variables, Notes notes) {
    private static final Pattern PORT = Pattern.compile("(?:(?:\\[?(.*?)]?:)?([0-9-]*):)?([0-9-]+)(?:/(\\w+))?");
    private static final Pattern OCTAL = Pattern.compile("0o?[0-7]+");

    Yaml document(Yaml document) {
        UnaryOperator<Yaml> files = all -> all.mapFields((name, one) -> one.change("file", this::path));
        return document.change(
                        "services",
                        all -> all.mapFields((name, service) -> notes.attempt(
                                () -> service(service), () -> notes.incomplete(service.withFields(Map.of())))))
                .change("secrets", files)
                .change("configs", files);
    }

    private Yaml service(Yaml written) {
        return written.mapFields((name, value) -> value.isNull() || value.tag().equals(Merge.RESET)
                ? value
                : notes.attempt(
                        () -> field(name, value),
                        () -> name.matches("build|extends")
                                ? Yaml.nothing(notes.incomplete(written).place())
                                : Yaml.nothing(value.place())));
    }

    private Yaml field(String name, Yaml value) {
        return switch (name) {
            case "command", "entrypoint" -> value.isScalar() ? ShellWords.split(value, notes) : value;
            case "environment" -> inherited(value);
            case "labels", "sysctls", "annotations" -> pairs(value);
            case "dns", "dns_search", "tmpfs" -> list(value);
            case "env_file", "label_file" ->
                list(value).mapItems(one -> mapping(one, "path").change("path", this::path));
            case "extra_hosts" -> hosts(value);
            case "networks" -> names(value);
            case "depends_on" ->
                names(value)
                        .mapFields((other, how) ->
                                how.with("condition", how.get("condition").text("service_started")));
            case "secrets", "configs" -> value.mapItems(one -> grant(mapping(one, "source"), name));
            case "ports" -> eachItem(value, LongSyntax::ports);
            case "volumes" -> eachItem(value, one -> List.of(volume(one)));
            case "build" -> build(mapping(value, "context"));
            case "extends" -> mapping(value, "service").change("file", this::path);
            case "deploy" -> value.change("labels", LongSyntax::pairs);
            case "healthcheck" ->
                value.change(
                        "test",
                        test -> test.isScalar() ? test.withItems(List.of(test.withText("CMD-SHELL"), test)) : test);
            default -> value;
        };
    }

    private Yaml eachItem(Yaml list, Function<Yaml, List<Yaml>> rewrite) {
        return list.withItems(list.items().stream()
                .flatMap(item -> notes.attempt(() -> rewrite.apply(item), List::<Yaml>of).stream())
                .toList());
    }

    private Yaml build(Yaml build) {
        return build.change("context", this::context)
                .change("args", this::inherited)
                .change("labels", LongSyntax::pairs)
                .change("extra_hosts", LongSyntax::hosts)
                .change("ssh", LongSyntax::pairs)
                .change("additional_contexts", all -> pairs(all).mapScalars(this::context))
                .change("secrets", all -> all.mapItems(one -> mapping(one, "source")));
    }

    private Yaml context(Yaml context) {
        return context.text().matches("([\\w-]+://|git@|github\\.com/|service:).*") ? context : path(context);
    }

    Yaml path(Yaml written) {
        String text = written.text();
        try {
            return written.withText(folder.resolve(
                            text.equals("~") || text.startsWith("~/")
                                    ? variables.getOrDefault("HOME", System.getProperty("user.home"))
                                            + text.substring(1)
                                    : text)
                    .normalize()
                    .toString());
        } catch (InvalidPathException e) {
            throw written.wrong(
                    "'" + text + "' is not a valid path here; for letters beyond ASCII, set LC_ALL=C.UTF-8");
        }
    }

    static Yaml list(Yaml value) {
        return value.isScalar() ? value.withItems(List.of(value)) : value;
    }

    static Yaml mapping(Yaml value, String name) {
        return value.isScalar() ? value.withFields(Map.of(name, value)) : value;
    }

    private static Yaml names(Yaml value) {
        if (!value.isList()) {
            return value;
        }
        Map<String, Yaml> fields = new LinkedHashMap<>();
        value.items().forEach(item -> fields.put(item.text(), Yaml.nothing(item.place())));
        return value.withFields(fields);
    }

    /** Returns a list of {@code NAME=VALUE} as a mapping. */
    public static Yaml pairs(Yaml value) {
        if (!value.isList()) {
            return value;
        }
        Map<String, Yaml> fields = new LinkedHashMap<>();
        for (Yaml item : value.items()) {
            String[] pair = item.text().split("=", 2);
            fields.put(pair[0], pair.length == 2 ? item.withText(pair[1]) : Yaml.nothing(item.place()));
        }
        return value.withFields(fields);
    }

    /** A name without a value has that of the variable. */
    private Yaml inherited(Yaml written) {
        return pairs(written).mapFields((name, value) -> {
            if (name.contains(" ") || (value.isNull() && name.contains(":"))) {
                notes.add(value, "the name of this variable has a space or a colon, as in Compose; write NAME=VALUE");
            }
            String outer = variables.get(name);
            return value.isNull() && outer != null ? value.withText(outer) : asComposePassesIt(value);
        });
    }

    /** A password such as 0123 has to stay what it was under Compose, which reads a number and prints it again. */
    private Yaml asComposePassesIt(Yaml value) {
        if (value.kind() != Yaml.Kind.PLAIN) {
            return value;
        }
        String text = value.text();
        if (text.matches("True|TRUE|False|FALSE")) {
            return value.withText(text.toLowerCase(Locale.ROOT));
        }
        if (OCTAL.matcher(text).matches()) {
            text = new BigInteger(text.replace("o", ""), 8).toString();
        } else if (text.matches("0x\\p{XDigit}{1,15}")) {
            text = Long.decode(text).toString();
        } else if (text.matches("[-+]?[0-9][0-9_]{0,17}(\\.[0-9]+)?")) {
            text = new BigDecimal(text.replace("_", "")).stripTrailingZeros().toPlainString();
        }
        if (!text.equals(value.text())) {
            notes.add(
                    value,
                    value.text() + " is read as the number " + text + ", as in Compose; quotes keep it as it is");
        }
        return value.withText(text);
    }

    private static Yaml hosts(Yaml value) {
        if (!value.isMap()) {
            return value.mapItems(one -> one.withText(one.text().replaceFirst("[:=]", "=")));
        }
        List<Yaml> hosts = new ArrayList<>();
        value.fields()
                .forEach((name, addresses) ->
                        list(addresses).items().forEach(one -> hosts.add(one.withText(name + "=" + one.text()))));
        return value.withItems(hosts);
    }

    private static Yaml grant(Yaml grant, String kind) {
        String target = grant.get("target").text(grant.get("source").text());
        return grant.with(
                "target", target.startsWith("/") ? target : (kind.equals("secrets") ? "/run/secrets/" : "/") + target);
    }

    private static List<Yaml> ports(Yaml port) {
        if (port.isMap()) {
            return List.of(port.with("protocol", port.get("protocol").text("tcp")));
        }
        Matcher parts = PORT.matcher(port.text());
        if (!parts.matches()) {
            throw port.wrong("'" + port.text() + "' is not a port; expected [[ADDRESS:]PUBLISHED:]PORT[/udp]");
        }
        List<Integer> targets = Quantities.ports(port.withText(parts.group(3)));
        String outside = Objects.requireNonNullElse(parts.group(2), "");
        List<Integer> published = outside.matches("0?") ? List.of() : Quantities.ports(port.withText(outside));
        if (targets.size() > 1 && !published.isEmpty() && published.size() != targets.size()) {
            throw port.wrong("the ranges in '" + port.text() + "' must have the same length");
        }
        List<Yaml> ports = new ArrayList<>();
        for (int i = 0; i < targets.size(); i++) {
            Yaml one = port.withFields(Map.of())
                    .with("target", targets.get(i).toString())
                    .with(
                            "protocol",
                            Objects.requireNonNullElse(parts.group(4), "tcp").toLowerCase(Locale.ROOT));
            one = published.isEmpty()
                    ? one
                    : one.with(
                            "published",
                            targets.size() == 1 ? outside : published.get(i).toString());
            ports.add(parts.group(1) == null ? one : one.with("host_ip", parts.group(1)));
        }
        return List.copyOf(ports);
    }

    private Yaml volume(Yaml written) {
        Yaml volume = written.isMap() ? written : shortVolume(written);
        if (volume.get("target").text().isEmpty()) {
            throw written.wrong("the volume has no 'target'");
        }
        if (!volume.get("target").text().startsWith("/")) {
            throw written.wrong("the target '" + volume.get("target").text()
                    + "' is not an absolute path; expected [NAME or PATH:]/PATH[:ro]");
        }
        volume = volume.change("target", new LongSyntax(Path.of("/"), Map.of("HOME", "/~"), notes)::path);
        if (!volume.get("type").text().equals("bind")) {
            return volume;
        }
        String source = volume.get("source").text();
        boolean own = !source.startsWith("/") || (source + "/").startsWith(folder + "/");
        return volume.with("source", path(volume.get("source"))).with(Project.OWN_PATH, String.valueOf(own));
    }

    private Yaml shortVolume(Yaml written) {
        List<String> parts = List.of(written.text().split(":", -1));
        if (parts.size() > 3 || parts.contains("") || written.text().matches("[A-Za-z]:(\\\\|/.*:/).*")) {
            throw written.wrong(
                    "'" + written.text() + "' is not a volume; expected [NAME or PATH:]PATH[:ro] with Unix paths");
        }
        Yaml volume = written.withFields(Map.of());
        if (parts.size() == 1) {
            return volume.with("type", "volume").with("target", parts.get(0));
        }
        volume = volume.with("type", parts.get(0).matches("[./~].*") ? "bind" : "volume")
                .with("source", parts.get(0))
                .with("target", parts.get(1));
        for (String option : (parts.size() == 3 ? parts.get(2) : "rw").split(",", -1)) {
            if (option.equals("ro")) {
                volume = volume.with("read_only", "true");
            } else if (option.matches("z|Z|nocopy")) {
                notes.add(written, "the option '" + option + "' of a volume is not supported and has no effect");
            } else if (!option.matches("rw|cached|delegated|consistent|r?private")) {
                throw written.wrong("the option '" + option + "' of a volume is not supported; expected ro or rw");
            }
        }
        return volume;
    }
}
